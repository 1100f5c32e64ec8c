/** The steps of `npm run bench -- faults` for one cluster. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../cluster/harness/member-harness.ts';
import { memoryOf } from '../files/usage.ts';
import { drive } from '../load.ts';
import { type Cluster, MEMBERS } from '../peer-system.ts';
import { settle } from '../turns.ts';
import { BATCH_KEYS, checkSize, keyAt, VALUE_BYTES } from '../workloads.ts';

/** A rate that the slowest system carries. */
export const PER_SECOND = 150;
export const KEYS = { all: 30_000, missed: 20_000 };
/** An idle member has collected its garbage by then. */
export const REST_S = 25;
const WARM_UP_REQUESTS = 1_500;
const FAILED_AFTER_MS = 10_000;

export interface Stretch {
  readonly failed: number;
  /** For each request in order, failed ones included, from the time at which it was due. */
  readonly latenciesMs: readonly number[];
}

export interface FaultResult {
  readonly frozen: Stretch;
  readonly killed: Stretch;
  readonly restartS: number;
  readonly catchUpS: number;
  /** The members' mean resident size directly after indexing, and `REST_S` later. */
  readonly peakBytes: number;
  readonly restingBytes: number;
}

/** The seconds at which the fault begins, and at which a frozen member continues. */
export function frozenSpan(seconds: number): readonly [number, number] {
  return [seconds / 5, seconds / 5 + (seconds * 2) / 3];
}

/** @param chooseVictim Is asked before each fault, because a fault can move the leader. */
export async function measureFaults(
  cluster: Cluster,
  chooseVictim: () => Promise<number>,
  seconds: number,
): Promise<FaultResult> {
  const load = new Load(cluster);
  const [fromS, untilS] = frozenSpan(seconds);
  const signalAt = async (atS: number, signal: NodeJS.Signals): Promise<void> => {
    await sleep(atS * 1_000);
    process.kill(cluster.pids[load.victim] ?? assert.fail('no such member'), signal);
  };
  const prepare = async (): Promise<void> => {
    await settle(cluster, { writes: true });
    load.victim = await chooseVictim();
  };

  load.victim = await chooseVictim();
  // The member receives the warm-up's puts, and those of both loads until it is killed.
  await load.fillTo(KEYS.all - KEYS.missed - (WARM_UP_REQUESTS + (seconds + fromS) * PER_SECOND) / 2);
  await drive(2, WARM_UP_REQUESTS, (index) => load.send(index));
  await prepare();
  const [frozen] = await Promise.all([load.offer(seconds), signalAt(fromS, 'SIGSTOP'), signalAt(untilS, 'SIGCONT')]);
  await untilLevel(cluster, load.victim);
  await prepare();
  const [killed] = await Promise.all([load.offer(seconds), signalAt(fromS, 'SIGKILL')]);
  await load.fillTo(KEYS.all);
  await settle({ ...cluster, pids: cluster.pids.toSpliced(load.victim, 1) }, { writes: true });

  const startMs = performance.now();
  await cluster.restart(load.victim);
  const restartS = (performance.now() - startMs) / 1_000;
  await untilLevel(cluster, load.victim);
  const catchUpS = (performance.now() - startMs) / 1_000;
  await settle(cluster, { writes: true });
  const residentBytes = (): number => cluster.pids.reduce((sum, pid) => sum + memoryOf(pid).residentBytes, 0) / MEMBERS;
  const peakBytes = residentBytes();
  await sleep(REST_S * 1_000);
  return { frozen, killed, restartS, catchUpS, peakBytes, restingBytes: residentBytes() };
}

async function untilLevel(cluster: Cluster, member: number): Promise<void> {
  const keys = await cluster.countKeys((member + 1) % MEMBERS);
  await until('the member has every key', async () => (await cluster.countKeys(member)) >= keys);
}

/** Sends requests to the members that stay healthy, without retries. */
class Load {
  victim = 0;
  readonly #cluster: Cluster;
  #written = 0;
  #readable = 0;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
  }

  async fillTo(keys: number): Promise<void> {
    const batches = this.#cluster.client.batches ?? assert.fail('the client has no batches');
    await drive(4, Math.ceil((keys - this.#written) / BATCH_KEYS), (index) => {
      const length = Math.min(BATCH_KEYS, Math.ceil(keys - this.#written));
      const entries = Array.from({ length }, () => ({ key: keyAt(this.#written++), value: randomBytes(VALUE_BYTES) }));
      return batches.put(this.#healthy(index), entries);
    });
    this.#readable = this.#written;
  }

  /** Puts of new keys alternate with gets. */
  async send(index: number): Promise<void> {
    const { client } = this.#cluster;
    const member = this.#healthy(index >> 1);
    if (index % 2 === 0) await client.put(member, keyAt(this.#written++), randomBytes(VALUE_BYTES));
    else checkSize(await client.get(member, keyAt(index % this.#readable)), 1);
  }

  /** An open loop: each request starts when it is due. A closed loop would stop sending during a stall, and hide it. */
  async offer(seconds: number): Promise<Stretch> {
    let failed = 0;
    const timed = async (index: number, dueMs: number): Promise<number> => {
      const answered = this.send(index).then(
        () => true,
        () => false,
      );
      if (!(await Promise.race([answered, sleep(FAILED_AFTER_MS, false, { ref: false })]))) failed += 1;
      return performance.now() - dueMs;
    };
    const requests: Promise<number>[] = [];
    const startMs = performance.now();
    for (let index = 0; index < seconds * PER_SECOND; index += 1) {
      const dueMs = startMs + (index * 1_000) / PER_SECOND;
      const waitMs = dueMs - performance.now();
      if (waitMs > 0) await sleep(Math.ceil(waitMs));
      requests.push(timed(index, dueMs));
    }
    const latenciesMs = await Promise.all(requests);
    return { failed, latenciesMs };
  }

  #healthy(index: number): number {
    return (this.victim + 1 + (index % (MEMBERS - 1))) % MEMBERS;
  }
}
