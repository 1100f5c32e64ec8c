/** Orders the moves of prefixes by what their jobs had seen, and decides between those that were made apart. */
import type { KeyName } from '../../contract/index.ts';
import { isSameKey } from '../../shared/same-key.ts';
import type { Entry } from './entries.ts';

export class Ranking {
  /** Every entry comes after those that it has seen. An entry is missing here until those have arrived. */
  readonly entries: readonly Entry[];
  /** Each job has one bit. `past` has the bits of the jobs that it had seen. */
  readonly #jobs = new Map<string, { readonly bit: bigint; readonly past: bigint }>();
  readonly #concurrent = new Map<Entry, Entry[]>();
  readonly #cycles = new Map<Entry, readonly Entry[]>();

  constructor(entries: readonly Entry[]) {
    this.entries = this.#inCausalOrder(entries);
    for (const [at, a] of this.entries.entries()) {
      const hasSeenAllBefore = this.#pastOf(a.job) === this.#bitOf(a.job) - 1n;
      const earlier = hasSeenAllBefore ? [] : this.entries.slice(0, at).filter((b) => !this.knows(a.job, b.job));
      this.#concurrent.set(a, earlier);
      for (const b of earlier) this.#concurrent.get(b)?.push(a);
    }
    for (const entry of this.entries) {
      const cycle = mayBeVoid(entry) && this.concurrentWith(entry).length > 0 ? this.#findCycle(entry) : [];
      if (cycle.length > 0) this.#cycles.set(entry, cycle);
    }
  }

  has(job: string): boolean {
    return this.#jobs.has(job);
  }

  knows(job: string, other: string): boolean {
    return job === other || (this.#pastOf(job) & this.#bitOf(other)) !== 0n;
  }

  /** Leaves out the jobs that another of them has seen. */
  latestOf(jobs: readonly string[]): string[] {
    const seen = jobs.reduce((bits, job) => bits | this.#pastOf(job), 0n);
    return [...new Set(jobs)].filter((job) => (seen & this.#bitOf(job)) === 0n);
  }

  concurrentWith(entry: Entry): readonly Entry[] {
    return this.#concurrent.get(entry) ?? [];
  }

  /** The moves that would put an entry's folder inside itself. If there are any, the entry is void. */
  cycleOf(entry: Entry): readonly Entry[] {
    return this.#cycles.get(entry) ?? [];
  }

  /** Whether an entry is finished, in effect, and no undo. */
  competes(entry: Entry): boolean {
    return entry.done !== undefined && !entry.isEnded && entry.undoes === undefined && !this.#cycles.has(entry);
  }

  /** The competing moves of the same prefix that were made apart. */
  rivalsOf(entry: Entry): readonly Entry[] {
    const others = this.competes(entry) ? this.concurrentWith(entry) : [];
    return others.filter((one) => this.competes(one) && isSameKey(one.from, entry.from));
  }

  /** The concurrent moves that take some or all of an entry's keys. An undo loses to those that saw the undone move. */
  winnersOver(entry: Entry): readonly Entry[] {
    const { undoes, yields, done } = entry;
    if (undoes === undefined ? !this.competes(entry) : yields !== true || done === undefined) return [];
    return this.concurrentWith(entry).filter(
      (one) =>
        this.competes(one) &&
        folderContainsKey(entry.from, one.from) &&
        this.#beats(one, entry) &&
        (undoes === undefined || this.knows(one.job, undoes)),
    );
  }

  /** The moves that may break a cycle of an entry and one other move. */
  cycleBreakersOf(entry: Entry): readonly Entry[] {
    const others = mayBeVoid(entry) ? this.concurrentWith(entry) : [];
    return others
      .filter(({ from, to }) => folderContainsKey(from, entry.to) && folderContainsKey(entry.from, to))
      .flatMap((other) =>
        [...new Set([...others, ...this.concurrentWith(other)])].filter(
          (one) =>
            one !== other &&
            !this.knows(entry.job, one.job) &&
            this.competes(one) &&
            [entry, other].some(({ to }) => folderContainsKey(one.from, to)),
        ),
      );
  }

  /** Chooses among the moves that contain a key. A move that has seen another of them came after the key had left. */
  first(moves: readonly Entry[]): Entry | undefined {
    const all = moves.reduce((bits, { job }) => bits | this.#bitOf(job), 0n);
    const [one, ...others] = moves.filter(({ job }) => (this.#pastOf(job) & all) === 0n);
    return one && others.reduce((a, b) => (this.#beats(a, b) ? a : b), one);
  }

  /** The move of the inner prefix wins, then a move over an undo, then the longer chain, and then the higher id. */
  #beats(a: Entry, b: Entry): boolean {
    if (a.from.key !== b.from.key) return a.from.key.length > b.from.key.length;
    if ((a.undoes === undefined) !== (b.undoes === undefined)) return a.undoes === undefined;
    const [ours, theirs] = [this.chainOf(a, b), this.chainOf(b, a)];
    // The later moves of two chains may be rivals too, and must have the same winner.
    return ours.length === theirs.length
      ? (ours.at(-1) ?? a).id > (theirs.at(-1) ?? b).id
      : ours.length > theirs.length;
  }

  /** An entry, and the moves that took its keys further before anybody knew of the rival. */
  chainOf(first: Entry, rival: Entry): readonly Entry[] {
    const chain = [first];
    let { job, to } = first;
    for (const one of this.concurrentWith(rival)) {
      if (!this.competes(one) || one.job === job || !this.knows(one.job, job) || !folderContainsKey(one.from, to))
        continue;
      chain.push(one);
      job = one.job;
      to = moved(to, one);
    }
    return chain;
  }

  /** Running moves count, because a job's keys may arrive before the record of its end. */
  #findCycle(entry: Entry): readonly Entry[] {
    const concurrent = this.concurrentWith(entry);
    // Deleting or undoing the winner afterwards must not put the void move into effect.
    const isWithdrawn = ({ isEnded, done, job }: Entry): boolean =>
      isEnded && (done === undefined || concurrent.some(({ undoes }) => undoes === job));
    const path = [entry];
    const isPast = ({ job }: Entry): boolean => path.some((one) => this.knows(one.job, job));
    const isOpen = (one: Entry): boolean =>
      one.forwards &&
      one.undoes === undefined &&
      !this.#cycles.has(one) &&
      !isWithdrawn(one) &&
      ![one, ...this.rivalsOf(one)].some(isPast);
    for (let at = entry.to; ;) {
      const here = this.entries.filter((one) => folderContainsKey(one.from, at) && (one === entry || isOpen(one)));
      const next = this.first(here);
      if (next === undefined) return [];
      if (next === entry)
        return isSameKey(at, entry.from) || !concurrent.includes(path.at(-1) ?? entry) ? [] : path.slice(1);
      path.push(next);
      at = moved(at, next);
    }
  }

  #inCausalOrder(entries: readonly Entry[]): readonly Entry[] {
    const sorted = entries.toSorted((a, b) => b.from.key.length - a.from.key.length || (a.id < b.id ? -1 : 1));
    const later = Map.groupBy(
      sorted.flatMap((entry) => entry.seen.map((job) => ({ job, entry }))),
      ({ job }) => job,
    );
    const ordered = new Set(sorted.filter(({ seen }) => seen.length === 0));
    for (const { job, seen } of ordered) {
      if (this.#jobs.has(job)) continue;
      const past = seen.reduce((bits, one) => bits | this.#bitOf(one) | this.#pastOf(one), 0n);
      this.#jobs.set(job, { bit: 1n << BigInt(this.#jobs.size), past });
      for (const { entry } of later.get(job) ?? [])
        if (entry.seen.every((one) => this.#jobs.has(one))) ordered.add(entry);
    }
    return [...ordered];
  }

  #bitOf(job: string): bigint {
    return this.#jobs.get(job)?.bit ?? 0n;
  }

  #pastOf(job: string): bigint {
    return this.#jobs.get(job)?.past ?? 0n;
  }
}

function mayBeVoid({ yields, undoes }: Entry): boolean {
  return yields === true && undoes === undefined;
}

export function folderContainsKey(place: KeyName, { bucket, key }: KeyName): boolean {
  return place.bucket === bucket && key.startsWith(place.key);
}

export function moved({ key }: KeyName, { from, to }: Pick<Entry, 'from' | 'to'>): KeyName {
  return { bucket: to.bucket, key: (to.key + key.slice(from.key.length)).normalize('NFC') };
}
