/**
 * Restores the order of encrypted keys, which LevelDB sorts only by group and leaf (`row-codec.ts`). An open loads nothing.
 *
 *     l, r           each walk reads and sorts the whole group, which is small
 *     o, po          each walk decrypts and sorts the keys, a few leaves at a time
 *     q              stored in order
 *     other groups   the first walk loads the group's keys into memory, and writes keep them current
 *
 * A walk across groups first lists the groups of the family, with one seek for each.
 *
 * Invariant: a loaded set contains every name that a read can find. A name is therefore added before its write, and
 * removed after its deletion. Further names are harmless, because each row is read from LevelDB.
 */
import { setImmediate } from 'node:timers/promises';
import { type KeyRange, prefixRange } from '../base/keyspace.ts';
import { type EncryptedRows, groupOf, ROW_KEY_HEAD_BYTES, keyOf, leafOf, keyToRowName } from './row-codec.ts';
import { SortedNames } from './sorted-names.ts';

/** `payload` is `undefined` for a damaged row. Returning false ends the walk. */
export type Visit = (key: Buffer, payload: Buffer | undefined) => boolean;

export interface Located {
  readonly key: Buffer;
  readonly stored: Buffer;
}

/** The reads of the database. The ranges are of stored keys, and the walks skip damaged keys. */
export interface StoredRows {
  walkKeys(range: KeyRange, chunkRows: number, visit: (row: Located) => boolean): Promise<void>;
  walkRows(range: KeyRange, chunkRows: number, visit: Visit): Promise<void>;
  /**
   * Calls `select` as it takes a snapshot, and visits as many of those rows as fit in one chunk.
   * @returns The last key that was looked up, or `undefined` if none was selected.
   */
  readChunk(select: () => Iterable<Located>, visit: Visit): Promise<Buffer | undefined>;
}

interface Change {
  readonly key: Buffer;
  readonly value: Buffer | undefined;
  readonly isStored?: true;
}

interface Loading {
  readonly names: SortedNames;
  readonly loaded: Promise<void>;
}

interface Walk {
  readonly gte: string;
  readonly lt: string;
  readonly chunkRows: number;
  readonly visit: Visit;
  isFinished: boolean;
}

/** Decrypting this many keys takes a few milliseconds. */
const LOAD_ROWS = 512;
const IS_SMALL = /^[lr]/;
const HAS_LEAVES = /^p?o/;

export class EncryptedKeyOrder {
  readonly #codec: EncryptedRows;
  readonly #rows: StoredRows;
  readonly #groupsByFamily = new Map<string, Loading>();
  readonly #namesByGroup = new Map<string, Loading>();

  constructor(codec: EncryptedRows, rows: StoredRows) {
    this.#codec = codec;
    this.#rows = rows;
  }

  /** Call this when rows may have appeared without a write. */
  clear(): void {
    this.#groupsByFamily.clear();
    this.#namesByGroup.clear();
  }

  /** Call this before a write and again after it, since a set may begin to load in between. */
  update(changes: readonly Change[], isWritten: boolean): void {
    for (const { key, value, isStored } of changes) {
      if (isStored) continue;
      const name = keyToRowName(key);
      const group = groupOf(name) ?? name;
      const names = this.#namesByGroup.get(group)?.names;
      if (value !== undefined) {
        this.#groupsByFamily.get(name.charAt(0))?.names.add(group);
        names?.add(name);
      } else if (isWritten) names?.delete(name);
    }
  }

  /**
   * @param range Plain keys of one family.
   * @param isSorted If false, only the groups are visited in order, and no keys are loaded.
   */
  async walk(range: KeyRange, chunkRows: number, visit: Visit, isSorted: boolean): Promise<void> {
    const walk: Walk = {
      gte: keyToRowName(range.gte),
      lt: keyToRowName(range.lt),
      chunkRows,
      visit: (key, payload) => !(walk.isFinished = !visit(key, payload)),
      isFinished: false,
    };
    if (walk.gte >= walk.lt) return;
    if (walk.gte.startsWith('q')) return this.#rows.walkRows(range, chunkRows, visit);
    for await (const group of this.#iterateGroups(walk)) {
      if (!isSorted || isSingle(group)) await this.#walkUnsorted(group, walk);
      else if (IS_SMALL.test(group)) await this.#walkEntireGroup(group, walk);
      else if (HAS_LEAVES.test(group)) await this.#walkLeaves(group, walk);
      else await this.#walkLoaded(group, walk);
      if (walk.isFinished) return;
    }
  }

  async *#iterateGroups({ gte, lt }: Walk): AsyncGenerator<string> {
    const family = gte.charAt(0);
    for (let from = gte, group = groupOf(gte); from < lt; group = undefined) {
      group ??= (await load(this.#groupsByFamily, family, (names) => this.#listGroups(family, names)))
        .slice(from, lt, 1)
        .at(0);
      if (group === undefined) return;
      yield group;
      from = isSingle(group) ? `${group}\0` : keyToRowName(prefixRange(keyOf(group)).lt);
    }
  }

  async #listGroups(family: string, groups: SortedNames): Promise<void> {
    const all = prefixRange(keyOf(family));
    for (let next: Buffer | undefined = all.gte; next !== undefined;) {
      const gte: Buffer = next;
      next = undefined;
      await this.#rows.walkKeys({ gte, lt: all.lt }, 1, ({ key, stored }) => {
        // A seek in a damaged block can land too early.
        if (stored.compare(gte) < 0) return true;
        const name = keyToRowName(key);
        groups.add(groupOf(name) ?? name);
        next = prefixRange(stored.subarray(0, ROW_KEY_HEAD_BYTES)).lt;
        return false;
      });
    }
  }

  #walkUnsorted(group: string, walk: Walk): Promise<void> {
    const visit: Visit = (key, payload) => !includes(walk, keyToRowName(key)) || walk.visit(key, payload);
    return this.#rows.walkRows(this.#rangeOf(group), walk.chunkRows, visit);
  }

  async #walkEntireGroup(group: string, walk: Walk): Promise<void> {
    const rows: { readonly name: string; readonly key: Buffer; readonly payload: Buffer | undefined }[] = [];
    await this.#rows.walkRows(this.#rangeOf(group), LOAD_ROWS, (key, payload) => {
      const name = keyToRowName(key);
      if (name.startsWith(group) && includes(walk, name)) rows.push({ name, key, payload });
      return true;
    });
    for (const { key, payload } of rows.sort(byName)) if (!walk.visit(key, payload)) return;
  }

  async #walkLoaded(group: string, walk: Walk): Promise<void> {
    const fill = (names: SortedNames): Promise<void> =>
      this.#rows.walkKeys(this.#rangeOf(group), LOAD_ROWS, ({ key }) => {
        const name = keyToRowName(key);
        if (name.startsWith(group)) names.add(name);
        return true;
      });
    for (let from = walk.gte; !walk.isFinished;) {
      // Lookups are synchronous, so a long walk would otherwise block the event loop.
      await setImmediate();
      const names = await load(this.#namesByGroup, group, fill);
      const gte = from;
      const last = await this.#rows.readChunk(
        () => this.#locate(names.slice(gte, walk.lt, walk.chunkRows)),
        walk.visit,
      );
      if (last === undefined) return;
      from = `${keyToRowName(last)}\0`;
      if (names.slice(from, walk.lt, 1).length === 0) return;
    }
  }

  *#locate(names: readonly string[]): Generator<Located> {
    for (const name of names) {
      const key = keyOf(name);
      yield { key, stored: this.#codec.storedKey(key) };
    }
  }

  async #walkLeaves(group: string, walk: Walk): Promise<void> {
    const head = this.#codec.headOf(group);
    const leafRange = (name: string): KeyRange => prefixRange(Buffer.of(...head, leafOf(name)));
    const end = walk.lt.startsWith(group) ? leafRange(walk.lt) : this.#rangeOf(group);
    const endsBeforeLeaf = walk.lt === group + String.fromCharCode(leafOf(walk.lt));
    const lt = endsBeforeLeaf ? end.gte : end.lt;
    let next: Buffer | undefined = leafRange(walk.gte.startsWith(group) ? walk.gte : group).gte;
    while (next !== undefined && !walk.isFinished) {
      const range = { gte: next, lt };
      const rows: (Located & { readonly name: string })[] = [];
      next = undefined;
      await this.#rows.walkKeys(range, LOAD_ROWS, ({ key, stored }) => {
        const name = keyToRowName(key);
        if (!name.startsWith(group)) return true;
        if (rows.length >= walk.chunkRows && leafOf(name) > leafOf(rows.at(-1)?.name ?? '')) next = leafRange(name).gte;
        else if (includes(walk, name)) rows.push({ key, stored, name });
        return next === undefined;
      });
      await this.#visitAll(rows.sort(byName), walk);
    }
  }

  async #visitAll(rows: readonly Located[], walk: Walk): Promise<void> {
    for (let at = 0; at < rows.length && !walk.isFinished;) {
      if (at > 0) await setImmediate();
      const chunk = rows.slice(at, at + walk.chunkRows);
      const last = await this.#rows.readChunk(() => chunk, walk.visit);
      at += chunk.findIndex(({ key }) => key === last) + 1;
    }
  }

  #rangeOf(group: string): KeyRange {
    return prefixRange(Buffer.from(this.#codec.headOf(group)));
  }
}

const byName = (a: { readonly name: string }, b: { readonly name: string }): number => (a.name < b.name ? -1 : 1);
const isSingle = (group: string): boolean => groupOf(group) === undefined;
const includes = ({ gte, lt }: Walk, name: string): boolean => name >= gte && name < lt;

/** Returns a complete set. Concurrent callers share one load, and writes update the set while it loads. */
async function load(
  sets: Map<string, Loading>,
  id: string,
  fill: (names: SortedNames) => Promise<void>,
): Promise<SortedNames> {
  let set = sets.get(id);
  if (set === undefined) {
    const names = new SortedNames();
    set = { names, loaded: fill(names) };
    sets.set(id, set);
  }
  let isKept = false;
  try {
    await set.loaded;
    // Clients can list any number of buckets that do not exist.
    isKept = !set.names.isEmpty;
    return set.names;
  } finally {
    if (!isKept && sets.get(id) === set) sets.delete(id);
  }
}
