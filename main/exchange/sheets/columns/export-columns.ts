/** Computes the cells of an export's declared columns: formulas, the titles of links, and lists of choices. */
import type { ColumnSpec } from '../../../contract/index.ts';
import { valuesOf, type TableSources } from '../../../data/queries/table-sources.ts';
import { currentChoice } from '../../../shared/columns/choices.ts';
import { CalendarDate, type Cell } from '../../../shared/fields/cell.ts';
import { columnTypeOf, declaredKind, baseOf } from '../../../shared/fields/column-types.ts';
import { dateKind } from '../../../shared/fields/kinds/date.ts';
import { isRecordId } from '../../../shared/record-id.ts';
import { isStoredName } from '../key-cells.ts';
import type { ExportFormat } from '../sheet.ts';
import { choicesCell, peopleCell } from './declared-cells.ts';

export class ExportColumns {
  /** The declared columns that are exported. */
  readonly shown: readonly ColumnSpec[];
  /** Includes the deleted columns. */
  readonly fields: ReadonlySet<string>;
  /** A link cell has a key that differs from its row's title. */
  hasStoredNames = false;
  readonly #sources: TableSources;
  readonly #usesTitles: boolean;

  /** @param chosen The fields of a view, in order. */
  constructor(
    columns: readonly ColumnSpec[],
    sources: TableSources,
    chosen: readonly string[] | undefined,
    usesTitles: boolean,
  ) {
    this.#usesTitles = usesTitles;
    const live = columns.filter(({ deleted }) => deleted !== true);
    this.shown = chosen?.flatMap((name) => live.filter(({ field }) => field === name)) ?? live;
    this.fields = new Set(columns.map(({ field }) => field));
    this.#sources = sources;
  }

  formats(): Promise<readonly (ExportFormat | undefined)[]> {
    const sources = this.#sources;
    return sources.evaluate(() =>
      this.shown.map((column) => {
        const { sheetFormat } = declaredKind(column.kind);
        const format = sheetFormat?.(sources.unlessForbidden(() => sources.shown(column)) ?? column);
        return format && sheetFormat?.(column) === undefined ? { ...format, isDerived: true } : format;
      }),
    );
  }

  /** @param stored The record's values as the cells of undeclared columns. */
  cells(key: string, json: string, stored: ReadonlyMap<string, Cell>): Promise<readonly Cell[]> {
    const record = { key, values: this.shown.some(({ kind }) => kind === 'formula') ? valuesOf(json) : {} };
    const sources = this.#sources;
    return sources.evaluate(() =>
      this.shown.map((column) => {
        const { field, kind } = column;
        if (kind === 'formula')
          return columnTypeOf(column).toCell(sources.unlessForbidden(() => sources.result(field, record)));
        const cell = stored.get(field) ?? null;
        if (typeof cell !== 'string') return cell;
        // A link that may not be followed keeps its id, because an import of an empty cell would remove it.
        if (kind === 'link') return sources.unlessForbidden(() => this.#linkCell(cell)) ?? cell;
        if (kind === 'choice') return currentChoice(column, cell);
        if (kind === 'person') return peopleCell(column, cell, (name) => sources.person(name));
        if (baseOf(kind) === 'date' && dateKind.recognizes(cell)) return new CalendarDate(cell);
        return kind === 'choices' ? (choicesCell(column, cell) ?? cell) : cell;
      }),
    );
  }

  #linkCell(link: string): string {
    if (!isRecordId(link)) return link;
    if (this.#usesTitles) return this.#sources.title(link) ?? link;
    const key = this.#sources.keyOf(link);
    this.hasStoredNames ||= isStoredName(key);
    return key;
  }
}
