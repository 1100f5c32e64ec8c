/** Fetches the index rows that link queries need from the owners of partitioned buckets, and serves other members. */
import * as v from 'valibot';
import { integer, list, optional, text } from '../../base/formats/schemas.ts';
import type { KeyName } from '../../contract/index.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import type { Ask, Mode, Question } from '../index-queries/question.ts';
import { hashOf } from '../search/link-tables.ts';
import type { CellQuery, EntryQuery, LinkEntry, TargetCell } from '../search/protocol.ts';
import type { Search } from '../search/search.ts';
import type { SlotPage, SlotRange } from '../search/slot-page.ts';

export interface LinkOwnersInit {
  readonly search: Pick<Search, 'linkIndex'>;
  readonly indexQueries: Pick<IndexQueries, 'register' | 'notHeldWhole'>;
}

export interface Fetched<Row> {
  /** Several owners or pages may have the same row. */
  readonly rows: readonly Row[];
  /** The buckets in which rows may be missing. */
  readonly uncovered: readonly string[];
}

/** The most titles or ids in one request. */
const LOOKUPS_MAX = 5_000;
/** Beyond this many pages for one request, its buckets count as uncovered. */
const PAGES_MAX = 32;
const ID_CHARS_MAX = 64;

const range = { buckets: v.array(v.string()), from: integer(0) };
const name = { bucket: v.string(), key: v.string() };
const links = v.array(v.object({ kind: v.picklist(['name', 'address']), target: v.string(), embed: v.boolean() }));
const pageOf = <Row extends v.GenericSchema>(row: Row) => v.object({ rows: v.array(row), next: optional(integer(0)) });

const LINK_ENTRIES: Question<EntryQuery, SlotPage<LinkEntry>> = {
  name: 'link-entries',
  params: v.object({ ...range, by: v.picklist(['title', 'mention']), titles: list(v.number(), LOOKUPS_MAX) }),
  result: pageOf(
    v.object({
      ...name,
      fields: v.array(v.object({ name: v.string(), plain: links, markdown: links })),
      aliases: v.array(v.string()),
      isFile: v.boolean(),
      isDeleted: v.boolean(),
    }),
  ),
};

const ID_CELLS: Question<CellQuery, SlotPage<TargetCell>> = {
  name: 'id-cells',
  params: v.object({
    ...range,
    ids: v.union([v.picklist(['all', 'unlisted']), list(text(ID_CHARS_MAX), LOOKUPS_MAX)]),
  }),
  result: pageOf(v.object({ ...name, field: v.string(), target: v.string() })),
};

export class LinkOwners {
  readonly #queries: LinkOwnersInit['indexQueries'];
  readonly #askEntries: Ask<EntryQuery, SlotPage<LinkEntry>>;
  readonly #askCells: Ask<CellQuery, SlotPage<TargetCell>>;
  /** A job wants proofs for dozens of files at once. Peers would decline that many requests. */
  readonly #proofs = new SerialQueue();
  /** Proofs share a listing of the buckets until it has begun. */
  #nextListing: Promise<readonly string[]> | undefined;

  constructor({ search, indexQueries }: LinkOwnersInit) {
    this.#queries = indexQueries;
    this.#askEntries = indexQueries.register(LINK_ENTRIES, (query, { share }) =>
      search.linkIndex().linkEntries(query, share),
    );
    this.#askCells = indexQueries.register(ID_CELLS, (query, { share }) => search.linkIndex().idCells(query, share));
  }

  /** The buckets for which this member's index does not suffice. */
  partitionedBuckets(mode: Mode, scope?: readonly string[]): Promise<readonly string[]> {
    if (mode === 'display' || scope !== undefined) return this.#queries.notHeldWhole({ mode, scope });
    return (this.#nextListing ??= this.#proofs.run(() => {
      this.#nextListing = undefined;
      return this.#queries.notHeldWhole({ mode });
    }));
  }

  entries(
    mode: Mode,
    buckets: readonly string[],
    by: EntryQuery['by'],
    titles: readonly KeyName[],
  ): Promise<Fetched<LinkEntry>> {
    const batches = batchesOf(titles.map(({ bucket, key }) => hashOf(bucket, key)));
    return this.#fetch(
      this.#askEntries,
      mode,
      batches.map((batch) => ({ buckets, from: 0, by, titles: batch })),
    );
  }

  cells(mode: Mode, buckets: readonly string[], ids: CellQuery['ids']): Promise<Fetched<TargetCell>> {
    const batches = typeof ids === 'string' ? [ids] : batchesOf(ids);
    return this.#fetch(
      this.#askCells,
      mode,
      batches.map((batch) => ({ buckets, from: 0, ids: batch })),
    );
  }

  async #fetch<Query extends SlotRange, Row>(
    ask: Ask<Query, SlotPage<Row>>,
    mode: Mode,
    queries: readonly Query[],
  ): Promise<Fetched<Row>> {
    const pages: SlotPage<Row>[] = [];
    const gaps: (readonly string[])[] = [];
    for (const query of queries) {
      const { buckets } = query;
      let { from } = query;
      const askPage = () => ask({ ...query, from }, { mode, buckets });
      for (let count = 0; count < PAGES_MAX && from < Infinity; count += 1) {
        const { own, others, uncovered } = await (mode === 'proof' ? this.#proofs.run(askPage) : askPage());
        pages.push(own, ...others);
        gaps.push(uncovered);
        from = Math.min(...[own, ...others].map(({ next = Infinity }) => next));
      }
      if (from < Infinity) gaps.push(buckets);
    }
    return { rows: pages.flatMap(({ rows }) => rows), uncovered: gaps.flat() };
  }
}

function batchesOf<T>(items: readonly T[]): readonly (readonly T[])[] {
  return Array.from({ length: Math.ceil(items.length / LOOKUPS_MAX) }, (_, at) =>
    items.slice(at * LOOKUPS_MAX, (at + 1) * LOOKUPS_MAX),
  );
}
