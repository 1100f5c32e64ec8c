/** Translates between a folder's schema and its registers. */
import * as v from 'valibot';
import type { ColumnSpec, SavedView, SchemaChange, TableSchema } from '../../contract/index.ts';
import { applyChanges } from '../../shared/columns/changes.ts';
import { formerNames, type Renames } from '../../shared/columns/choices.ts';
import { REFERRING_PROPERTIES, withCurrentReferences, withRenamedReferences } from './choice-references.ts';
import {
  CHOICE_PROPERTIES,
  choiceWrites,
  propertyValue,
  readChoices,
  renamedColumn,
  withoutFormerNames,
} from './choice-registers.ts';
import { inOrder, newPlaces } from './places.ts';
import { type Path, pathKey, problemIn, type Register, type Registers } from '../../base/formats/registers.ts';
import { isColumnKind } from '../../shared/fields/kinds.ts';
import { COLUMN_PROPERTIES, VIEW_PROPERTIES } from './validation.ts';
import { CARRIED_COLUMN } from './schema-registers.ts';

type List = 'column' | 'view';
type Item = ColumnSpec | SavedView;

const KNOWN: Readonly<Record<List, ReadonlyMap<string, v.GenericSchema>>> = {
  column: new Map(Object.entries(COLUMN_PROPERTIES)),
  view: new Map(Object.entries(VIEW_PROPERTIES)),
};

/** A schema that is being changed. It writes only the registers whose values change. */
export class SchemaDraft {
  readonly #registers: Map<string, Register>;
  readonly #wallMs: number;
  #schema: TableSchema;
  #isChanged = false;

  constructor(registers: Registers, wallMs: number) {
    this.#registers = new Map(registers);
    this.#wallMs = wallMs;
    this.#schema = tableSchemaOf(registers);
  }

  get registers(): Registers {
    return this.#registers;
  }

  get schema(): TableSchema {
    return this.#schema;
  }

  get isChanged(): boolean {
    return this.#isChanged;
  }

  /** Returns the changes that undo these. */
  change(changes: readonly SchemaChange[]): SchemaChange[] {
    const undo: SchemaChange[] = [];
    for (const change of changes) {
      const applied = applyChanges(this.#schema, [change]);
      const id = 'column' in change ? change.column : change.view;
      this.#become(applied.schema, 'after' in change ? id : undefined);
      undo.unshift(...applied.undo);
    }
    return undo;
  }

  /**
   * Like `change`, for an undo. A column that it removes returns if another device has declared it apart. The column
   * also counts as carried, so a record that was created apart can reclaim it.
   * @param undeclared The fields that records had without a column before the move. These are not reclaimed.
   */
  revert(changes: readonly SchemaChange[], undeclared: readonly string[] = []): void {
    const fields = (): string[] => this.#schema.columns.map(({ field }) => field);
    const before = fields();
    this.change(changes);
    const removed = missing(before, fields());
    this.clear([], missing(removed, undeclared));
    for (const field of removed) {
      const path = ['column', field, 'undone'];
      this.#registers.set(pathKey(path), { path, stamp: this.#stampOf(['column', field]), value: true });
    }
  }

  replace(lists: Partial<TableSchema>): void {
    this.#become({ ...this.#schema, ...lists }, undefined);
  }

  renameChoices(column: ColumnSpec, renames: Renames): void {
    this.#writeChoices(column, renamedColumn(column, renames));
    this.#schema = withRenamedReferences(this.#schema, column, renames);
    this.#writeReferences();
    this.#schema = tableSchemaOf(this.#registers);
  }

  /** Whether a rename is in effect. */
  hasRenamed(field: string, renames: Renames): boolean {
    const former = formerNames(this.#schema.columns.find((column) => column.field === field) ?? {});
    return [...renames].every(([from, to]) => former.get(from) === (former.get(to) ?? to));
  }

  /** Takes over the values of another schema's registers. */
  adopt(registers: readonly Register[]): void {
    for (const { path, stamp, value } of registers)
      if (JSON.stringify(this.#registers.get(pathKey(path))?.value) !== JSON.stringify(value))
        this.#write(path, value, stamp === 0);
    this.#schema = tableSchemaOf(this.#registers);
  }

  /**
   * Removes exactly these values. The lowest possible stamp lets every change that is made apart survive.
   * @param carried The fields of the columns that `carriedSchemaOf` returns afterwards.
   */
  clear(registers: readonly Register[], carried: readonly string[]): void {
    const defined = carried.filter((field) => hasKind(this.#registers, field));
    const before = new Map([...this.#registers, ...defined.map((field) => entryOf(['column', field], true))]);
    const columns = new Map(itemsOf(before, 'column').filter(([field]) => defined.includes(field)));
    for (const { path, stamp, value } of registers) {
      if (value === null || this.#registers.get(pathKey(path))?.stamp !== stamp) continue;
      this.#registers.set(pathKey(path), { path, stamp: stamp + 1, value: null });
      this.#isChanged = true;
    }
    for (const field of carried) {
      const path = [CARRIED_COLUMN, field];
      const removal = this.#registers.get(pathKey(['column', field]));
      const value = columns.get(field) ?? this.#registers.get(pathKey(path))?.value ?? null;
      if (removal?.value === null && problemIn(value) === undefined)
        this.#registers.set(pathKey(path), { path, stamp: removal.stamp, value });
    }
    this.#schema = tableSchemaOf(this.#registers);
  }

  #become(target: TableSchema, moved: string | undefined): void {
    const hasRenames = this.#schema.columns.some(({ formerChoices }) => formerChoices !== undefined);
    const columns = hasRenames ? this.#withoutFormerNames(target.columns) : target.columns;
    this.#writeList('column', this.#schema.columns, columns, moved);
    this.#writeList('view', this.#schema.views, target.views, moved);
    this.#schema = { ...target, columns };
    // The change may have forgotten former names.
    if (hasRenames) this.#writeReferences();
  }

  #withoutFormerNames(columns: readonly ColumnSpec[]): readonly ColumnSpec[] {
    if (columns === this.#schema.columns) return columns;
    const old = new Map(this.#schema.columns.map((column) => [column.field, column]));
    return columns.map((column) => withoutFormerNames(old.get(column.field), column));
  }

  #writeList(list: List, before: readonly Item[], after: readonly Item[], moved: string | undefined): void {
    if (before === after) return;
    const old = new Map(before.map((item) => [idOf(list, item), item]));
    const ids = after.map((item) => idOf(list, item));
    for (const id of missing([...old.keys()], ids)) this.#remove(list, id);
    for (const item of after) this.#writeItem(list, old.get(idOf(list, item)), item);
    const placeOf = (id: string) => (id !== moved && old.has(id) ? this.#place([list, id, 'place']) : undefined);
    for (const [id, place] of newPlaces(ids, placeOf)) this.#write([list, id, 'place'], place, !old.has(id));
  }

  #remove(list: List, id: string): void {
    this.#write([list, id], null);
    for (const { path, value } of this.#registers.values())
      if (path[0] === list && path[1] === id && path[2] === 'declared' && value !== null) this.#write(path, null);
  }

  #writeItem(list: List, old: Item | undefined, item: Item): void {
    if (old === item) return;
    const id = idOf(list, item);
    const before = propertiesOf(list, old);
    const after = propertiesOf(list, item);
    // Omitting a property that the member maintains does not remove it.
    const removable = [...before.keys()].filter(
      (name) => list === 'view' || propertyValue(name, before.get(name)) !== null,
    );
    const changed = [...new Set([...removable, ...after.keys()])].filter(
      (name) => JSON.stringify(before.get(name)) !== JSON.stringify(after.get(name)),
    );
    if (changed.length === 0) return;
    if (old === undefined) this.#declare(list, id);
    else this.#write([list, id], true);
    for (const name of changed) {
      const value = after.get(name) ?? null;
      const isInferred =
        (name === 'label' && value === id) || (name === 'kind' && isColumnKind(value)) || name === 'inferredKind';
      this.#write(
        [list, id, 'property', name],
        list === 'column' ? propertyValue(name, value) : value,
        old === undefined && isInferred,
      );
    }
    if (list === 'column' && changed.some((name) => CHOICE_PROPERTIES.includes(name)))
      this.#writeChoices(old as ColumnSpec | undefined, item as ColumnSpec);
  }

  #declare(list: List, id: string): void {
    // A removed item keeps its registers, so that a later edit on another device restores all of it.
    if (this.#registers.has(pathKey([list, id])))
      for (const { path, value } of this.#registers.values())
        if (path[0] === list && path[1] === id && value !== null) this.#write(path, null);
    this.#write([list, id], true);
    if (list === 'column') this.#write([list, id, 'declared', `${this.#stampOf([list, id])}`], true);
  }

  #writeChoices(old: ColumnSpec | undefined, column: ColumnSpec): void {
    const { field } = column;
    const own = [...this.#registers.values()].filter(
      ({ path, value }) => path[0] === 'column' && path[1] === field && value !== null,
    );
    for (const [path, value] of choiceWrites(own, old ?? {}, column))
      this.#write(['column', field, ...path], value, path[0] === 'colour');
  }

  /**
   * Stores the current names of choices where the registers still have former ones. The lowest possible stamp lets a
   * teammate's edit of the same filter or formula survive.
   */
  #writeReferences(): void {
    for (const list of ['column', 'view'] as const)
      for (const item of this.#schema[`${list}s`])
        for (const name of REFERRING_PROPERTIES) {
          const key = pathKey([list, idOf(list, item), 'property', name]);
          const stored = this.#registers.get(key);
          const value: unknown = Reflect.get(item, name);
          if (stored !== undefined && value !== undefined && JSON.stringify(stored.value) !== JSON.stringify(value))
            this.#registers.set(key, { ...stored, stamp: stored.stamp + 1, value });
        }
  }

  #stampOf(path: Path): number {
    return this.#registers.get(pathKey(path))?.stamp ?? 0;
  }

  #place(path: Path): number | undefined {
    const value = this.#registers.get(pathKey(path))?.value;
    return typeof value === 'number' ? value : undefined;
  }

  /**
   * @param isDefault The value only records what the table showed before it was declared. Two devices may declare the
   * same columns while apart, and the later declaration must not override a change that followed the earlier one.
   */
  #write(path: Path, value: unknown, isDefault = false): void {
    const key = pathKey(path);
    const old = this.#registers.get(key);
    const stamp = isDefault && old === undefined ? 0 : Math.max(this.#wallMs, (old?.stamp ?? 0) + 1);
    this.#registers.set(key, { path, stamp, value });
    this.#isChanged = true;
  }
}

function missing(before: readonly string[], after: readonly string[]): string[] {
  const kept = new Set(after);
  return before.filter((id) => !kept.has(id));
}

function idOf(list: List, item: Item): string {
  return String(Reflect.get(item, list === 'column' ? 'field' : 'id'));
}

function propertiesOf(list: List, item: Item | undefined): ReadonlyMap<string, unknown> {
  const properties = new Map<string, unknown>(Object.entries(item ?? {}));
  properties.delete(list === 'column' ? 'field' : 'id');
  return properties;
}

/** Omits a known property whose value this release cannot use, such as a later kind. Its register stays. */
export function tableSchemaOf(registers: Registers): TableSchema {
  return withCurrentReferences({
    columns: itemsOf(registers, 'column').map(([field, properties]): ColumnSpec => {
      return Object.assign({ field, label: field, kind: 'text' as const }, properties, { field });
    }),
    views: itemsOf(registers, 'view').map(([id, properties]): SavedView => {
      return Object.assign({ id, name: id, layout: 'table' as const }, properties, { id });
    }),
  });
}

/** The columns that moves have taken from a bucket, as they were then. */
export function carriedSchemaOf(registers: Registers): TableSchema {
  const entries = [...registers.values()].flatMap(({ path: [list, field = ''], value }) =>
    list === CARRIED_COLUMN && typeof value === 'object' && value !== null
      ? [
          entryOf(['column', field], true),
          ...Object.entries(value).map(([name, one]) => entryOf(['column', field, 'property', name], one)),
        ]
      : [],
  );
  return tableSchemaOf(new Map(entries));
}

/** A late change of a cleared column declares it without a kind. */
export function hasKind(registers: Registers, field: string): boolean {
  return typeof registers.get(pathKey(['column', field, 'property', 'kind']))?.value === 'string';
}

function entryOf(path: Path, value: unknown): [string, Register] {
  return [pathKey(path), { path, stamp: 0, value }];
}

function itemsOf(registers: Registers, list: List): [id: string, properties: object][] {
  const byItem = new Map<string, Register[]>();
  for (const register of registers.values()) {
    const [name, id = ''] = register.path;
    if (name !== list || register.value === null) continue;
    if (!byItem.has(id)) byItem.set(id, []);
    byItem.get(id)?.push(register);
  }
  const declared = [...byItem.keys()].filter((id) => registers.get(pathKey([list, id]))?.value === true);
  return inOrder(declared.map((id) => [id, registers.get(pathKey([list, id, 'place']))?.value])).map((id) => {
    const properties = (byItem.get(id) ?? [])
      .flatMap(({ path, value }): [string, unknown][] => (path[2] === 'property' ? [[path[3] ?? '', value]] : []))
      .filter(([name, value]) => !problemIn({ [name]: null }) && v.is(KNOWN[list].get(name) ?? v.unknown(), value))
      .sort(([a], [b]) => (a < b ? -1 : 1));
    return [id, { ...Object.fromEntries(properties), ...readChoices(byItem.get(id) ?? []) }];
  });
}
