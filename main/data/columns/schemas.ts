/** Reads and writes the schemas in the bucket `.ringleaf-columns`, whose keys are the names of folders. */
import { COLUMNS_BUCKET, type Store } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, SchemaChange, TableSchema } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { EMPTY_SCHEMA } from '../../shared/columns/changes.ts';
import { multiValueColumns } from '../../shared/merge/cell-values.ts';
import { type Period, periodsOf } from '../../shared/merge/periods.ts';
import type { Access } from '../../base/engine/register-bucket.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { encode, type Registers } from '../../base/formats/registers.ts';
import { SchemaDraft, tableSchemaOf } from './schema-draft.ts';
import { COLUMNS_MAX, VIEWS_MAX } from './validation.ts';
import { SCHEMAS, withoutRemoved } from './schema-registers.ts';

interface DecodedSchema {
  /** The clock hash of the stored key. */
  readonly hash: Uint8Array;
  readonly schema: TableSchema;
}

const BYTES_MAX = 512 * 1_024;
/** Decoded schemas by store and bucket. Each patch over HTTP reads one, and decoding costs more than the write. */
const DECODED = new WeakMap<object, Map<string, DecodedSchema>>();

export async function readSchema(engine: KeyEngine, bucket: string, access: Access = {}): Promise<TableSchema> {
  return tableSchemaOf((await SCHEMAS.read(engine, bucket, access)).registers);
}

/** The part of a folder's schema that decides whether two versions merge. */
export interface MergeRules {
  readonly periods: readonly Period[];
  readonly specs: readonly ColumnSpec[];
}

/** A schema that cannot be read has no rules. */
export async function readMergeRules(engine: KeyEngine, bucket: string): Promise<MergeRules> {
  const schema = isSetUp(engine, COLUMNS_BUCKET) ? await unlessRefused(readSchema(engine, bucket)) : undefined;
  return { periods: periodsOf(schema), specs: multiValueColumns(schema?.columns ?? []) };
}

/** The periods of a folder's calendars. */
export async function readPeriods(engine: KeyEngine, bucket: string): Promise<readonly Period[]> {
  return (await readMergeRules(engine, bucket)).periods;
}

/**
 * Like `readSchema`, but does not ask other devices for a schema that this one lacks. A table waits for the answer, and
 * a schema that arrives later is announced by an event.
 */
export async function readLocalSchema(
  engine: Engine,
  store: Pick<Store, 'list'>,
  bucket: string,
): Promise<TableSchema> {
  const query = { bucket: COLUMNS_BUCKET, prefix: bucket, after: undefined, limit: 1, conflictsOnly: false };
  const [first] = await store.list(query);
  const { status, hasCopy } = engine.standing();
  const isEverywhere = !isSetUp(engine, COLUMNS_BUCKET) || engine.bucketSettings(COLUMNS_BUCKET).n === 'all';
  if (status !== 'up' || !hasCopy || !isEverywhere) return readSchema(engine, bucket);
  if (first?.key !== bucket) return EMPTY_SCHEMA;
  const known = DECODED.get(store)?.get(bucket);
  if (known !== undefined && Buffer.compare(known.hash, first.hash) === 0) return known.schema;
  const schema = await readSchema(engine, bucket);
  // A read that missed the listed key must not hide its columns until their next change.
  if (schema.columns.length > 0)
    DECODED.set(store, new Map(DECODED.get(store)).set(bucket, { hash: Uint8Array.from(first.hash), schema }));
  return schema;
}

/** Lists the folders that have columns or views, from this device's copy. */
export async function listSchemas(engine: KeyEngine): Promise<{ bucket: string; schema: TableSchema }[]> {
  return (await listReachableSchemas(engine)).schemas;
}

export interface ReachableSchemas {
  readonly schemas: { bucket: string; schema: TableSchema }[];
  /** This device has yet to fetch some schemas, and their owners did not reply. */
  readonly isPartial: boolean;
}

export async function listReachableSchemas(engine: KeyEngine): Promise<ReachableSchemas> {
  const schemas: ReachableSchemas['schemas'] = [];
  let isPartial = false;
  for await (const page of listPages(engine, { bucket: COLUMNS_BUCKET, prefix: '', isHere: true })) {
    isPartial ||= page.partial.length > 0 && page.isGainingCopy !== true && isSetUp(engine, COLUMNS_BUCKET);
    for (const { key } of page.entries) schemas.push({ bucket: key, schema: await readSchema(engine, key) });
  }
  return { schemas: schemas.filter(({ schema }) => schema.columns.length + schema.views.length > 0), isPartial };
}

export async function changeSchema(
  engine: KeyEngine,
  bucket: string,
  changes: readonly SchemaChange[],
  access: Access = {},
): Promise<TableSchema & { readonly undo: SchemaChange[] }> {
  let undo: SchemaChange[] = [];
  const schema = await updateSchema(engine, bucket, (draft) => void (undo = draft.change(changes)), access);
  return { ...schema, undo };
}

/**
 * Changes a schema in one write, or in none if nothing differs. Changes apply in the order of their calls.
 * @throws ApiError `BAD_REQUEST` if the result exceeds a bound, and `NEEDS_UPDATE` for the format of a later release.
 */
export async function updateSchema(
  engine: KeyEngine,
  bucket: string,
  update: (draft: SchemaDraft) => void,
  access: Access = {},
): Promise<TableSchema> {
  const change = (stored: Registers): Registers => {
    const draft = new SchemaDraft(stored, engine.clock.wallMs());
    update(draft);
    return draft.isChanged ? withinBounds(draft, stored) : stored;
  };
  return tableSchemaOf(await SCHEMAS.update(engine, bucket, change, access));
}

/** A merge can exceed a bound, so only a change that grows the schema is refused. */
function withinBounds({ schema, registers }: SchemaDraft, before: Registers): Registers {
  const old = tableSchemaOf(before);
  if (schema.columns.length > Math.max(COLUMNS_MAX, old.columns.length))
    throw new ApiError('BAD_REQUEST', `A table can have up to ${COLUMNS_MAX} columns.`);
  if (schema.views.length > Math.max(VIEWS_MAX, old.views.length))
    throw new ApiError('BAD_REQUEST', `A table can have up to ${VIEWS_MAX} views.`);
  const bytesOf = (some: Registers): number => Buffer.byteLength(encode(some));
  if (bytesOf(registers) <= BYTES_MAX) return registers;
  const pruned = withoutRemoved(registers);
  if (bytesOf(pruned) > Math.max(BYTES_MAX, bytesOf(withoutRemoved(before))))
    throw new ApiError('BAD_REQUEST', `A table’s columns and views can use up to ${BYTES_MAX / 1_024} KiB.`);
  return pruned;
}
