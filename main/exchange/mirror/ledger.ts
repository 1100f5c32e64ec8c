/** The durable state of a mirror: for each file, the version that it continues. Memory changes only after a commit. */
import * as v from 'valibot';
import type { Mutation, Store } from '../../../p2p/index.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import { foldFileName } from '../../base/disk/paths.ts';
import { savedRows, type SavedRows } from '../../base/runtime/saved.ts';
import { savedSettings, type MirrorSettings } from './settings.ts';

/** The version of a key that a file was last in step with. */
const ORIGIN = v.object({
  /** The token of the read or write. Empty if `past` says it all. */
  context: v.string(),
  /** A causal context in JSON that extends `context`. */
  past: v.optional(v.string()),
  /** The hash of the version's value, which for a large file is its manifest. Empty before the first write. */
  base: v.string(),
  /** The hash of the file's content. Empty if the file must be written whatever it contains. */
  hash: v.string(),
});

const ENTRY = v.object({
  ...ORIGIN.entries,
  path: v.string(),
  key: v.string(),
  /** `copy` shows another sibling of a conflict. `aside` was replaced, and is watched for late writes. */
  role: v.picklist(['main', 'copy', 'aside']),
  contentType: v.string(),
  /** The file's `Stat` when it had the content `hash`. An empty stamp makes the next pass compare the content. */
  stamp: v.string(),
  id: v.string(),
  size: v.number(),
  /** The key's hash in a listing, if that listing showed this state. */
  listed: v.optional(v.string()),
  /** A write that may have happened. `hash` is empty for a deletion. */
  pending: v.optional(v.object({ writeId: v.string(), hash: v.string() })),
  /** The file was renamed, and its key has yet to follow. */
  movesTo: v.optional(v.string()),
  /** The texts that the file has shown since its last save. See `shown-versions.ts`. */
  shown: v.optional(v.string()),
  /** Another record had this path, and the file has not been saved since. See `reused-paths.ts`. */
  hasReusedPath: v.optional(v.literal(true)),
  /** The mirror has written the file, and no program has changed it since. */
  isFetched: v.optional(v.literal(true)),
  /** The lock files and writers that do not hold this file. See `locks.ts`. */
  releasedLocks: v.optional(v.array(v.string())),
  /** A program may have loaded the file that this one replaced, so the next save replaces no version. */
  isUnseen: v.optional(v.literal(true)),
  /** The key has moved while the file was in use. The file still has the path of this earlier key. */
  movedFrom: v.optional(v.string()),
  /** The hash of this database once it includes a teammate's log. `wal` is that log's `base` while the log is current. */
  checkpoint: v.optional(v.object({ hash: v.string(), wal: v.optional(v.string()) })),
  /** The record was moved to another team, so no save is stored. */
  hasDeparted: v.optional(v.literal(true)),
  /** When the mirror followed its bucket, the team had the record in another bucket or in the Trash. */
  isElsewhere: v.optional(v.boolean()),
});

/** The last file of a path that is no longer linked. `past` is its whole context, and `at` a wall time in ms. */
const GONE = v.object({
  ...v.pick(ENTRY, ['path', 'key', 'hash', 'past', 'hasDeparted', 'shown']).entries,
  at: v.number(),
  /** The file was renamed, and then had this key. */
  movedTo: v.optional(v.string()),
  /** The mirror has renamed the file under a released lock, so a program may still save it at this path. */
  wasLocked: v.optional(v.literal(true)),
});

/** A change on disk that may have begun. `swaps.ts` describes it. */
const SWAP = v.object({
  name: v.string(),
  /** The file that leaves its path. */
  old: v.optional(ENTRY),
  /** The file that takes a path. */
  next: v.optional(ENTRY),
});

export type Origin = Readonly<v.InferOutput<typeof ORIGIN>>;
export type Entry = Readonly<v.InferOutput<typeof ENTRY>>;
export type Gone = Readonly<v.InferOutput<typeof GONE>>;
export type Swap = Readonly<v.InferOutput<typeof SWAP>>;

export interface Change {
  /** Paths. They are dropped before `set` is applied. */
  readonly drop?: readonly string[];
  readonly set?: readonly Entry[];
  readonly gone?: readonly Gone[];
  /** Paths whose `gone` is deleted. Linking a path to a version deletes it too. */
  readonly forget?: readonly string[];
  readonly begun?: readonly Swap[];
  readonly ended?: readonly Swap[];
  readonly settings?: MirrorSettings;
}

export class MirrorLedger {
  /** Set when a file gets, changes or loses its content. `advanceMarker` clears it. */
  isAheadOfMarker = false;
  readonly #store: Pick<Store, 'meta' | 'commit'>;
  readonly #entryRows: SavedRows<Entry>;
  readonly #swapRows: SavedRows<Swap>;
  readonly #goneRows: SavedRows<Gone>;
  /** By folded path, oldest first. */
  readonly #gone = new Map<string, readonly Gone[]>();
  readonly #byPath = new Map<string, Entry>();
  readonly #byKey = new Map<string, readonly Entry[]>();
  readonly #swaps = new Map<string, Swap>();
  #settings: MirrorSettings;

  constructor(store: Pick<Store, 'meta' | 'commit'>, settings: MirrorSettings) {
    this.#store = store;
    this.#settings = settings;
    this.#entryRows = savedRows(store, `mirror-file/1/${settings.id}/`, { schema: ENTRY });
    this.#swapRows = savedRows(store, `mirror-swap/1/${settings.id}/`, { schema: SWAP });
    this.#goneRows = savedRows(store, `mirror-gone/1/${settings.id}/`, { schema: GONE });
  }

  async load(): Promise<void> {
    for (const entry of await readAll(this.#entryRows)) this.#set(entry);
    for (const gone of (await readAll(this.#goneRows)).toSorted((a, b) => a.at - b.at)) this.#setGone(gone.path, gone);
    for (const swap of await readAll(this.#swapRows)) this.#swaps.set(swap.name, swap);
  }

  get settings(): MirrorSettings {
    return this.#settings;
  }

  get entries(): readonly Entry[] {
    return [...this.#byPath.values()];
  }

  get swaps(): readonly Swap[] {
    return [...this.#swaps.values()];
  }

  get gone(): readonly Gone[] {
    return [...this.#gone.values()].flat();
  }

  /** The file that was removed from the path. A renamed file does not count. */
  goneFrom(path: string): Gone | undefined {
    return this.#goneLike(path).find((gone) => gone.path === path && gone.movedTo === undefined);
  }

  /** The last file that has left the path, in any spelling. */
  lastGoneFrom(path: string): Gone | undefined {
    return this.#goneLike(path).at(-1);
  }

  at(path: string): Entry | undefined {
    return this.#byPath.get(path);
  }

  /** The files that show a key. Files that were moved aside do not count. */
  of(key: string): readonly Entry[] {
    return this.#byKey.get(key) ?? [];
  }

  /** Applies the changes atomically and in order. */
  async commit(...changes: readonly Change[]): Promise<void> {
    const rows = new Map<string, Mutation>();
    const put = (row: ReturnType<SavedRows<unknown>['mutation']>): void => void rows.set(row.name, row);
    const paths = this.#goneAfter(changes);
    for (const { drop = [], set = [], begun = [], ended = [], settings } of changes) {
      for (const path of drop) put(this.#entryRows.mutation(hashOfParts(path), undefined));
      for (const entry of set) put(this.#entryRows.mutation(hashOfParts(entry.path), entry));
      for (const swap of begun) put(this.#swapRows.mutation(swap.name, swap));
      for (const swap of ended) put(this.#swapRows.mutation(swap.name, undefined));
      if (settings !== undefined) put(savedSettings(this.#store).mutation(settings.id, settings));
    }
    for (const [path, gone] of paths) put(this.#goneRows.mutation(hashOfParts(path), gone));
    if (rows.size > 0) await this.#store.commit([...rows.values()]);
    for (const change of changes) this.#apply(change);
    for (const [path, gone] of paths) this.#setGone(path, gone);
  }

  /** Deletes all rows of the mirror. */
  async erase(): Promise<void> {
    const gone = [savedSettings(this.#store).mutation(this.#settings.id, undefined)];
    for (const rows of [this.#entryRows, this.#swapRows, this.#goneRows])
      for (const id of (await rows.all()).keys()) gone.push(rows.mutation(id, undefined));
    await this.#store.commit(gone);
  }

  /** The paths whose `gone` the changes set or delete. */
  #goneAfter(changes: readonly Change[]): ReadonlyMap<string, Gone | undefined> {
    const paths = new Map<string, Gone | undefined>();
    for (const { set = [], gone = [], forget = [] } of changes) {
      for (const one of gone) paths.set(one.path, one);
      for (const path of [...forget, ...set.flatMap((entry) => (entry.base === '' ? [] : entry.path))])
        if (this.#goneLike(path).some((one) => one.path === path) || paths.has(path)) paths.set(path, undefined);
    }
    return paths;
  }

  #goneLike(path: string): readonly Gone[] {
    return this.#gone.get(foldFileName(path)) ?? [];
  }

  #setGone(path: string, gone: Gone | undefined): void {
    const all = this.#goneLike(path).filter((other) => other.path !== path);
    if (gone !== undefined) all.push(gone);
    if (all.length > 0) this.#gone.set(foldFileName(path), all);
    else this.#gone.delete(foldFileName(path));
  }

  #apply({ drop = [], set = [], begun = [], ended = [], settings }: Change): void {
    this.isAheadOfMarker ||=
      drop.some((path) => this.at(path)?.role !== 'aside') ||
      set.some(({ path, role, hash }) => role !== 'aside' && this.at(path)?.hash !== hash);
    for (const path of drop) this.#drop(path);
    for (const entry of set) this.#set(entry);
    for (const swap of begun) this.#swaps.set(swap.name, swap);
    for (const swap of ended) this.#swaps.delete(swap.name);
    this.#settings = settings ?? this.#settings;
  }

  #set(entry: Entry): void {
    this.#drop(entry.path);
    this.#byPath.set(entry.path, entry);
    if (entry.role !== 'aside') this.#byKey.set(entry.key, [...this.of(entry.key), entry]);
  }

  #drop(path: string): void {
    const entry = this.#byPath.get(path);
    if (entry === undefined) return;
    this.#byPath.delete(path);
    const others = this.of(entry.key).filter((other) => other !== entry);
    if (others.length > 0) this.#byKey.set(entry.key, others);
    else this.#byKey.delete(entry.key);
  }
}

/** A pass that missed a row could overwrite or delete its file, so an unreadable row stops the mirror. */
async function readAll<T>(rows: SavedRows<T>): Promise<readonly T[]> {
  return [...(await rows.all())].map(([id, read]) => {
    if ('problem' in read) throw new Error(`The mirror's row ${id} is ${read.problem}.`);
    return read.value;
  });
}
