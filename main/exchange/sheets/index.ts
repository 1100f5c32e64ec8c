/** Imports spreadsheet files into the records of a bucket, and exports records as spreadsheets. */
import { join } from 'node:path';
import { ApiError } from '../../contract/api-error.ts';
import type { SchemaChange, SheetReport, SheetSource } from '../../contract/index.ts';
import { savedFile, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { changeSchema } from '../../data/columns/schemas.ts';
import { beginBucket } from '../../data/folders/everywhere.ts';
import type { RowCache } from '../../data/records/row-cache.ts';
import { changeColumns } from '../../data/undo/journaling.ts';
import { type SteppedJob, Steps } from '../../data/undo/steps.ts';
import { firstRows, type NormalizedName, sheetBasis, sheetTally, type SheetTally } from './tally.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { type BaseWriter, ImportBases } from '../import-bases/bases.ts';
import { AmbiguousCells } from './changes/ambiguous-cells.ts';
import { splitBases } from './changes/base-column.ts';
import type { ConflictOptions } from './changes/decide-conflicts.ts';
import type { FileBases } from './changes/export-base.ts';
import { inChunks } from './chunks.ts';
import { type Folder, planColumns } from './columns/column-plan.ts';
import { withDisplayedCells } from './columns/displayed-cells.ts';
import { DroppedUnits } from './columns/dropped-units.ts';
import { ColumnDeclarations, readFolder } from './columns/import-columns.ts';
import { type ImportOptions, importTable, EXISTING_SAMPLE_ROWS } from './import-table.ts';
import { withPlainKeys } from './padded-names.ts';
import { withRowIds } from './row-ids.ts';
import type { Rename, Renamed } from './row-renames.ts';
import { readCsv } from './read-csv.ts';
import { keyRows, type KeyedTable } from './row-keys.ts';
import { normalizedNames, withMatchedKeys } from './normalized-names.ts';
import { KEY_COLUMN, REPORTED_ROWS_MAX, type Rows, type Sheet, type TableRow } from './sheet.ts';
import type { Column, Table } from './table.ts';
import { type Layout, type LayoutOptions, rangeWarnings, readLayout } from './layout.ts';
import { isWorkbook } from './signature.ts';
import { readWorkbookInWorker } from './workbook-thread.ts';
import { writeCsv } from './write-csv.ts';
import { writeWorkbook } from './xlsx/write-workbook.ts';
import { type AutoContext, defaultsOf, type FieldValues } from '../../shared/columns/auto-values.ts';
import { charsetNamed } from '../../shared/decode-text.ts';
import { t as errorText } from '../../shared/messages/errors.ts';
import { t } from '../../shared/messages/sheets.ts';
import { charsetOf } from '../../shared/type-essence.ts';
import type { Phrase } from '../../contract/phrase.ts';
import type { EditedCellChoices, SheetWarning } from '../../contract/exchange/sheet-report.ts';
import { keyId } from '../../shared/same-key.ts';
import { isEmpty } from '../../shared/fields/cell.ts';

export { exportTable, withoutKeys } from './export-table.ts';
export { countFormulaRisks } from './write-csv.ts';
import { columnWarning, newColumnWarnings } from './columns/column-warnings.ts';
import { matchHeadings } from '../../shared/meaning/columns.ts';

export const CSV_TYPE = 'text/csv; charset=utf-8';
export const WORKBOOK_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';

export interface SheetImport extends LayoutOptions, ConflictOptions, EditedCellChoices {
  readonly bucket: string;
  readonly contentType: string;
  /** The name of a sheet of the workbook. */
  readonly sheet?: string | undefined;
  /** The character between the cells of a text file. By default it is detected. */
  readonly separator?: string | undefined;
  /** Matches rows to records by title, and reads cells as the window reads typed text. */
  readonly titles?: boolean;
  /** Adds every row as a new record. */
  readonly asNew?: boolean;
  /** Gives new records the defaults of the columns that the file lacks. */
  readonly defaults?: AutoContext;
  readonly dryRun: boolean;
  /** Falls back to the local copy if other devices are offline. */
  readonly fallback?: boolean;
  /**
   * Later changes stay unless this is `false`. If `true`, so do the deletions of records that the file has a version of.
   */
  readonly keepsLater?: boolean;
  /**
   * If `true`, a row named `7` updates the record `007`, provided that is the only match. If `false`, it becomes a
   * new record, and is reported only in a dry run. If absent, it fails.
   */
  readonly findsRespelled?: boolean;
  /** Reads a new column of amounts with a currency or with grouped digits as numbers. By default it stays text. */
  readonly readsAmounts?: boolean;
  /** Ignores a workbook's declared ranges and displayed units, as releases before 0.8 did. */
  readonly ignoresMarkup?: boolean;
  /** See `PlanOptions`. */
  readonly keepsText?: boolean;
  /** Adds a translatable `phrase` to failures and warnings, for the window. */
  readonly withPhrases?: boolean;
  /** Called once the file is parsed, before the first row. */
  readonly onTable?: (table: Table, source: SheetSource) => void;
  /** Called after each group of rows. */
  readonly onTally?: (tally: SheetTally) => void;
  /** Stops the import after the rows that have begun. */
  readonly signal?: AbortSignal;
  /** The job whose journal gets the changes, and from which an interrupted import continues. */
  readonly job?: SteppedJob & { readonly scratch: string };
  /** Supplies the titles of existing records. */
  readonly rows?: RowCache | undefined;
  /** Moves the records that the file retitles. */
  readonly rename?: ((renames: readonly Rename[]) => Promise<Renamed>) | undefined;
  readonly writer?: BaseWriter | undefined;
}

/**
 * Errors in single rows are listed in the report.
 * @throws ApiError if the file is not a table, or the signal's reason.
 */
export async function importSheet(engine: Engine, bytes: Uint8Array, request: SheetImport): Promise<SheetReport> {
  const { job, onTable } = request;
  const sheet = await readSheet(bytes, request);
  const layout = await readLayout(sheet, request);
  const { table: withoutBases, exported } = await splitBases(layout.table, engine.teamId);
  const table = withRowIds(withoutBases);
  if (table.columns.length === 0) throw new ApiError('BAD_REQUEST', t.phrase('tableEmpty'));
  if (job !== undefined) await beginBucket(engine, request.bucket);
  const source = sourceOf(sheet, table);
  const { named, bases, bucket, basis, keyWarnings } = await resolveImportTarget(
    engine,
    table,
    { isNamed: layout.isNamed, isBased: exported !== undefined },
    request,
  );
  const { folder, respelled: known, save } = basis;
  const withFields = exported?.withExportedFields(named.columns, folder.declared) ?? named.columns;
  const reading = {
    choices: new Map(table.columns.map(({ index, name }) => [index, request.choices?.get(name)])),
    readsAmounts: request.readsAmounts === true,
  };
  const displayed = await withDisplayedCells({ ...named, columns: withFields }, folder.declared, reading);
  const plan = await planColumns(displayed.table, folder, {
    ...reading,
    formats: sheet.formats ?? [],
    keepsText: request.keepsText,
    titles: request.titles,
  });
  const keyed = { ...displayed.table, columns: withEmptyCheckboxes(plan.columns, table, request) };
  const onColumns = (imported: readonly Column[]): void => {
    const known = new Map([...imported, ...plan.ignored].map((column) => [column.index, column]));
    const columns = table.columns.map((column) => ({ ...(known.get(column.index) ?? column), name: column.name }));
    onTable?.({ ...table, columns, rows: keyed.rows }, source);
  };
  onColumns(plan.columns);
  const respelled = known ?? (await findNormalizedNames(keyed, engine, { ...request, exported }));
  await save?.(respelled);
  const steps = job && (await Steps.open(job, sheetTally));
  const declarations = new ColumnDeclarations(plan, async (changes: readonly SchemaChange[]) => {
    if (steps === undefined) return changeSchema(engine, bucket, changes);
    await steps.begin();
    return changeColumns(engine, steps.journal, { bucket, changes, used: [...(folder.fields ?? [])] });
  });
  const asExport = exportOptions({ ...keyed, ids: table.ids, exported }, folder, request);
  const report = await importTable(engine, withMatchedKeys(keyed, respelled, request), {
    ...request,
    onColumns,
    declarations,
    droppedUnits: new DroppedUnits(keyed.rows, folder, displayed.warnings, steps?.resumed),
    bucket,
    keyFields: folder.keyFields,
    knownFields: new Set([...(folder.fields ?? []), ...folder.declared.map(({ field }) => field)]),
    hadRecords: folder.fields !== undefined,
    rowIds: table.ids,
    ...asExport,
    fileBases: exported,
    defaults: missingDefaults(folder, plan.columns, request),
    namedBucket: request.bucket,
    bases,
    steps,
  }).finally(() => declarations.finish());
  const added = asExport.isExport
    ? newColumnWarnings([...plan.columns, ...plan.ignored], folder, source.headerRow)
    : [];
  const ofWritten = report.written === 0 ? [] : [...plan.warnings, ...keyWarnings, ...added];
  const ofColumns = asExport.ambiguousCells?.addWarnings(ofWritten, report.ambiguous) ?? ofWritten;
  // A change of `mW` to `MW` writes nothing, and needs its warning all the same.
  const warnings = warningsOf(sheet, layout, report, [
    ...rangeWarnings(sheet, layout.table, folder.fields),
    ...ofColumns,
    ...plan.choiceWarnings,
    ...withoutReported(displayed.warnings, report),
  ]);
  const unproven = respelled.filter(({ isProven }) => isProven !== true);
  const deleted = plan.ignored.filter(({ spec }) => spec?.deleted === true).map(({ name }) => name);
  return {
    ...report,
    ...source,
    ...warnings,
    ...(request.withPhrases !== true && {
      failures: report.failures.map(({ row, code, message }) => ({ row, code, message })),
      warnings: warnings.warnings.map(({ phrase: _, ...rest }) => rest),
    }),
    ...(report.written > 0 && plan.declarations.length > 0 && { declared: plan.declarations }),
    ...fileNotes(sheet, layout, deleted),
    ...(unproven.length > 0 && { respelled: unproven.slice(0, REPORTED_ROWS_MAX) }),
  };
}

/** Omits the warning of a column if the cell that it names has its own. */
function withoutReported(
  ofColumns: readonly SheetWarning[],
  { warnings }: Pick<SheetReport, 'warnings'>,
): readonly SheetWarning[] {
  return ofColumns.filter(
    ({ row, column }) =>
      !warnings.some((one) => one.code === 'NOT_A_NUMBER' && one.row === row && one.phrase?.values.column === column),
  );
}

/** The options that apply if the file has the key column, the ids or the bases of an export. */
function exportOptions(
  file: KeyedTable & { readonly ids: Table['ids']; readonly exported: FileBases | undefined },
  { fields, numberFields }: Folder,
  request: SheetImport,
): Pick<ImportOptions, 'exported' | 'ambiguousCells'> & { readonly isExport: boolean } {
  const exported = request.asNew === true || request.keepsLater === false ? undefined : file.exported;
  const hasBases = exported !== undefined;
  const isExport = file.isExport === true || file.ids !== undefined || hasBases;
  const isReturning = isExport && fields !== undefined;
  const ambiguousCells = isReturning
    ? new AmbiguousCells(file.rows, { ...request, numberFields, hasBases })
    : undefined;
  return { isExport, exported, ambiguousCells };
}

function missingDefaults({ declared }: Folder, imported: readonly Column[], { defaults }: SheetImport): FieldValues {
  const given = new Set(imported.map(({ field, name }) => field ?? name));
  return defaults === undefined ? [] : defaultsOf(declared, defaults).filter(([field]) => !given.has(field));
}

/** An export writes `false` for no, so an emptied checkbox is empty even if its whole column is. */
function withEmptyCheckboxes(
  planned: readonly Column[],
  { columns, ids }: Table,
  { titles }: SheetImport,
): readonly Column[] {
  const isExport = ids !== undefined || columns.some(({ name }) => name === KEY_COLUMN);
  return titles === true && isExport ? planned.map(({ isBlank: _, ...column }) => column) : planned;
}

/**
 * Streams a table as a file.
 * @param title See `writeWorkbook`.
 * @throws ApiError `VALUE_TOO_LARGE`, before the first chunk.
 */
export function writeTable(rows: Rows, format: 'csv' | 'xlsx', title?: string): AsyncGenerator<Uint8Array, void> {
  return format === 'csv' ? inChunks(writeCsv(rows)) : writeWorkbook(rows, title);
}

interface Target {
  readonly named: KeyedTable;
  readonly bases: ImportBases;
  readonly bucket: string;
  readonly basis: Basis;
  readonly keyWarnings: readonly SheetWarning[];
}

interface FileKind {
  /** The file has its key column. */
  readonly isNamed: boolean;
  /** The file carries the bases of an export. */
  readonly isBased: boolean;
}

/** Finds the bucket and the keys to which the rows are written. */
async function resolveImportTarget(
  engine: Engine,
  table: Table,
  kind: FileKind,
  request: SheetImport,
): Promise<Target> {
  const inFileOrder = withPlainKeys(keyRows(table, request.keyColumn));
  const home = await openImportBases(engine, inFileOrder, kind, request);
  const basis = await loadFolderSnapshot(engine, { ...request, bucket: home.bucket });
  const moved = kind.isNamed ? undefined : movedKeyColumn(table, basis.folder);
  if (moved === undefined) return { ...home, named: inFileOrder, basis, keyWarnings: [] };
  const named = keyedFrom(moved, table);
  const { bases } = await openImportBases(engine, named, kind, request);
  const phrase = t.phrase('keyColumnKept', { column: moved.name });
  const keyWarnings = [columnWarning(moved, table.head?.number ?? 0, 'KEY_COLUMN', phrase)];
  return { ...home, named, bases, basis, keyWarnings };
}

/** The column from which the folder's records have their keys, if the file puts another of their fields first. */
function movedKeyColumn({ columns, head }: Table, { declared, fields, keyFields }: Folder): Column | undefined {
  const matches = matchHeadings(
    columns.map(({ name }) => name),
    declared,
  );
  const names = columns.map(({ name }, at) => matches[at]?.field ?? name);
  const at = names.findIndex((name) => keyFields.includes(name));
  return head !== undefined && at > 0 && fields?.has(names[0] ?? '') === true ? columns[at] : undefined;
}

/** Derives the keys as if this column were the first. */
function keyedFrom(first: Column, table: Table): KeyedTable {
  const { rows } = keyRows({ ...table, columns: [first, ...table.columns.filter((column) => column !== first)] });
  return withPlainKeys({ columns: table.columns, rows });
}

/** Also returns the bucket for columns and new rows, which follow if all records have moved to another one. */
async function openImportBases(
  engine: Engine,
  { rows }: KeyedTable,
  { isNamed, isBased }: FileKind,
  { bucket, keyColumn = KEY_COLUMN, fallback = false, writer }: SheetImport,
): Promise<{ readonly bases: ImportBases; readonly bucket: string }> {
  const keys = rows.flatMap(({ key }) => (typeof key === 'string' ? key : []));
  const bases = new ImportBases(engine, {
    source: isNamed && keyColumn === KEY_COLUMN ? 'exported-sheet' : 'sheet',
    isBased,
    fallback,
    names: () => Promise.resolve(new Set(keys.map((key) => keyId({ bucket, key })))),
    writer,
  });
  return { bases, bucket: await bases.resolveHomeBucket(bucket, keys.slice(0, EXISTING_SAMPLE_ROWS)) };
}

interface Basis {
  readonly folder: Folder;
  readonly respelled?: readonly NormalizedName[];
  readonly save?: (respelled: readonly NormalizedName[]) => Promise<void>;
}

/** Reads the folder, unless the job has saved it before a restart. */
async function loadFolderSnapshot(engine: Engine, { bucket, job }: SheetImport): Promise<Basis> {
  if (job === undefined) return { folder: await readFolder(engine, bucket) };
  const file = savedFile(job.files, join(job.scratch, 'basis.json'), { schema: sheetBasis });
  const saved = savedValueOrUndefined(await file.read());
  if (saved !== undefined) {
    const { respelled, ...before } = saved;
    return { folder: { ...before, fields: before.fields && new Set(before.fields) }, respelled };
  }
  const folder = await readFolder(engine, bucket);
  const { fields } = folder;
  return { folder, save: (respelled) => file.write({ ...folder, fields: fields && [...fields], respelled }) };
}

function findNormalizedNames(
  table: KeyedTable,
  engine: Engine,
  { bucket, dryRun, fallback = false, findsRespelled, asNew, exported }: SheetImport & Pick<ImportOptions, 'exported'>,
): Promise<readonly NormalizedName[]> {
  if (asNew === true || (findsRespelled === false && !dryRun && exported === undefined)) return Promise.resolve([]);
  return normalizedNames(engine, table, { bucket, acceptsStale: fallback || findsRespelled !== true, exported });
}

async function readSheet(
  bytes: Uint8Array,
  { contentType, sheet, headerRow, hasHeadings, separator, quotedRows, ignoresMarkup, withPhrases }: SheetImport,
): Promise<Sheet> {
  if (isWorkbook(bytes))
    return readWorkbookInWorker({ bytes, sheet }).then((read) => (ignoresMarkup === true ? withoutMarkup(read) : read));
  if (sheet !== undefined) throw new ApiError('BAD_REQUEST', t.phrase('noSheets', { sheet }));
  const read = await readCsv(bytes, contentType, {
    isHeadless: headerRow === 0 || hasHeadings === false,
    separator,
    splitsQuotedRows: quotedRows === 'split',
  });
  const charset = charsetNamed(charsetOf(contentType));
  if (charset !== undefined && read.encoding?.isGuess === true)
    throw new ApiError('BAD_REQUEST', errorText.phrase('wrongCharset', { charset }));
  if (read.isGarbled)
    throw new ApiError('BAD_REQUEST', t.phrase(withPhrases ? 'encodingUnknown' : 'encodingUnknownOption'));
  return read;
}

function withoutMarkup(sheet: Sheet): Sheet {
  return { ...sheet, ranges: [], rows: sheet.rows.map(({ displays: _, ...row }) => row) };
}

function sourceOf({ workbook, separator }: Sheet, { head }: Table): SheetSource {
  return { ...workbook, headerRow: head?.number ?? 0, ...(separator !== undefined && { separator }) };
}

/** The report's fields on how the file was decoded and which parts were skipped. */
function fileNotes(
  { encoding, strayQuotes, quotedRows, workbook, links, comments }: Sheet,
  { table: { above }, total }: Layout,
  deleted: readonly string[],
): Pick<
  SheetReport,
  'charset' | 'isGuess' | 'strayQuotes' | 'quotedRows' | 'keptTotalRow' | 'subtotalRows' | 'leftOut'
> {
  const sheets = workbook?.sheets.filter((name) => name !== workbook.sheet) ?? [];
  const { subtotals = [] } = total ?? {};
  const leftOut = {
    ...(above.length > 0 && { above: above.slice(0, REPORTED_ROWS_MAX) }),
    ...(total?.isSkipped === true && { totalRow: total.row }),
    ...(sheets.length > 0 && { sheets }),
    ...(deleted.length > 0 && { columns: deleted.slice(0, REPORTED_ROWS_MAX) }),
    ...(links !== undefined && { links }),
    ...(comments !== undefined && { comments }),
  };
  return {
    ...encoding,
    ...(strayQuotes !== undefined && { strayQuotes: strayQuotes.slice(0, REPORTED_ROWS_MAX) }),
    ...(quotedRows !== undefined && { quotedRows: quotedRows.slice(0, REPORTED_ROWS_MAX) }),
    ...(total?.isSkipped === false && { keptTotalRow: total.row }),
    ...(subtotals.length > 0 && { subtotalRows: subtotals.slice(0, REPORTED_ROWS_MAX) }),
    ...(Object.keys(leftOut).length > 0 && { leftOut }),
  };
}

/** Warnings about rows that can be imported but look wrong. */
function warningsOf(
  { isTyped, strayQuotes = [] }: Sheet,
  { table, warnings: doubts }: Layout,
  ofRows: Pick<SheetReport, 'warnings' | 'warned' | 'failures'>,
  ofColumns: readonly SheetWarning[],
): Pick<SheetReport, 'warnings' | 'warned'> {
  const failed = new Set(ofRows.failures.map(({ row }) => row));
  const ofLayout = doubts.filter(({ row, code }) => code !== 'TOTAL_ROW' || !failed.has(row));
  const quotes = strayQuotes.map((row) => warning(row, 'STRAY_QUOTE', t.phrase('strayQuote')));
  const long = isTyped ? [] : longRows(table);
  const ofCells = ofRows.warnings.filter(({ column }) => column === undefined);
  const ofUnits = ofRows.warnings.filter(({ column }) => column !== undefined);
  const warnings = firstRows([...ofLayout, ...quotes, ...ofCells, ...long, ...ofColumns, ...ofUnits]);
  return { warnings, warned: ofLayout.length + quotes.length + ofRows.warned + long.length + ofColumns.length };
}

/** An unquoted separator in a value shifts the rest of its row to the right. */
function longRows({ head, rows }: Table): readonly SheetWarning[] {
  const usual = rows.map(({ cells }) => cells.length).sort((a, b) => a - b)[Math.floor((rows.length - 1) / 2)] ?? 0;
  const expected = head?.cells.length ?? usual;
  // Some programs end each data row with a separator.
  const isLong = ({ cells }: TableRow): boolean =>
    cells.length > Math.max(expected, usual) || !cells.slice(expected).every(isEmpty);
  return rows
    .filter(isLong)
    .map(({ number, cells }) =>
      warning(
        number,
        'TOO_MANY_CELLS',
        t.phrase('tooManyCells', { count: String(cells.length), expected: String(expected) }),
      ),
    );
}

function warning(row: number, code: SheetWarning['code'], phrase: Phrase): SheetWarning {
  return { row, code, message: phrase.text, phrase };
}
