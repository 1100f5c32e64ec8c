/**
 * Computes rollups: functions of the rows that link to a record, such as `SUM(Stock[supplier].price)`.
 *
 * One pass groups a linking table by linked record, and each result is computed once, on first use. A linking row may
 * need another rollup. Its evaluation then stops, and is repeated after that rollup, so deep trees need no deep stack.
 *
 * A table's budget is divided evenly among its rollups and their rows. A counter would make a result depend on the cells
 * that were computed before it, and so differ between a table, a page and an export.
 */
import type { KeyName } from '../../contract/data/records.ts';
import { keyId } from '../same-key.ts';
import { shownTitle } from '../meaning/rows.ts';
import { FormulaError, type FormulaErrorCode } from './formula-error.ts';
import { LINKING_CHARS_MAX, LINKING_ROWS_MAX, FORMULA_STEPS_MAX, TABLE_STEPS_MAX } from './limits.ts';
import { t } from './messages.ts';
import { storedValue, type FormulaRecord } from './references.ts';
import type { Value } from './values.ts';

/** All rows of a table, in any order, or the reason why they are not available. */
export type TableRows = readonly FormulaRecord[] | 'loading' | 'incomplete' | 'too-large';

export interface LinkingSources {
  /** The bucket of the records whose formulas are evaluated. */
  readonly bucket: string;
  rowsOf(bucket: string): TableRows;
  /** `null` if the id names no record, `pending` if this device cannot tell, and `undefined` if it is not loaded. */
  nameOf(id: string): KeyName | null | 'pending' | undefined;
}

export interface Rollup {
  /** The label of the formula column. */
  readonly label: string;
  readonly table: string;
  /** The field of the link column in `table`. */
  readonly link: string;
  /** This rollup's share of `TABLE_STEPS_MAX`. */
  readonly steps: number;
  read(row: FormulaRecord, budget: Budget): Value;
  combine(values: readonly Value[]): Value;
}

export interface Budget {
  readonly steps: number;
  readonly exceeded: FormulaError;
}

/** One rollup for one record. */
interface Task {
  readonly rollup: Rollup;
  readonly target: string;
  readonly rows: readonly FormulaRecord[];
  readonly budget: Budget;
  readonly values: Value[];
  result?: Value;
}

interface Groups {
  /** The number of rows in all groups. */
  readonly size: number;
  readonly byTarget: ReadonlyMap<string, readonly FormulaRecord[]>;
}

export const CELL_BUDGET: Budget = {
  steps: FORMULA_STEPS_MAX,
  exceeded: new FormulaError('limit', () => t('tooManySteps', { max: FORMULA_STEPS_MAX })),
};
export const LOADING = new FormulaError('loading', () => t('rowsLoading'));
const TABLE_EXCEEDED = new FormulaError('limit', () => t('tooManyTableSteps', { max: TABLE_STEPS_MAX }));
const UNAVAILABLE = {
  loading: LOADING,
  incomplete: new FormulaError('incomplete', () => t('rowsIncomplete')),
  'too-large': new FormulaError('limit', () => t('tooManyRows', { rows: LINKING_ROWS_MAX, chars: LINKING_CHARS_MAX })),
};
const FATAL: ReadonlySet<FormulaErrorCode> = new Set(['loading', 'incomplete', 'limit', 'cycle']);

/** `IFERROR` must not replace these results of a rollup, because the fallback would pass for the sum. */
export function isFatal(value: Value): value is FormulaError {
  return value instanceof FormulaError && FATAL.has(value.code);
}

export class Rollups {
  readonly #sources: LinkingSources | undefined;
  readonly #groups = new Map<string, Groups | FormulaError>();
  readonly #tasks = new Map<Rollup, Map<string, Task>>();
  /** Each task waits for the next. */
  readonly #stack: Task[] = [];
  /** The tasks since the last `endRound`. */
  #recent: Task[] = [];

  constructor(sources: LinkingSources | undefined) {
    this.#sources = sources;
  }

  /** Schedules a result that is not computed yet, and returns `LOADING` for it. */
  resultOf(rollup: Rollup, record: KeyName): Value {
    const target = keyId(record);
    const tasks = this.#tasks.get(rollup) ?? new Map<string, Task>();
    const known = tasks.get(target);
    if (known?.result !== undefined) return known.result;
    if (known !== undefined) return new FormulaError('cycle', () => t('linkCycle', { name: rollup.label }));
    const groups = this.#groupsOf(rollup);
    if (groups instanceof FormulaError) return groups;
    // The order decides how long fractions round, and which error is reported.
    const rows = groups.byTarget.get(target)?.toSorted((a, b) => (a.key < b.key ? -1 : 1));
    if (rows === undefined) return rollup.combine([]);
    const steps = rollup.steps / groups.size;
    const budget = steps < FORMULA_STEPS_MAX ? { steps, exceeded: TABLE_EXCEEDED } : CELL_BUDGET;
    const task = { rollup, target, rows, budget, values: [] };
    this.#tasks.set(rollup, tasks.set(target, task));
    this.#stack.push(task);
    this.#recent.push(task);
    return LOADING;
  }

  /** Computes the scheduled result. Returns false if there was none. */
  runScheduled(): boolean {
    const stack = this.#stack;
    if (stack.length === 0) return false;
    for (let task = stack.at(-1); task !== undefined; task = stack.at(-1)) {
      const { rollup, rows, values, budget } = task;
      const row = rows[values.length];
      if (row === undefined) {
        task.result = values.find(isFatal) ?? rollup.combine(values);
        values.length = 0;
        stack.pop();
      } else {
        // An error does not end the pass, so that the sources learn of all missing records at once.
        const value = rollup.read(row, budget);
        if (stack.at(-1) === task) values.push(value);
      }
    }
    return true;
  }

  /** Tasks are left unfinished only if a source threw. They would pass for a cycle. */
  discardUnfinished(): void {
    for (let task = this.#stack.pop(); task !== undefined; task = this.#stack.pop())
      this.#tasks.get(task.rollup)?.delete(task.target);
  }

  endRound(wasComplete: boolean): void {
    if (!wasComplete) for (const { rollup, target } of this.#recent) this.#tasks.get(rollup)?.delete(target);
    this.#recent = [];
    for (const [id, groups] of this.#groups) if (groups === LOADING) this.#groups.delete(id);
  }

  #groupsOf({ table, link }: Rollup): Groups | FormulaError {
    const id = keyId({ bucket: table, key: link });
    const groups = this.#groups.get(id) ?? this.#group(table, link);
    this.#groups.set(id, groups);
    return groups;
  }

  #group(table: string, link: string): Groups | FormulaError {
    const rows = this.#sources?.rowsOf(table) ?? 'incomplete';
    if (typeof rows === 'string') return UNAVAILABLE[rows];
    const byTarget = new Map<string, FormulaRecord[]>();
    let size = 0;
    let isLoading = false;
    for (const row of rows) {
      const id = storedValue(row, link);
      const name = typeof id === 'string' && id !== '' ? this.#sources?.nameOf(id) : null;
      // The row may belong to any group.
      if (name === 'pending')
        return new FormulaError('incomplete', () => t('linkPending', { name: shownTitle(row.key) }));
      isLoading ||= name === undefined;
      if (!name) continue;
      const target = keyId(name);
      const group = byTarget.get(target) ?? [];
      group.push(row);
      byTarget.set(target, group);
      size += 1;
    }
    return isLoading ? LOADING : { size, byTarget };
  }
}

/** Names the linking row in an error that its values cause. */
export function errorInRow(error: FormulaError, name: string): FormulaError {
  if (FATAL.has(error.code) || error instanceof RowError) return error;
  return new RowError(error.code, () => t('inRow', { name, reason: error.message() }));
}

class RowError extends FormulaError {}
