/** Computes the cells of an export's declared columns: formulas, the titles of links, and lists of choices. */
import type { ColumnSpec } from '../../../contract/index.ts';
import { currentChoice } from '../../../shared/columns/choices.ts';
import { CalendarDate, type Cell } from '../../../shared/fields/cell.ts';
import { typeOf } from '../../../shared/fields/column-types.ts';
import { dateKind } from '../../../shared/fields/kinds/date.ts';
import type { AmountFormat } from '../sheet.ts';
import { choicesCell } from './declared-cells.ts';
import { valuesOf, type ExportSources } from './export-sources.ts';
import { decimalsOf } from './proposals.ts';

const MONEY_DECIMALS = 2;

export class ExportColumns {
  /** The declared columns that are not deleted. */
  readonly shown: readonly ColumnSpec[];
  /** Includes the deleted columns. */
  readonly fields: ReadonlySet<string>;
  readonly #sources: ExportSources;

  constructor(columns: readonly ColumnSpec[], sources: ExportSources) {
    this.shown = columns.filter(({ deleted }) => deleted !== true);
    this.fields = new Set(columns.map(({ field }) => field));
    this.#sources = sources;
  }

  formats(): Promise<readonly (AmountFormat | undefined)[]> {
    return this.#sources.evaluate((formulas) =>
      this.shown.map((column) => {
        const format = formatOf(formulas.shown(column));
        return format && formatOf(column) === undefined ? { ...format, isDerived: true } : format;
      }),
    );
  }

  /** @param stored The record's values as the cells of undeclared columns. */
  cells(key: string, json: string, stored: ReadonlyMap<string, Cell>): Promise<readonly Cell[]> {
    const record = { key, values: this.shown.some(({ kind }) => kind === 'formula') ? valuesOf(json) : {} };
    return this.#sources.evaluate((formulas, nameOf) =>
      this.shown.map((column) => {
        const { field, kind } = column;
        if (kind === 'formula') return typeOf(column).toCell(formulas.valueOf(field, record));
        const cell = stored.get(field) ?? null;
        if (typeof cell !== 'string') return cell;
        if (kind === 'link') return nameOf(cell)?.key ?? cell;
        if (kind === 'choice') return currentChoice(column, cell);
        if (kind === 'person') return this.#sources.person(cell);
        if (kind === 'date' && dateKind.recognizes(cell)) return new CalendarDate(cell);
        return kind === 'choices' ? (choicesCell(column, cell) ?? cell) : cell;
      }),
    );
  }
}

function formatOf({ kind, currency, decimals }: ColumnSpec): AmountFormat | undefined {
  if (kind !== 'number' && kind !== 'count' && kind !== 'money' && kind !== 'formula') return undefined;
  if (currency !== undefined && (kind === 'money' || kind === 'formula'))
    return { currency, decimals: decimals ?? decimalsOf(currency) };
  if (kind === 'money') return { decimals: decimals ?? MONEY_DECIMALS };
  return decimals === undefined ? undefined : { decimals };
}
