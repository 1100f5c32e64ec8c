/**
 * I7: requests make progress while a healthy quorum is reachable. Every request succeeds if there is no current or
 * recent fault. If one direction between two members is cut permanently, every request succeeds whose coordinator
 * reaches enough machines in both directions.
 */
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { countsLostStores } from '../../../p2p/quorum/absent-owners.ts';
import { isOneEnough, overlapSize } from '../../../p2p/quorum/quorum-size.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Faults } from '../world/faults.ts';
import { QUIET } from '../plans/options.ts';
import type { Simulator } from '../world/simulator.ts';
import type { Operation } from '../plans/step.ts';
import { demand } from './violation.ts';

/** Time after the last fault for suspicions to clear and connections to be re-established. */
const CALM_AFTER_MS = 6_000;
/** A request with a shorter timeout may legitimately time out. */
const ENOUGH_MS = 3_000;
/** Writes to a key are serialized. A request may time out if the queued writes take longer than this. */
const QUEUE_MS = 1_500;
/** Time for all members to route around a cut link. */
const USED_TO_IT_MS = 12_000;
const WAITS_MAX = 10;

interface Performer {
  perform(operation: Operation, done: (outcome: Outcome | undefined) => void): void;
}

export class Progress {
  readonly #sim: Simulator;
  readonly #faults: Faults;
  /** The number of requests that were required to succeed. */
  demanded = 0;

  constructor(sim: Simulator, faults: Faults) {
    this.#sim = sim;
    this.#faults = faults;
  }

  /** Starts watching a request, and returns a callback that checks the outcome. */
  begin({ timeoutMs, group, bytesMax }: Operation): (outcome: Outcome | undefined) => void {
    if (!this.#isCalm() || (timeoutMs ?? ENOUGH_MS) < ENOUGH_MS) return () => undefined;
    const { changes } = this.#faults;
    const { lateFrames } = this.#sim.network;
    return (outcome) => {
      if (this.#faults.changes !== changes || this.#sim.network.lateFrames !== lateFrames) return;
      // A low limit on the keys of batches may refuse a batch that overlaps with another.
      const isLimited = group?.kind === 'batch' && this.#sim.options.batchKeysMax < QUIET.batchKeysMax;
      if (isLimited && outcome?.kind === 'overloaded') return;
      if (bytesMax !== undefined && outcome?.kind === 'too-large') return;
      this.demanded += 1;
      demand(hasWorked(outcome), 'I7', () => `a request failed in a healthy team: ${describe(outcome)}`);
      const isPartial = outcome !== undefined && 'partial' in outcome && outcome.partial.length > 0;
      demand(!isPartial, 'I7', () => `a ${outcome?.kind} result was partial in a healthy team`);
    };
  }

  #isCalm(): boolean {
    const { members, network, queue, options } = this.#sim;
    if (!network.isLossless || options.lastingCut !== undefined) return false;
    if (this.#faults.active > 0 || queue.nowMs - this.#faults.lastChangeMs < CALM_AFTER_MS || !network.isWhole)
      return false;
    // The recipient of a late frame may still suspect its sender.
    if (queue.nowMs - network.lastLateMs < CALM_AFTER_MS) return false;
    // Worst-case time per write: read the key, sync a new range of dot counters, then sync the commit.
    const writeMs = options.readMs + 2 * options.syncMs;
    if (
      [...members.values()].some(
        ({ node }) =>
          node !== undefined && Math.max(node.load().queuedMutations, node.load().clientRequests) * writeMs > QUEUE_MS,
      )
    )
      return false;
    // A leaving member briefly refuses writes.
    if ([...members.values()].some(({ node }) => node?.membership.members.departures.isLeaving === true)) return false;
    return [...members.values()].every(
      ({ isRunning, isFrozen, disk, node }) =>
        isRunning &&
        node?.handoff.partitionFetcher.hasFetchedAll === true &&
        !node.core.fencing.clones.isCloned &&
        !isFrozen &&
        !disk.isRefusing &&
        !disk.isBehind &&
        disk.damaged.size === 0,
    );
  }
}

/** Checks that every member can still write and read when the only fault is a one-way cut. */
export function checkProgressUnderCut(sim: Simulator, clients: Performer, cut: string): void {
  const [from = '', to = ''] = cut.split(' ');
  const undo = sim.network.mute(from, to);
  // Wait out the effects of other faults: a dead connection can linger, and a slow disk may have a backlog.
  const isCalm = (): boolean =>
    sim.network.isWhole &&
    sim.running().every(({ disk, node }) => disk.isIdle && node?.core.fencing.isQuarantined === false);
  // Require two calm samples in a row, because a member may detect its clone only after the clone has stopped.
  for (let [waits, wasCalm] = [0, false]; !(wasCalm && isCalm()) && waits < WAITS_MAX; waits += 1) {
    wasCalm = isCalm();
    sim.run(USED_TO_IT_MS);
  }
  let left = 0;
  for (const bucket of sim.options.buckets) {
    for (const { name } of sim.members.values()) {
      for (const verb of ['put', 'get'] as const) {
        const operation: Operation = {
          type: 'operation',
          atMs: 0,
          verb,
          member: name,
          bucket: bucket.name,
          key: `under-cut-${name}`,
          value: `cut-${bucket.name}-${name}`,
          as: undefined,
          seen: undefined,
          w: 'quorum',
          r: 'quorum',
          timeoutMs: undefined,
          sloppy: true,
          retries: 0,
          hasId: true,
          settings: undefined,
        };
        if (!canWork(sim, operation, [from, to])) continue;
        left += 1;
        clients.perform(operation, (outcome) => {
          left -= 1;
          demand(
            hasWorked(outcome),
            'I7',
            () => `with the link from ${from} to ${to} cut, a ${verb} at ${name} failed: ${describe(outcome)}`,
          );
        });
      }
    }
  }
  sim.run(ENOUGH_MS * 2);
  demand(left === 0, 'I7', () => `with the link from ${from} to ${to} cut, ${left} requests were never answered`);
  undo();
}

/** True if every possible coordinator reaches enough machines in both directions. */
function canWork(sim: Simulator, { verb, member, bucket, key }: Operation, cut: readonly [string, string]): boolean {
  const core = sim.member(member).node?.core;
  if (core === undefined) return false;
  const { partition } = keyRef(bucket, key, sim.options.partitions);
  const { n, w } = core.team.buckets.settings(bucket);
  const { primaries, fallbacks } = core.team.placement.preferenceList(partition, n);
  const majority = Math.floor(primaries.length / 2) + 1;
  // After a store is lost, a read needs all owners, because any of them may hold the last copy of an acknowledged
  // write.
  const toHear = countsLostStores(core.team, { n }) ? primaries.length : overlapSize(w, primaries.length);
  const needed = verb === 'get' && !isOneEnough(w) ? Math.max(majority, toHear) : majority;
  const coordinators = verb === 'get' || primaries.includes(member) ? [member] : primaries;
  return coordinators.every((coordinator) => {
    // Reads need primaries, because only they can confirm that a key is absent.
    const asked = verb === 'get' ? primaries : [...primaries, ...fallbacks];
    const reached = asked.filter((other) => {
      const isHeard = !(cut.includes(coordinator) && cut.includes(other)) || other === coordinator;
      // Exclude members that are still fetching: after a restore from backup, they may not reach enough peers to
      // finish.
      return isHeard && (verb === 'put' || sim.member(other).node?.handoff.partitionFetcher.hasFetchedAll === true);
    });
    return new Set(reached.map((other) => sim.machines.get(other))).size >= needed;
  });
}

function hasWorked(outcome: Outcome | undefined): boolean {
  return (
    outcome !== undefined &&
    !['unreachable', 'overloaded', 'read-only', 'too-large', 'bad-request'].includes(outcome.kind)
  );
}

function describe(outcome: Outcome | undefined): string {
  if (outcome === undefined) return 'nothing';
  return outcome.kind === 'unreachable' ? `${outcome.acks} of ${outcome.needed}` : outcome.kind;
}
