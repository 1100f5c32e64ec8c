/** The process of an embedded member. It runs the same `MemberGroup` as `ringleaf start`, and ends with its host. */
import { rmSync } from 'node:fs';
import { socketPath } from '../base/device/data-dir-name.ts';
import type { AskPassphrase } from '../base/device/key-secrets.ts';
import { parseStartOptions, type StartOptions } from '../base/device/options.ts';
import { openLog } from '../base/engine/log.ts';
import { StartError } from '../base/engine/start-error.ts';
import { systemClock } from '../base/runtime/clock.ts';
import { ApiError } from '../contract/api-error.ts';
import { exitOnCrash } from '../server/member/crash.ts';
import { tuneHeap } from '../server/member/heap.ts';
import { MemberGroup } from '../server/member/member-group.ts';
import type { Member } from '../server/member/member.ts';
import { realParts } from '../server/member/parts.ts';
import { messageOf } from '../shared/message-of.ts';
import { compareWithPeers, mergeConflicts } from './agreement.ts';
import { PartitionedNetwork } from './partitioned-network.ts';
import { type Calls, type Failure, type Launch, type Reply, type Request, STOP_TIMEOUT_MS } from './protocol.ts';

interface Running extends Pick<StartOptions, 'partitions'> {
  readonly group: MemberGroup;
  readonly member: Member;
}

const FIRST_SYNC_MS = 10_000;
const POLL_MS = 20;

const { logLevel, temporaryDir } = JSON.parse(process.argv[2] ?? '') as Launch;
const log = openLog(logLevel);
const network = new PartitionedNetwork();
let running: Running | undefined;
let isStopping = false;

const calls: Calls = {
  async open({ flags, passphrase, blocked }) {
    const options = withEndpoint(parseStartOptions(flags, {}));
    network.block(blocked);
    const group = new MemberGroup({ options, log, keychain: undefined, parts: network.applyTo(realParts) });
    const member = await group.start(askOnce(passphrase), passphrase).catch(async (error: unknown) => {
      await group.stop();
      throw error;
    });
    running = { group, member, partitions: options.partitions };
    await member.online;
    tuneHeap();
    return { hasTeam: member.ready.teamId !== null };
  },
  async createTeam(name) {
    const { member, partitions } = opened();
    await member.dispatch.call('createTeam', { name, partitions });
  },
  async join(invite) {
    await opened().member.dispatch.call('join', { invite });
  },
  async waitForFirstSync() {
    const { backend } = opened().member;
    await backend.online();
    const untilMs = systemClock.nowMs() + FIRST_SYNC_MS;
    // Polling outlasts the engine, which restarts if a restored store turns out to be too old.
    while (backend.engine()?.condition().awaitsFirstSync ?? true) {
      if (systemClock.nowMs() >= untilMs)
        return log('warn', 'The first sync is pending. Writes fail until another member of the team is reachable.');
      await systemClock.sleep(POLL_MS);
    }
  },
  async details() {
    const { member } = opened();
    await member.backend.online();
    const { pid, memberId, teamId, dataDir, listen, http, ui } = member.ready;
    if (teamId === null) throw new ApiError('NO_TEAM', 'The member has left its team.');
    return { pid, memberId, teamId, dataDir, listen, http, ui };
  },
  async isInTeam({ teamId, memberId }) {
    const { ready, backend } = opened().member;
    return ready.teamId === teamId && ready.memberId === memberId && backend.membership()?.status !== 'removed';
  },
  invite: async (options) => (await opened().member.dispatch.call('invite', options)).invite,
  block: async (members) => network.block(members),
  reconnect: (peers) => network.reconnect(opened().member.backend, peers),
  compare: (peers) => compareWithPeers(opened().member.backend.activeSession, peers),
  merge: () => mergeConflicts(opened().member.backend.activeSession),
};

exitOnCrash(log);
// A service manager signals all processes of a service, but the host may need its member while it shuts down.
for (const signal of ['SIGTERM', 'SIGINT'] as const) process.on(signal, () => undefined);
process.on('message', (request: Request) => void (request === 'stop' ? stop() : answer(request)));
// The system closes the channel however the host ends.
process.on('disconnect', () => void stop());
process.on('exit', () => {
  if (!process.connected && temporaryDir !== undefined)
    rmSync(temporaryDir, { recursive: true, force: true, maxRetries: 5 });
});
if (!process.connected) await stop();

async function answer({ id, name, args }: Exclude<Request, 'stop'>): Promise<void> {
  let reply: Reply;
  try {
    reply = { id, result: await (calls[name] as (...given: readonly unknown[]) => Promise<unknown>)(...args) };
  } catch (error) {
    reply = { id, failure: { code: codeOf(error), message: messageOf(error) } };
  }
  // Sending fails only if the host has died.
  process.send?.(reply, () => undefined);
}

/** Does not wait for an unfinished start, which may be waiting for an inviter. */
async function stop(): Promise<void> {
  if (isStopping) return;
  isStopping = true;
  systemClock.after(STOP_TIMEOUT_MS, () => process.exit(1));
  await running?.group.stop();
  process.exit(0);
}

function opened(): Running {
  if (running === undefined) throw new Error('The member has not started.');
  return running;
}

/** The host's client needs the folder's socket, or else plain HTTP. */
function withEndpoint(options: StartOptions): StartOptions {
  if (socketPath(options.dataDir) !== undefined) return options;
  if (options.tls !== undefined)
    throw new StartError(1, 'With tlsCert, the client needs a socket in dataDir, whose path is too long for one.');
  return { ...options, http: options.http ?? { host: '127.0.0.1', port: 0 } };
}

function askOnce(passphrase: string | undefined): AskPassphrase {
  return async (wasWrong) => {
    if (passphrase === undefined)
      throw new StartError(5, "This device's key is encrypted. Pass the option passphrase.");
    if (wasWrong) throw new StartError(5, 'The passphrase is incorrect.');
    return passphrase;
  };
}

function codeOf(error: unknown): Failure['code'] {
  if (error instanceof ApiError) return error.code;
  if (!(error instanceof StartError)) return 'TEAM_UNAVAILABLE';
  if (error.cause !== undefined) return codeOf(error.cause);
  return error.exitCode === 1 ? 'BAD_OPTION' : 'TEAM_UNAVAILABLE';
}
