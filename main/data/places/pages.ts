/**
 * Stores the places of a table's rows, in a last-writer-wins bucket that every device has.
 * main/data/row-order/README.md explains the design.
 *
 *     TABLE/row/ORIGIN   the last move of one row
 *     TABLE/HASH         rows that were appended or backfilled together; never changes
 *
 * Each value is `{version: 1, stamp, places}`. `TABLE` is the percent-encoded bucket.
 */
import * as v from 'valibot';
import type { IndexEntry } from '../../../p2p/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { groupsOf } from '../../base/engine/groups.ts';
import { isSetUp, setUp } from '../../base/engine/internal-buckets.ts';
import { readLocal, writeWithoutQuorum } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { ORDER_BUCKET } from '../../base/formats/internal-buckets.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import type { Params, PlacedRow, PlacePage } from '../../contract/index.ts';
import { joinPages, PLACE, type Places } from '../../shared/table/places.ts';

const FORMAT = 1;
const MOVED = 'row/';
/** About 40 KB. */
const PAGE_ROWS_MAX = 1_000;

export const stampSchema = v.pipe(v.number(), v.safeInteger(), v.maxValue(2 ** 52));
const stored = v.pipe(
  v.string(),
  v.parseJson(),
  v.object({
    version: v.literal(FORMAT),
    stamp: stampSchema,
    // A schema for each row would cost several times as much as parsing it.
    places: v.custom<PlacedRow[]>((rows) => Array.isArray(rows) && rows.every(isPlacedRow)),
  }),
);

export async function readPlaces(engine: KeyEngine, table: string): Promise<Places> {
  return joinPages(await readAllPages(engine, table));
}

/** Yields a table's pages from this device's copy, a group at a time, in the order of their ids. */
export async function* readPages(engine: KeyEngine, table: string, after?: string): AsyncGenerator<PlacePage[], void> {
  for await (const entries of listEntries(engine, table, after))
    for (const group of groupsOf(entries, ({ size }) => size)) {
      const { values } = await expectWithRetry(
        engine,
        { kind: 'scan', bucket: ORDER_BUCKET, entries: group },
        'scanned',
      );
      const pages = group.map(async ({ key }, at) => {
        const id = key.slice(prefixOf(table).length);
        const value = values[at]?.value;
        return value === undefined ? readPage(engine, table, id) : parsePage(id, value);
      });
      yield (await Promise.all(pages)).filter((page) => page !== undefined);
    }
}

export async function readPage(engine: KeyEngine, table: string, id: string): Promise<PlacePage | undefined> {
  if (!isSetUp(engine, ORDER_BUCKET)) return undefined;
  const { siblings } = await readLocal(engine, { bucket: ORDER_BUCKET, key: prefixOf(table) + id });
  const value = siblings[0]?.value;
  return value && parsePage(id, value);
}

/** The keys that hold a table's pages. */
export async function listPageKeys(engine: KeyEngine, table: string): Promise<readonly string[]> {
  const keys: string[] = [];
  for await (const entries of listEntries(engine, table)) keys.push(...entries.map(({ key }) => key));
  return keys;
}

/** Writes one place. */
export function moveRow(
  engine: KeyEngine,
  { bucket, origin, place, seenStamp }: Params<'moveRow'>,
): Promise<PlacePage> {
  const stamp = Math.max(Math.floor(engine.clock.wallMs()), seenStamp + 1);
  return writePage(engine, bucket, { id: MOVED + origin, stamp, places: [[origin, place]] });
}

export async function writePlaces(
  engine: KeyEngine,
  table: string,
  rows: readonly PlacedRow[],
  stamp: number,
): Promise<readonly PlacePage[]> {
  const pages: PlacePage[] = [];
  for (let from = 0; from < rows.length; from += PAGE_ROWS_MAX) {
    const places = rows.slice(from, from + PAGE_ROWS_MAX);
    pages.push(await writePage(engine, table, { id: hashOfParts(JSON.stringify([stamp, places])), stamp, places }));
  }
  return pages;
}

/** Gives the rows that move to another bucket their places there. Repeating it writes nothing. */
export async function copyPlaces(engine: KeyEngine, from: string, to: string): Promise<void> {
  const stamps = new Map((await readAllPages(engine, to)).map(({ id, stamp }) => [id, stamp]));
  for await (const pages of readPages(engine, from)) {
    const newer = pages.filter(({ id, stamp }) => stamp > (stamps.get(id) ?? -Infinity));
    await Promise.all(newer.map((page) => writePage(engine, to, page)));
  }
}

/** Returns `undefined` for a key that a program has written. */
export function parsePageKey(key: string): { table: string; id: string; isMove: boolean } | undefined {
  const [, encoded, id] = /^([^/]+)\/(.+)$/.exec(key) ?? [];
  if (encoded === undefined || id === undefined) return undefined;
  try {
    return { table: decodeURIComponent(encoded), id, isMove: id.startsWith(MOVED) };
  } catch {
    return undefined;
  }
}

async function readAllPages(engine: KeyEngine, table: string): Promise<readonly PlacePage[]> {
  const all: PlacePage[] = [];
  for await (const pages of readPages(engine, table)) all.push(...pages);
  return all;
}

async function* listEntries(
  engine: KeyEngine,
  table: string,
  after?: string,
): AsyncGenerator<readonly IndexEntry[], void> {
  if (!isSetUp(engine, ORDER_BUCKET)) return;
  const prefix = prefixOf(table);
  const range = { bucket: ORDER_BUCKET, prefix, isHere: true, ...(after !== undefined && { after: prefix + after }) };
  for await (const { entries } of listPages(engine, range)) yield entries;
}

async function writePage(engine: KeyEngine, table: string, page: PlacePage): Promise<PlacePage> {
  const { id, stamp, places } = page;
  const value = Buffer.from(JSON.stringify({ version: FORMAT, stamp, places }));
  await setUp(engine, ORDER_BUCKET);
  const name = { bucket: ORDER_BUCKET, key: prefixOf(table) + id };
  await writeWithoutQuorum(engine, { ...name, value, contentType: 'application/json' });
  return page;
}

function parsePage(id: string, value: Uint8Array): PlacePage | undefined {
  const { success, output } = v.safeParse(stored, Buffer.from(value).toString());
  return success ? { id, stamp: output.stamp, places: output.places } : undefined;
}

function isPlacedRow(row: unknown): boolean {
  return Array.isArray(row) && typeof row[0] === 'string' && typeof row[1] === 'string' && PLACE.test(row[1]);
}

function prefixOf(table: string): string {
  return `${encodeURIComponent(table)}/`;
}
