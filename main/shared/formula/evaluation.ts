/** The state of evaluating one cell: the current record, the steps taken, and the formulas that wait for a result. */
import type { KeyName } from '../../contract/data/records.ts';
import { titleOfRow } from '../meaning/rows.ts';
import type { ColumnSpec } from '../../contract/data/tables.ts';
import type { Ambiguities } from './ambiguities.ts';
import type { ComparedText } from './compared-texts.ts';
import { FormulaError } from './formula-error.ts';
import type { Context, Evaluate } from './functions/definition.ts';
import { CHAIN_MAX, CHARACTERS_PER_STEP } from './limits.ts';
import { t } from './messages.ts';
import type { FormulaRecord } from './references.ts';
import { CELL_BUDGET, isFatal, LOADING, Rollups, type Budget, type LinkingSources, type Rollup } from './rollups.ts';
import { toDay, type Value } from './values.ts';

export interface LinkedRecord extends FormulaRecord {
  readonly bucket: string;
}

export interface FormulaSources {
  /** The declared columns of a linked record's folder. They are compiled again whenever the array is another one. */
  columnsOf(bucket: string): readonly ColumnSpec[] | undefined;
  /** `null` if the record was deleted, and `undefined` if it is not loaded. */
  linked(id: string): LinkedRecord | null | undefined;
  /** The local date in ISO 8601. */
  today(): string;
  /** Returns a person's current name. Without it, names are read as they are stored. */
  readonly person?: (name: string) => string;
  /** Whether a key holds a row, or `undefined` while that is not loaded. Only a query's filter asks. */
  readonly hasRow?: (name: KeyName) => boolean | undefined;
  /** Receives the comparisons of a query's filter that have two readings. */
  readonly ambiguities?: Ambiguities;
  /** Without it, a rollup is `#N/A`. Rollups are cached, so compile the formulas again when a source has changed. */
  readonly linking?: LinkingSources;
}

export interface CompiledFormula {
  readonly label: string;
  /** The columns of the formula's table. */
  readonly columns: readonly ColumnSpec[];
  readonly steps: number;
  readonly evaluate: Evaluate<Evaluation>;
}

/** Reads a column of a record, or follows a link column to the next record. */
export interface Folder {
  titleOf(record: FormulaRecord): string;
  /** The name that reads the record's title, if any. */
  titleName(record: FormulaRecord): string | undefined;
  /** The row whose title a name reads, if any. */
  rowNamed(name: string, record: FormulaRecord, evaluation: Evaluation): KeyName | undefined;
  read(name: string, record: FormulaRecord, evaluation: Evaluation): Value;
  follow(name: string, record: FormulaRecord, evaluation: Evaluation): LinkedRecord | FormulaError | null;
  /** The text, or the current name of the choice or person that it names in the last column of its path. */
  currentText(compared: ComparedText, sources: FormulaSources): string;
  /** The field of a link column. */
  linkField(name: string): string | FormulaError;
}

const NO_COLUMNS: readonly ColumnSpec[] = [];
const CHAIN_TOO_LONG = new FormulaError('limit', () => t('chainTooLong', { max: CHAIN_MAX }));

export class Evaluation implements Context {
  record: FormulaRecord = { key: '', values: {} };
  /** The steps of all cells so far, without those in linking rows. */
  spent = 0;
  /** A query's filter has read a key that differs from its row's title. */
  hasReadKey = false;
  readonly sources: FormulaSources;
  readonly #compile: (columns: readonly ColumnSpec[], bucket: string) => Folder;
  readonly rollups: Rollups;
  readonly #folders = new Map<string, { readonly columns: readonly ColumnSpec[]; readonly folder: Folder }>();
  readonly #waiting: { readonly formula: CompiledFormula; readonly key: string }[] = [];
  #steps = 0;
  #budget = CELL_BUDGET;
  /** An error that ends the evaluation, and that `IFERROR` cannot catch. */
  #fatal: FormulaError | undefined;
  #today: { readonly text: string; readonly day: Value } | undefined;

  constructor(sources: FormulaSources, compile: (columns: readonly ColumnSpec[], bucket: string) => Folder) {
    this.rollups = new Rollups(sources.linking);
    this.sources = sources;
    this.#compile = compile;
  }

  get title(): string {
    return titleOfRow(this.record.key, this.#waiting.at(-1)?.formula.columns ?? NO_COLUMNS, this.record.values);
  }

  get key(): string {
    return this.record.key;
  }

  today(): Value {
    const text = this.sources.today();
    if (this.#today?.text !== text) this.#today = { text, day: toDay(text) };
    return this.#today.day;
  }

  /** Evaluates a formula with a full budget of steps. */
  cell(formula: CompiledFormula, record: FormulaRecord): Value {
    let value: Value;
    this.rollups.discardUnfinished();
    // Each repetition gets past one more rollup.
    do {
      value = this.attempt(formula, record, CELL_BUDGET);
      this.spent += this.#steps;
    } while (this.rollups.runScheduled());
    return value;
  }

  /** Evaluates a formula up to the first rollup that is not computed yet. */
  attempt(formula: CompiledFormula, record: FormulaRecord, budget: Budget): Value {
    this.#budget = budget;
    // Formulas are left waiting only if a source threw.
    if (this.#waiting.length > 0) this.#waiting.length = 0;
    this.#steps = 0;
    this.#fatal = undefined;
    return this.run(formula, record);
  }

  /** Evaluates a formula that the current cell depends on. */
  run(formula: CompiledFormula, record: FormulaRecord): Value {
    for (const other of this.#waiting)
      if (other.formula === formula && other.key === record.key)
        this.#fatal ??= new FormulaError('cycle', () => t('linkCycle', { name: formula.label }));
    if (this.#waiting.length >= CHAIN_MAX) this.#fatal ??= CHAIN_TOO_LONG;
    const exceeded = this.#spend(formula.steps);
    if (exceeded !== undefined) return exceeded;
    const outer = this.record;
    this.record = record;
    this.#waiting.push({ formula, key: record.key });
    const value = formula.evaluate(this);
    this.#waiting.pop();
    this.record = outer;
    return this.#fatal ?? value;
  }

  /** The result for the current record, which is in `bucket`. `rollup` is `undefined` while its table's columns load. */
  rollUp(rollup: Rollup | undefined, bucket: string): Value {
    if (this.#fatal !== undefined) return this.#fatal;
    const value = rollup === undefined ? LOADING : this.rollups.resultOf(rollup, { bucket, key: this.record.key });
    if (isFatal(value)) this.#fatal = value;
    return value;
  }

  /** Counts the steps for a text, before anything processes it. */
  charged(value: Value): Value {
    return typeof value === 'string' ? (this.#spend(value.length / CHARACTERS_PER_STEP) ?? value) : value;
  }

  folderOf(bucket: string): Folder {
    const columns = this.sources.columnsOf(bucket) ?? NO_COLUMNS;
    const known = this.#folders.get(bucket);
    if (known?.columns === columns) return known.folder;
    const folder = this.#compile(columns, bucket);
    this.#folders.set(bucket, { columns, folder });
    return folder;
  }

  #spend(steps: number): FormulaError | undefined {
    this.#steps += steps;
    if (this.#steps > this.#budget.steps) this.#fatal ??= this.#budget.exceeded;
    return this.#fatal;
  }
}
