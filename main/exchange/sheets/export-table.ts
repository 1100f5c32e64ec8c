/**
 * Exports the records of a bucket as a table: the key, the declared columns, and a column for every other field of any record. An unreadable
 * record fails the export, so that a partial table is never mistaken for a complete one. An export for the window
 * instead uses the available data, and reports what may be missing.
 */
import { deserialize, serialize } from 'node:v8';
import { constants, deflateRawSync, inflateRawSync } from 'node:zlib';
import { isDeletion } from '../../base/formats/versions.ts';
import { ApiError } from '../../contract/api-error.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import { everyKey, listIndexPages, readKeysInGroups, type Walk } from '../../base/engine/every-key.ts';
import { createYielder, expectWithRetry } from '../../base/engine/backoff.ts';
import { resolveRecordOrigin, NoteWalk } from '../../data/moves/index.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { encodeValue } from '../../base/formats/values.ts';
import { withCounts } from '../../data/reads/get.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { ListOutcome, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';

import { readSchema } from '../../data/columns/schemas.ts';
import { criteriaOf } from '../../data/queries/criteria.ts';
import type { Caller } from '../../data/queries/selection.ts';
import { TableSources, type MayRead, type RecordReader } from '../../data/queries/table-sources.ts';
import { isJsonFile } from '../../data/queries/row-reader.ts';
import { type RecordVersions, viewKeys } from '../../data/queries/view-keys.ts';
import { byIndex } from '../../shared/table/places.ts';
import { readRowIndexes } from '../../data/row-order/ordered-rows.ts';
import type { KeyName } from '../../contract/index.ts';
import { BASE_HEADING, ExportBases } from './changes/export-base.ts';
import { ExportColumns } from './columns/export-columns.ts';
import { headingsOf } from '../../shared/meaning/columns.ts';
import { KeyCells } from './key-cells.ts';
import { toExportedCell, recordIn } from './record-row.ts';
import { idCell, idHeading, idHeadingOfKeys } from './row-ids.ts';
import { keyFromText, numbered } from './row-keys.ts';
import { cellToText, type Cell } from '../../shared/fields/cell.ts';
import { KEY_COLUMN, revived, type Rows } from './sheet.ts';
import { isTotalLabel } from './total-row.ts';
import { t } from '../../shared/messages/sheets.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { readPersonResolver } from '../../data/people/people.ts';

/** The limits of an Excel sheet. */
const ROWS_MAX = 1_048_576;
const COLUMNS_MAX = 16_384;
/** Limit for all values together. It bounds the memory of the packed rows. */
const BYTES_MAX = 256 * 1024 * 1024;
/** The first heading of the window's grid, in English and in German. */
const NAME_HEADING = 'Name';

export interface ExportedTable {
  readonly rows: Rows;
  /** The number of keys that are not records, such as notes, files and lists. */
  readonly leftOut: number;
  /**
   * The keys of the records with several versions, one of which may be a deletion. The table has the newest value. Includes
   * records that another version would add to the view, and linked ones, as `bucket/key` if they are in another bucket.
   */
  readonly inConflict: readonly string[];
  /** With `base`: the number of rows whose base could not be written. */
  readonly withoutBase: number;
  /** Cells that need a bucket that `mayRead` refuses are empty, or hold a link's id. */
  readonly hasCellsLeftOut?: true;
  /** Without `titles`: some cells have a key that differs from its row's title. */
  readonly hasStoredNames?: true;
  /** Records or later writes may be missing. */
  readonly isMaybeStale?: true;
  /** Offline devices that may hold the only copies of newer writes. */
  readonly away?: readonly string[];
}

interface StoredRecord {
  readonly json: string;
  readonly fields: ReadonlyMap<string, Cell>;
}

export interface TableExport extends Partial<Caller> {
  /** The id or name of a saved view, which replaces `only`. */
  readonly view?: string;
  /** Exports only these keys, in this order. */
  readonly only?: readonly string[];
  /** Without `view` and `only`: uses the table's manual order instead of that of the keys. */
  readonly inManualOrder?: boolean;
  /** Names rows and linked rows by their current titles instead of their keys. */
  readonly titles?: boolean | undefined;
  /** Adds a last column from which an import knows the edited cells. */
  readonly base?: boolean | undefined;
  /** Falls back to the local copy if other devices are offline. */
  readonly fallback?: boolean;
  /** Called after each record. Returning `false` stops the export. */
  readonly onRecord?: () => boolean;
}

/** @throws ApiError if a key cannot be read, as a query does for a view, or `VALUE_TOO_LARGE` if the table exceeds the limits. */
export async function exportTable(
  team: Engine,
  bucket: string,
  { only, view, inManualOrder, me = null, mayRead, titles, base, fallback = false, onRecord }: TableExport = {},
): Promise<ExportedTable> {
  const engine = excusingSignedOff(team);
  const away = new OfflineDeviceCollector();
  const records = new PackedRows();
  const columns = new Set<string>();
  let count = 0;
  const leftOut = new Set<string>();
  const inConflict: string[] = [];
  const linkedConflicts = new Set<string>();
  let withoutBase = 0;
  let bytes = 0;
  const reach = openKeys(engine, { batched: true, fallback });

  const read = (name: KeyName): Promise<ReadOutcome> =>
    fallback ? reach.read(name) : expectWithRetry(reach.engine, { kind: 'get', ...name, policy: 'strict' }, 'read');
  const resolveLiveVersions = async (name: KeyName, found: ReadOutcome): Promise<ReadOutcome['siblings']> => {
    const counted = found.siblings.length > 1 ? await withCounts(reach.engine, name, found) : found;
    return counted.siblings.filter(({ value }) => value !== undefined);
  };
  const listing = { bucket, acceptsStale: fallback, onAway: (page: ListOutcome) => away.note(page) };
  const criteria = criteriaOf(
    await readSchema(engine, bucket, { withQuorum: true }),
    view === undefined ? {} : { view },
  );
  const { specs, fields: chosen } = criteria;
  async function* recordsOf(
    table: string,
  ): AsyncGenerator<(RecordVersions & { hasConflict: boolean }) | 'incomplete', void> {
    let unreachable = 0;
    const onAway = (page: ListOutcome): void => {
      away.note(page);
      unreachable += page.partial.length;
    };
    for await (const { name, found } of everyNote(
      engine,
      { ...listing, bucket: table, onAway },
      read,
      undefined,
      mayRead,
    )) {
      const live = await resolveLiveVersions(name, found);
      const versions = live.filter(({ contentType }) => isJsonType(contentType));
      const json = newestRecord(versions)?.json;
      const others = versions.length > 1 ? versions.flatMap((one) => newestRecord([one])?.json ?? []) : [];
      if (json !== undefined)
        yield {
          key: name.key,
          context: found.context,
          json,
          others: others.filter((other) => other !== json),
          hasConflict: hasConflict(live, found),
        };
      else if (view !== undefined && table === bucket && found.siblings.some(isJsonFile)) leftOut.add(name.key);
    }
    if (unreachable > 0) yield 'incomplete';
  }
  const addLinkedConflict = (name: KeyName): void =>
    void linkedConflicts.add(name.bucket === bucket ? name.key : `${name.bucket}/${name.key}`);
  const reader: RecordReader = {
    person: await readPersonResolver(engine),
    async one(name) {
      const found = await read(name);
      const live = await resolveLiveVersions(name, found);
      const json = newestRecord(live)?.json;
      if (json !== undefined && hasConflict(live, found)) addLinkedConflict(name);
      return json;
    },
    async *all(table) {
      for await (const record of recordsOf(table)) {
        if (record !== 'incomplete' && record.hasConflict) addLinkedConflict({ bucket: table, key: record.key });
        yield record;
      }
    },
  };
  const sources = new TableSources(engine, bucket, specs, reader, { mayRead });
  const declared = new ExportColumns(specs, sources, chosen, titles === true);
  const keyCells = new KeyCells(declared.shown, titles === true);
  const ports = reach;
  const bases = base === true ? new ExportBases(engine.teamId, declared.shown) : undefined;
  const ownColumns = Number(keyCells.needsIds) + Number(bases !== undefined);
  const isUndeclared = (field: string): boolean => !declared.fields.has(field) && chosen?.includes(field) !== false;
  const readRow = async (
    { key, name, version }: { key: string; name: KeyName; version: ReadSibling },
    { json, fields }: StoredRecord,
  ): Promise<readonly Cell[]> => {
    const origin = ownColumns > 0 ? await resolveRecordOrigin(ports, name, version) : undefined;
    const cells = [
      ...(await declared.cells(key, json, fields)),
      ...Array.from(columns, (name) => fields.get(name) ?? null),
    ];
    const names = [...declared.shown.map(({ field }) => field), ...columns];
    const baseCell = bases?.write(
      { bucket, key, origin },
      json,
      new Map(names.map((field, at) => [field, cells[at] ?? null])),
    );
    if (baseCell === null) withoutBase += 1;
    return [
      keyCells.needsIds && origin !== undefined ? idCell({ origin, key }) : null,
      baseCell ?? null,
      key,
      ...cells,
    ];
  };
  const { keys, disputed } =
    view === undefined
      ? { keys: only, disputed: [] }
      : await viewKeys(engine, bucket, criteria, { ...reader, versions: () => recordsOf(bucket) }, { me, mayRead });
  const order = await readListingOrder(engine, bucket, keys === undefined && inManualOrder === true);
  for await (const { key, name, found } of everyNote(
    engine,
    { ...listing, ...order, onListed: keyCells.addListed },
    read,
    keys,
    mayRead,
  )) {
    const siblings = await resolveLiveVersions(name, found);
    const [version] = siblings;
    if (version === undefined) continue;
    const record = newestRecord(siblings);
    if (record === undefined) {
      leftOut.add(key);
      continue;
    }
    if (hasConflict(siblings, found)) inConflict.push(key);
    bytes += siblings.reduce((sum, { value }) => sum + (value?.length ?? 0), 0);
    const { json, fields } = record;
    for (const field of fields.keys()) if (isUndeclared(field)) columns.add(field);
    count += 1;
    checkSize(count, declared.shown.length + columns.size + ownColumns, bytes);
    keyCells.add(key, json);
    records.add(await readRow({ key, name, version }, record));
    if (onRecord?.() === false) break;
  }
  return {
    rows: {
      ...withHeading(headingsOf(KEY_COLUMN, declared.shown, [...columns]), records, keyCells, bases !== undefined),
      formats: [undefined, ...(await declared.formats())],
      kinds: ['text', ...declared.shown.map(({ kind }) => kind)],
    },
    leftOut: leftOut.size,
    inConflict: [...new Set([...inConflict, ...disputed, ...linkedConflicts])],
    withoutBase,
    ...(sources.hasLeftOut && { hasCellsLeftOut: true }),
    ...((keyCells.hasStoredNames || declared.hasStoredNames) && { hasStoredNames: true }),
    ...(away.isIncomplete && { isMaybeStale: true }),
    ...away.field,
  };
}

function hasConflict(live: ReadOutcome['siblings'], { siblings }: ReadOutcome): boolean {
  return live.length > 1 || siblings.some(isDeletion);
}

function checkSize(rows: number, columns: number, bytes: number): void {
  if (bytes > BYTES_MAX)
    throw new ApiError('VALUE_TOO_LARGE', t.phrase('exportTooLarge', { mib: BYTES_MAX / 1024 ** 2 }));
  if (rows >= ROWS_MAX || columns >= COLUMNS_MAX)
    throw new ApiError(
      'VALUE_TOO_LARGE',
      t.phrase('exportTooManyCells', { rows: String(ROWS_MAX), columns: String(COLUMNS_MAX) }),
    );
}

async function readListingOrder(engine: Engine, bucket: string, isManual: boolean): Promise<Pick<Listing, 'compare'>> {
  return isManual ? { compare: byIndex(await readRowIndexes(engine, bucket)) } : {};
}

interface Listing extends Pick<Walk<unknown>, 'bucket' | 'acceptsStale' | 'onAway' | 'compare'> {
  /** Called for each key of the bucket, if only some keys are read. */
  readonly onListed?: (key: string) => void;
}

/**
 * Reads the keys of a bucket, or those of `only` that exist, in that order. Notes that have moved since the listing come
 * last, with the listed `key` and their present `name`, unless `mayRead` refuses their present bucket.
 */
async function* everyNote(
  engine: Engine,
  { onListed, ...listing }: Listing,
  read: (name: KeyName) => Promise<ReadOutcome>,
  only: readonly string[] | undefined,
  mayRead: MayRead | undefined,
): AsyncGenerator<{ readonly key: string; readonly name: KeyName; readonly found: ReadOutcome }, void> {
  const { bucket, acceptsStale } = listing;
  const includes = (name: KeyName): boolean => only === undefined && name.bucket === bucket;
  const notes = new NoteWalk(engine, { read, includes, acceptsStale });
  const readNote = (key: string, isLive = true) => notes.read({ bucket, key }, isLive);
  const walk = { ...listing, withDeleted: true, requiresAllOwners: false };
  const unlisted = new Set(only);
  if (only !== undefined)
    for await (const page of listIndexPages(engine, walk))
      for (const { key } of page) {
        unlisted.delete(key);
        onListed?.(key);
      }
  const selected = only && [...new Set(only)].filter((key) => !unlisted.has(key));
  for await (const { key, found } of selected === undefined
    ? everyKey(engine, { ...walk, listsFirst: true, read: readNote })
    : readKeysInGroups(selected, readNote))
    if (found !== undefined) yield { key, name: { bucket, key }, found };
  for await (const { name, found, listedAs = name } of notes.catchUp())
    if (mayRead?.(name.bucket) !== false) yield { key: listedAs.key, name, found };
}

/** Prepends the heading row, pads each row with the columns that later records added, and puts its id and base last. */
function withHeading(heading: readonly string[], records: PackedRows, keyCells: KeyCells, hasBases: boolean): Rows {
  const own = (id: Cell, base: Cell): Cell[] => [...(keyCells.needsIds ? [id] : []), ...(hasBases ? [base] : [])];
  return {
    hasBases,
    *[Symbol.iterator]() {
      yield [...heading, ...own(idHeading(KEY_COLUMN), BASE_HEADING)];
      for (const [id = null, base = null, ...cells] of records) {
        const row = heading.map((_, at) => (at === 0 ? keyCells.textOf(cellToText(cells[0])) : (cells[at] ?? null)));
        yield [...row, ...own(id, base)];
      }
    },
  };
}

/**
 * Drops the key column if another column duplicates it. That column moves to the front, so that it names the records on
 * import. The keys are kept if a cell reads "Total", because an import without a key column could mistake that record
 * for a total row.
 */
export async function withoutKeys(rows: Rows): Promise<Rows> {
  const duplicate = await keyDuplicateColumn(rows);
  if (duplicate === undefined) return withNameHeading(rows);
  const others = <T>(columns: readonly T[]): T[] => columns.filter((_, at) => at !== 0 && at !== duplicate);
  const idAt = idPosition(rows);
  return {
    hasBases: rows.hasBases,
    formats: [undefined, ...others(rows.formats ?? [])],
    kinds: [rows.kinds?.[duplicate], ...others(rows.kinds ?? [])],
    *[Symbol.iterator]() {
      for (const cells of rows) {
        const row = [cells[duplicate] ?? null, ...others(cells)];
        yield row.at(idAt) === idHeading(KEY_COLUMN) ? row.with(idAt, idHeading(cellToText(row[0]))) : row;
      }
    },
  };
}

/** Where the ids are if the rows have them, counted from the end. */
function idPosition({ hasBases }: Rows): number {
  return hasBases === true ? -2 : -1;
}

/** Heads the keys as the grid does, if the rows have ids. The heading gets a number if a field has it too. */
function withNameHeading(rows: Rows): Rows {
  const [heading = []] = rows;
  if (heading.at(idPosition(rows)) !== idHeading(KEY_COLUMN)) return rows;
  const taken = new Set(heading.map((cell) => keyFromText(cellToText(cell)).toLowerCase()));
  let name = NAME_HEADING;
  for (let count = 2; taken.has(name.toLowerCase()); count += 1) name = numbered(NAME_HEADING, count);
  return {
    hasBases: rows.hasBases,
    formats: rows.formats ?? [],
    kinds: rows.kinds ?? [],
    *[Symbol.iterator]() {
      let isHeading = true;
      for (const cells of rows) {
        yield isHeading ? cells.with(0, name).with(idPosition(rows), idHeadingOfKeys(name)) : cells;
        isHeading = false;
      }
    },
  };
}

/** The first column that can replace the keys. */
async function keyDuplicateColumn(rows: Rows): Promise<number | undefined> {
  const giveWay = createYielder();
  let candidates: readonly number[] | undefined;
  let duplicate: number | undefined;
  for (const cells of rows) {
    if (candidates === undefined) {
      if (cells.lastIndexOf(KEY_COLUMN) > 0) return undefined;
      candidates = [...cells.keys()].slice(1).filter((at) => rows.formats?.[at] === undefined);
      continue;
    }
    const key = cellToText(cells[0]);
    candidates = candidates.filter((at) => cellToText(cells[at]) === key);
    [duplicate] = candidates;
    if (duplicate === undefined || keyFromText(key) !== key || cells.some(isTotalLabel)) return undefined;
    await giveWay();
  }
  return duplicate;
}

function newestRecord(siblings: ReadOutcome['siblings']): StoredRecord | undefined {
  for (const { value } of siblings.toSorted((a, b) => b.writtenAt - a.writtenAt)) {
    if (value === undefined) continue;
    const text = encodeValue(value);
    const record = text.encoding === 'utf8' ? recordIn(text.value) : undefined;
    if (record === undefined) continue;
    return {
      json: text.value,
      fields: new Map(record.parts.map((part) => [part.name, toExportedCell(part.value, text.value)])),
    };
  }
  return undefined;
}

/** Each cell counts as the length of its text plus one. */
const BATCH_CHARS = 64 * 1024;

/**
 * Buffers the rows of an export, whose heading row is known only after the last record. The rows stay in memory as
 * deflated batches, because a temporary file would put decrypted records on the disk and fail if the disk is full.
 */
class PackedRows {
  readonly #batches: Uint8Array[] = [];
  #pending: (readonly Cell[])[] = [];
  #pendingChars = 0;

  add(row: readonly Cell[]): void {
    this.#pending.push(row);
    for (const cell of row) this.#pendingChars += typeof cell === 'string' ? cell.length + 1 : 1;
    if (this.#pendingChars < BATCH_CHARS) return;
    // Copy the result, so that zlib's larger output buffer can be freed.
    this.#batches.push(new Uint8Array(deflateRawSync(serialize(this.#pending), { level: constants.Z_BEST_SPEED })));
    this.#pending = [];
    this.#pendingChars = 0;
  }

  *[Symbol.iterator](): Generator<readonly Cell[], void> {
    for (const batch of this.#batches) {
      for (const row of deserialize(inflateRawSync(batch)) as readonly (readonly Cell[])[]) yield row.map(revived);
    }
    yield* this.#pending;
  }
}
