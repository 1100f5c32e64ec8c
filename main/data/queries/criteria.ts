/** Resolves the parameters of a query against a bucket's columns and views. */
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, Params, SavedView, TableSchema } from '../../contract/index.ts';
import { titleColumn } from '../../shared/columns/roles.ts';
import { FormulaError } from '../../shared/formula/formula-error.ts';
import { operandsOf, parseFormula, type Expression } from '../../shared/formula/parse.ts';
import { isTitleName } from '../../shared/formula/references.ts';
import { ambiguityOf, reviewFormula, type Review } from '../../shared/formula/review.ts';
import { columnsNamed } from '../../shared/meaning/columns.ts';
import { t } from '../../shared/messages/queries.ts';
import { orderOfView } from '../../shared/table/arrangement.ts';
import { viewsWithTabs } from '../../shared/table/colour-rules.ts';
import { BY_NAME, MANUAL_ORDER, NAME_COLUMN, type Order } from '../../shared/table/rows.ts';

export interface Criteria {
  readonly specs: readonly ColumnSpec[];
  readonly view: SavedView | undefined;
  readonly where: string | undefined;
  /** Empty for the order of the keys' bytes. */
  readonly orders: readonly Order[];
  /** `undefined` selects all fields. */
  readonly fields: readonly string[] | undefined;
  /** The names that no column declares. Each must be a field of some record. */
  readonly undeclared: readonly Named[];
  /** Explains the first name that several columns have. */
  readonly ambiguity: string | undefined;
}

interface Named {
  readonly parameter: 'where' | 'sort' | 'fields';
  readonly name: string;
}

/** Stands for the records' keys in `Order.column`, whereas `NAME_COLUMN` prefers their titles. */
export const KEY_ORDER = '\0key';
/** Follows a view's sort by an undeclared field. If no row has that field, it sorts by name, as the window does. */
export const NAME_FALLBACK: Order = { column: '\0name', isDown: false };
/** A cursor holds a value of each sorted column, and must fit into a URL. */
const COLUMNS_MAX = { sort: 5, fields: 1_000 };
/** One name of a list. A name with a comma stands in brackets, as in a formula. */
const LISTED = /(?:^|,)\s*(-?)(?:\[((?:[^\]]|\]\])*)\]\s*(?=,|$)|([^,]*))/g;

/** @throws ApiError `BAD_REQUEST` for a syntax error, an unknown view or a deleted column. */
export function criteriaOf(
  { columns: specs, views }: TableSchema,
  { where, ...given }: Pick<Params<'queryRecords'>, 'view' | 'where' | 'sort' | 'fields'>,
): Criteria {
  const undeclared: Named[] = [];
  let ambiguity: string | undefined;
  const fieldOf = (parameter: Named['parameter'], name: string): string => {
    const named = columnsNamed(name, specs);
    const [spec, rival] = named;
    if (rival !== undefined) ambiguity ??= `${parameter}: ${ambiguityOf(name, named)}`;
    if (name === '' || spec?.deleted === true) throw unknownColumn({ parameter, name });
    if (spec !== undefined) return spec.field;
    if (parameter === 'where' ? !isTitleName(name) : name !== 'key') undeclared.push({ parameter, name });
    return parameter === 'sort' && name === 'key' ? KEY_ORDER : name;
  };
  const listed = (parameter: 'sort' | 'fields'): readonly Order[] | undefined => {
    const text = given[parameter];
    if (text === undefined) return undefined;
    if (text === '' && parameter === 'fields') return [];
    const items = [...` ${text}`.matchAll(LISTED)];
    const max = COLUMNS_MAX[parameter];
    if (items.length > max) throw new ApiError('BAD_REQUEST', t.phrase('tooManyColumns', { parameter, max }));
    return items.map(([, sign = '', bracketed, bare = '']) => {
      const name = bracketed?.replaceAll(']]', ']') ?? bare.trim();
      return { column: fieldOf(parameter, parameter === 'sort' ? name : sign + name), isDown: sign !== '' };
    });
  };
  if (where !== undefined) {
    const parsed = parseFormula(where);
    if (parsed instanceof FormulaError)
      throw withSuggestion(
        badFormula(where, parsed),
        reviewFormula(where, { columns: specs, columnsOf: () => undefined }),
      );
    for (const name of namesIn(parsed.root)) fieldOf('where', name);
  }
  const view = given.view === undefined ? undefined : findView(views, given.view);
  const isKept = (field: string): boolean => !specs.some((spec) => spec.field === field && spec.deleted === true);
  // The window shows the title in every view.
  const viewFields = view?.fields && [titleColumn(specs)?.field ?? NAME_COLUMN, ...view.fields];
  return {
    specs,
    view,
    where,
    orders: listed('sort') ?? (view === undefined ? [] : ordersOf(view, specs, isKept)),
    fields:
      listed('fields')?.map(({ column }) => column) ??
      (viewFields && [...new Set(viewFields)].filter((field) => field !== NAME_COLUMN && isKept(field))),
    undeclared,
    ambiguity,
  };
}

export function unknownColumn({ parameter, name }: Named): ApiError {
  return new ApiError('BAD_REQUEST', t.phrase('unknownColumn', { parameter, name }));
}

export function badFormula(formula: string, { message, span }: FormulaError): ApiError {
  const at = String((span?.from ?? 0) + 1);
  return new ApiError('BAD_REQUEST', t.phrase('badFormula', { reason: message(), at, formula }));
}

export function withSuggestion(error: ApiError, review: Review | undefined): ApiError {
  return review?.suggestion === undefined ? error : new ApiError(error.code, `${error.message} — ${review.suggestion}`);
}

/** The view that holds the colours of "All" comes last, so it never takes the name of another view. */
function findView(views: readonly SavedView[], name: string): SavedView {
  const [view, ...others] =
    [
      views.filter(({ id }) => id === name),
      ...[viewsWithTabs(views), views].flatMap((some) => [
        some.filter((one) => one.name === name),
        some.filter((one) => one.name.toLowerCase() === name.toLowerCase()),
      ]),
    ].find(({ length }) => length > 0) ?? [];
  if (view === undefined) throw new ApiError('BAD_REQUEST', t.phrase('unknownView', { name }));
  if (others.length === 0) return view;
  const ids = [view, ...others].map(({ id }) => id).join(', ');
  throw new ApiError('BAD_REQUEST', t.phrase('ambiguousView', { name, ids }));
}

/** Like the window, this ignores a deleted column, which cannot change the set of rows. */
function ordersOf(view: SavedView, specs: readonly ColumnSpec[], isKept: (field: string) => boolean): readonly Order[] {
  const [{ groupBy }, order] = [view, orderOfView(view, isKept)];
  const isDeclared = order.column === NAME_COLUMN || specs.some(({ field }) => field === order.column);
  const orders = order === MANUAL_ORDER ? [order, BY_NAME] : isDeclared ? [order] : [order, NAME_FALLBACK];
  const isGrouped = groupBy !== undefined && groupBy !== order.column && isKept(groupBy);
  return isGrouped ? [{ column: groupBy, isDown: false }, ...orders] : orders;
}

/** The columns of the bucket itself that an expression names. */
function namesIn(expression: Expression): readonly string[] {
  return expression.kind === 'column' ? [expression.name.text] : operandsOf(expression).flatMap(namesIn);
}
