/**
 * Keeps every member's load near its fair share, by moving copies from members outside their bounds to members within
 * them (Mirrokni, Thorup, Zadimoghaddam, "Consistent Hashing with Bounded Loads", 2016).
 *
 *     overloaded ──partition 7──► at its bound ──partition 90──► has capacity
 *
 * The paper walks on to the next member with capacity. That makes the result depend on partition order, so one join
 * moves copies all over the ring. Here the result is the assignment within the bounds that displaces the fewest copies
 * from their natural owners, with ties broken by the shortest walks. It is a min-cost flow, solved by successive
 * shortest paths (Ahuja, Magnanti, Orlin, "Network Flows", 1993, section 9.7). Similar rings thus get similar
 * assignments. Each path unloads one member; those in between pass on as many copies as they receive.
 *
 * The search runs over members rather than copies. The possible moves between two members are kept in a price tree, and
 * each step changes few of them. Among equal prices the first copy in `#kept` moves, and members are visited in the
 * order that a search over all copies would reach them. The result is bit-identical to that search (RG-30), as it must
 * be for all members to agree on placement.
 */
import type { PartitionId } from '../types.ts';
import { RING_STEPS } from './position.ts';
import { PriceTree } from './price-tree.ts';

/** A member encountered on a partition's walk around the ring. */
export interface Candidate {
  /** Index into the bounds. */
  readonly member: number;
  /**
   * Clockwise distance from the partition's end, in units of 1/`RING_STEPS` of the ring. An integer, so that sums of
   * costs are exact.
   */
  readonly distance: number;
  /** Equal for members that count as one zone. */
  readonly zone: string;
}

export interface Bounds {
  readonly least: number;
  readonly most: number;
}

/** The ranks, in a partition's walk, of the members that store its copies. */
export type Holders = readonly number[];

/** The cost of displacing a copy from its natural owners. */
const AWAY_COST = 16 * RING_STEPS;

interface Step {
  readonly partition: PartitionId;
  readonly from: number;
  readonly to: number;
}

/** @param first The unbounded assignment: `copies` ranks for each partition. */
export function boundLoads(
  walks: readonly (readonly Candidate[])[],
  first: readonly Holders[],
  bounds: readonly Bounds[],
): readonly Holders[] {
  const loads = new BoundedLoads(walks, first, bounds);
  loads.shift(
    (load, { most }) => load > most,
    (load, { most }) => load < most,
  );
  loads.shift(
    (load, { least }) => load > least,
    (load, { least }) => load < least,
  );
  return loads.holders;
}

/** The copies that could move from one member to another. */
interface Passage {
  readonly source: number;
  readonly receiver: number;
  /** Indexed by the copy's place in the source member's `partitions`. */
  readonly prices: PriceTree;
}

/** A member's partitions, in order of assignment. Places are never reused. */
interface Keeper {
  readonly partitions: PartitionId[];
  readonly ranks: number[];
  readonly places: Map<PartitionId, number>;
  /** By receiving member. */
  readonly passages: Map<number, Passage>;
}

class BoundedLoads {
  readonly holders: number[][];
  readonly #walks: readonly (readonly Candidate[])[];
  readonly #bounds: readonly Bounds[];
  /** The cost of a copy, by partition and then rank. */
  readonly #costs: readonly Float64Array[];
  /** By partition: member → rank. */
  readonly #ranks: readonly ReadonlyMap<number, number>[];
  readonly #kept: readonly Keeper[];
  readonly #ranksMax: number;
  /** The average number of copies per member. */
  readonly #share: number;

  constructor(walks: readonly (readonly Candidate[])[], first: readonly Holders[], bounds: readonly Bounds[]) {
    this.#walks = walks;
    this.#bounds = bounds;
    this.holders = first.map((ranks) => [...ranks]);
    this.#costs = walks.map((walk, partition) => {
      const costs = Float64Array.from(walk, ({ distance }) => AWAY_COST + distance);
      for (const rank of first[partition] ?? []) costs[rank] = walk[rank]?.distance ?? 0;
      return costs;
    });
    this.#ranks = walks.map((walk) => new Map(walk.map(({ member }, rank) => [member, rank])));
    this.#ranksMax = walks.reduce((most, { length }) => Math.max(most, length), 1);
    this.#share = (walks.length * (first[0]?.length ?? 0)) / bounds.length;
    this.#kept = bounds.map((): Keeper => ({ partitions: [], ranks: [], places: new Map(), passages: new Map() }));
    for (const [partition, ranks] of first.entries()) for (const rank of ranks) this.#keep(partition, rank);
  }

  /** Moves copies along cheapest paths until no source or no receiver is left. */
  shift(gives: (load: number, bounds: Bounds) => boolean, takes: (load: number, bounds: Bounds) => boolean): void {
    const select = (wanted: typeof gives): number[] =>
      this.#bounds.flatMap((bounds, member) => (wanted(this.#kept[member]?.places.size ?? 0, bounds) ? [member] : []));
    // Bound the loop: each path moves one copy off a source, so more paths than copies would mean a cycle.
    for (let left = this.holders.length * (this.holders[0]?.length ?? 0); left > 0; left -= 1) {
      const [sources, receivers] = [select(gives), select(takes)];
      if (sources.length === 0 || receivers.length === 0) return;
      const path = this.#cheapestPath(sources, receivers);
      if (path === undefined) return;
      for (const step of path) this.#take(step);
    }
  }

  /**
   * The cheapest path from any source to any receiver. Label-correcting, because returning a copy to its natural owner
   * has negative cost.
   */
  #cheapestPath(sources: readonly number[], receivers: readonly number[]): readonly Step[] | undefined {
    const cost = new Float64Array(this.#bounds.length).fill(Infinity);
    const arrival: (Passage | undefined)[] = [];
    const queue = [...sources];
    const queued = new Set(queue);
    for (const source of sources) cost[source] = 0;
    for (let at = 0; at < queue.length && at < this.#bounds.length ** 2; at += 1) {
      const member = queue[at] ?? 0;
      const base = cost[member] ?? 0;
      queued.delete(member);
      const found: { readonly next: number; readonly at: number }[] = [];
      for (const [next, passage] of this.#kept[member]?.passages ?? []) {
        const slack = (cost[next] ?? 0) - base;
        const price = passage.prices.lowest;
        if (price >= slack) continue;
        cost[next] = base + price;
        arrival[next] = passage;
        if (!queued.has(next)) found.push({ next, at: this.#orderOf(passage, passage.prices.firstBelow(slack)) });
      }
      for (const { next } of found.sort((a, b) => a.at - b.at)) {
        queued.add(next);
        queue.push(next);
      }
    }
    const cheapest = receivers.reduce((best, receiver) =>
      (cost[receiver] ?? 0) < (cost[best] ?? 0) ? receiver : best,
    );
    return cost[cheapest] === Infinity ? undefined : this.#pathTo(cheapest, arrival);
  }

  /** A sort key: by place, then by rank. */
  #orderOf({ source, receiver }: Passage, place: number): number {
    const partition = this.#kept[source]?.partitions[place] ?? 0;
    return place * this.#ranksMax + (this.#ranks[partition]?.get(receiver) ?? 0);
  }

  #pathTo(last: number, arrival: readonly (Passage | undefined)[]): readonly Step[] {
    const path: Step[] = [];
    let member = last;
    for (
      let passage = arrival[member];
      passage !== undefined && path.length < this.#bounds.length;
      passage = arrival[member]
    ) {
      const { source, receiver, prices } = passage;
      const place = prices.firstLowest();
      const partition = this.#kept[source]?.partitions[place] ?? 0;
      path.unshift({
        partition,
        from: this.#kept[source]?.ranks[place] ?? 0,
        to: this.#ranks[partition]?.get(receiver) ?? 0,
      });
      member = source;
    }
    return path;
  }

  /**
   * Applies a step. Two steps of a path can affect the same partition; one that became invalid is left to the next
   * path.
   */
  #take(step: Step): void {
    const { partition, from, to } = step;
    const ranks = this.holders[partition];
    if (ranks?.includes(from) !== true || !this.#isAllowed(step)) return;
    ranks[ranks.indexOf(from)] = to;
    this.#drop(partition, from);
    this.#keep(partition, to);
    for (const rank of ranks) if (rank !== to) this.#noticeMove(step, rank);
  }

  #keeperOf(partition: PartitionId, rank: number): Keeper | undefined {
    return this.#kept[this.#walks[partition]?.[rank]?.member ?? -1];
  }

  #drop(partition: PartitionId, rank: number): void {
    const keeper = this.#keeperOf(partition, rank);
    const place = keeper?.places.get(partition);
    if (keeper === undefined || place === undefined) return;
    keeper.places.delete(partition);
    for (const { member } of this.#walks[partition] ?? []) keeper.passages.get(member)?.prices.set(place, Infinity);
  }

  #keep(partition: PartitionId, rank: number): void {
    const keeper = this.#keeperOf(partition, rank);
    if (keeper === undefined) return;
    keeper.places.set(partition, keeper.partitions.length);
    keeper.partitions.push(partition);
    keeper.ranks.push(rank);
    for (let to = 0; to < (this.#walks[partition]?.length ?? 0); to += 1) this.#price({ partition, from: rank, to });
  }

  /** Reprices the moves of the partition's other holder at `rank`. */
  #noticeMove({ partition, from, to }: Step, rank: number): void {
    const walk = this.#walks[partition] ?? [];
    const [left, come] = [walk[from]?.zone, walk[to]?.zone];
    const isTouched = (zone: string | undefined): boolean => left !== come && (zone === left || zone === come);
    const isAny = isTouched(walk[rank]?.zone);
    for (const [other, { zone }] of walk.entries()) {
      if (isAny || other === from || other === to || isTouched(zone)) this.#price({ partition, from: rank, to: other });
    }
  }

  #price(step: Step): void {
    const { partition, from, to } = step;
    const [source, receiver] = [
      this.#walks[partition]?.[from]?.member ?? -1,
      this.#walks[partition]?.[to]?.member ?? -1,
    ];
    const keeper = this.#kept[source];
    const place = keeper?.places.get(partition);
    if (keeper === undefined || place === undefined || source === receiver) return;
    let passage = keeper.passages.get(receiver);
    if (passage === undefined)
      keeper.passages.set(receiver, (passage = { source, receiver, prices: new PriceTree(this.#share) }));
    const costs = this.#costs[partition];
    passage.prices.set(place, this.#isAllowed(step) ? (costs?.[to] ?? 0) - (costs?.[from] ?? 0) : Infinity);
  }

  /** Whether a move preserves the partition's zone count. Machines cannot clash, since a walk meets each only once. */
  #isAllowed({ partition, from, to }: Step): boolean {
    const walk = this.#walks[partition] ?? [];
    const [leaving, coming] = [walk[from]?.zone, walk[to]?.zone];
    let [isLeftToo, hasCome] = [false, false];
    for (const rank of this.holders[partition] ?? []) {
      if (rank === to) return false;
      if (rank === from) continue;
      const zone = walk[rank]?.zone;
      isLeftToo ||= zone === leaving;
      hasCome ||= zone === coming;
    }
    return leaving === coming || isLeftToo || !hasCome;
  }
}
