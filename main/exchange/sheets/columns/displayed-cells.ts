/**
 * Finds the numbers of a workbook that mean something else without their format. With `amounts`, they become their
 * displayed text, as in a CSV file. Otherwise, and in doubt, they stay numbers and get a warning.
 *
 *     ¥9,000 in a column of euros    that cell
 *     5 kg beside 500 g              each cell with a unit, unless the column must be numeric
 *     06 12 34 56 78                 each cell with a leading zero, likewise
 */
import { createYielder } from '../../../base/engine/backoff.ts';
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import type { ColumnSpec, DeclaredKind } from '../../../contract/index.ts';
import { isNumeric, baseOf } from '../../../shared/fields/column-types.ts';
import { matchHeadings } from '../../../shared/meaning/columns.ts';
import { t } from '../../../shared/messages/sheets.ts';
import type { KeyedRow, KeyedTable } from '../row-keys.ts';
import { type NumberDisplay, withDecimals } from '../sheet.ts';
import type { Column } from '../table.ts';
import type { PlanOptions } from './column-plan.ts';
import { columnWarning } from './column-warnings.ts';
import { compareUnits, nameOfUnit, type Unit, type UnitMatch, unitOf, unitOfColumn } from './units.ts';

interface Displayed {
  /** The index into the table's rows. */
  readonly at: number;
  readonly row: KeyedRow;
  readonly number: number;
  readonly display: NumberDisplay;
  readonly unit: Unit | undefined;
}

interface Finding {
  /** The cells that become text with `amounts`. */
  readonly texts: readonly Displayed[];
  /** The cell that the warning names, and the unit from which it differs. */
  readonly example: Displayed;
  readonly other?: Unit;
}

/** Each unit is compared with this many of its column's units. */
const COMPARED_UNITS_MAX = 16;

export async function withDisplayedCells(
  table: KeyedTable,
  declared: readonly ColumnSpec[],
  { choices, readsAmounts }: Pick<PlanOptions, 'choices' | 'readsAmounts'>,
): Promise<{ readonly table: KeyedTable; readonly warnings: readonly SheetWarning[] }> {
  if (table.rows.every(({ displays }) => displays === undefined)) return { table, warnings: [] };
  const specs = matchHeadings(
    table.columns.map(({ field, name }) => field ?? name),
    declared,
  );
  const rows = [...table.rows];
  const columns = [...table.columns];
  const warnings: SheetWarning[] = [];
  const giveWay = createYielder();
  for (const [place, column] of table.columns.entries()) {
    await giveWay();
    const finding = inspectColumn(displayedIn(rows, column), specs[place], choices.get(column.index)?.kind);
    if (finding === undefined) continue;
    const storedNumbers = new Map<string, string>();
    for (const cell of readsAmounts ? finding.texts : []) {
      const { at, row, number } = cell;
      const text = displayedText(cell);
      storedNumbers.set(text, String(number));
      rows[at] = { storedCells: row.cells, ...row, cells: row.cells.with(column.index, text) };
    }
    if (storedNumbers.size > 0) columns[place] = { ...column, kind: 'text', storedNumbers };
    warnings.push(...warningsOf(column, finding, readsAmounts));
  }
  return { table: { ...table, columns, rows }, warnings };
}

/** Cells with the same unit share its object. */
function displayedIn(rows: readonly KeyedRow[], { index }: Column): readonly Displayed[] {
  const units = new Map<string, Unit>();
  return rows.flatMap((row, at): Displayed | [] => {
    const [number, display] = [row.cells[index], row.displays?.[index]];
    if (typeof number !== 'number' || display === undefined) return [];
    if (typeof display === 'string') return { at, row, number, display, unit: undefined };
    if ('words' in display) return [];
    const id = `${display.before}\0${display.after}\0${display.currency}`;
    if (!units.has(id)) units.set(id, unitOf(display));
    return { at, row, number, display, unit: units.get(id) };
  });
}

function inspectColumn(
  cells: readonly Displayed[],
  spec: ColumnSpec | undefined,
  chosen: DeclaredKind | undefined,
): Finding | undefined {
  const kind = chosen ?? (spec?.inferredKind === spec?.kind ? undefined : spec?.kind);
  // A link cell names a key.
  const holdsAmounts = isNumeric(kind) || (baseOf(kind) === 'text' && kind !== 'link');
  if (spec?.deleted === true || !holdsAmounts) return undefined;
  const unit = kind && unitOfColumn({ field: '', label: '', ...spec, kind });
  if (unit !== undefined) return findForeign(cells, unit);
  const finding = findMixed(cells);
  return finding && isNumeric(kind) ? { ...finding, texts: [] } : finding;
}

function findForeign(cells: readonly Displayed[], other: Unit): Finding | undefined {
  const matching = (match: UnitMatch): readonly Displayed[] =>
    cells.filter(({ unit }) => unit !== undefined && compareUnits(unit, other) === match);
  const texts = matching('different');
  const example = matching('doubtful')[0] ?? texts[0];
  return example && { texts, example, other };
}

function findMixed(cells: readonly Displayed[]): Finding | undefined {
  const units = [...new Set(cells.flatMap(({ unit }) => unit ?? []))];
  const codes = cells.filter(({ unit }) => unit === undefined);
  for (const match of ['different', 'doubtful'])
    for (const other of units.slice(0, COMPARED_UNITS_MAX)) {
      const found = units.find((unit) => compareUnits(unit, other) === match);
      const example = found && cells.find(({ unit }) => unit === found);
      if (example !== undefined) return { texts: match === 'different' ? cells : codes, example, other };
    }
  return codes[0] && { texts: codes, example: codes[0] };
}

/** Unlike the spreadsheet, it never rounds, and shows a minus where only a colour marks a negative number. */
export function displayedText({ number, display }: Pick<Displayed, 'number' | 'display'>): string {
  if (typeof display === 'string') return display;
  if ('words' in display) return display.text;
  const negative = number < 0 ? display.negative : undefined;
  const { before, after, decimals, isGrouped, thousands = 0 } = negative ?? display;
  const scaled = number / 1000 ** thousands;
  // Spreadsheets keep 15 digits; the rest is floating-point error.
  const size = Math.abs(Number.isInteger(scaled) ? scaled : Number(scaled.toPrecision(15)));
  const digits = withDecimals(size, decimals);
  const grouped = isGrouped ? digits.replace(/^\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ',')) : digits;
  return `${number < 0 && negative === undefined ? '-' : ''}${before}${grouped}${after}`;
}

function warningsOf(
  column: Column,
  { texts, example, other }: Finding,
  readsAmounts: boolean,
): readonly SheetWarning[] {
  const { row, number, unit } = example;
  const values = { column: column.name, cell: displayedText(example), number: String(number) };
  const units = unit && other && { ...values, unit: nameOfUnit(unit), other: nameOfUnit(other) };
  const canBeText = texts.includes(example);
  if (canBeText && readsAmounts)
    return units ? [columnWarning(column, row.number, 'LEFT_AS_TEXT', t.phrase('unitKept', units))] : [];
  const phrase = units ? t.phrase('unitDropped', units) : t.phrase('zeroDropped', values);
  const hint = canBeText ? ' Use amounts=true or --amounts to keep the text.' : '';
  return [{ ...columnWarning(column, row.number, 'READ_AS_NUMBER', phrase), message: phrase.text + hint }];
}
