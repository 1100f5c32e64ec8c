/** Finds the table in a sheet, and warns where its layout is ambiguous and the user has not chosen. */
import type { Phrase } from '../../contract/phrase.ts';
import type { QuotedRowsChoice, SheetWarning, TotalRowChoice } from '../../contract/exchange/sheet-report.ts';
import { isEmpty } from '../../shared/fields/cell.ts';
import { t } from '../../shared/messages/sheets.ts';
import { secondList, skippedRecord, unusedHeading } from './declared-ranges.ts';
import { columnName, headingBelowLabels, laterHeading, mayBeDataRow } from './heading.ts';
import { renamedKeyColumn } from './row-ids.ts';
import { KEY_COLUMN, type Sheet } from './sheet.ts';
import { readSheetTable, type Table, type TableOptions } from './table.ts';
import { findTotalRows } from './total-row.ts';

export interface LayoutOptions extends TableOptions {
  readonly totalRow?: TotalRowChoice | undefined;
  /** Keeps the rows of an interrupted import that began without looking for subtotals. */
  readonly ignoresSubtotals?: boolean;
  readonly quotedRows?: QuotedRowsChoice | undefined;
}

export interface Layout {
  readonly table: Table;
  /** The table has a key column. */
  readonly isNamed: boolean;
  /** `row` is the last row that looks like a total, and `subtotals` are the others. */
  readonly total:
    | { readonly row: number; readonly subtotals: readonly number[]; readonly isSkipped: boolean }
    | undefined;
  readonly warnings: readonly SheetWarning[];
}

/** Programs get these hints in the message. The window shows the phrase, and has a control for each choice. */
const HINTS = {
  SEPARATOR: 'Use separator or --separator to choose.',
  HEADING_ROW: 'Use headerRow or --header-row to choose a row, or 0 for none.',
  TOTAL_ROW: 'Use totalRow or --total-row with skip or keep.',
  QUOTED_ROW: 'Use quotedRows or --quoted-rows with split or keep.',
} as const;

export async function readLayout(sheet: Sheet, options: LayoutOptions): Promise<Layout> {
  const whole = await readSheetTable(sheet, options);
  const keyHeading = options.keyColumn ?? renamedKeyColumn(whole)?.name ?? KEY_COLUMN;
  const key = whole.columns.find(({ name }) => name === keyHeading);
  const isNamed = options.keyColumn !== undefined || key !== undefined;
  const found = await findTotalRows(whole, options.ignoresSubtotals);
  const totals = new Set(found?.rows);
  // A row with a key is a record by default, even if it is named "Total".
  const hasKey =
    key !== undefined && whole.rows.some(({ number, cells }) => totals.has(number) && !isEmpty(cells[key.index]));
  const choice = options.totalRow ?? (found?.isCertain === true && !hasKey ? 'skip' : undefined);
  const total = found && {
    row: found.rows.at(-1) ?? 0,
    subtotals: found.rows.slice(0, -1),
    isSkipped: choice === 'skip',
  };
  const table =
    total?.isSkipped === true
      ? await readSheetTable({ ...sheet, rows: sheet.rows.filter(({ number }) => !totals.has(number)) }, options)
      : whole;
  const lists = listWarnings(sheet, table);
  const headings = isNamed ? [] : headingWarnings(sheet, table, options);
  const warnings = [
    ...textWarnings(sheet, options),
    ...headings.filter(({ row }) => row !== lists[0]?.row),
    ...lists,
    ...(choice === undefined ? [...totals].map((row) => warning(row, 'TOTAL_ROW', t.phrase('mayBeTotal'))) : []),
  ];
  return { table, isNamed, total, warnings };
}

/**
 * Warns if a declared range overrules the detected heading row, and so adds a second set of columns or leaves out records.
 * @param fields The fields of the folder's records.
 */
export function rangeWarnings(
  sheet: Sheet,
  { head, detected }: Table,
  fields: ReadonlySet<string> | undefined,
): readonly SheetWarning[] {
  if (head === undefined || head === detected) return [];
  const headings = new Set(head.cells.map(columnName));
  const names = detected?.cells.map(columnName).filter((name) => name !== '' && !headings.has(name)) ?? [];
  // The value beside a label may have changed since the last import.
  const isKnown = names.length > 0 && 2 * names.filter((name) => fields?.has(name) === true).length >= names.length;
  const values = { row: String(head.number) };
  const skipped = skippedRecord(sheet, head, detected);
  return [
    ...(detected !== undefined && isKnown
      ? [warning(detected.number, 'HEADING_ROW', t.phrase('earlierHeadings', values))]
      : []),
    ...(skipped === undefined ? [] : [warning(skipped.number, 'HEADING_ROW', t.phrase('aboveRange', values))]),
  ];
}

function textWarnings(
  { isSeparatorAmbiguous, quotedRows = [] }: Sheet,
  options: LayoutOptions,
): readonly SheetWarning[] {
  const quoted = options.quotedRows === undefined ? quotedRows : [];
  return [
    ...(isSeparatorAmbiguous === true ? [warning(1, 'SEPARATOR', t.phrase('separatorAmbiguous'))] : []),
    ...quoted.map((row) => warning(row, 'QUOTED_ROW', t.phrase('quotedRow'))),
  ];
}

/** No option separates two lists, so this warning has no hint. */
function listWarnings(sheet: Sheet, { head, rows, columns }: Table): readonly SheetWarning[] {
  const used = columns.map(({ index }) => index);
  const second = head && secondList(sheet, head, rows, used);
  if (second === undefined) return [];
  const phrase = t.phrase('secondList');
  return [{ row: second.number, code: 'HEADING_ROW', message: phrase.text, phrase }];
}

function headingWarnings(
  sheet: Sheet,
  { head, rows, columns }: Table,
  { headerRow, hasHeadings }: LayoutOptions,
): readonly SheetWarning[] {
  if (hasHeadings === false || headerRow !== undefined) return [];
  const unused = unusedHeading(sheet, head);
  if (unused !== undefined) return [warning(unused.number, 'HEADING_ROW', t.phrase('declaredHeadings'))];
  if (head === undefined) return [];
  const used = columns.map(({ index }) => index);
  const later = laterHeading(head, rows, used) ?? headingBelowLabels(head, rows, used);
  if (later !== undefined) return [warning(later.number, 'HEADING_ROW', t.phrase('mayBeHeadings'))];
  return hasHeadings === undefined && mayBeDataRow(head, rows, used)
    ? [warning(head.number, 'HEADING_ROW', t.phrase('mayBeRecord'))]
    : [];
}

function warning(row: number, code: keyof typeof HINTS, phrase: Phrase): SheetWarning {
  return { row, code, message: `${phrase.text} ${HINTS[code]}`, phrase };
}
