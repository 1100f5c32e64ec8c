/** Filters a stream of records and computes their sort positions, with the table code of the window. */
import type { Engine } from '../../base/engine/engine.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, DeclaredKind, QueryWarning } from '../../contract/index.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { WHERE } from '../../shared/formula/folder-formulas.ts';
import { kindOfValue } from '../../shared/formula/expression-kinds.ts';
import { FormulaError } from '../../shared/formula/formula-error.ts';
import type { FormulaRecord } from '../../shared/formula/formulas.ts';
import { readUndeclared } from '../../shared/formula/references.ts';
import { reviewFormula, type Review } from '../../shared/formula/review.ts';
import { toBoolean } from '../../shared/formula/values.ts';
import { fieldNamed } from '../../shared/meaning/columns.ts';
import { t } from '../../shared/messages/queries.ts';
import { columnFilters, suspendedFilters } from '../../shared/table/arrangement.ts';
import { filterFor, isReversed, ME, passes } from '../../shared/table/column-filter.ts';
import {
  observeField,
  KIND_SAMPLE_ROWS,
  titledColumn,
  undeclaredColumn,
  type ObservedField,
  type TableColumn,
} from '../../shared/table/columns.ts';
import { computedTextOf, declaredColumn } from '../../shared/table/declared-columns.ts';
import { type Places, UNPLACED } from '../../shared/table/places.ts';
import { sortPosition } from '../../shared/table/row-order.ts';
import { looseRowMatcherOf, MANUAL_ORDER, matcherOf, NAME_COLUMN, type TableRow } from '../../shared/table/rows.ts';
import { readSchema } from '../columns/schemas.ts';
import type { ParsedRecord } from '../records/row-cache.ts';
import { originsOfRows } from '../places/origins.ts';
import { readPlaces } from '../places/pages.ts';
import { badFormula, KEY_ORDER, NAME_FALLBACK, unknownColumn, withSuggestion, type Criteria } from './criteria.ts';
import type { Ranked } from './ranking.ts';
import { TableSources, type MayRead, type RecordReader } from './table-sources.ts';

export interface Caller {
  /** The person for whom `ME` stands in a view's filter. */
  readonly me: string | null;
  /** Default: every bucket. */
  readonly mayRead?: MayRead | undefined;
}

interface ScannedRow {
  readonly record: ParsedRecord;
  readonly row: TableRow;
  /** Only in the manual order, and if the row has a place. */
  readonly place?: string | undefined;
}

export interface Match extends Ranked, ScannedRow {}

/** `false` stands for a row without the search words, and `true` for one that has them but fails a filter. */
type Judge = (scanned: ScannedRow) => Match | FormulaError | boolean;

/** Reads the bucket's records in the order of their keys. It may be called twice. */
type Scan = () => AsyncIterable<readonly ParsedRecord[]>;

/** The steps of all formulas in one request, apart from rollups: a few seconds of processor time. */
const STEPS_MAX = 100_000_000;
const KEYS = undeclaredColumn({ name: NAME_COLUMN, isNumeric: false });

export class QuerySelection {
  readonly sources: TableSources;
  /** The first message of each code. */
  readonly warnings = new Map<QueryWarning['code'], string>();
  /** `where` has no result for some row, which is therefore not among the matches. */
  hasSkippedRows = false;
  readonly #engine: Engine;
  readonly #bucket: string;
  readonly #criteria: Criteria;
  readonly #readColumns: (bucket: string) => Promise<readonly ColumnSpec[]>;
  readonly #me: Caller['me'];
  /** The fields that filters and orders use. Each is `undefined` until a record has it. */
  readonly #observed: Map<string, ObservedField | undefined>;
  /** The undeclared names that no record has had yet. */
  #unseen: Criteria['undeclared'];
  /** The kind of each undeclared name in `where` whose sampled values have only one. */
  readonly #kinds = new Map<string, DeclaredKind>();
  #hasRows = false;
  #lacksSortField = false;

  constructor(engine: Engine, bucket: string, criteria: Criteria, reader: RecordReader, { me, mayRead }: Caller) {
    const { specs, where, view, orders, undeclared } = criteria;
    const filter: ColumnSpec = { field: WHERE, label: WHERE, kind: 'formula', formula: where ?? '' };
    this.sources = new TableSources(engine, bucket, [...specs, filter], reader, { mayRead, stepsMax: STEPS_MAX });
    this.#readColumns = async (other) => (mayRead?.(other) === false ? [] : (await readSchema(engine, other)).columns);
    [this.#engine, this.#bucket] = [engine, bucket];
    [this.#criteria, this.#me, this.#unseen] = [criteria, me, undeclared];
    const fields = [...(view?.filters ?? []).map(({ field }) => field), ...orders.map(({ column }) => column)];
    this.#observed = new Map(fields.map((field) => [field, undefined]));
  }

  /** Whether every name in the parameters is known to be a column. */
  get hasAllColumns(): boolean {
    return this.#unseen.length === 0;
  }

  /** Yields the matching rows in the order of the scan. @throws ApiError `BAD_REQUEST` or `FORBIDDEN`. */
  async *matches(scan: Scan): AsyncGenerator<readonly Match[], void> {
    // A bad formula fails even in an empty bucket.
    await this.sources.evaluate(() => this.#where({ key: '', values: {} }));
    const words = this.#criteria.view?.search?.trim() ?? '';
    const isManual = this.#criteria.orders.includes(MANUAL_ORDER);
    const places = isManual ? await readPlaces(this.#engine, this.#bucket) : undefined;
    this.#lacksSortField = await this.#isSortFieldAbsent(scan);
    // As in the window, similar words match only if no row contains the search words.
    for (const matcher of [matcherOf, looseRowMatcherOf]) {
      let hasWords = words === '';
      let judge: Judge | undefined;
      for await (const rows of tableRows(scan())) {
        if (this.#observe(rows.map(({ row }) => row)) || judge === undefined)
          judge = await this.sources.evaluate(() => this.#newJudge(words, matcher));
        const results = await this.sources.evaluateEach(await this.#withPlaces(rows, places), judge);
        hasWords ||= results.some((result) => result !== false);
        const matches: Match[] = [];
        for (const [at, result] of results.entries()) {
          if (typeof result === 'boolean') continue;
          if (result instanceof FormulaError) {
            this.hasSkippedRows = true;
            this.warnOfError(rows[at]?.row.key ?? '', result);
          } else matches.push(result);
        }
        if (this.sources.hasReadKey) this.warnings.set('DOUBTFUL_FILTER', t('readsKeys'));
        yield matches;
      }
      if (hasWords || !this.#hasRows) return;
      this.warnings.set('LOOSE_SEARCH', t('looseSearch'));
    }
  }

  /**
   * Call this after `matches`, because only the records show which undeclared columns exist, and of what kind.
   * Adds the warnings about names and comparisons.
   * @param isWhole The scan has read every record.
   * @throws ApiError `BAD_REQUEST` if a column is unknown, or the window would suspend a filter of the view.
   */
  async requireColumns(isWhole: boolean): Promise<void> {
    const { specs, view, where = '' } = this.#criteria;
    const isSure = isWhole && this.#hasRows;
    const review = await this.#review(isSure);
    if (isSure && this.#unseen[0] !== undefined) throw withSuggestion(unknownColumn(this.#unseen[0]), review);
    const ambiguity = this.#criteria.ambiguity ?? (review?.ambiguity && `where: ${review.ambiguity}`);
    if (ambiguity !== undefined) this.warnings.set('AMBIGUOUS_COLUMN', ambiguity);
    const readings = this.sources.ambiguities.describe(where);
    if (readings !== undefined)
      this.warnings.set(
        'DOUBTFUL_FILTER',
        `${this.warnings.get('DOUBTFUL_FILTER') ?? ''} where: ${readings}`.trimStart(),
      );
    if (review?.doubt !== undefined)
      this.warnings.set('DOUBTFUL_FILTER', `where: ${review.doubt} ${review.suggestion ?? ''}`.trimEnd());
    if (view === undefined) return;
    const specOf = (name: string) => specs.find(({ field }) => field === name);
    const exists = (name: string): boolean =>
      specOf(name) === undefined
        ? !isSure || name === NAME_COLUMN || this.#observed.get(name) !== undefined
        : specOf(name)?.deleted !== true;
    const fields = (view.filters ?? []).map(({ field }) => field).filter(exists);
    const columns = await this.sources.evaluate(() => fields.map((field) => this.#column(field)));
    const [suspended] = suspendedFilters(view, columns);
    if (suspended === undefined) return;
    const name = specOf(suspended.field)?.label ?? suspended.field;
    throw new ApiError('BAD_REQUEST', t.phrase('filterSuspended', { view: view.name, name }));
  }

  warnOfError(key: string, { message }: FormulaError): void {
    if (!this.warnings.has('FORMULA_ERROR'))
      this.warnings.set('FORMULA_ERROR', t('formulaError', { key, reason: message() }));
  }

  /** @param isSure No record has the names that are still unseen. */
  async #review(isSure: boolean): Promise<Review | undefined> {
    const { where, specs: columns } = this.#criteria;
    if (where === undefined) return undefined;
    const undeclared = (name: string) =>
      isSure && this.#unseen.some((one) => one.name === name) ? 'absent' : this.#kinds.get(name);
    const linked = new Map<string, readonly ColumnSpec[]>();
    const wanted = new Set<string>();
    const columnsOf = (bucket: string) => {
      wanted.add(bucket);
      return linked.get(bucket);
    };
    let review = reviewFormula(where, { columns, columnsOf, undeclared });
    // The set grows while the review follows links.
    for (const bucket of wanted) {
      linked.set(bucket, await this.#readColumns(bucket));
      review = reviewFormula(where, { columns, columnsOf, undeclared });
    }
    return review;
  }

  /** Scans until a row has the undeclared field by which the view sorts. */
  async #isSortFieldAbsent(scan: Scan): Promise<boolean> {
    const { orders } = this.#criteria;
    const field = orders[orders.indexOf(NAME_FALLBACK) - 1]?.column;
    if (field === undefined) return false;
    for await (const records of scan())
      if (records.some(({ row }) => row !== undefined && Object.hasOwn(row.values, field))) return false;
    return true;
  }

  async #withPlaces(rows: readonly ScannedRow[], places: Places | undefined): Promise<readonly ScannedRow[]> {
    if (places === undefined || places.size === 0) return rows;
    const records = rows.map(({ record }) => record);
    const origins = await originsOfRows(this.#engine, this.#bucket, records);
    return rows.map((row, at) => ({ ...row, place: places.get(origins[at] ?? '')?.place }));
  }

  /** Samples a field where it first occurs, as the window does. Returns whether a column may have changed. */
  #observe(rows: readonly TableRow[]): boolean {
    this.#hasRows ||= rows.length > 0;
    const occurs = (name: string): boolean => rows.some(({ values }) => Object.hasOwn(values, name));
    // A formula ignores the case of a name.
    const occursInAnyCase = (name: string): boolean =>
      rows.some(({ values }) => fieldNamed(name, values) !== undefined);
    for (const { parameter, name } of this.#unseen) {
      if (parameter !== 'where' || !occursInAnyCase(name)) continue;
      const [kind, other] = new Set(rows.flatMap((row) => kindOfValue(readUndeclared(row, name)) ?? []));
      if (kind !== undefined && other === undefined) this.#kinds.set(name, kind);
    }
    this.#unseen = this.#unseen.filter(
      ({ parameter, name }) => !(parameter === 'where' ? occursInAnyCase : occurs)(name),
    );
    const added = [...this.#observed].filter(([name, observed]) => observed === undefined && occurs(name));
    for (const [name] of added) this.#observed.set(name, observeField(name, rows.slice(0, KIND_SAMPLE_ROWS)));
    return added.length > 0;
  }

  #newJudge(words: string, matcher: typeof matcherOf): Judge {
    const { specs, view, orders } = this.#criteria;
    const { sources } = this;
    const hasWords = words === '' ? () => true : matcher(words, computedTextOf(specs, sources));
    const viewer = { me: this.#me, person: (name: string) => sources.person(name) };
    const tests = [...columnFilters(view?.filters ?? null)].map(([field, filter]) => {
      const column = this.#column(field);
      if (viewer.me === null && column.spec?.kind === 'person' && filter.kind === 'values' && filter.values.has(ME))
        this.warnings.set('NO_PERSON', t('noPerson'));
      if (isReversed(filter)) this.warnings.set('DOUBTFUL_FILTER', t('emptyRange', { name: column.label }));
      return passes(filterFor(viewer, filter, column), column);
    });
    const sorted = orders.map((order) => (order === MANUAL_ORDER ? undefined : this.#column(order.column)));
    return ({ record, row, place = UNPLACED }) => {
      if (!hasWords(row)) return false;
      const passed = tests.every((test) => test(row)) && this.#where(row);
      if (passed !== true) return passed === false || passed;
      const positions = sorted.map((column) => (column ? sortPosition(column, row) : { rank: 0, key: place }));
      return { key: row.key, record, row, positions };
    };
  }

  /** @throws ApiError `BAD_REQUEST` for an error in the formula's text. */
  #where(record: FormulaRecord): boolean | FormulaError {
    const { where } = this.#criteria;
    if (where === undefined) return true;
    const result = this.sources.result(WHERE, record);
    if (result instanceof FormulaError && result.span !== undefined) throw badFormula(where, result);
    return toBoolean(result);
  }

  #column(name: string): TableColumn {
    const { specs } = this.#criteria;
    if (name === NAME_FALLBACK.column) return this.#lacksSortField ? this.#column(NAME_COLUMN) : KEYS;
    if (name === KEY_ORDER) return KEYS;
    const title = titleColumn(specs);
    if (name === NAME_COLUMN) return title === undefined ? KEYS : titledColumn(title);
    const spec = specs.find(({ field, deleted }) => field === name && deleted !== true);
    const observed = this.#observed.get(name) ?? { name, isNumeric: false };
    return spec === undefined ? undeclaredColumn(observed) : declaredColumn(spec, this.sources, observed.decimalMark);
  }
}

/** Collects records into groups that are large enough for a sample. */
async function* tableRows(groups: ReturnType<Scan>): AsyncGenerator<readonly ScannedRow[], void> {
  const rows: ScannedRow[] = [];
  for await (const records of groups) {
    for (const record of records) if (record.row !== undefined) rows.push({ record, row: record.row });
    if (rows.length >= KIND_SAMPLE_ROWS) yield rows.splice(0);
  }
  yield rows;
}
