/**
 * Warns of the cells that display a unit, while their record gets a bare number in a column that does not show it. A
 * column shows its currency, and the unit in its label's brackets or at its end. A new column has the unit of its first
 * cell that has one.
 */
import type { SheetWarning } from '../../../contract/exchange/sheet-report.ts';
import { unitIn } from '../../../shared/fields/amounts.ts';
import { cellToText } from '../../../shared/fields/cell.ts';
import { readingsOf } from '../../../shared/merge/amounts.ts';
import { t } from '../../../shared/messages/sheets.ts';
import { fieldNamesOf, isJsonShown, storedCell } from '../record-row.ts';
import type { TableRow, UnitFormat } from '../sheet.ts';
import type { Column } from '../table.ts';
import type { SheetTally } from '../tally.ts';
import type { Folder } from './column-plan.ts';
import { columnWarning } from './column-warnings.ts';
import { displayedText } from './displayed-cells.ts';
import { compareUnits, nameOfUnit, type Unit, unitOf, unitOfColumn, unitOfWords, wordsIn } from './units.ts';

/** Bounds the warnings of one column, so that they leave room in the report. */
const UNITS_PER_COLUMN_MAX = 8;
const IN_BRACKETS = /[([]([^()[\]]+)[)\]]/;

interface ColumnUnits {
  readonly currency: Unit | undefined;
  /** Set only for a new column. */
  readonly first: Unit | undefined;
  readonly labelled: Unit;
  readonly isBracketed: boolean;
}

export class DroppedUnits {
  readonly #rows: readonly TableRow[];
  readonly #folder: Folder;
  readonly #formats = new Map<UnitFormat, Unit>();
  readonly #columns = new Map<number, ColumnUnits>();
  /** By column name, the units that a warning has named. */
  readonly #reported = new Map<string, Set<unknown>>();
  readonly #pending: SheetWarning[] = [];

  /** The units that the warnings of `known` and `resumed` name get no second one. */
  constructor(
    rows: readonly TableRow[],
    folder: Folder,
    known: readonly SheetWarning[],
    resumed: SheetTally | undefined,
  ) {
    this.#rows = rows;
    this.#folder = folder;
    for (const warning of [...known, ...(resumed?.warnings ?? [])])
      if (warning.code === 'READ_AS_NUMBER') this.#markReported(warning);
  }

  /** @param record The JSON of the row's record after the import, even if it is unchanged. */
  check(row: TableRow, columns: readonly Column[], record: string): void {
    for (const column of columns) {
      const unit = this.#unitAt(row, column);
      if (unit === undefined || unit.name === '' || this.#isReported(column.name, nameOfUnit(unit))) continue;
      const own = this.#unitsOf(column);
      const defiesLabel =
        own.currency === undefined && own.isBracketed && compareUnits(unit, own.labelled) === 'different';
      if (!defiesLabel && isShownBy(own, unit)) continue;
      const number = cellToText(storedCell(record, column));
      if (!Number.isFinite(Number(number)) || !isJsonShown(number, row.cells[column.index], column)) continue;
      const values = { column: column.name, cell: textAt(row, column), number, unit: nameOfUnit(unit) };
      const other = defiesLabel ? own.labelled : (own.currency ?? own.first);
      const phrase =
        other === undefined
          ? t.phrase('unitUnknown', values)
          : t.phrase('unitDropped', { ...values, other: nameOfUnit(other) });
      this.#pending.push(columnWarning(column, row.number, 'READ_AS_NUMBER', phrase));
    }
  }

  /** Returns a warning for the first cell of each unit that is new since the last call. */
  takeWarnings(): readonly SheetWarning[] {
    const warnings: SheetWarning[] = [];
    for (const warning of this.#pending.splice(0).sort((a, b) => a.row - b.row)) {
      if (this.#isReported(warning.column ?? '', warning.phrase?.values.unit)) continue;
      this.#markReported(warning);
      warnings.push(warning);
    }
    return warnings;
  }

  #isReported(column: string, unit: unknown): boolean {
    const units = this.#reported.get(column);
    return units !== undefined && (units.has(unit) || units.size >= UNITS_PER_COLUMN_MAX);
  }

  #markReported({ column = '', phrase }: SheetWarning): void {
    const { unit, other = unit } = phrase?.values ?? {};
    this.#reported.set(column, (this.#reported.get(column) ?? new Set()).add(unit).add(other));
  }

  #unitAt({ cells, displays }: TableRow, { index }: Column): Unit | undefined {
    const [cell, display] = [cells[index], displays?.[index]];
    if (typeof cell === 'string') {
      const sign = unitIn(cell);
      return sign !== '' && readingsOf(cell.trim(), undefined).length > 0 ? unitOfWords([sign]) : undefined;
    }
    if (typeof display !== 'object') return undefined;
    if ('words' in display) return unitOfWords(display.words);
    if (!this.#formats.has(display)) this.#formats.set(display, unitOf(display));
    return this.#formats.get(display);
  }

  #unitsOf(column: Column): ColumnUnits {
    const known = this.#columns.get(column.index);
    if (known !== undefined) return known;
    const { declared, fields } = this.#folder;
    const spec = column.spec ?? declared.find(({ field }) => field === column.field);
    const isNew = column.isMatched !== true && !fieldNamesOf(column).some((name) => fields?.has(name) === true);
    const first = isNew ? this.#rows.find((row) => this.#unitAt(row, column) !== undefined) : undefined;
    const label = (spec?.label ?? column.name).trim();
    const bracketed = IN_BRACKETS.exec(label)?.[1];
    const units = {
      currency: spec && unitOfColumn(spec),
      first: first && this.#unitAt(first, column),
      labelled: unitOfWords(wordsIn(bracketed ?? label.split(/\s/).at(-1) ?? '')),
      isBracketed: bracketed !== undefined,
    };
    this.#columns.set(column.index, units);
    return units;
  }
}

function isShownBy({ currency, first, labelled }: ColumnUnits, unit: Unit): boolean {
  const isSame = (one: Unit, other: Unit | undefined): boolean =>
    other !== undefined && compareUnits(one, other) === 'same';
  if (currency !== undefined && !isSame(unit, currency)) return false;
  if (unit.name === first?.name) return isSame(unit, first);
  // A column of euros does not show the `kg` of `3 €/kg`.
  const restOf = (whole: Unit): readonly Unit[] => partsOf(whole).filter((part) => !isSame(part, currency ?? first));
  const [rest, shown] = [restOf(unit), restOf(labelled)];
  return rest.length === 0 || (rest.length === shown.length && rest.every((part, at) => isSame(part, shown[at])));
}

function partsOf(unit: Unit): readonly Unit[] {
  const words = unit.name.split(' ');
  return words.length === 1 ? [unit] : words.map((word) => unitOfWords([word]));
}

function textAt({ cells, displays }: TableRow, { index }: Column): string {
  const [number, display] = [cells[index], displays?.[index]];
  return typeof number === 'number' && display !== undefined
    ? displayedText({ number, display })
    : cellToText(number).trim();
}
