/** The durable state of a mirror: for each file, the version that it continues. Memory changes only after a commit. */
import type { Store } from '../../../p2p/index.ts';
import { hashOf } from '../../data/moves/marks.ts';
import { settingsRow, type MirrorSettings, type Row } from './settings.ts';

/** The version of a key that a file was last in step with. */
export interface Origin {
  /** The token of the read or write. Empty if `past` says it all. */
  readonly context: string;
  /** A causal context in JSON that extends `context`. */
  readonly past?: string | undefined;
  /** The hash of the version's value, which for a large file is its manifest. Empty before the first write. */
  readonly base: string;
  /** The hash of the file's content. Empty if the file must be written whatever it contains. */
  readonly hash: string;
}

export interface Entry extends Origin {
  readonly path: string;
  readonly key: string;
  /** `copy` shows another sibling of a conflict. `aside` was replaced, and is watched for late writes. */
  readonly role: 'main' | 'copy' | 'aside';
  readonly contentType: string;
  /** The file's `Stat` when it had the content `hash`. An empty stamp makes the next pass compare the content. */
  readonly stamp: string;
  readonly id: string;
  readonly size: number;
  /** The key's hash in a listing, if that listing showed this state. */
  readonly listed?: string | undefined;
  /** A write that may have happened. `hash` is empty for a deletion. */
  readonly pending?: { readonly writeId: string; readonly hash: string } | undefined;
  /** The file was renamed, and its key has yet to follow. */
  readonly movesTo?: string | undefined;
}

/** A change on disk that may have begun. `swaps.ts` describes it. */
export interface Swap {
  readonly name: string;
  /** The file that leaves its path. */
  readonly old?: Entry | undefined;
  /** The file that takes a path. */
  readonly next?: Entry | undefined;
}

export interface Change {
  /** Paths. They are dropped before `set` is applied. */
  readonly drop?: readonly string[];
  readonly set?: readonly Entry[];
  readonly begun?: readonly Swap[];
  readonly ended?: readonly Swap[];
  readonly settings?: MirrorSettings;
}

/** The numbers are the formats of the rows. */
const ENTRY_ROW = 'mirror-file/1/';
const SWAP_ROW = 'mirror-swap/1/';

export class Ledger {
  /** Set when a file gets, changes or loses its content. `advanceMarker` clears it. */
  isAheadOfMarker = false;
  readonly #store: Pick<Store, 'meta' | 'commit'>;
  readonly #byPath = new Map<string, Entry>();
  readonly #byKey = new Map<string, readonly Entry[]>();
  readonly #swaps = new Map<string, Swap>();
  #settings: MirrorSettings;

  constructor(store: Pick<Store, 'meta' | 'commit'>, settings: MirrorSettings) {
    this.#store = store;
    this.#settings = settings;
  }

  async load(): Promise<void> {
    const { id } = this.#settings;
    for (const entry of await this.#read<Entry>(`${ENTRY_ROW}${id}/`)) this.#set(entry);
    for (const swap of await this.#read<Swap>(`${SWAP_ROW}${id}/`)) this.#swaps.set(swap.name, swap);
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

  at(path: string): Entry | undefined {
    return this.#byPath.get(path);
  }

  /** The files that show a key. Files that were moved aside do not count. */
  of(key: string): readonly Entry[] {
    return this.#byKey.get(key) ?? [];
  }

  /** Applies the changes atomically and in order. */
  async commit(...changes: readonly Change[]): Promise<void> {
    const rows = new Map<string, Row>();
    const { id } = this.#settings;
    const put = (name: string, value?: object): void =>
      void rows.set(name, { kind: 'meta', name, bytes: value && Buffer.from(JSON.stringify(value)) });
    for (const { drop = [], set = [], begun = [], ended = [], settings } of changes) {
      for (const path of drop) put(`${ENTRY_ROW}${id}/${hashOf(path)}`);
      for (const entry of set) put(`${ENTRY_ROW}${id}/${hashOf(entry.path)}`, entry);
      for (const swap of begun) put(`${SWAP_ROW}${id}/${swap.name}`, swap);
      for (const swap of ended) put(`${SWAP_ROW}${id}/${swap.name}`);
      if (settings !== undefined) rows.set('', settingsRow(id, settings));
    }
    if (rows.size > 0) await this.#store.commit([...rows.values()]);
    for (const change of changes) this.#apply(change);
  }

  /** Deletes all rows of the mirror. */
  async erase(): Promise<void> {
    const { id } = this.#settings;
    const rows = await Promise.all([ENTRY_ROW, SWAP_ROW].map((row) => this.#store.meta(`${row}${id}/`)));
    const gone = rows.flat().map(({ name }): Row => ({ kind: 'meta', name, bytes: undefined }));
    await this.#store.commit([...gone, settingsRow(id, undefined)]);
  }

  async #read<T>(prefix: string): Promise<readonly T[]> {
    return (await this.#store.meta(prefix)).map(({ bytes }) => JSON.parse(Buffer.from(bytes).toString()) as T);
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
