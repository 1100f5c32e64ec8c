/**
 * Runs members of this checkout in this process, with real stores, sockets and HTTP. A member in a process of its own
 * spends most of its short life compiling code and starting threads. These members share the compiled code.
 */
import { parseStartOptions } from '../../main/base/device/options.ts';
import { validateRecoveryInput } from '../../main/base/device/recovery-input.ts';
import type { Log } from '../../main/base/runtime/scope.ts';
import { MemberGroup } from '../../main/server/member/member-group.ts';
import type { ReadyLine } from '../../main/server/member/member.ts';
import { inlineWorker } from '../members/inline-threads.ts';

export interface Surroundings {
  readonly passphrase?: string;
  /** Restores the device key under `passphrase`, as `--recover` does. */
  readonly words?: string;
  /** Shifts the wall clock of all members in this process. */
  readonly clockOffsetMs?: number;
}

export type HostRequest = { readonly dataDir: string } & (
  | { readonly kind: 'start'; readonly argv: readonly string[]; readonly surroundings: Surroundings }
  | { readonly kind: 'stop' }
);

export interface HostReply {
  readonly dataDir: string;
  readonly ready?: ReadyLine | undefined;
  readonly error?: unknown;
}

const STATELESS_WORKERS = ['imports/read-worker.ts', 'sheets/workbook-worker.ts', 'file-text/worker.ts'];
const groups = new Map<string, MemberGroup>();
const realNow = Date.now;

for (const path of STATELESS_WORKERS) await inlineWorker(new URL(`../../main/exchange/${path}`, import.meta.url));
process.on('message', (request: HostRequest) => {
  const { dataDir } = request;
  void (request.kind === 'start' ? start(dataDir, request.argv, request.surroundings) : stop(dataDir)).then(
    (ready) => process.send?.({ dataDir, ready } satisfies HostReply),
    (error: unknown) => process.send?.({ dataDir, error } satisfies HostReply),
  );
});
process.on('disconnect', () => process.exit());

async function start(dataDir: string, argv: readonly string[], surroundings: Surroundings): Promise<ReadyLine> {
  const { passphrase = '', words, clockOffsetMs = 0 } = surroundings;
  Date.now = () => realNow() + clockOffsetMs;
  const log: Log = (level, message, facts) => level === 'error' && console.error(dataDir, message, facts);
  const group = new MemberGroup({ options: parseStartOptions(argv, {}), log, keychain: undefined });
  const ask = (wasWrong: boolean): Promise<string> =>
    wasWrong ? Promise.reject(new Error('the passphrase is wrong')) : Promise.resolve(passphrase);
  const recovery = words === undefined ? undefined : await validateRecoveryInput(dataDir, words, passphrase);
  groups.set(dataDir, group);
  const member = await group.start(ask, passphrase, recovery);
  await member.online;
  await group.settled();
  return member.ready;
}

async function stop(dataDir: string): Promise<undefined> {
  await groups.get(dataDir)?.stop();
  groups.delete(dataDir);
}
