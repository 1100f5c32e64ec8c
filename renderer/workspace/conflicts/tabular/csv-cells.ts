/**
 * Splits the question about a row of a CSV file into a decision for each changed cell. They are the decisions of a table
 * row's fields, so the same cards answer them.
 *
 *     base    Saddle  31,00  10  A
 *     a       Saddle  33,00   9  A
 *     b       Saddle  35,00  10  B
 *     result  Saddle    ?     9  B
 */
import { cellOf, decisionId, DELETED_CELL } from '../../../../main/shared/merge/decision.ts';
import type { Cell, Decision, DeclaredField } from '../../../../main/shared/merge/decision.ts';
import { textIn } from '../../../../main/shared/merge/text-merge.ts';
import type { Column } from '../../../../main/shared/merge/versions.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { sumOfCells } from './cell-sums.ts';
import { cellSource, passageLine, sourceRows } from './csv-file.ts';
import { cellsIn, textOf, type EditedCell, type EditedRow, type Run, type RunFormat } from './csv-runs.ts';
import type { Spelling } from './csv-spelling.ts';
import { typedRow, type MeantRow } from './csv-versions.ts';
import { t } from './messages.ts';
import { rowTitle, type CellDecisions, type RowDecision } from './row-decision.ts';

type CellFor = (decision: Decision) => Cell;

interface RowContext {
  /** The id of the row's decision. */
  readonly id: string;
  readonly versions: readonly Column[];
  readonly headings: readonly string[];
  /** The format of the passages. */
  readonly shown: RunFormat;
}

/** A cell is shown and typed as it is written, even if it looks like a date or like JSON. */
const AS_TEXT: DeclaredField = { spec: { field: '', label: '', kind: 'text' }, combination: 'none' };

/** Two decimals, or the empty text of a deleted version. */
const PRICE = /^$|[.,]\d\d\s*$/;

export class DisputedRow implements CellDecisions {
  readonly decisions: readonly RowDecision[];
  readonly #run: Run;
  readonly #base: MeantRow;
  readonly #context: RowContext;

  constructor(run: Run, { base, cells }: EditedRow, context: RowContext) {
    [this.#run, this.#base, this.#context] = [run, base, context];
    this.decisions = cells.map((cell) => this.#decisionAbout(cell));
  }

  /** @param format The format of the saved file, if that has another spelling than the passages. */
  write(cellFor: CellFor, format = this.#context.shown): string {
    const edits = this.decisions.map((decision): [string, MeantRow] => {
      const column = decision.position?.column ?? 0;
      return [String(column), this.#rowWith(textIn(cellFor(decision)), column, format.spelling)];
    });
    return textOf(this.#run, [{ row: this.#base, edits: new Map(edits) }], format);
  }

  #decisionAbout({ column, changed, why }: EditedCell): RowDecision {
    const { id, versions, headings } = this.#context;
    const [{ at, rows }] = this.#run.slots;
    const cellIn = (row = this.#base): Cell => cellOf(this.#shownValue(row, column));
    const base = cellIn();
    const cells = versions.map(({ deleted }, version) => (deleted ? DELETED_CELL : cellIn(rows[version])));
    const by = [...rows.keys()].filter((version) => changed.some((row) => row === rows[version]));
    const rule = by.length === 1 ? 'one-changed' : 'changed-alike';
    // Different prices are no takings. A sum is only an offer, so a wrong guess loses nothing.
    const mayCount = why === 'same-number' || (why && ![base, ...cells].map(textIn).every((text) => PRICE.test(text)));
    const heading = visible(headings[column]?.trim() ?? '') || t('column', { number: String(column + 1) });
    return {
      id: decisionId('field', [`@${at}`, String(column)]),
      kind: 'field',
      tabular: 'cell',
      position: { row: id, column },
      label: `${rowTitle(this.#base.values[0]?.trim(), at)} › ${heading}`,
      declared: AS_TEXT,
      base,
      cells,
      verdict: why === undefined ? { state: 'auto', rule, by, take: cellIn(changed[0]) } : { state: 'choose', why },
      ...(mayCount && sumOfCells(base, cells, this.#base.dialect.columns[column]?.decimals)),
    };
  }

  /** A row that supplies this value. Values that look alike in the base's spelling may differ in the chosen one. */
  #rowWith(value: string, column: number, spelling: Spelling | undefined): MeantRow {
    const [{ rows }] = this.#run.slots;
    const preferred = (spelling?.versions ?? []).map((version) => rows[version] ?? this.#base);
    const owner = [...preferred, this.#base, ...rows].find((row) => row && this.#shownValue(row, column) === value);
    return owner ?? this.#typedRow(value, column);
  }

  #typedRow(value: string, column: number): MeantRow {
    const { sources, dialect } = this.#base;
    const { separator } = dialect;
    const source = cellSource(value, separator, sources[column]?.startsWith('"'));
    const [row] = sourceRows(passageLine(sources.with(column, source), separator, '\n'), separator);
    return row === undefined ? this.#base : typedRow(row, dialect);
  }

  #shownValue(row: MeantRow, column: number): string {
    const merged = { row: this.#base, edits: new Map([[String(column), row]]) };
    return cellsIn(this.#run.slots[0], merged, this.#context.shown.spelling)[column]?.value ?? '';
  }
}
