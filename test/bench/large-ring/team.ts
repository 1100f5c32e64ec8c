/** The member processes of the `largering` benchmark, and the states that it waits for. */
import assert from 'node:assert/strict';
import { basename, join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import {
  type Answer,
  freePort,
  type RunningMember,
  samePlace,
  startMember,
} from '../../cluster/harness/member-harness.ts';
import { cpuMicros } from '../processes.ts';
import { figure } from '../results.ts';
import { COPIES, type Keys, type Owners } from './keys.ts';

const BUILT = join(PROJECT_ROOT, 'dist/main/cli.js');
const POLL_MS = 1_000;
const PROGRESS_MS = 15_000;
/** A wait fails after the sum of these. */
const WAIT_MS = { fixed: 900_000, perKey: 3 };

/** Describes what has yet to happen, or resolves to `undefined` once nothing has. */
export type Pending = () => Promise<string | undefined>;

export class Team {
  /** The running members. The first serves the writes. */
  readonly members: RunningMember[] = [];
  readonly keys: Keys;
  readonly #dir: string;
  readonly #signal: AbortSignal;

  constructor(dir: string, keys: Keys, signal: AbortSignal) {
    this.#dir = dir;
    this.keys = keys;
    this.#signal = signal;
  }

  memberAt(index: number): RunningMember {
    return this.members[index] ?? assert.fail(`Member ${index + 1} is not running.`);
  }

  /** Prints a progress line with the elapsed time, and the CPU time of the benchmark and all its members. */
  log(text: string): void {
    const pids = this.members.filter(isRunning).flatMap(({ child }) => child.pid ?? []);
    const cpuSeconds = cpuMicros([process.pid, ...pids]) / 1_000_000;
    console.error(`[${figure(process.uptime())} s, CPU ${figure(cpuSeconds)} s] ${text}`);
  }

  async add(args: readonly string[] = []): Promise<RunningMember> {
    return this.#start(`m${this.members.length + 1}`, ['--listen', `/ip4/127.0.0.1/tcp/${await freePort()}`, ...args]);
  }

  restart(member: RunningMember): Promise<RunningMember> {
    const peers = this.members.flatMap(({ listen }) => listen).flatMap((address) => ['--peer', address]);
    return this.#start(basename(member.dataDir), [...samePlace(member), ...peers]);
  }

  async stop(member: RunningMember): Promise<void> {
    const code = await member.stop();
    this.members.splice(this.members.indexOf(member), 1);
    if (code !== 0) this.log(`${basename(member.dataDir)} exited with ${code}.\n${member.log()}`);
  }

  async stopAll(): Promise<readonly RunningMember[]> {
    const stopped = [...this.members];
    await Promise.all(stopped.map((member) => this.stop(member)));
    return stopped;
  }

  /** Sends a request, and retries it while the member is busy. */
  async request(member: RunningMember, method: string, path: string, body?: object): Promise<Answer> {
    let answer: Answer | undefined;
    await this.until(async () => {
      answer = await member.ask(method, `/v1/${path}`, body && { body: JSON.stringify(body) });
      return [429, 503, 504].includes(answer.status) ? `${path}: ${answer.text}` : undefined;
    });
    assert.ok(answer !== undefined && answer.status < 300, `${method} ${path} failed: ${answer?.text}`);
    return answer;
  }

  async createInvite(): Promise<string> {
    return (await this.request(this.memberAt(0), 'POST', 'invites')).json().invite;
  }

  async readOwners(): Promise<Owners> {
    const owners: Owners = (await this.request(this.memberAt(0), 'GET', 'ring')).json().owners;
    assert.ok(
      owners.every((ids) => new Set(ids).size === COPIES),
      `A partition does not have ${COPIES} owners.`,
    );
    return owners;
  }

  async until(pending: Pending): Promise<void> {
    let loggedMs = performance.now();
    const deadlineMs = loggedMs + WAIT_MS.fixed + WAIT_MS.perKey * this.keys.count;
    for (let text = await pending(); text !== undefined; text = await pending()) {
      assert.ok(performance.now() < deadlineMs, `Timed out: ${text}`);
      if (performance.now() - loggedMs >= PROGRESS_MS) {
        this.log(text);
        loggedMs = performance.now();
      }
      await sleep(POLL_MS);
      this.#signal.throwIfAborted();
    }
  }

  /** Pending until the first member lists `subject` with that status, and `subject` has nothing left to fetch. */
  async pendingStatus(subject: RunningMember, wanted: 'up' | 'left'): ReturnType<Pending> {
    const listed: { memberId: string; status: string }[] = (
      await this.request(this.memberAt(0), 'GET', 'members')
    ).json();
    const status = listed.find(({ memberId }) => memberId === subject.memberId)?.status;
    const { counts, membership, transfers } = (await this.request(subject, 'GET', 'status')).json();
    const isDone = status === wanted && (wanted === 'left' || (membership?.status === 'up' && transfers.owed === 0));
    return isDone ? undefined : `${basename(subject.dataDir)} is ${status} with ${figure(counts.keys)} keys`;
  }

  /**
   * Pending until each member holds as many keys as it owns, give or take `tolerance`,
   * and at most that many hints for any peer.
   */
  async pendingCopies(owners: Owners, tolerance = 0): ReturnType<Pending> {
    const texts = await Promise.all(
      this.members.map(async (member) => {
        const ownedBefore = this.keys.countCopies(owners, member.memberId);
        if (ownedBefore === 0) return [];
        const { counts, hints } = (await this.request(member, 'GET', 'status')).json();
        const owned = this.keys.countCopies(owners, member.memberId);
        const name = basename(member.dataDir);
        if (counts.keys < ownedBefore - tolerance) return `${name} lacks ${figure(ownedBefore - counts.keys)} keys`;
        if (counts.keys > owned + tolerance) return `${name} has ${figure(counts.keys - owned)} surplus keys`;
        return Object.values(hints).some((count) => Number(count) > tolerance) ? `${name} has hints` : [];
      }),
    );
    return texts.flat().join(', ') || undefined;
  }

  /** Returns a wait for the search index of each owner to be complete once. */
  watchIndexes(owners: Owners): Pending {
    const indexing = new Set(this.members.filter(({ memberId }) => owners.some((ids) => ids.includes(memberId))));
    return async () => {
      await Promise.all(
        [...indexing].map(async (member) => {
          if ((await this.request(member, 'GET', 'search?q=matchesnothing')).json().complete) indexing.delete(member);
        }),
      );
      return indexing.size === 0 ? undefined : `${indexing.size} search indexes are incomplete`;
    };
  }

  async #start(name: string, args: readonly string[]): Promise<RunningMember> {
    const member = await startMember(join(this.#dir, name), name, args, BUILT);
    this.members.push(member);
    return member;
  }
}

function isRunning({ child }: RunningMember): boolean {
  return child.exitCode === null && child.signalCode === null;
}
