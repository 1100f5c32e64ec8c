/** `ringleaf/member`: see docs/reference/embedding.md. */
import { resolve } from 'node:path';
import { closeAfterWrites, connectTo } from './member-client.ts';
import { MemberProcess } from './member-process.ts';
import type { Member, MemberOptions } from './member-types.ts';
import { checkOptions, DEFAULT_TEAM_NAME, MEMBER_RULES, toFlags } from './options.ts';

export type * from './member-types.ts';

/** Each folder's latest process, unless it was stopped. A program may keep its first client across restarts. */
const latest = new Map<string, MemberProcess>();

/**
 * Starts a member, which keeps the program running until it is closed. With only an empty `dataDir`, the member is a
 * team of one on loopback, without discovery.
 * @throws TypeError for a bad option, and RingleafError if the member cannot start.
 */
export async function startMember(options: MemberOptions): Promise<Member> {
  checkOptions('startMember', options, MEMBER_RULES);
  const { passphrase, onLog, logLevel, ...start } = options;
  if (!start.dataDir) throw new TypeError('startMember needs the option dataDir.');
  const child = new MemberProcess({ onLog, logLevel });
  const dir = resolve(start.dataDir);
  latest.set(dir, child);
  void child.exited.then((crash) => crash === undefined && latest.get(dir) === child && latest.delete(dir));
  try {
    const { hasTeam } = await child.call('open', { flags: toFlags(start), passphrase, blocked: [] });
    if (!hasTeam) await child.call('createTeam', DEFAULT_TEAM_NAME);
    await child.call('waitForFirstSync');
    const details = await child.call('details');
    let crash: Error | undefined;
    void child.exited.then((error) => (crash = error));
    const client = await connectTo(
      () => details,
      () =>
        crash && {
          message: `${crash.message}\nCall startMember() again, and use its client.`,
          isAbandoned: (latest.get(dir) ?? child).isRestartOverdue,
        },
    );
    const close = (): Promise<void> => child.stop(closeAfterWrites(client));
    return {
      ...details,
      client,
      exited: child.exited,
      invite: (wanted = {}) => child.call('invite', wanted),
      close,
      [Symbol.asyncDispose]: close,
    };
  } catch (error) {
    await child.stop();
    throw error;
  }
}
