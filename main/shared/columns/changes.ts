/** Applies changes to a folder's columns and views, and computes the changes that reverse them. */
import type { ColumnSpec, SavedView, SchemaChange, TableSchema } from '../../contract/data/tables.ts';

export const EMPTY_SCHEMA: TableSchema = { columns: [], views: [] };

export interface Applied {
  readonly schema: TableSchema;
  readonly undo: SchemaChange[];
}

type ColumnChange = Extract<SchemaChange, { readonly column: string }>;
type ViewChange = Extract<SchemaChange, { readonly view: string }>;

/** A change without an effect adds nothing to `undo`. Columns and views that do not change keep their identity. */
export function applyChanges(schema: TableSchema, changes: readonly SchemaChange[]): Applied {
  let { columns, views } = schema;
  const undo: SchemaChange[] = [];
  for (const change of changes) {
    let reverse: SchemaChange[];
    if ('column' in change) [columns, reverse] = changeColumn(columns, change);
    else [views, reverse] = changeView(views, change);
    undo.unshift(...reverse);
  }
  return { schema: { columns, views }, undo };
}

function changeColumn(columns: readonly ColumnSpec[], change: ColumnChange): [readonly ColumnSpec[], SchemaChange[]] {
  const { column } = change;
  const at = columns.findIndex(({ field }) => field === column);
  const old = columns[at];
  const back = { column, after: columns[at - 1]?.field ?? null };
  if ('set' in change) {
    const defaults: ColumnSpec = { field: column, label: column, kind: 'text' };
    if (old === undefined) return [[...columns, assign(defaults, defaults, change.set)], [{ column, remove: true }]];
    const { choices } = change.set;
    const set =
      choices && change.seenChoices
        ? { ...change.set, choices: rebaseChoices(choices, change.seenChoices, old.choices ?? []) }
        : change.set;
    // Setting a kind chooses it.
    const changed = assign(defaults, old, 'kind' in set ? { inferredKind: null, ...set } : set);
    const reverse = difference(changed, old);
    if (Object.keys(reverse).length === 0) return [columns, []];
    const seen = 'choices' in reverse && { seenChoices: changed.choices ?? [] };
    return [columns.with(at, changed), [{ column, set: reverse, ...seen }]];
  }
  if (old === undefined) return [columns, []];
  if ('remove' in change)
    return [columns.toSpliced(at, 1), [{ column, set: difference({ field: column }, old) }, back]];
  const moved = move(columns, at, change.after, ({ field }) => field);
  return [moved, moved === columns ? [] : [back]];
}

function changeView(views: readonly SavedView[], change: ViewChange): [readonly SavedView[], SchemaChange[]] {
  const { view } = change;
  const at = views.findIndex(({ id }) => id === view);
  const old = views[at];
  const back = { view, after: views[at - 1]?.id ?? null };
  if ('set' in change) {
    const defaults: SavedView = { id: view, name: view, layout: 'table' };
    const changed = assign(defaults, old ?? defaults, change.set);
    if (old === undefined) return [[...views, changed], [{ view, remove: true }]];
    const set = difference(changed, old);
    return Object.keys(set).length === 0 ? [views, []] : [views.with(at, changed), [{ view, set }]];
  }
  if (old === undefined) return [views, []];
  if ('remove' in change) return [views.toSpliced(at, 1), [{ view, set: difference({ id: view }, old) }, back]];
  const moved = move(views, at, change.after, ({ id }) => id);
  return [moved, moved === views ? [] : [back]];
}

/** `null` removes a property or resets it to its default. */
function assign<Item extends object>(defaults: Item, old: Item, set: object): Item {
  const entries = Object.entries({ ...old, ...set }).filter(([, value]) => value !== null && value !== undefined);
  return { ...defaults, ...Object.fromEntries(entries) };
}

/** The `set` that turns one item into the other. */
function difference(from: object, to: object): Record<string, unknown> {
  const before = new Map<string, unknown>(Object.entries(from));
  const after = new Map<string, unknown>(Object.entries(to));
  return Object.fromEntries(
    [...new Set([...before.keys(), ...after.keys()])]
      .filter((name) => JSON.stringify(before.get(name)) !== JSON.stringify(after.get(name)))
      .map((name) => [name, after.get(name) ?? null]),
  );
}

/** Returns the same array if the item is in place, or if `after` names no other item. */
function move<Item>(
  items: readonly Item[],
  at: number,
  after: string | null,
  idOf: (item: Item) => string,
): readonly Item[] {
  const others = items.toSpliced(at, 1);
  const to = after === null ? 0 : others.findIndex((item) => idOf(item) === after) + 1;
  return to === at || (after !== null && to === 0) ? items : others.toSpliced(to, 0, ...items.slice(at, at + 1));
}

/** Keeps the additions and removals that others have made since the author saw the choices. */
function rebaseChoices(wanted: readonly string[], seen: readonly string[], current: readonly string[]): string[] {
  const wasSeen = new Set(seen);
  const isCurrent = new Set(current);
  const kept = wanted.filter((choice) => isCurrent.has(choice) || !wasSeen.has(choice));
  return [...new Set([...kept, ...current.filter((choice) => !wasSeen.has(choice))])];
}
