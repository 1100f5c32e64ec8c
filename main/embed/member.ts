/** `ringleaf/member`: see docs/reference/embedding.md. */
import { closeAfterWrites, connectTo } from './member-client.ts';
import { MemberProcess } from './member-process.ts';
import type { Member, MemberOptions } from './member-types.ts';
import { checkOptions, DEFAULT_TEAM_NAME, MEMBER_RULES, toFlags } from './options.ts';

export type * from './member-types.ts';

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
  try {
    const { hasTeam } = await child.call('open', { flags: toFlags(start), passphrase, blocked: [] });
    if (!hasTeam) await child.call('createTeam', DEFAULT_TEAM_NAME);
    await child.call('waitForFirstSync');
    const details = await child.call('details');
    let crash: Error | undefined;
    void child.exited.then((error) => (crash = error));
    const client = await connectTo(
      () => details,
      () => crash && { message: `${crash.message}\nCall startMember() again, and use its client.`, isCrash: true },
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
