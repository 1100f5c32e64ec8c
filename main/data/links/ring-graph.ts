/**
 * The links of the whole team, for one request. A link's source and its possible targets have different owners, so no
 * owner can resolve it. A query therefore runs on this member and reports the titles that it has looked up. The owners
 * send the keys that have or mention those titles, and the query runs again, until it looks up nothing new.
 */
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import type { KnownKey } from '../../shared/links/graph.ts';
import { linksWithBody } from '../../shared/links/scan.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';
import { UNKNOWN_BUCKETS } from '../index-queries/index-queries.ts';
import type { Mode } from '../index-queries/question.ts';
import type { CellQuery, EntryQuery, GraphCall, Known, LinkEntry } from '../search/protocol.ts';
import type { LinkIndex } from '../search/search.ts';
import type { Fetched, LinkOwners } from './link-owners.ts';
import type { IdIndex } from './linking-rows.ts';

interface RingGraphInit {
  readonly index: IdIndex & Pick<LinkIndex, 'traceLookups'>;
  readonly owners: Pick<LinkOwners, 'entries' | 'cells'>;
  readonly mode: Mode;
  /** The buckets whose keys come from their owners. */
  readonly partitioned: readonly string[];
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

  constructor(init: RingGraphInit) {
    this.#init = init;
    this.#partitioned = new Set(init.partitioned.filter((bucket) => bucket !== UNKNOWN_BUCKETS));
    if (init.partitioned.includes(UNKNOWN_BUCKETS)) this.markUncovered(UNKNOWN_BUCKETS);
  }

  /** Whether any result so far may be short. */
  get isPartial(): boolean {
    return this.#uncovered.size > 0;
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
    const { index, mode } = this.#init;
    const partitioned = this.#partitioned;
    const found = new FoundKeys(known, mode);
    const asked = { title: new Set<string>(), mention: new Set<string>() };
    const fetchNew = (by: EntryQuery['by'], titles: readonly KeyName[]): readonly Promise<readonly LinkEntry[]>[] => {
      const unasked = titles.filter((title) => !asked[by].has(keyId(title)));
      for (const title of unasked) asked[by].add(keyId(title));
      return unasked.length === 0 ? [] : [this.#fetchEntries(by, unasked)];
    };
    for (let round = 1; ; round += 1) {
      const args = argsOf({ ...found.toKnown(), partitioned, uncovered: this.#uncovered });
      const { result, titles, mentions } = await index.traceLookups(call, args);
      if (round === ROUNDS_MAX) for (const bucket of partitioned) this.markUncovered(bucket);
      const requests = round === ROUNDS_MAX ? [] : [...fetchNew('title', titles), ...fetchNew('mention', mentions)];
      if (requests.length === 0) return result as ResultOf<Call>;
      for (const entry of (await Promise.all(requests)).flat()) found.add(entry);
      await eachLimit(found.disputed(), UNSIZED_KEYS, async (name) => {
        const exists = await this.#init.exists(name);
        if (exists === undefined) this.markUncovered(name.bucket);
        found.settle(name, exists ?? true);
      });
    }
  }

  /** The id cells of the whole team, as far as they are in these tables. */
  idIndex(tables: readonly string[]): IdIndex {
    const { index, owners, mode } = this.#init;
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

  async #fetchEntries(by: EntryQuery['by'], titles: readonly KeyName[]): Promise<readonly LinkEntry[]> {
    // A key of any bucket can mention a title.
    const buckets = by === 'mention' ? this.#partitioned : new Set(titles.map(({ bucket }) => bucket));
    return this.#rowsOf(await this.#init.owners.entries(this.#init.mode, [...buckets], by, titles));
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
    const id = keyId(entry);
    const links = linksWithBody(fields, this.#known.bodies?.get(entry.bucket));
    if (isDeleted) this.#deleted.set(id, keyNameOf(entry));
    else this.#live.set(id, unionOf({ ...entry, links }, this.#live.get(id)));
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

function unionOf(one: KnownKey, other: KnownKey | undefined): KnownKey {
  if (other === undefined) return one;
  return {
    ...one,
    links: [...new Map([...one.links, ...other.links].map((link) => [`${link.kind} ${link.target}`, link])).values()],
    aliases: [...new Set([...one.aliases, ...other.aliases])],
    isFile: one.isFile && other.isFile,
  };
}
