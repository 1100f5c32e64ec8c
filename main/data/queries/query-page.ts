/** Answers a query with one page. It scans the bucket's rows, and keeps only the matches of that page. */
import type { Engine } from '../../base/engine/engine.ts';
import type { Params, QueriedRecord, QueryPage, QueryWarning } from '../../contract/index.ts';
import { renamedValue, withCurrentChoices } from '../../shared/columns/choices.ts';
import { FormulaError } from '../../shared/formula/formula-error.ts';
import { t } from '../../shared/messages/queries.ts';
import { roundedIntegers } from '../../shared/rounded-integers.ts';
import { inserted } from '../../shared/table/row-order.ts';
import { rowFieldValue, type TableRow } from '../../shared/table/rows.ts';
import { readSchema } from '../columns/schemas.ts';
import { readPersonResolver } from '../people/people.ts';
import type { RowCache } from '../records/row-cache.ts';
import { criteriaOf, type Criteria } from './criteria.ts';
import { comparatorOf, decodeRankingCursor, encodeRankingCursor } from './ranking.ts';
import { RowReader } from './row-reader.ts';
import { QuerySelection, type Caller, type Match } from './selection.ts';
import type { TableSources } from './table-sources.ts';

const LIMIT_DEFAULT = 100;
/** A page ends early if its records, or its values, have more characters of JSON. */
const PAGE_CHARS = 4 * 1024 * 1024;
/** Formulas may enlarge a record, so the size of a page is checked after this many. */
const VALUES_AT_ONCE = 32;

/** @throws ApiError `BAD_REQUEST`, or `FORBIDDEN` if the filter or the order needs a bucket that `mayRead` refuses. */
export async function queryRecords(
  { engine, rows }: { readonly engine: Engine; readonly rows: RowCache },
  params: Params<'queryRecords'>,
  caller: Caller,
  signal?: AbortSignal,
): Promise<QueryPage> {
  const { bucket, limit = LIMIT_DEFAULT } = params;
  const criteria = criteriaOf(await readSchema(engine, bucket, { withQuorum: true }), params);
  const { orders } = criteria;
  const after = params.after === undefined ? undefined : decodeRankingCursor(orders, params.after);
  const reader = new RowReader(engine, rows, await readPersonResolver(engine), signal);
  const selection = new QuerySelection(engine, bucket, criteria, reader, caller);
  // Without an order, the rows arrive sorted, so the scan starts at the cursor and ends with the page.
  const isSorted = orders.length > 0;
  const start = isSorted ? undefined : after?.key;
  const compare = isSorted ? comparatorOf(orders) : () => -1;
  const page = new Page(limit, compare);
  for await (const matches of selection.matches(() => reader.scan(bucket, { prefix: params.prefix, after: start }))) {
    for (const match of matches) if (!isSorted || after === undefined || compare(after, match) < 0) page.add(match);
    if (!isSorted && page.isFull && (selection.hasAllColumns || start !== undefined)) break;
  }
  await selection.requireColumns(start === undefined && reader.isComplete);
  const records = await readPageRecords(page.matches, criteria, selection);
  const last = page.isFull || records.length < page.matches.length ? page.matches[records.length - 1] : undefined;
  return {
    records,
    ...(last && { next: encodeRankingCursor(orders, last) }),
    ...(reader.partial.size > 0 && { partial: [...reader.partial].sort((a, b) => a - b) }),
    ...reader.offline.field,
    warnings: warningsOf(selection, reader),
  };
}

/** Keeps the first of the added matches, in order. */
class Page {
  matches: readonly Match[] = [];
  readonly #limit: number;
  readonly #compare: (a: Match, b: Match) => number;
  #chars = 0;
  /** The first row behind the page. */
  #bound: Match | undefined;

  constructor(limit: number, compare: (a: Match, b: Match) => number) {
    [this.#limit, this.#compare] = [limit, compare];
  }

  get isFull(): boolean {
    return this.#bound !== undefined;
  }

  add(match: Match): void {
    if (this.#bound !== undefined && this.#compare(this.#bound, match) < 0) return;
    this.matches = inserted(this.matches, match, this.#compare);
    this.#chars += match.row.text?.length ?? 0;
    while (this.matches.length > this.#limit || (this.#chars > PAGE_CHARS && this.matches.length > 1)) {
      this.#bound = this.matches.at(-1);
      this.#chars -= this.#bound?.row.text?.length ?? 0;
      this.matches = this.matches.slice(0, -1);
    }
  }
}

function warningsOf({ warnings, sources, hasSkippedRows }: QuerySelection, reader: RowReader): QueryPage['warnings'] {
  if (reader.unreadable !== undefined) warnings.set('UNREADABLE', t('unreadable', reader.unreadable));
  if (reader.tooLarge !== undefined) warnings.set('TOO_LARGE', t('tooLarge', reader.tooLarge));
  if (reader.offline.gaps.maybeStale) warnings.set('MAYBE_STALE', t('maybeStale'));
  if (sources.hasLeftOut) warnings.set('CELLS_LEFT_OUT', t('cellsLeftOut'));
  const omits = (code: QueryWarning['code']): boolean =>
    ['TOO_LARGE', 'CELLS_LEFT_OUT', 'ROUNDED'].includes(code) || (code === 'FORMULA_ERROR' && hasSkippedRows);
  return Array.from(warnings, ([code, message]) => ({ code, message, ...(omits(code) && { omits: true }) }));
}

/** Returns the leading records that fit into a page. */
async function readPageRecords(
  page: readonly Match[],
  criteria: Criteria,
  selection: QuerySelection,
): Promise<QueriedRecord[]> {
  const { sources } = selection;
  const cellsOf = cellReader(criteria, sources);
  const records: QueriedRecord[] = [];
  for (let chars = 0; records.length < page.length && chars < PAGE_CHARS;) {
    const some = page.slice(records.length, records.length + VALUES_AT_ONCE);
    const read = await sources.evaluateEach(some, ({ record, row }) => ({
      ...record,
      text: row.text,
      cells: cellsOf(row),
    }));
    for (const { key, context, siblings, text = '', cells } of read) {
      // Without a prototype, `packTokens` does not mistake a field named `context` for a token.
      const values = Object.create(null) as Record<string, unknown>;
      for (const [field, value] of cells) {
        if (value instanceof FormulaError) selection.warnOfError(key, value);
        if (value !== undefined) values[field] = value instanceof FormulaError ? null : value;
      }
      const json = JSON.stringify(values);
      const number = roundedIntegers(text).find((digits) => json.includes(String(Number(digits))));
      if (number !== undefined) selection.warnings.set('ROUNDED', t('rounded', { key, number }));
      chars += json.length;
      records.push({ key, values, context, siblings });
    }
  }
  return records;
}

function cellReader({ specs, fields }: Criteria, sources: TableSources): (row: TableRow) => [string, unknown][] {
  const declared = new Map(specs.map((spec) => [spec.field, spec]));
  const cellOf = (row: TableRow, field: string): unknown => {
    const [spec, value] = [declared.get(field), rowFieldValue(row, field)];
    if (spec === undefined) return value;
    if (spec.deleted === true) return undefined;
    if (spec.kind === 'formula') return sources.unlessForbidden(() => sources.result(field, row));
    if (spec.kind === 'person') return renamedValue(value, (name) => sources.person(name));
    if (typeof value === 'string' && spec.kind === 'link') return sources.unlessForbidden(() => sources.keyOf(value));
    return withCurrentChoices(spec, value);
  };
  return (row) =>
    Array.from(fields ?? new Set([...declared.keys(), ...Object.keys(row.values)]), (field) => [
      field,
      cellOf(row, field),
    ]);
}
