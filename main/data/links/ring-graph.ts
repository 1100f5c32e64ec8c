/**
 * The links of the whole team, for one request. A link's source and its possible targets have different owners, so no
 * owner can resolve it. A query therefore runs on this member and reports the titles that it has looked up. The owners
 * send the keys that have or mention those titles, and the query runs again, until it looks up nothing new.
 *
 * No owner has indexed a bucket without search. Its keys come from a scan, or the graph reports it as `unindexed`.
 */
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { type KnownKey, mentionsOf } from '../../shared/links/graph.ts';
import { titleKey } from '../../shared/links/resolve.ts';
import { linksWithBody } from '../../shared/links/scan.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';
import { UNKNOWN_BUCKETS } from '../index-queries/index-queries.ts';
import type { Mode } from '../index-queries/question.ts';
import type { CellQuery, EntryQuery, GraphCall, Known, LinkEntry } from '../search/protocol.ts';
import type { LinkIndex } from '../search/search.ts';
import type { Fetched, LinkOwners } from './link-owners.ts';
import type { IdIndex } from './linking-rows.ts';
import type { ScanResult } from './bucket-scans.ts';

interface RingGraphInit {
  readonly index: IdIndex & Pick<LinkIndex, 'traceLookups'>;
  readonly owners: Pick<LinkOwners, 'entries' | 'cells'>;
  readonly mode: Mode;
  /** The buckets whose keys come from their owners. */
  readonly partitioned: readonly string[];
  /** The buckets without search. */
  readonly off: readonly string[];
  /** Whether a bucket's search was turned on or off since the request began. */
  readonly hasSwitched: () => boolean;
  /** Without it, the buckets without search are left out. */
  readonly scan?: ((bucket: string) => Promise<ScanResult>) | undefined;
  /** Reads a key from all its online owners. Resolves with `undefined` if that fails. */
  readonly exists: (name: KeyName) => Promise<boolean | undefined>;
}

type ResultOf<Call extends GraphCall> = Awaited<ReturnType<LinkIndex[Call]>>;

/** A plan takes the most rounds: for the moved keys, the keys that mention them, and the targets of those. */
const ROUNDS_MAX = 8;

export class RingGraph {
  readonly #init: RingGraphInit;
  readonly #partitioned: ReadonlySet<string>;
  readonly #uncovered = new Set<string>();
  readonly #unindexed = new Set<string>();
  readonly #scans = new Map<string, Promise<ScanResult>>();

  constructor(init: RingGraphInit) {
    this.#init = init;
    this.#partitioned = new Set(
      init.partitioned.filter((bucket) => bucket !== UNKNOWN_BUCKETS && !init.off.includes(bucket)),
    );
    if (init.partitioned.includes(UNKNOWN_BUCKETS)) this.markUncovered(UNKNOWN_BUCKETS);
  }

  /** Whether any result so far may be short, and a later attempt may find more. */
  get isPartial(): boolean {
    return this.#uncovered.size > 0 || this.#init.hasSwitched();
  }

  /** The known buckets for which too few owners have answered so far. */
  get uncovered(): readonly string[] {
    return [...this.#uncovered].filter((bucket) => bucket !== UNKNOWN_BUCKETS);
  }

  /** The buckets without search that the results so far have left out. */
  get unindexed(): ReadonlySet<string> {
    return this.#unindexed;
  }

  get isWhole(): boolean {
    return !this.isPartial && this.#unindexed.size === 0;
  }

  markUncovered(bucket: string): void {
    this.#uncovered.add(bucket);
  }

  /** @param argsOf Builds the call's arguments from `known` with the owners' keys added. */
  async query<Call extends GraphCall>(
    call: Call,
    known: Known,
    argsOf: (known: Known) => Parameters<LinkIndex[Call]>,
  ): Promise<ResultOf<Call>> {
    const { index, mode, off } = this.#init;
    const partitioned = new Set([...this.#partitioned, ...off]);
    const found = new FoundKeys(known, mode);
    const asked = { title: new Set<string>(), mention: new Set<string>() };
    const fetchNew = (by: EntryQuery['by'], titles: readonly KeyName[]): readonly Promise<void>[] => {
      const unasked = titles.filter((title) => !asked[by].has(keyId(title)));
      for (const title of unasked) asked[by].add(keyId(title));
      return unasked.length === 0 ? [] : [this.#fetchEntries(by, unasked, found)];
    };
    for (let round = 1; ; round += 1) {
      const args = argsOf({ ...found.toKnown(), partitioned, uncovered: this.#uncovered.union(this.#unindexed) });
      const { result, titles, mentions } = await index.traceLookups(call, args);
      if (round === ROUNDS_MAX) for (const bucket of partitioned) this.markUncovered(bucket);
      const requests = round === ROUNDS_MAX ? [] : [...fetchNew('title', titles), ...fetchNew('mention', mentions)];
      if (requests.length === 0) return result as ResultOf<Call>;
      await Promise.all(requests);
      await eachLimit(found.disputed(), UNSIZED_KEYS, async (name) => {
        const exists = await this.#init.exists(name);
        if (exists === undefined) this.markUncovered(name.bucket);
        found.settle(name, exists ?? true);
      });
    }
  }

  /** The id cells of the whole team, as far as they are in these tables. */
  idIndex(tables: readonly string[]): IdIndex {
    const { index, owners, mode, off } = this.#init;
    for (const bucket of tables) if (off.includes(bucket)) this.#unindexed.add(bucket);
    const buckets = tables.filter((bucket) => this.#partitioned.has(bucket));
    if (buckets.length === 0) return index;
    const fetchCells = async (ids: CellQuery['ids']) => this.#rowsOf(await owners.cells(mode, buckets, ids));
    const withIdsOf = async (ids: CellQuery['ids'], own: readonly string[]) => [
      ...new Set([...own, ...(await fetchCells(ids)).map(({ target }) => target)]),
    ];
    return {
      cellsWithIds: async (ids) => [
        ...(await index.cellsWithIds(ids)).filter(({ bucket }) => !this.#partitioned.has(bucket)),
        ...(await fetchCells(ids)),
      ],
      idsInCells: async () => withIdsOf('all', await index.idsInCells()),
      unlistedIds: async () => withIdsOf('unlisted', await index.unlistedIds()),
    };
  }

  async #fetchEntries(by: EntryQuery['by'], titles: readonly KeyName[], found: FoundKeys): Promise<void> {
    const { owners, mode, off } = this.#init;
    const named = new Set(titles.map(({ bucket }) => bucket));
    // A key of any bucket can mention a title.
    const isAsked = (bucket: string): boolean => by === 'mention' || named.has(bucket);
    const indexed = [...this.#partitioned].filter(isAsked);
    if (indexed.length > 0)
      for (const entry of this.#rowsOf(await owners.entries(mode, indexed, by, titles))) found.add(entry);
    const wanted = new Set(titles.map(keyId));
    const lookupsOf = by === 'mention' ? mentionsOf : titlesOf;
    for (const bucket of off.filter(isAsked))
      for (const key of await this.#scan(bucket))
        if (lookupsOf(key).some((title) => wanted.has(keyId(title)))) found.addLive(key);
  }

  async #scan(bucket: string): Promise<readonly KnownKey[]> {
    const scan = this.#scans.get(bucket) ?? this.#init.scan?.(bucket);
    if (scan !== undefined) this.#scans.set(bucket, scan);
    const result = await scan;
    if (typeof result === 'object') return result;
    (result === 'unreachable' ? this.#uncovered : this.#unindexed).add(bucket);
    return [];
  }

  #rowsOf<Row>({ rows, uncovered }: Fetched<Row>): readonly Row[] {
    for (const bucket of uncovered) this.markUncovered(bucket);
    return rows;
  }
}

/** Merges the owners' versions of keys. A key has the links of all its versions, so a lagging owner hides none. */
class FoundKeys {
  readonly #known: Known;
  readonly #mode: Mode;
  readonly #live = new Map<string, KnownKey>();
  readonly #deleted = new Map<string, KeyName>();

  constructor(known: Known, mode: Mode) {
    this.#known = known;
    this.#mode = mode;
  }

  add({ fields, isDeleted, ...entry }: LinkEntry): void {
    const links = linksWithBody(fields, this.#known.bodies?.get(entry.bucket));
    if (isDeleted) this.#deleted.set(keyId(entry), keyNameOf(entry));
    else this.addLive({ ...entry, links });
  }

  addLive(key: KnownKey): void {
    this.#live.set(keyId(key), unionOf(key, this.#live.get(keyId(key))));
  }

  /** The keys that only some owners have deleted. Such a key could draw a link away from its namesake. */
  disputed(): readonly KeyName[] {
    return [...this.#deleted].flatMap(([id, name]) => (this.#live.has(id) ? name : []));
  }

  settle(name: KeyName, exists: boolean): void {
    (exists ? this.#deleted : this.#live).delete(keyId(name));
  }

  /** For display, a key that the caller has read replaces the owners' versions. */
  toKnown(): Known {
    const keys = new Map(this.#live);
    for (const one of this.#known.keys)
      keys.set(keyId(one), this.#mode === 'proof' ? unionOf(one, keys.get(keyId(one))) : one);
    return { ...this.#known, keys: [...keys.values()], deleted: [...this.#deleted.values()] };
  }
}

function titlesOf({ bucket, key, aliases }: KnownKey): readonly KeyName[] {
  return [key, ...aliases].map((name) => ({ bucket, key: titleKey(name) }));
}

function unionOf(one: KnownKey, other: KnownKey | undefined): KnownKey {
  if (other === undefined) return one;
  return {
    ...one,
    links: [...new Map([...one.links, ...other.links].map((link) => [`${link.kind} ${link.target}`, link])).values()],
    aliases: [...new Set([...one.aliases, ...other.aliases])],
    isFile: one.isFile && other.isFile,
  };
}
