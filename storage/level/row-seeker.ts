/**
 * Tells which rows exist, without walking the same deletion markers again and again.
 *
 * LevelDB's seek for a missing row walks over every marker up to the next live row, and neither reports nor bounds that
 * walk. Some seeks are therefore *probes*, which return that next row. The range up to it is empty, and the keys in it
 * need no seek. A write cuts its rows out of the range.
 *
 *     probe      later keys                          next live row
 *       [──────────·───·──·────× × × × × × × × × × × ×)
 *
 * Invariant: no remembered range has a row whose write has ended.
 */
import type { KeyRange } from '../base/keyspace.ts';

/** The seeks of the database, by stored key. */
export interface Seeks {
  /** @throws if a seek has met an unreadable block. */
  hasMany(keys: Buffer[]): Promise<readonly boolean[]>;
  /** The first row from `key` on, or `undefined` if there is none or it is damaged. It may overlook unreadable blocks. */
  nextKey(key: Buffer): Promise<Buffer | undefined>;
}

/** A half-open range of names, which are stored keys as strings. */
interface EmptyRange {
  readonly from: string;
  readonly to: string;
  /** The number of the call that last used the range. */
  usedAt: number;
}

/**
 * One seek in this many is a probe, which costs as much as several seeks. The number is odd, so that the probes of
 * single puts alternate between their two rows.
 */
const SEEKS_PER_PROBE = 63;
/** Beyond this number, the less recently used half is forgotten. */
const RANGES_MAX = 256;

export class RowSeeker {
  readonly #seeks: Seeks;
  /** For each call that is probing, the names of the writes that have ended since its first probe. */
  readonly #probing = new Set<(readonly string[])[]>();
  /** Sorted and disjoint. */
  #ranges: EmptyRange[] = [];
  #seeksToProbe = 0;
  #calls = 0;

  constructor(seeks: Seeks) {
    this.#seeks = seeks;
  }

  /** @throws if a seek has met an unreadable block. */
  async hasMany(keys: readonly Buffer[]): Promise<readonly boolean[]> {
    const usedAt = (this.#calls += 1);
    const unknown = keys
      .map((key, at) => ({ key, at, name: nameOf(key) }))
      .filter(({ name }) => this.#use(name, usedAt) === undefined)
      .sort((a, b) => (a.name < b.name ? -1 : 1));
    if (unknown.length >= SEEKS_PER_PROBE) this.#seeksToProbe = 0;
    const sought: typeof unknown = [];
    const found: EmptyRange[] = [];
    const writes: (readonly string[])[] = [];
    try {
      for (const row of unknown) {
        if (row.name < (found.at(-1)?.to ?? '')) continue;
        // A probed key is sought too, because only that seek reports an unreadable block.
        sought.push(row);
        this.#seeksToProbe -= 1;
        if (this.#seeksToProbe > 0) continue;
        this.#seeksToProbe = SEEKS_PER_PROBE;
        if (found.length === 0) this.#probing.add(writes);
        const next = await this.#seeks.nextKey(row.key);
        if (next !== undefined && next.compare(row.key) > 0) found.push({ from: row.name, to: nameOf(next), usedAt });
      }
      const exists = sought.length === 0 ? [] : await this.#seeks.hasMany(sought.map(({ key }) => key));
      if (this.#probing.has(writes)) this.#remember(found, writes);
      const answers = keys.map(() => false);
      for (const [index, { at }] of sought.entries()) answers[at] = exists[index] === true;
      return answers;
    } finally {
      this.#probing.delete(writes);
    }
  }

  /** Lets a caller skip the walk of a range. If the answer is false, that walk counts as a seek. */
  async isKnownEmpty({ gte, lt }: KeyRange): Promise<boolean> {
    const isCovered = (): boolean => (this.#use(nameOf(gte), (this.#calls += 1))?.to ?? '') >= nameOf(lt);
    if (isCovered()) return true;
    this.#seeksToProbe -= 1;
    // After an error, the walk tells whether the damage concerns the range.
    if (this.#seeksToProbe <= 0) await this.hasMany([gte]).catch(() => undefined);
    return isCovered();
  }

  /** Call this when a write has ended, also if it has failed. */
  noteWrite(rows: readonly { readonly key: Buffer; readonly value: Buffer | undefined }[]): void {
    if (this.#ranges.length === 0 && this.#probing.size === 0) return;
    const names = rows.filter(({ value }) => value !== undefined).map(({ key }) => nameOf(key));
    for (const writes of this.#probing) writes.push(names);
    this.#cutOut(names);
  }

  /** Call this when rows may have appeared without a write. */
  clear(): void {
    this.#ranges = [];
    this.#probing.clear();
  }

  #use(name: string, usedAt: number): EmptyRange | undefined {
    const range = this.#rangeOf(name);
    if (range !== undefined) range.usedAt = usedAt;
    return range;
  }

  #remember(found: readonly EmptyRange[], writes: readonly (readonly string[])[]): void {
    for (const range of found) {
      const first = this.#firstEndingAfter(range.from);
      let end = first;
      while ((this.#ranges[end]?.from ?? range.to) < range.to) end += 1;
      this.#ranges.splice(first, end - first, range);
    }
    this.#cutOut(writes.flat());
  }

  /** Leaves of each range the parts before the first and after the last of its written names. */
  #cutOut(names: readonly string[]): void {
    const cuts = new Map<EmptyRange, { first: string; last: string }>();
    for (const name of names) {
      const range = this.#rangeOf(name);
      if (range === undefined) continue;
      const { first, last } = cuts.get(range) ?? { first: name, last: name };
      cuts.set(range, { first: name < first ? name : first, last: name > last ? name : last });
    }
    for (const [range, { first, last }] of cuts) {
      const parts = [
        { ...range, to: first },
        { ...range, from: `${last}\0` },
      ];
      this.#ranges.splice(this.#firstEndingAfter(range.from), 1, ...parts.filter(({ from, to }) => from < to));
    }
    if (this.#ranges.length <= RANGES_MAX) return;
    const recent = new Set(this.#ranges.toSorted((a, b) => a.usedAt - b.usedAt).slice(-RANGES_MAX / 2));
    this.#ranges = this.#ranges.filter((range) => recent.has(range));
  }

  #rangeOf(name: string): EmptyRange | undefined {
    const range = this.#ranges[this.#firstEndingAfter(name)];
    return range !== undefined && range.from <= name ? range : undefined;
  }

  #firstEndingAfter(name: string): number {
    let [low, high] = [0, this.#ranges.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((this.#ranges[middle]?.to ?? '') > name) high = middle;
      else low = middle + 1;
    }
    return low;
  }
}

const nameOf = (key: Buffer): string => key.toString('latin1');
