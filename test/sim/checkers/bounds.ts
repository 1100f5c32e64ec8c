/**
 * I8: queues and memory stay within bounds, and nothing leaks: once the team is idle, each queue is empty from time to
 * time.
 */
import type { NodeLoad } from '../../../p2p/node/node.ts';
import { largeBucketOf } from '../plans/large-draws.ts';
import type { SimMember } from '../world/member.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';

/** Each bound is a few times the peak over 2,000 seeds (`sweep` prints the peaks). */
export const BOUNDS: Readonly<Record<keyof NodeLoad | 'effects' | 'inFlight', number>> = {
  requests: 600,
  peerRequests: 600,
  storeOperations: 600,
  timers: 2_000,
  lockedKeys: 60,
  queuedMutations: 900,
  clientRequests: 300,
  effects: 500,
  inFlight: 4_000,
};

type Bound = keyof typeof BOUNDS;

/** What each key of large batches adds to a bound, with three copies. A few batches overlap. */
const PER_LARGE_KEY: Readonly<Record<Bound, number>> = {
  requests: 6,
  peerRequests: 4,
  storeOperations: 4,
  timers: 6,
  lockedKeys: 1,
  queuedMutations: 4,
  clientRequests: 0,
  effects: 6,
  inFlight: 6,
};

const LOOK_EVERY_MS = 250;
/** Enough samples to outlast a series of requests to an unresponsive device. */
const LOOKS_AT_REST = 400;
/**
 * Queues that must drain in an idle team. Timers are excluded, because a heartbeat and an exchange are always
 * scheduled.
 */
const AT_REST: readonly (keyof NodeLoad)[] = [
  'requests',
  'peerRequests',
  'storeOperations',
  'lockedKeys',
  'queuedMutations',
  'clientRequests',
];

export class Bounds {
  /** The highest value observed for each bound. */
  readonly peaks: Record<Bound, number> = {
    requests: 0,
    peerRequests: 0,
    storeOperations: 0,
    timers: 0,
    lockedKeys: 0,
    queuedMutations: 0,
    clientRequests: 0,
    effects: 0,
    inFlight: 0,
  };
  readonly #sim: Simulator;
  /** The most copies that a key of large batches has had. A put sends a request to each. */
  #largeCopies = 3;

  constructor(sim: Simulator) {
    this.#sim = sim;
  }

  start(): void {
    this.#look();
  }

  stepped(process: string, effects: number): void {
    if (effects > this.peaks.effects) this.#peak(process, 'effects', effects);
  }

  #look(): void {
    const { largeKeys, buckets } = this.#sim.options;
    for (const [name, member] of this.#sim.members) {
      const n = largeKeys > 0 ? member.team?.buckets.settings(largeBucketOf(buckets)).n : undefined;
      this.#largeCopies = Math.max(this.#largeCopies, n === 'all' ? this.#sim.members.size : (n ?? 0));
      this.#peak(name, 'inFlight', this.#sim.network.inFlight(name));
      for (const [bound, count] of loadOf(member)) this.#peak(name, bound, count);
    }
    this.#sim.queue.after(LOOK_EVERY_MS, () => this.#look());
  }

  #peak(process: string, bound: Bound, count: number): void {
    if (count > this.peaks[bound]) this.peaks[bound] = count;
    const perKey = PER_LARGE_KEY[bound] + (bound === 'requests' ? this.#largeCopies - 3 : 0);
    const most = BOUNDS[bound] + perKey * this.#sim.options.largeKeys;
    demand(count <= most, 'I8', () => `${process} has ${count} ${bound}, over the bound of ${most}`);
  }
}

/** With no client traffic, work that is pending in every sample has leaked. */
export function checkAtRest(sim: Simulator): void {
  const busy = new Map<string, number>();
  for (let look = 0; look < LOOKS_AT_REST; look += 1) {
    for (const [name, member] of sim.members) {
      for (const [bound, count] of loadOf(member)) {
        const key = `${name} ${bound}`;
        if (AT_REST.includes(bound)) busy.set(key, Math.min(count, busy.get(key) ?? count));
      }
    }
    if ([...busy.values()].every((count) => count === 0)) return;
    sim.run(LOOK_EVERY_MS);
  }
  for (const [key, count] of busy)
    demand(count === 0, 'I8', () => `in the idle team, ${key} never fall below ${count}`);
}

function loadOf({ node }: SimMember): readonly (readonly [keyof NodeLoad, number])[] {
  return node === undefined ? [] : (Object.entries(node.load()) as [keyof NodeLoad, number][]);
}
