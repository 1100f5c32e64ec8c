/** Plans how the columns and views of buckets follow a move of all their keys. */
import type { MoveItem, SchemaChange, TableSchema } from '../contract/index.ts';
import { executeWithRetry } from '../engine/backoff.ts';
import { expect } from '../engine/outcomes.ts';
import { applyChanges, EMPTY_SCHEMA } from '../shared/columns/changes.ts';
import { changeSchema, listSchemas, type SchemaEngine } from './schemas.ts';

export interface BucketChanges {
  readonly bucket: string;
  readonly changes: readonly SchemaChange[];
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
}

/**
 * The target gains the columns and views that it lacks. If the source is empty now, it loses its own, and link columns
 * that name it name the target.
 * @param moved The buckets that at least one key has left.
 */
export async function planCarry(
  engine: SchemaEngine,
  items: readonly MoveItem[],
  moved: ReadonlySet<string>,
): Promise<CarryPlan> {
  const whole = items.filter(
    ({ from, to, folder }) => folder === true && from.key === '' && from.bucket !== to.bucket && moved.has(from.bucket),
  );
  if (whole.length === 0) return { steps: [], undo: [] };
  const carried: Carried[] = [];
  for (const { from, to } of whole)
    carried.push({ from: from.bucket, to: to.bucket, isEmptied: await isEmpty(engine, from.bucket) });
  const before = new Map((await listSchemas(engine)).map(({ bucket, schema }) => [bucket, schema]));
  const { steps, undo } = plan(before, carried);
  const linked = new Set([...before.values()].flatMap(({ columns }) => columns.map(({ folder }) => folder)));
  const isRename =
    items.length === 1 &&
    whole.every(({ to }) => to.key === '') &&
    carried.every(({ to, isEmptied }) => isEmptied && !before.has(to) && !linked.has(to));
  return isRename ? { steps } : { steps, undo };
}

/** Repeating the steps after an interruption does no harm. */
export async function carry(engine: SchemaEngine, steps: readonly BucketChanges[]): Promise<void> {
  for (const { bucket, changes } of steps) await changeSchema(engine, bucket, changes);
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
  for (const { from, to } of carried) change(to, (target) => additions(before.get(from) ?? EMPTY_SCHEMA, target));
  const renamed = new Map(carried.filter(({ isEmptied }) => isEmptied).map(({ from, to }) => [from, to]));
  for (const from of renamed.keys())
    change(from, ({ columns, views }) => [
      ...columns.map(({ field }) => ({ column: field, remove: true }) as const),
      ...views.map(({ id }) => ({ view: id, remove: true }) as const),
    ]);
  for (const bucket of schemas.keys())
    change(bucket, ({ columns }) =>
      columns.flatMap(({ field, folder = '' }) => {
        const to = renamed.get(folder);
        return to === undefined ? [] : [{ column: field, set: { folder: to } }];
      }),
    );
  return { steps, undo };
}

/** A column that both have keeps the target's properties, and gains the source's choices. */
function additions(source: TableSchema, target: TableSchema): SchemaChange[] {
  const columns = new Map(target.columns.map((column) => [column.field, column]));
  const views = new Set(target.views.map(({ id }) => id));
  return [
    ...source.columns.flatMap(({ field, ...set }): SchemaChange[] => {
      const present = columns.get(field);
      if (present === undefined) return [{ column: field, set }];
      if (present.choices === undefined || set.choices === undefined) return [];
      return [{ column: field, set: { choices: [...new Set([...present.choices, ...set.choices])] } }];
    }),
    ...source.views.filter(({ id }) => !views.has(id)).map(({ id, ...set }) => ({ view: id, set })),
  ];
}

async function isEmpty(engine: SchemaEngine, bucket: string): Promise<boolean> {
  let after: string | undefined;
  do {
    // A page of deleted keys has no entries.
    const list = { kind: 'list', bucket, prefix: '', limit: 1_000, ...(after !== undefined && { after }) } as const;
    const page = expect(await executeWithRetry(engine, list), 'listed');
    if (page.entries.length > 0) return false;
    after = page.next;
  } while (after !== undefined);
  return true;
}
