/** Plans how the columns and views of buckets follow their keys. */
import type { Log } from '../../base/runtime/scope.ts';
import type { ColumnSpec, KeyName, MoveItem, SchemaChange, TableSchema } from '../../contract/index.ts';
import { withTables } from '../../shared/formula/table-names.ts';
import { unitedChoices, withLateNames } from './choice-registers.ts';
import { applyChanges, EMPTY_SCHEMA } from '../../shared/columns/changes.ts';
import { hasCode } from '../../shared/reads.ts';
import { keyId } from '../../shared/same-key.ts';
import { fieldsAt, fieldsMaybeStored, isKnownEmpty, storedFields } from './contents.ts';
import { changeSchema, listSchemas, readSchema, updateSchema } from './schemas.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

export interface BucketChanges {
  readonly bucket: string;
  readonly changes: readonly SchemaChange[];
  /** In an undo: the fields to remove that the bucket's records had before the move, without a column. */
  readonly undeclared?: readonly string[];
}

export interface CarryPlan {
  readonly steps: readonly BucketChanges[];
  /** Absent after a plain rename. The move back then carries the schema as it is by that time. */
  readonly undo?: readonly BucketChanges[];
}

interface Carried {
  readonly from: string;
  readonly to: string;
  /** No key has stayed behind. */
  readonly isEmptied: boolean;
  /** The source's schema, without the columns that would cover a field of the target's other records. */
  readonly schema: TableSchema;
  /** Present if the target had no keys: the fields of its records that its earlier columns would cover. */
  readonly covered?: ReadonlySet<string>;
}

export interface Moved {
  readonly items: readonly MoveItem[];
  /** The keys that have moved. */
  readonly keys: readonly { readonly from: KeyName; readonly to: KeyName }[];
  /** The result of `findEmptyTargets` before the move. */
  readonly emptyTargets: readonly string[];
}

/** Lists the buckets that have no keys, and into which a whole bucket is to move, or which a subfolder is to become. */
export async function findEmptyTargets(engine: KeyEngine, items: readonly MoveItem[]): Promise<readonly string[]> {
  const empty: string[] = [];
  for (const bucket of new Set(
    items.filter((item) => isWhole(item) || becomesBucket(engine, item)).map(({ to }) => to.bucket),
  ))
    if (await isKnownEmpty(engine, bucket)) empty.push(bucket);
  return empty;
}

/**
 * The target gains the columns and views that it lacks. If it had no keys, those of the source also replace its own. If
 * the source is empty now, it loses its own, and link columns that name it name the target. Keys that move
 * without their whole bucket bring only the columns that they use, but a subfolder of rows that becomes a bucket gets
 * a copy of all columns and views.
 */
export async function planCarry(engine: KeyEngine, { items, keys, emptyTargets }: Moved): Promise<CarryPlan> {
  const left = new Set(keys.map(({ from }) => from.bucket));
  const whole = items.filter((item) => isWhole(item) && left.has(item.from.bucket));
  const rows = keys.filter(
    ({ from, to }) => from.bucket !== to.bucket && !whole.some((item) => item.from.bucket === from.bucket),
  );
  if (whole.length + rows.length === 0) return { steps: [], undo: [] };
  const before = new Map((await listSchemas(engine)).map(({ bucket, schema }) => [bucket, schema]));
  const carried: Carried[] = [];
  const promoted = items.filter((item) => becomesBucket(engine, item) && emptyTargets.includes(item.to.bucket));
  for (const item of [...whole, ...promoted]) {
    const from = item.from.bucket;
    const to = item.to.bucket;
    const source = before.get(from) ?? EMPTY_SCHEMA;
    const target = before.get(to) ?? EMPTY_SCHEMA;
    const arrived = new Set(
      keys.filter((one) => one.from.bucket === from && one.to.bucket === to).map((one) => one.to.key),
    );
    if (!isWhole(item) && (source === EMPTY_SCHEMA || (await fieldsAt(engine, to, [...arrived])).size === 0)) continue;
    const foreign = await storedFields(engine, to, coveringFields(source), (key) => !arrived.has(key));
    carried.push({
      from,
      to,
      isEmptied: isWhole(item) && (await isKnownEmpty(engine, from)),
      schema: { ...source, columns: source.columns.filter(({ field }) => !foreign.has(field)) },
      ...(emptyTargets.includes(to) && { covered: await storedFields(engine, to, coveringFields(target)) }),
    });
  }
  carried.push(...(await carriedByRows(engine, rows)));
  const { steps, undo } = plan(before, carried);
  const linked = new Set([...before.values()].flatMap(({ columns }) => columns.map(({ folder }) => folder)));
  const isRename =
    items.length === 1 &&
    whole.every(({ to }) => to.key === '') &&
    carried.every(
      ({ from, to, isEmptied, schema }) =>
        isEmptied &&
        emptyTargets.includes(to) &&
        schema.columns.length === (before.get(from) ?? EMPTY_SCHEMA).columns.length &&
        !before.has(to) &&
        !linked.has(to),
    );
  if (isRename) return { steps };
  const moved = new Set(keys.map(({ to }) => keyId(to)));
  const noted: BucketChanges[] = [];
  for (const { bucket, changes } of undo) {
    const stored = await storedFields(engine, bucket, removedBy(changes), (key) => !moved.has(keyId({ bucket, key })));
    noted.push({ bucket, changes, undeclared: [...stored] });
  }
  return { steps, undo: noted };
}

/**
 * Adapts the steps that revert a plan to the records as they are now. A column stays while a record uses it, and the
 * records that have moved back bring the columns that they have gained.
 */
export async function adaptUndo(
  engine: KeyEngine,
  steps: readonly BucketChanges[],
  keys: Moved['keys'],
): Promise<readonly BucketChanges[]> {
  const adapted: BucketChanges[] = [];
  const declared = (bucket: string): readonly string[] =>
    steps
      .flatMap((step) => (step.bucket === bucket ? step.changes : []))
      .flatMap((one) => ('column' in one && 'set' in one ? one.column : []));
  for (const { bucket, changes, undeclared = [] } of steps) {
    const exempt = [...undeclared, ...declared(bucket), ...coveringFields(await readSchema(engine, bucket))];
    const removed = removedBy(changes).filter((field) => !exempt.includes(field));
    adapted.push({ bucket, changes: without(changes, await fieldsMaybeStored(engine, bucket, removed)), undeclared });
  }
  for (const { bucket, changes } of await planMissingColumns(engine, keys))
    adapted.push({ bucket, changes: without(changes, new Set(declared(bucket))) });
  return adapted;
}

/** The steps that declare the columns and renamed choices which moved records use, and which their new bucket lacks. */
export async function planMissingColumns(engine: KeyEngine, keys: Moved['keys']): Promise<readonly BucketChanges[]> {
  const steps: BucketChanges[] = [];
  for (const { to, schema } of await carriedByRows(
    engine,
    keys.filter(({ from, to }) => from.bucket !== to.bucket),
  )) {
    const present = new Map((await readSchema(engine, to)).columns.map((column) => [column.field, column]));
    const changes = schema.columns.flatMap(({ field, ...source }): SchemaChange[] => {
      const own = present.get(field);
      const set = own === undefined ? source : withLateNames(own, source);
      return set === undefined ? [] : [{ column: field, set }];
    });
    if (changes.length > 0) steps.push({ bucket: to, changes });
  }
  return steps;
}

/** Repeating the steps after an interruption does no harm. */
export async function applySchemaSteps(engine: KeyEngine, steps: readonly BucketChanges[]): Promise<void> {
  for (const { bucket, changes } of steps) await changeSchema(engine, bucket, changes);
}

/** Like `carry`, for the steps of an undo. */
export async function carryBack(engine: KeyEngine, steps: readonly BucketChanges[]): Promise<void> {
  for (const { bucket, changes, undeclared } of steps)
    await updateSchema(engine, bucket, (draft) => draft.revert(changes, undeclared));
}

/** A schema that would exceed a bound, or that has a later format, stays as it is. */
export function unlessSchemaRefused(log: Log, change: Promise<void>): Promise<void> {
  return change.catch((error: unknown) => {
    if (!hasCode(error, 'BAD_REQUEST') && !hasCode(error, 'NEEDS_UPDATE')) throw error;
    log('warn', 'The columns of a bucket could not follow its keys.', { err: error });
  });
}

export function removedBy(changes: readonly SchemaChange[]): readonly string[] {
  return changes.flatMap((change) => ('column' in change && 'remove' in change ? change.column : []));
}

function without(changes: readonly SchemaChange[], fields: ReadonlySet<string>): readonly SchemaChange[] {
  return changes.filter((change) => !('column' in change && fields.has(change.column)));
}

async function carriedByRows(engine: KeyEngine, rows: Moved['keys']): Promise<readonly Carried[]> {
  const carried: Carried[] = [];
  for (const [from, leaving] of Map.groupBy(rows, (row) => row.from.bucket))
    for (const [to, arrived] of Map.groupBy(leaving, (row) => row.to.bucket)) {
      const keys = arrived.map((row) => row.to.key);
      const columns = await usedColumns(engine, await readSchema(engine, from), to, keys);
      carried.push({ from, to, isEmptied: false, schema: { columns, views: [] } });
    }
  return carried;
}

/** The columns of the records' fields. Formulas come along if all that they could refer to does. */
async function usedColumns(
  engine: KeyEngine,
  source: TableSchema,
  bucket: string,
  keys: readonly string[],
): Promise<readonly ColumnSpec[]> {
  const shown = source.columns.filter(({ deleted }) => deleted !== true);
  const stored = shown.filter(({ kind }) => kind !== 'formula');
  const fields = new Set(stored.length === 0 ? [] : await fieldsAt(engine, bucket, keys));
  for (const { field, reminder } of stored)
    for (const other of [reminder?.person, reminder?.repeat?.field, reminder?.when?.field])
      if (fields.has(field) && other !== undefined) fields.add(other);
  const used = stored.filter(({ field }) => fields.has(field));
  if (used.length === 0 || used.length < stored.length) return used;
  const arrived = new Set(keys);
  const foreign = await storedFields(
    engine,
    bucket,
    coveringFields({ columns: shown, views: [] }),
    (key) => !arrived.has(key),
  );
  return shown.filter(({ field }) => !foreign.has(field));
}

function plan(before: ReadonlyMap<string, TableSchema>, carried: readonly Carried[]): Required<CarryPlan> {
  const schemas = new Map(before);
  const steps: BucketChanges[] = [];
  const undo: BucketChanges[] = [];
  const change = (bucket: string, changesOf: (schema: TableSchema) => SchemaChange[]): void => {
    const schema = schemas.get(bucket) ?? EMPTY_SCHEMA;
    const changes = changesOf(schema);
    if (changes.length === 0) return;
    const applied = applyChanges(schema, changes);
    schemas.set(bucket, applied.schema);
    steps.push({ bucket, changes });
    undo.unshift({ bucket, changes: applied.undo });
  };
  const filled = new Set<string>();
  for (const { to, schema, covered } of carried) {
    change(to, (target) =>
      covered === undefined || filled.has(to) ? additions(schema, target) : replacements(schema, target, covered),
    );
    filled.add(to);
  }
  const renamed = new Map(carried.filter(({ isEmptied }) => isEmptied).map(({ from, to }) => [from, to]));
  for (const from of renamed.keys())
    change(from, ({ columns, views }) => [
      ...columns.map(({ field }) => ({ column: field, remove: true }) as const),
      ...views.map(({ id }) => ({ view: id, remove: true }) as const),
    ]);
  for (const bucket of schemas.keys()) change(bucket, ({ columns }) => followingMoves(columns, renamed));
  return { steps, undo };
}

/** The changes that make link columns and formulas name the new places of moved buckets. */
export function followingMoves(columns: readonly ColumnSpec[], moved: ReadonlyMap<string, string>): SchemaChange[] {
  return columns.flatMap(({ field, folder = '', formula = '' }) => {
    const to = moved.get(folder);
    const text = withTables(formula, (table) => moved.get(table) ?? table);
    const set = { ...(to !== undefined && { folder: to }), ...(text !== formula && { formula: text }) };
    return Object.keys(set).length === 0 ? [] : [{ column: field, set }];
  });
}

/**
 * A column that both have keeps the target's properties, and gains the source's choices and reminder. A kind that an
 * import has inferred yields to one that somebody chose.
 */
function additions(source: TableSchema, target: TableSchema): SchemaChange[] {
  const columns = new Map(target.columns.map((column) => [column.field, column]));
  const views = new Set(target.views.map(({ id }) => id));
  return [
    ...source.columns.flatMap(({ field, ...set }): SchemaChange[] => {
      const present = columns.get(field);
      if (present === undefined) return [{ column: field, set }];
      if (present.kind === present.inferredKind && set.kind !== present.kind && isChosen(set))
        return [{ column: field, set: { ...set, label: present.label } }];
      if (present.kind === set.kind && present.reminder === undefined && set.reminder !== undefined)
        return [{ column: field, set: { reminder: set.reminder } }];
      if (present.choices === undefined || set.choices === undefined) return [];
      return [{ column: field, set: unitedChoices(present, set) }];
    }),
    ...source.views.filter(({ id }) => !views.has(id)).map(({ id, ...set }) => ({ view: id, set })),
  ];
}

function isChosen({ kind, inferredKind, deleted }: Omit<ColumnSpec, 'field'>): boolean {
  return kind !== inferredKind && kind !== 'text' && kind !== 'formula' && deleted !== true;
}

/** The source's columns and views replace those that both have. The target's other columns follow, unless `covered`. */
function replacements(source: TableSchema, target: TableSchema, covered: ReadonlySet<string>): SchemaChange[] {
  const fields = source.columns.map(({ field }) => field);
  const removals = [
    ...[...fields, ...covered].map((column) => ({ column, remove: true }) as const),
    ...source.views.map(({ id }) => ({ view: id, remove: true }) as const),
  ];
  return [
    ...removals,
    ...additions(source, applyChanges(target, removals).schema),
    ...fields.map((column, at) => ({ column, after: fields[at - 1] ?? null })),
  ];
}

/** The fields whose stored values a table does not show. */
export function coveringFields({ columns }: TableSchema): readonly string[] {
  return columns.filter(({ deleted, kind }) => deleted === true || kind === 'formula').map(({ field }) => field);
}

function becomesBucket(engine: KeyEngine, { from, to, folder }: MoveItem): boolean {
  const isSubfolder = folder === true && from.key !== '' && engine.bucketSettings(from.bucket).merging === 'auto';
  return isSubfolder && to.key === '' && from.bucket !== to.bucket;
}

function isWhole({ from, to, folder }: MoveItem): boolean {
  return folder === true && from.key === '' && from.bucket !== to.bucket;
}
