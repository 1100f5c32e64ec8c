/** Applies the user's choices to the disputed cells of a row, and describes these cells for the report. */
import { ApiError } from '../../../contract/api-error.ts';
import type { ColumnSpec } from '../../../contract/index.ts';
import type { Phrase } from '../../../contract/phrase.ts';
import type {
  CellConflict,
  ConflictChoice,
  SheetCell,
  PreviewedCell,
} from '../../../contract/exchange/sheet-report.ts';
import { valuesOf } from '../../../data/queries/table-sources.ts';
import { cellToText } from '../../../shared/fields/cell.ts';
import { shownTitle, titleOfRow } from '../../../shared/meaning/rows.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { fieldHash } from '../../import-bases/field-hashes.ts';
import type { LinkCells } from '../columns/link-cells.ts';
import { storedTexts } from '../imported-row.ts';
import { describeCell, truncateCellText } from '../replaced-cells.ts';
import type { KeyedRow } from '../row-keys.ts';
import type { TableRow } from '../sheet.ts';
import type { Column } from '../table.ts';
import type { Comparison } from './compare-row.ts';

export interface ConflictOptions {
  /** If absent, a conflict fails its row. */
  readonly onConflict?: ConflictChoice | undefined;
  /** The conflicts that get the opposite of `onConflict`. */
  readonly exceptCells?: readonly SheetCell[] | undefined;
  /** The fingerprints of the conflicts that `onConflict` decides. By default it decides all. */
  readonly answered?: ReadonlySet<string> | undefined;
  /** The superseded cells that are written. By default all are if `keepsLater` is `false`, and otherwise none. */
  readonly tickedCells?: readonly PreviewedCell[] | undefined;
}

interface Context extends ConflictOptions {
  readonly dryRun: boolean;
  readonly keepsLater?: boolean;
  readonly keyColumn?: string | undefined;
  readonly withPhrases?: boolean;
  readonly declared: readonly ColumnSpec[];
  readonly links: Pick<LinkCells, 'resolveLinkTitle'>;
  readonly onWarning: (row: number, code: 'EDIT_KEPT', phrase: Phrase) => void;
}

interface Subject {
  readonly row: TableRow;
  readonly key: string;
  /** The record's JSON. */
  readonly before: string;
  readonly hasBase: boolean;
  /** See `compare-row.ts`. */
  readonly isUnverified: boolean;
  readonly columns: readonly Column[];
  /** See `checkRename`. */
  readonly title: CellConflict | undefined;
}

interface Decision {
  /** The columns that are not written. */
  readonly kept: readonly Column[];
  readonly conflicts?: readonly CellConflict[];
  readonly keptCells?: readonly CellConflict[];
}

/** The failure of a row with a conflict that nobody has decided. */
export class UndecidedRow extends ApiError {
  readonly conflicts: readonly CellConflict[];

  constructor(phrase: Phrase, conflicts: readonly CellConflict[]) {
    super('KEY_EXISTS', phrase);
    this.conflicts = conflicts;
  }
}

/** @throws UndecidedRow */
export async function decideConflicts(comparison: Comparison, subject: Subject, context: Context): Promise<Decision> {
  const { tickedCells, dryRun, keepsLater, withPhrases } = context;
  const { columns, title } = subject;
  const superseded = tickedCells === undefined && keepsLater === false ? [] : comparison.superseded;
  if (comparison.conflicts.length + superseded.length === 0 && title === undefined) return { kept: [] };
  // The column of titles may be a field too.
  const fields = comparison.conflicts.filter(({ name }) => name !== title?.column);
  const conflicts = [...(title === undefined ? [] : [title]), ...(await describeCells(fields, subject, context))];
  const keptCells = await describeCells(superseded, subject, context);
  const hasLostTick = (cell: CellConflict): boolean => isAmong(cell, tickedCells) && !isShown(cell, tickedCells);
  const open =
    conflicts.find((cell) => choiceFor(cell, context) === undefined) ??
    (dryRun ? undefined : keptCells.find(hasLostTick));
  if (open !== undefined) throw new UndecidedRow(explain(open, context), conflicts);
  for (const { row, column, before: stored, after: cell } of withPhrases === true ? [] : keptCells)
    context.onWarning(row, 'EDIT_KEPT', t.phrase('cellKept', { column, stored, cell }));
  const kept = new Set(
    [
      ...conflicts.filter((cell) => choiceFor(cell, context) === 'keep'),
      ...keptCells.filter((cell) => !isShown(cell, tickedCells)),
    ].map(({ column }) => column),
  );
  return { kept: columns.filter(({ name }) => kept.has(name)), conflicts, keptCells };
}

/**
 * Makes a conflict of the row's new title if its record was renamed after the export. The row then renames the record
 * only if the user has chosen that.
 * @param titles The file's column with the titles.
 */
export function checkRename(
  row: KeyedRow,
  titles: Column | undefined,
  options: ConflictOptions & Pick<Context, 'keepsLater' | 'withPhrases'>,
): KeyedRow {
  if (row.match?.newKey === undefined || titles === undefined || options.keepsLater === false) return row;
  const { newKey, ...match } = row.match;
  const { name = '', key = '' } = match;
  if (shownTitle(name) === shownTitle(key)) return row;
  const before = truncateCellText(shownTitle(key));
  const titleConflict = {
    row: row.number,
    column: titles.name,
    key,
    title: before,
    before,
    after: truncateCellText(shownTitle(newKey)),
    ...(options.withPhrases === true && { fingerprint: fieldHash(JSON.stringify([key, newKey])) }),
  };
  return { ...row, titleConflict, ...(choiceFor(titleConflict, options) !== 'overwrite' && { match }) };
}

/** `undefined` if nobody has decided the conflict. */
function choiceFor(cell: CellConflict, options: ConflictOptions): ConflictChoice | undefined {
  const { onConflict, exceptCells, answered } = options;
  if (onConflict === undefined || answered?.has(cell.fingerprint ?? '') === false) return undefined;
  return isAmong(cell, exceptCells) === (onConflict === 'keep') ? 'overwrite' : 'keep';
}

function describeCells(
  columns: readonly Column[],
  { row: { number: row, cells: written }, key, before, hasBase, isUnverified }: Subject,
  { declared, links, withPhrases }: Context,
): Promise<readonly CellConflict[]> {
  const title = truncateCellText(titleOfRow(key, declared, valuesOf(before)));
  const stored = storedTexts(before);
  return Promise.all(
    columns.map(async (column) => ({
      row,
      column: column.name,
      key,
      title,
      ...(await describeCell({ before, written }, column, (text) => links.resolveLinkTitle(text))),
      ...(!hasBase && { hasNoBase: true as const }),
      ...(isUnverified && { isUnverified }),
      ...(withPhrases === true && {
        fingerprint: fieldHash(JSON.stringify([key, column.name, stored(column), cellToText(written[column.index])])),
      }),
    })),
  );
}

function isAmong({ row, column }: SheetCell, cells: readonly SheetCell[] = []): boolean {
  return cells.some((one) => one.row === row && one.column === column);
}

/** Whether `shown` has the cell with its present values. */
function isShown({ row, column, fingerprint }: CellConflict, shown: readonly PreviewedCell[] = []): boolean {
  return shown.some((one) => one.row === row && one.column === column && one.fingerprint === fingerprint);
}

function explain(conflict: CellConflict, context: Context): Phrase {
  const { column, before: stored, after: cell, hasNoBase, isUnverified } = conflict;
  const values = { column, stored, cell };
  if (context.withPhrases === true) return t.phrase('changedInPreview', values);
  if (isUnverified === true) return t.phrase('cellUnverified', values);
  if (hasNoBase !== true) return t.phrase('cellConflict', values);
  return t.phrase(context.keyColumn === undefined ? 'noBase' : 'notImportedValue', values);
}
