/**
 * Merges the siblings of a JSON record against their base. The result is a tree whose leaves are settled values or
 * decisions.
 *
 * Invariants: a value outside every decision is the same in all non-deleted siblings. Property names such as
 * `__proto__` are plain data. The tree depends only on the columns, not on their arrival order.
 *
 *   {title, meta:{owner, rows:[{id:1}]}}
 *      │       │        └ rows matched by id: a leaf per field, and one for the order
 *      leaf    descend while every non-deleted sibling has an object
 */
import type { ColumnSpec } from '../../contract/data/tables.ts';
import { isPlainNumber, splitCell } from '../fields/column-types.ts';
import { addedTwice, decideOrder, itemText, mergeOrder, rowsById } from './array-rows.ts';
import { bodyFieldOf } from './body-field.ts';
import { joinedValues, multiValueColumns } from './cell-values.ts';
import {
  ABSENT,
  cellOf,
  decide,
  DELETED_CELL,
  interdependent,
  joinedOf,
  sameCell,
  sumConcurrentChanges,
  decisionId,
  type Cell,
  type Decision,
  type DecisionKind,
  type DeclaredField,
} from './decision.ts';
import {
  canonical,
  isArray,
  isObject,
  member,
  jsonObjectFromEntries,
  type Json,
  type JsonObject,
} from './json-value.ts';
import { collectArrayEntries, joinedList, joinedOrder, listWithWholeRuns } from './list-merge.ts';
import { movedApart, withOtherNumbers } from './merge-law.ts';
import { hasContestedNotation, sourceFinderOf, type SourceFinder } from './number-notation.ts';
import { type Period, withPeriodsAsked } from './periods.ts';
import { splitLinesWithEndings } from './text-diff.ts';
import { buildText, decisionsAmong, joinedTexts, mergeText, textIn, type Passage } from './text-merge.ts';
import type { Column, MergeInput } from './versions.ts';
import { t } from '../messages.ts';

/** The caller's knowledge of a record's fields. */
export interface Fields {
  /** Formats a field name or a column's label for the label of a decision. */
  readonly shown: (name: string) => string;
  /** The declared columns by field. */
  readonly declared: ReadonlyMap<string, DeclaredField>;
  /** The field that merges as a note does. Default: the body that `declared` implies. */
  readonly body?: string;
  /** The columns of several values, whose entries are independent. Default: those of `declared`. */
  readonly multiValue?: readonly ColumnSpec[];
  readonly periods?: readonly Period[] | undefined;
}

interface Path extends Fields {
  readonly names: readonly string[];
  readonly multiValue: readonly ColumnSpec[];
  /** The source texts of the base and of each column. */
  readonly sources: { readonly base: SourceFinder; readonly columns: readonly SourceFinder[] };
  /** Every change below this path is left to the user. */
  readonly isAsked?: boolean;
  /** Entries that one version moved to another list while another version removed them or moved them elsewhere. */
  readonly moved?: ReadonlySet<string>;
}

export type Tree =
  | { readonly is: 'settled'; readonly cell: Cell }
  | { readonly is: 'decision'; readonly decision: Decision }
  | { readonly is: 'text'; readonly passages: readonly Passage[] }
  | { readonly is: 'object'; readonly members: readonly (readonly [string, Tree])[]; readonly held: boolean }
  | {
      readonly is: 'rows';
      readonly rows: ReadonlyMap<string, Tree>;
      readonly lists: readonly (readonly string[])[];
      readonly seed: readonly string[];
      readonly order?: Decision;
      readonly held: boolean;
    };

interface Versions {
  /** `undefined` if the base is unknown. */
  readonly base: Cell | undefined;
  readonly cells: readonly Cell[];
}

export function mergeJson(input: MergeInput, fields: Fields): Tree {
  const tree = walkRecord(input, fields);
  if (tree.is !== 'object' || fields.periods === undefined) return tree;
  const decisions = withPeriodsAsked(
    new Map(tree.members.flatMap(([field, child]) => (child.is === 'decision' ? [[field, child.decision]] : []))),
    fields.periods,
  );
  const members = tree.members.map(([field, child]): [string, Tree] => {
    const decision = decisions.get(field);
    return [field, decision === undefined ? child : { is: 'decision', decision }];
  });
  return { ...tree, members };
}

function walkRecord(input: MergeInput, fields: Fields): Tree {
  const cells = input.columns.map((column) => (column.deleted ? DELETED_CELL : cellOf(column.json)));
  const base = input.base === undefined ? undefined : input.base.deleted ? ABSENT : cellOf(input.base.json);
  const sources = {
    base: sourceFinderOf(input.base?.value ?? ''),
    columns: input.columns.map(({ value }) => sourceFinderOf(value)),
  };
  const specs = specsOf(fields.declared);
  const { body = bodyFieldOf(specs), multiValue = multiValueColumns(specs) } = fields;
  const root = { ...fields, body, multiValue, names: [], sources };
  const tree = walk(root, { base, cells });
  if (base?.is !== 'value') return tree;
  const result = buildJson(tree, (one) => joinedOf(one.verdict) ?? one.wholeRuns ?? one.base ?? ABSENT);
  const entriesIn = (record: Cell): readonly string[] => [...entriesOf(record), ...soleValuesIn(record, multiValue)];
  const versions = living({ base, cells }).map(entriesIn);
  const moved = new Set(movedApart({ base: entriesIn(base), versions, result: entriesIn(result) }));
  return moved.size === 0 ? tree : walk({ ...root, moved }, { base, cells });
}

export function specsOf(declared: Fields['declared'] = new Map()): ColumnSpec[] {
  return [...declared.values()].map(({ spec }) => spec);
}

/** The decisions of a tree, in document order. */
export function decisionsIn(tree: Tree): Decision[] {
  switch (tree.is) {
    case 'settled':
      return [];
    case 'decision':
      return [tree.decision];
    case 'text':
      return decisionsAmong(tree.passages);
    case 'object':
      return tree.members.flatMap(([, child]) => decisionsIn(child));
    case 'rows': {
      const inner = mergeOrder(tree.seed, tree.lists).flatMap((id) => {
        const child = tree.rows.get(id);
        return child === undefined ? [] : decisionsIn(child);
      });
      return tree.order === undefined ? inner : [tree.order, ...inner];
    }
  }
}

/** Builds the merged record. `cellFor` supplies the result of each decision. */
export function buildJson(tree: Tree, cellFor: (decision: Decision) => Cell): Cell {
  switch (tree.is) {
    case 'settled':
      return tree.cell;
    case 'decision':
      return cellFor(tree.decision);
    case 'text':
      return cellOf(buildText(tree.passages, cellFor));
    case 'object': {
      const built = tree.members.map(([key, child]) => [key, buildJson(child, cellFor)] as const);
      const kept = built.flatMap(([key, cell]) => (cell.is === 'value' ? [[key, cell.value] as const] : []));
      return kept.length === 0 && !tree.held ? ABSENT : cellOf(jsonObjectFromEntries(kept));
    }
    case 'rows': {
      const chosen = tree.order === undefined ? tree.seed : idsIn(cellFor(tree.order));
      const kept = mergeOrder(chosen, [tree.seed, ...tree.lists]).flatMap((id) => {
        const child = tree.rows.get(id);
        const cell = child === undefined ? ABSENT : buildJson(child, cellFor);
        return cell.is === 'value' ? [cell.value] : [];
      });
      return kept.length === 0 && !tree.held ? ABSENT : cellOf(kept);
    }
  }
}

function walk(path: Path, versions: Versions): Tree {
  const verdict = decide(versions.base, versions.cells);
  if (verdict === 'same') return { is: 'settled', cell: living(versions)[0] ?? versions.base ?? ABSENT };
  const tree = walkBody(path, versions, verdict) ?? walkObject(path, versions) ?? walkRows(path, versions);
  if (tree !== undefined) return tree;
  const literal = withContestedNotation(path, versions);
  if (literal !== undefined) {
    const why = versions.cells.some(({ is }) => is === 'absent') ? 'edited-removed' : 'changed-differently';
    return { is: 'decision', decision: decisionAt(path, 'field', literal, { state: 'choose', why }) };
  }
  const column = path.names.length === 1 ? path.multiValue.find(({ field }) => field === path.names[0]) : undefined;
  const wholeRuns = verdict.state === 'choose' && column === undefined ? wholeRunsOf(versions) : undefined;
  if (wholeRuns !== undefined)
    return { is: 'decision', decision: { ...decisionAt(path, 'field', versions, verdict), wholeRuns } };
  const own = (column && listVerdict(column, versions, verdict)) ?? fieldVerdict(versions, verdict, declaredAt(path));
  const { moved } = path;
  const isAsked =
    path.isAsked === true ||
    (moved !== undefined && versions.cells.flatMap(entriesOf).some((entry) => moved.has(entry)));
  return { is: 'decision', decision: decisionAt(path, 'field', versions, isAsked ? interdependent(own) : own) };
}

/** The versions as they are written, if one respells a number that another changes or removes. */
function withContestedNotation({ names, sources }: Path, { base, cells }: Versions): Versions | undefined {
  if (base?.is !== 'value' || (typeof base.value !== 'number' && typeof base.value !== 'object')) return undefined;
  const before = sources.base(names) ?? '';
  const texts = sources.columns.map((sourceAt) => sourceAt(names) ?? '');
  const livingTexts = texts.filter((_, column) => cells[column]?.is !== 'deleted');
  if (!hasContestedNotation(before, livingTexts)) return undefined;
  const literal = (cell: Cell, text = ''): Cell => (cell.is === 'value' ? { ...cell, text, isLiteral: true } : cell);
  return { base: literal(base, before), cells: cells.map((cell, column) => literal(cell, texts[column])) };
}

function wholeRunsOf(versions: Versions): Cell | undefined {
  const { base } = versions;
  if (base === undefined) return undefined;
  // If the base has no array yet, each version's array is one inserted run.
  const values = living(versions).map((cell) => (sameCell(cell, base) ? (valueOf(cell) ?? []) : valueOf(cell)));
  const list = listWithWholeRuns(valueOf(base) ?? [], values);
  return list === undefined ? undefined : cellOf(list);
}

function valueOf(cell: Cell): Json {
  return cell.is === 'value' ? cell.value : null;
}

/** A cell of several values may hold a single one as a string. It is the same entry as in an array. */
function soleValuesIn(record: Cell, columns: readonly ColumnSpec[]): readonly string[] {
  const fields = valueOf(record);
  const values = isObject(fields) ? columns.map(({ field }) => member(fields, field)) : [];
  return values.filter((value) => typeof value === 'string').map(canonical);
}

function entriesOf(cell: Cell): readonly string[] {
  return cell.is === 'value' ? collectArrayEntries(cell.value) : [];
}

function declaredAt({ names: [field, inner], declared }: Path): DeclaredField | undefined {
  return field === undefined || inner !== undefined ? undefined : declared.get(field);
}

/** The verdict on a cell of several values; `undefined` if it merges like any other field. */
function listVerdict(
  column: ColumnSpec,
  versions: Versions,
  verdict: Decision['verdict'],
): Decision['verdict'] | undefined {
  const { base, cells } = versions;
  // Digits in the name of a choice, a person or a file are no stock.
  if (verdict.state === 'auto') return splitCell(column, valueOf(verdict.take)) && verdict;
  const joined = base && joinedValues(column, valueOf(base), living(versions).map(valueOf));
  return base === undefined || joined === undefined ? undefined : partsChanged(base, cells, joined);
}

function partsChanged(base: Cell, cells: readonly Cell[], joined: Json): Decision['verdict'] {
  const by = cells.flatMap((cell, index) => (cell.is === 'deleted' || sameCell(cell, base) ? [] : index));
  return { state: 'auto', rule: 'parts-changed', by, take: cellOf(joined) };
}

function fieldVerdict(
  { base, cells }: Versions,
  verdict: Decision['verdict'],
  declared: DeclaredField | undefined,
): Decision['verdict'] {
  if (verdict.state === 'auto') {
    // Two people who set the same price agree. A number column may hold a stock, of which each person took one.
    const mayCount = declared === undefined || declared.combination === 'join' || isPlainNumber(declared.spec.kind);
    return mayCount && verdict.by.length > 1 && changesNumber(base, verdict.take)
      ? { state: 'choose', why: 'same-number' }
      : verdict;
  }
  const values = cells.flatMap((cell) => (cell.is === 'value' ? [cell.value] : []));
  if (base?.is !== 'value' || cells.some(({ is }) => is === 'absent')) return verdict;
  if (typeof base.value === 'string' && values.every((value) => typeof value === 'string')) {
    // The lines of a field may be one value, such as an address, so their merge is only offered.
    const text = base.value.includes('\n') ? joinedTexts(base.value, values) : undefined;
    return text === undefined ? verdict : { ...verdict, joined: cellOf(text) };
  }
  const list = joinedList(base.value, values);
  return list === undefined ? verdict : partsChanged(base, cells, list);
}

/** A date, or a reminder's state. Two people who set the same date do not mean a sum. */
const DATE = /^(?:done |nominal )?\d{4}-\d{2}-\d{2}(?:[T ]\d\d:[\d:.]+)?$/;

/** True if the new value is a number, or differs from the old one in a number of its text or of an entry. */
function changesNumber(before: Cell | undefined, after: Cell): boolean {
  if (after.is === 'value' && typeof after.value === 'number') return true;
  if (after.is === 'value' && typeof after.value === 'string' && DATE.test(after.value)) return false;
  const old = new Set(partsOf(before));
  const next = new Set(partsOf(after));
  return (
    withOtherNumbers(
      [...old].filter((part) => !next.has(part)),
      [...next].filter((part) => !old.has(part)),
    ).length > 0
  );
}

function partsOf(cell: Cell | undefined): readonly string[] {
  if (cell?.is !== 'value') return [];
  if (typeof cell.value === 'string') return splitLinesWithEndings(cell.value);
  return isArray(cell.value) ? cell.value.map(canonical) : [];
}

/** A missing body and `null` count as an empty text. */
function walkBody(path: Path, { base, cells }: Versions, verdict: Decision['verdict']): Tree | undefined {
  const isText = (cell: Cell): boolean => cell.is !== 'value' || cell.value === null || typeof cell.value === 'string';
  if (path.names.length !== 1 || path.names[0] !== path.body || ![base ?? ABSENT, ...cells].every(isText))
    return undefined;
  const place = labelOf(path, 'text');
  const passages = mergeText({ kind: 'text', columns: cells.map(asNote), ...(base && { base: asNote(base) }) }).map(
    (passage) =>
      passage.is === 'settled'
        ? passage
        : { ...passage, decision: { ...passage.decision, label: `${place} › ${passage.decision.label}` } },
  );
  const merged = cellOf(buildText(passages, (decision) => joinedOf(decision.verdict) ?? ABSENT));
  // Passages cannot express a removal or new line endings. An undisputed change is taken whole.
  return verdict.state === 'auto' && !sameCell(merged, verdict.take) ? undefined : { is: 'text', passages };
}

function asNote(cell: Cell): Column {
  return { deleted: cell.is === 'deleted', value: textIn(cell), encoding: 'utf8', contentType: 'text/markdown' };
}

function walkObject(path: Path, versions: Versions): Tree | undefined {
  const views = viewAll(versions, (value) => (isObject(value) ? value : undefined));
  if (views === undefined) return undefined;
  const { base, cells } = views;
  const keys = new Set([base, ...cells].flatMap((view) => (isView(view) ? Object.keys(view) : [])));
  const members = [...keys].map((key) => {
    const pick = (view: JsonObject): Json | undefined => member(view, key);
    return [key, walk(into(path, key), descend(versions, views, pick))] as const;
  });
  return { is: 'object', members, held: isHeld(versions) };
}

function walkRows(path: Path, versions: Versions): Tree | undefined {
  const views = viewAll(versions, rowsById);
  if (views === undefined) return undefined;
  const all = [...views.cells, views.base].filter(isView);
  const ids = new Set(all.flatMap((rows) => [...rows.keys()]));
  const doubled = isView(views.base) ? addedTwice(views.base, views.cells.filter(isView)) : new Set();
  const rows = new Map(
    [...ids].map((id) => [
      id,
      walkRow(
        into(path, `#${id}`),
        descend(versions, views, (view) => view.get(id)),
        doubled.has(id),
      ),
    ]),
  );
  const lists = all.map((view) => [...view.keys()]);
  const order = orderOf(path, versions, views);
  const first = isView(views.base) ? [...views.base.keys()] : (lists[0] ?? []);
  const tree = { is: 'rows', rows, lists, seed: first, held: isHeld(versions) } as const;
  return order === undefined ? tree : { ...tree, order };
}

/**
 * The fields of a row merge separately, like those of a record. A checklist item is one statement, however: a tick
 * applies to the text that its author saw. So an item merges only if one version has all of its changes.
 */
function walkRow(path: Path, versions: Versions, isDoubled: boolean): Tree {
  const tree = walk(path, versions);
  const verdicts = decisionsIn(tree).map(({ verdict }) => verdict);
  const isItem = versions.cells.some(
    (cell) => cell.is === 'value' && isObject(cell.value) && itemText(cell.value) !== undefined,
  );
  const hasOneAuthor = [...versions.cells.keys()].some((column) =>
    verdicts.every((verdict) => verdict.state === 'auto' && verdict.by.includes(column)),
  );
  return isDoubled || (isItem && !hasOneAuthor) ? walk({ ...path, isAsked: true }, versions) : tree;
}

function orderOf(path: Path, versions: Versions, views: Views<ReadonlyMap<string, Json>>): Decision | undefined {
  const list = (view: View<ReadonlyMap<string, Json>> | undefined): string[] | undefined =>
    isView(view) ? [...view.keys()] : undefined;
  const verdict = decideOrder(list(views.base), views.cells.map(list));
  if (verdict === 'same') return undefined;
  const cells = views.cells.map((view, index) =>
    isView(view) ? idCell([...view.keys()]) : (versions.cells[index] ?? ABSENT),
  );
  const base = isView(views.base) ? idCell([...views.base.keys()]) : versions.base;
  const joined =
    verdict === 'choose' && isView(views.base)
      ? joinedOrder(
          [...views.base.keys()],
          views.cells.filter(isView).map((view) => [...view.keys()]),
        )
      : undefined;
  if (joined !== undefined) {
    const by = [...cells.keys()].filter((index) => isView(views.cells[index]));
    return decisionAt(
      path,
      'order',
      { base, cells },
      { state: 'auto', rule: 'parts-changed', by, take: idCell(joined) },
    );
  }
  if (verdict === 'choose') {
    const why = versions.base === undefined ? 'no-base' : 'changed-differently';
    return decisionAt(path, 'order', { base, cells }, { state: 'choose', why });
  }
  const rule = verdict.length === 1 ? 'one-changed' : 'changed-alike';
  const take = cells[verdict[0] ?? 0] ?? ABSENT;
  return decisionAt(path, 'order', { base, cells }, { state: 'auto', rule, by: verdict, take });
}

type View<T> = T | 'absent' | 'deleted';
interface Views<T> {
  readonly base: View<T> | undefined;
  readonly cells: readonly View<T>[];
}

/**
 * Views every version as a container, or returns `undefined` if the value must be merged as a whole. A version may lack
 * the container only if the base lacks it too and the other versions added different, non-empty containers.
 */
function viewAll<T extends object>(versions: Versions, see: (value: Json) => T | undefined): Views<T> | undefined {
  const view = (cell: Cell): View<T> | undefined => (cell.is === 'value' ? see(cell.value) : cell.is);
  const base = versions.base === undefined ? undefined : view(versions.base);
  const cells = versions.cells.map(view).filter((cell) => cell !== undefined);
  if (cells.length < versions.cells.length || (versions.base !== undefined && base === undefined)) return undefined;
  if (!cells.includes('absent')) return { base, cells };
  const added = versions.cells.filter((cell) => cell.is === 'value');
  const alike = added.every((cell, _, [first]) => first !== undefined && sameCell(cell, first));
  return base !== 'absent' || alike || added.some(isEmpty) ? undefined : { base, cells };
}

function isEmpty(cell: Cell): boolean {
  return cell.is === 'value' && typeof cell.value === 'object' && Object.keys(cell.value ?? {}).length === 0;
}

function isView<T extends object>(view: View<T> | undefined): view is T {
  return typeof view === 'object';
}

function descend<T extends object>(versions: Versions, views: Views<T>, pick: (view: T) => Json | undefined): Versions {
  const at = (view: View<T> | undefined): Cell =>
    isView(view) ? cellOf(pick(view)) : view === 'deleted' ? DELETED_CELL : ABSENT;
  return { base: versions.base === undefined ? undefined : at(views.base), cells: views.cells.map(at) };
}

function living({ cells }: Versions): Cell[] {
  return cells.filter((cell) => cell.is !== 'deleted');
}

/** An empty container is kept if every non-deleted sibling has the container. */
function isHeld(versions: Versions): boolean {
  return living(versions).every((cell) => cell.is === 'value');
}

function decisionAt(path: Path, kind: DecisionKind, { base, cells }: Versions, verdict: Decision['verdict']): Decision {
  const declared = kind === 'field' ? declaredAt(path) : undefined;
  const sum = declared?.combination === 'sum' ? sumConcurrentChanges(base, cells) : undefined;
  return {
    id: decisionId(kind, path.names),
    kind,
    label: labelOf(path, kind),
    cells,
    verdict,
    ...(base === undefined ? {} : { base }),
    ...(declared === undefined ? {} : { declared }),
    ...(sum === undefined ? {} : { sum }),
  };
}

function into(path: Path, name: string): Path {
  return { ...path, names: [...path.names, name] };
}

function labelOf({ names, shown, declared }: Path, kind: DecisionKind): string {
  const labels = names.map((name, depth) => shown((depth === 0 ? declared.get(name)?.spec.label : undefined) ?? name));
  const place = [...labels, ...(kind === 'order' ? [t('rowOrder')] : [])].join(' › ');
  return place === '' ? t('wholeValue') : place;
}

function idCell(ids: readonly string[]): Cell {
  return cellOf(ids.map((id) => JSON.parse(id) as Json));
}

function idsIn(cell: Cell): string[] {
  return cell.is === 'value' && Array.isArray(cell.value) ? cell.value.map((id: Json) => canonical(id)) : [];
}
