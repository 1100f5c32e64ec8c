/**
 * Decides which record each row means, where its key alone does not:
 *
 *     a row with an id                  see `id-matches.ts`
 *     a row with a title                the record with that title
 *     an empty cell in `key`            a new record
 *     a key that occurs twice           the record for the original, and a new record for the copy
 *     a row with another row's cells    see `changes/displaced-rows.ts`
 *     any row, with `asNew`             a new record
 *
 * A job saves these decisions before its first write, because its own records would change them.
 */
import { createHash, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import type { ReadSibling } from '../../../p2p/index.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { SheetWarning } from '../../contract/exchange/sheet-report.ts';
import { createYielder } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages } from '../../base/engine/every-key.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { isLive } from '../../base/formats/versions.ts';
import { savedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { DataFiles } from '../../base/runtime/data-files.ts';
import {
  hiddenSuffix,
  type RowTitles,
  shownTitle,
  slashSpellings,
  storedTitle,
  SUFFIX,
} from '../../shared/meaning/rows.ts';
import { t } from '../../shared/messages/sheets.ts';
import { findDisplacedRows } from './changes/displaced-rows.ts';
import type { FileBases } from './changes/export-base.ts';
import { matchIds } from './id-matches.ts';
import { ImportedRow } from './imported-row.ts';
import {
  copiedKey,
  deriveKeys,
  isDerivedFrom,
  type KeyedRow,
  type KeyedTable,
  keyFromText,
  numbered,
  comparedText,
  UnusableKey,
} from './row-keys.ts';
import type { Column, Table } from './table.ts';
import { type RowMatch, rowMatches } from './tally.ts';

/** Leaves room for a suffix within a key's 1,024 bytes. */
const STEM_CHARS_MAX = 200;
/** The number of rows that show which column repeats the keys. */
const SAMPLED_MAX = 100;

export interface MatchOptions {
  readonly bucket: string;
  readonly titles?: boolean;
  readonly asNew?: boolean;
  readonly keyColumn?: string | undefined;
  readonly fallback?: boolean;
  /** The fields from which the bucket's records have their keys. */
  readonly keyFields?: readonly string[];
  /** The bases that the file carries. */
  readonly exported: FileBases | undefined;
  /** The bucket that the user chose. Its records may have moved to `bucket`. */
  readonly namedBucket: string;
  readonly rowIds?: Table['ids'];
  readonly job?: { readonly files: DataFiles; readonly scratch: string };
}

interface MatchContext extends MatchOptions {
  readonly engine: Engine;
  readonly reach: Keys;
  /** The field of the bucket's title column. */
  readonly titleField: string | undefined;
  readonly loadRowTitles: (bucket: string) => Promise<RowTitles>;
  /** The job was interrupted after a write. */
  readonly hasWritten: boolean;
}

/** Returns the table with a `match` in each row that needs one. */
export async function withMatches(table: KeyedTable, context: MatchContext): Promise<KeyedTable> {
  const file =
    context.job && savedFile(context.job.files, join(context.job.scratch, 'matches.json'), { schema: rowMatches });
  const saved = file && savedValueOrUndefined(await file.read())?.matches;
  const matches = saved ?? (context.hasWritten ? [] : await decide(table, context));
  if (saved === undefined && matches.length > 0) await file?.write({ matches });
  const byRow = new Map(matches.map((match) => [match.row, match]));
  const rows = table.rows.map((row): KeyedRow => {
    const match = byRow.get(row.number);
    if (match?.name === undefined) return match === undefined ? row : { ...row, match };
    return {
      number: row.number,
      cells: row.cells,
      key: match.name,
      match,
      ...(match.isNumbered && { isNumbered: true }),
    };
  });
  return { ...table, rows };
}

export function columnOfField({ columns }: KeyedTable, wanted: string | undefined): Column | undefined {
  return columns.find(({ name, field = name }) => field === wanted);
}

async function decide(table: KeyedTable, context: MatchContext): Promise<readonly RowMatch[]> {
  const { exported, namedBucket, titleField, keyFields = [] } = context;
  const matches = await matchRows(table, context);
  if (exported === undefined) return matches;
  const byRow = new Map(matches.map((match) => [match.row, match]));
  const title = columnOfField(table, titleField ?? keyFields[0]);
  for (const displaced of await findDisplacedRows(table, exported, namedBucket, title))
    byRow.set(displaced.row, { ...byRow.get(displaced.row), ...displaced });
  return [...byRow.values()];
}

async function matchRows(table: KeyedTable, context: MatchContext): Promise<readonly RowMatch[]> {
  const { reach, bucket, titles, asNew, titleField, rowIds } = context;
  const hasInnerLinks = table.columns.some(({ spec }) => spec?.kind === 'link' && spec.folder === bucket);
  const mayDouble = rowIds !== undefined || (table.isExport ? table.rows.some(isAdded) : titleField !== undefined);
  if (titles !== true && asNew !== true && !hasInnerLinks && !mayDouble) return [];
  const stored = await context.loadRowTitles(bucket);
  const ports = reach;
  const byId =
    rowIds === undefined || asNew === true
      ? []
      : await matchIds(table.rows, { ...context, ports, stored, column: rowIds.titles });
  const settled = new Set(byId.map(({ row }) => row));
  const matcher = new Matcher(
    { ...table, rows: table.rows.filter(({ number }) => !settled.has(number)) },
    context,
    stored,
  );
  matcher.claim(byId);
  if (asNew === true) await matcher.addAll();
  else await (table.isExport ? matcher.matchExport() : matcher.matchTitles());
  if (hasInnerLinks) matcher.markExisting();
  return [...byId, ...matcher.matches.values()];
}

class Matcher {
  readonly matches = new Map<number, RowMatch>();
  readonly #table: KeyedTable;
  readonly #context: MatchContext;
  readonly #titles: RowTitles;
  readonly #titleColumn: Column | undefined;
  /** The keys that belong to a row of the file. */
  readonly #claimed = new Set<string>();
  /** The last number of each stem, for keys and for the names of added rows. */
  readonly #numbers = { keys: new Map<string, number>(), names: new Map<string, number>() };
  readonly #giveWay = createYielder();
  #listing: Promise<ReadonlySet<string>> | undefined;

  constructor(table: KeyedTable, context: MatchContext, titles: RowTitles) {
    [this.#table, this.#context, this.#titles] = [table, context, titles];
    this.#titleColumn = columnOfField(table, context.titleField);
  }

  claim(matches: readonly RowMatch[]): void {
    for (const { key, newKey } of matches)
      for (const one of [key, newKey]) if (one !== undefined) this.#claimed.add(one);
  }

  async addAll(): Promise<void> {
    const naming = this.#namingColumn();
    for (const row of this.#table.rows) {
      await this.#giveWay();
      if (typeof row.key !== 'string' && !isAdded(row) && copiedKey(row) === undefined) continue;
      const name = await this.#newKey(this.#stemOf(row, naming));
      this.#set(row, { name, key: name, isNew: true });
    }
  }

  async matchExport(): Promise<void> {
    const { rows, columns } = this.#table;
    const { titles } = this.#context;
    for (const row of rows) if (typeof row.key === 'string') this.#claimed.add(this.#storedKey(row) ?? row.key);
    const copies = new Set(titles === true ? await this.#findCopies() : []);
    const naming = this.#namingColumn();
    const hasName = (row: KeyedRow): boolean =>
      columns.some((column) => (column === naming || column.kind === 'text') && comparedText(row, column) !== '');
    for (const row of rows) {
      await this.#giveWay();
      if (copies.has(row) || (isAdded(row) && (titles === true || hasName(row))))
        await this.#add(row, this.#stemOf(row, naming));
      else if (titles === true) this.#pinSlashes(row);
    }
  }

  async matchTitles(): Promise<void> {
    const { titles, titleField, keyColumn, keyFields = [] } = this.#context;
    const column = this.#titleColumn;
    if (titleField !== undefined && column === undefined) return;
    const first = this.#table.rows.find(({ namedBy }) => namedBy !== undefined)?.namedBy;
    const isOtherColumn = column !== undefined && first?.index !== column.index;
    if (isOtherColumn && keyColumn !== undefined) return;
    // An article number identifies a row better than its title does.
    const hasOwnKeys =
      isOtherColumn && keyFields.some((one) => columnOfField(this.#table, one)?.index === first?.index);
    const rows = isOtherColumn && !hasOwnKeys && titles === true ? this.#namedBy(column) : this.#table.rows;
    const open = rows.filter((row) => {
      const stored = this.#storedKey(row);
      const isSettled =
        stored !== undefined && (column === undefined || hasOwnKeys || titles !== true || row.isNormalized);
      if (isSettled) this.#claimed.add(stored);
      return !isSettled && typeof row.key === 'string';
    });
    const unmatched: (readonly KeyedRow[])[] = [];
    for (const [title, group] of Map.groupBy(open, (row) => comparedText(row, column ?? row.namedBy))) {
      await this.#giveWay();
      const keys = this.#unclaimed(this.#titles.titled(title)).filter((key) => !hasOwnKeys || SUFFIX.test(key));
      if (keys.length > 0) this.#matchTitle(title, group, keys);
      else unmatched.push(group);
    }
    if (titles === true) for (const row of unmatched.flat()) await this.#keepApart(row);
  }

  markExisting(): void {
    for (const row of this.#table.rows) if (this.#exists(row)) this.#set(row, { exists: true });
  }

  #matchTitle(title: string, rows: readonly KeyedRow[], keys: readonly string[]): void {
    const [key] = keys;
    const namesakes = new Set<unknown>(keys);
    // An earlier import has numbered these rows in the same way.
    const isRepeated = rows.filter((row) => namesakes.has(this.#storedKey(row))).length === keys.length;
    for (const row of rows) {
      if (this.#context.titles !== true) this.#warn(row, 'SAME_TITLE', t.phrase('sameTitleOption', { title }));
      else if (key !== undefined && keys.length === 1 && rows.length === 1) this.#set(row, { key });
      else if (!isRepeated) this.#set(row, { doubt: t.phrase('titleAmbiguous', { title }) });
    }
    for (const one of keys) this.#claimed.add(one);
  }

  /** A retitled record keeps its key, so the key of a row with a new title may belong to another row's record. */
  async #keepApart(row: KeyedRow): Promise<void> {
    const stored = this.#storedKey(row);
    const title = comparedText(row, this.#titleColumn ?? row.namedBy);
    if (stored === undefined) {
      this.#warnOfNamesake(row, title);
      await this.#storeSlashes(row);
    } else if (this.#claimed.has(stored))
      this.#set(row, { key: await this.#newKey(this.#stemOf(row, this.#titleColumn)), isNew: true });
  }

  /** The slash of a new title makes no folder. A deleted or renamed record under the key with a slash still counts. */
  async #storeSlashes(row: KeyedRow): Promise<void> {
    const { key } = row;
    if (typeof key === 'string' && key.includes('/') && !(await this.#listed()).has(key))
      this.#set(row, { key: storedTitle(key) });
  }

  /** A key may have both kinds of slash, while its exported cell has one. */
  #pinSlashes(row: KeyedRow): void {
    const key = this.#storedKey(row);
    if (key !== undefined && key !== row.key && key !== row.plainKey) this.#set(row, { name: key });
  }

  #namedBy(column: Column): readonly KeyedRow[] {
    const valid = this.#table.rows.filter(({ key }) => typeof key === 'string');
    const rows = deriveKeys({
      columns: [column, ...this.#table.columns],
      rows: valid.map(({ number, cells, storedCells }) => ({ number, cells: storedCells ?? cells })),
    });
    for (const row of rows)
      if (typeof row.key === 'string') this.#set(row, { name: row.key, ...(row.isNumbered && { isNumbered: true }) });
    return rows;
  }

  /** Gives each repeated key to its original, and returns the other rows. The file may be sorted in any order. */
  async #findCopies(): Promise<readonly KeyedRow[]> {
    const copies: KeyedRow[] = [];
    for (const [name, rows] of Map.groupBy(this.#table.rows, (row) => copiedKey(row) ?? row.key)) {
      const key = rows[0] && this.#storedKey(rows[0]);
      if (typeof name !== 'string' || rows.length === 1 || key === undefined) continue;
      const original = await this.#findOriginalRow(key, rows);
      const title = this.#titles.titleOf(key) ?? '';
      for (const row of rows) {
        if (original === undefined) this.#set(row, { name: key, doubt: t.phrase('copyAmbiguous', { title }) });
        else if (row === original) this.#set(row, { name: key });
        else {
          copies.push(row);
          this.#warn(row, 'ROW_COPIED', t.phrase('rowCopied', { row: String(original.number) }));
        }
      }
    }
    return copies;
  }

  /** The original is the row that equals the record, or else the only row with the record's title. */
  async #findOriginalRow(key: string, rows: readonly KeyedRow[]): Promise<KeyedRow | undefined> {
    const values = await this.#valuesAt(key);
    const equal = rows.filter(({ cells }) => new ImportedRow(this.#table.columns, cells).matchesValue(values));
    const naming = this.#titleColumn ?? columnOfField(this.#table, this.#context.keyFields?.[0]);
    const found =
      equal.length > 0 ? equal : rows.filter((row) => this.#titles.titled(comparedText(row, naming)).includes(key));
    return new Set(found.map(({ cells }) => JSON.stringify(cells))).size === 1 ? found[0] : undefined;
  }

  /** The row's name follows from its title, so that another import of the file finds the same record. */
  async #add(row: KeyedRow, stem: string): Promise<void> {
    let name: string;
    do name = suffixed(stem, `${next(this.#numbers.names, stem)} ${stem}`);
    while (this.#claimed.has(name));
    const imported = new ImportedRow(this.#table.columns, row.cells);
    const isOwn = async (key: string): Promise<boolean> => imported.matchesValue(await this.#valuesAt(key));
    const key = this.#titleColumn === undefined ? await this.#numberedKey(stem, isOwn) : name;
    this.#claimed.add(key);
    const isNew = !this.#has(key);
    this.#set(row, { name, key, ...(isNew && { isNew }) });
    if (isNew) this.#warnOfNamesake(row, stem);
  }

  #warnOfNamesake(row: KeyedRow, text: string): void {
    const key = this.#titles.find(text).find((one) => !this.#claimed.has(one));
    if (key !== undefined)
      this.#warn(row, 'SAME_TITLE', t.phrase('sameTitle', { title: this.#titles.titleOf(key) ?? text }));
  }

  async #newKey(stem: string): Promise<string> {
    return this.#titleColumn === undefined ? this.#numberedKey(stem) : suffixed(stem, randomUUID());
  }

  /** Skips the keys of deleted records too, because a row that is written there continues the record. */
  async #numberedKey(stem: string, isOwn?: (key: string) => Promise<boolean>): Promise<string> {
    const listed = await this.#listed();
    const isTaken = async (key: string): Promise<boolean> =>
      this.#claimed.has(key) || (slashSpellings(key).some((one) => listed.has(one)) && (await isOwn?.(key)) !== true);
    let key: string;
    do key = numbered(stem, next(this.#numbers.keys, stem));
    while (await isTaken(key));
    this.#claimed.add(key);
    return key;
  }

  /** Every key that was written. */
  #listed(): Promise<ReadonlySet<string>> {
    const { engine, bucket, fallback: acceptsStale = false } = this.#context;
    const list = async (): Promise<ReadonlySet<string>> => {
      const keys = new Set<string>();
      for await (const page of listIndexPages(engine, {
        bucket,
        withDeleted: true,
        acceptsStale,
        requiresAllOwners: false,
      }))
        for (const { key } of page) keys.add(key);
      return keys;
    };
    return (this.#listing ??= list());
  }

  /** The title column, or the column of an export that repeats most of its keys. */
  #namingColumn(): Column | undefined {
    const { columns, rows, isExport } = this.#table;
    if (this.#titleColumn !== undefined || isExport !== true) return this.#titleColumn;
    const sample = rows.filter(({ key }) => typeof key === 'string').slice(0, SAMPLED_MAX);
    return columns.find(
      (column) =>
        2 * sample.filter((row) => isDerivedFrom(String(row.key), comparedText(row, column))).length > sample.length,
    );
  }

  #stemOf(row: KeyedRow, naming: Column | undefined): string {
    const { columns, isExport } = this.#table;
    const key = copiedKey(row) ?? row.key;
    const own = isExport === true && typeof key === 'string' ? shownTitle(key) : comparedText(row, row.namedBy);
    const first = [...columns.filter(({ kind }) => kind === 'text'), ...columns].find(
      (one) => comparedText(row, one) !== '',
    );
    const stem = keyFromText(comparedText(row, naming) || own || comparedText(row, first)) || `Row ${row.number}`;
    return this.#context.titles === true && isExport !== true ? storedTitle(stem) : stem;
  }

  /** The key of the existing row that the row's own key names. */
  #storedKey({ key, plainKey }: KeyedRow): string | undefined {
    if (typeof key !== 'string') return undefined;
    const exact = [key, plainKey].find((one) => one !== undefined && this.#has(one));
    if (exact !== undefined || this.#table.isExport !== true || !key.includes('/')) return exact;
    const [same, other] = this.#titles.titled(shownTitle(key)).filter((one) => storedTitle(one) === storedTitle(key));
    return other === undefined ? same : undefined;
  }

  #exists(row: KeyedRow): boolean {
    const match = this.matches.get(row.number);
    const key = match?.key ?? match?.name ?? this.#storedKey(row);
    return key !== undefined && this.#has(key);
  }

  #has(key: string): boolean {
    return this.#titles.titleOf(key) !== undefined;
  }

  #unclaimed(keys: readonly string[]): readonly string[] {
    return keys.filter((key) => !this.#claimed.has(key));
  }

  /** An unreadable record equals no row. */
  async #valuesAt(key: string): Promise<readonly ReadSibling[]> {
    const { reach, bucket } = this.#context;
    return (await reach.read({ bucket, key }).catch(() => undefined))?.siblings.filter(isLive) ?? [];
  }

  #warn(row: KeyedRow, code: SheetWarning['code'], phrase: Phrase): void {
    if (this.matches.get(row.number)?.warning === undefined) this.#set(row, { warning: { code, phrase } });
  }

  #set({ number: row }: KeyedRow, match: Omit<RowMatch, 'row'>): void {
    this.matches.set(row, { ...this.matches.get(row), ...match, row });
  }
}

function isAdded({ key }: KeyedRow): boolean {
  return key instanceof UnusableKey && key.repeated === undefined;
}

function suffixed(stem: string, seed: string): string {
  const digits = createHash('sha256').update(seed).digest('hex');
  return Array.from(storedTitle(stem)).slice(0, STEM_CHARS_MAX).join('') + hiddenSuffix(digits);
}

function next(numbers: Map<string, number>, stem: string): number {
  const number = (numbers.get(stem) ?? 0) + 1;
  numbers.set(stem, number);
  return number;
}
