/**
 * Reads and writes the schemas in the bucket `.ringleaf-columns`, whose keys are the names of folders. A read joins the
 * key's siblings, and a write replaces the siblings that it joined, so a conflict never reaches a user.
 */
import { createHash, randomUUID } from 'node:crypto';
import {
  COLUMNS_BUCKET,
  DEFAULT_SETTINGS,
  type BucketSettings,
  type ReadOutcome,
  type Store,
} from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { SchemaChange, TableSchema } from '../../contract/index.ts';
import { isReader } from '../../base/engine/access.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { inKeyOrder } from '../../base/engine/key-order.ts';
import { BulkAccess } from '../../base/engine/offline-fallback.ts';
import { EMPTY_SCHEMA } from '../../shared/columns/changes.ts';
import { decode, encode, join, withoutRemoved, type Registers } from './registers.ts';
import { SchemaDraft, schemaOf } from './schema-draft.ts';
import { COLUMNS_MAX, VIEWS_MAX } from './validation.ts';

export type SchemaEngine = Pick<Engine, 'execute' | 'clock'>;

export interface Access {
  /** Uses a quorum if one is reachable. By default, only this device is waited for. */
  readonly withQuorum?: boolean;
}

/** With `merging: 'people'`, older releases leave siblings alone instead of merging them as text. */
export const COLUMNS_SETTINGS: BucketSettings = { ...DEFAULT_SETTINGS, n: 'all', w: 2, merging: 'people' };
const BYTES_MAX = 512 * 1_024;

interface Stored {
  readonly registers: Registers;
  readonly context: string;
  readonly siblings: ReadOutcome['siblings'];
  readonly hasLaterFormat: boolean;
}

export async function readSchema(engine: SchemaEngine, bucket: string, access: Access = {}): Promise<TableSchema> {
  return schemaOf(await readRegisters(engine, bucket, access));
}

export async function readRegisters(engine: SchemaEngine, bucket: string, access: Access): Promise<Registers> {
  return (await read(engine, bucket, access)).registers;
}

/**
 * Like `readSchema`, but does not ask other devices for a schema that this one lacks. A table waits for the answer, and
 * a schema that arrives later is announced by an event.
 */
export async function readLocalSchema(
  engine: SchemaEngine & Pick<Engine, 'standing'>,
  store: Pick<Store, 'list'>,
  bucket: string,
): Promise<TableSchema> {
  const query = { bucket: COLUMNS_BUCKET, prefix: bucket, after: undefined, limit: 1, conflictsOnly: false };
  const [first] = await store.list(query);
  const { status, hasCopy } = engine.standing();
  return first?.key === bucket || status !== 'up' || !hasCopy ? readSchema(engine, bucket) : EMPTY_SCHEMA;
}

/** Lists the folders that have columns or views, from this device's copy. */
export async function listSchemas(engine: SchemaEngine): Promise<{ bucket: string; schema: TableSchema }[]> {
  const schemas: { bucket: string; schema: TableSchema }[] = [];
  for await (const { entries } of listPages(engine, { bucket: COLUMNS_BUCKET, prefix: '', isHere: true }))
    for (const { key } of entries) schemas.push({ bucket: key, schema: await readSchema(engine, key) });
  return schemas.filter(({ schema }) => schema.columns.length + schema.views.length > 0);
}

export async function changeSchema(
  engine: SchemaEngine,
  bucket: string,
  changes: readonly SchemaChange[],
): Promise<TableSchema & { readonly undo: SchemaChange[] }> {
  let undo: SchemaChange[] = [];
  const schema = await updateSchema(engine, bucket, (draft) => void (undo = draft.change(changes)));
  return { ...schema, undo };
}

/**
 * Changes a schema in one write, or in none if nothing differs.
 * @throws ApiError `BAD_REQUEST` if the result exceeds a bound, and `NEEDS_UPDATE` for the format of a later release.
 */
export function updateSchema(
  engine: SchemaEngine,
  bucket: string,
  update: (draft: SchemaDraft) => void,
  access: Access = {},
): Promise<TableSchema> {
  return inKeyOrder(engine, { bucket: COLUMNS_BUCKET, key: bucket }, async () => {
    const stored = await read(engine, bucket, access);
    if (stored.hasLaterFormat)
      throw new ApiError('NEEDS_UPDATE', 'A later release of Ringleaf wrote these columns. Update this device.');
    const draft = new SchemaDraft(stored.registers, engine.clock.wallMs());
    update(draft);
    if (draft.isChanged) {
      const text = withinBounds(draft, stored.registers);
      const setUp = { bucket: COLUMNS_BUCKET, settings: COLUMNS_SETTINGS, dryRun: false };
      await expectWithRetry(engine, { kind: 'import-bucket', ...setUp }, 'bucket-imported');
      await write(engine, { bucket, text, context: stored.context, writeId: randomUUID() }, access);
    }
    return schemaOf(draft.registers);
  });
}

/** Joins siblings as soon as they meet, because older releases would ask their users to choose one. */
export function keepJoined(scope: Scope, engine: SchemaEngine & Pick<Engine, 'onConflict' | 'standing'>): void {
  const unsubscribe = engine.onConflict(({ bucket, key }) => {
    if (bucket !== COLUMNS_BUCKET || isReader(engine)) return;
    joinSiblings(engine, key).catch((error: unknown) =>
      scope.log('warn', 'Columns could not be merged.', { err: error }),
    );
  });
  scope.onStop(unsubscribe);
}

/** Members that do this simultaneously make the same write. */
function joinSiblings(engine: SchemaEngine, bucket: string): Promise<void> {
  return inKeyOrder(engine, { bucket: COLUMNS_BUCKET, key: bucket }, async () => {
    const { registers, siblings, context, hasLaterFormat } = await read(engine, bucket, {});
    if (siblings.length < 2 || hasLaterFormat) return;
    const text = encode(registers);
    const dots = siblings.map(({ dot }) => dot).sort();
    const writeId = createHash('sha256').update(`${dots.join()}\0${text}`).digest('base64url');
    await write(engine, { bucket, text, context, writeId }, {});
  });
}

/** Encodes the draft. A merge can exceed a bound, so only a change that grows the schema is refused. */
function withinBounds({ schema, registers }: SchemaDraft, before: Registers): string {
  const old = schemaOf(before);
  if (schema.columns.length > Math.max(COLUMNS_MAX, old.columns.length))
    throw new ApiError('BAD_REQUEST', `A folder has at most ${COLUMNS_MAX} declared columns.`);
  if (schema.views.length > Math.max(VIEWS_MAX, old.views.length))
    throw new ApiError('BAD_REQUEST', `A folder has at most ${VIEWS_MAX} views.`);
  const whole = encode(registers);
  if (Buffer.byteLength(whole) <= BYTES_MAX) return whole;
  const pruned = encode(withoutRemoved(registers));
  if (Buffer.byteLength(pruned) > Math.max(BYTES_MAX, Buffer.byteLength(encode(withoutRemoved(before)))))
    throw new ApiError('BAD_REQUEST', `A folder's columns and views take at most ${BYTES_MAX / 1_024} KiB.`);
  return pruned;
}

async function read(engine: SchemaEngine, bucket: string, { withQuorum = false }: Access): Promise<Stored> {
  const name = { bucket: COLUMNS_BUCKET, key: bucket };
  const { siblings, context } = withQuorum
    ? await new BulkAccess(engine, true).read(name)
    : await expectWithRetry(engine, { kind: 'get', ...name, r: 'one', isHere: true, acceptsMiss: true }, 'read');
  const versions = siblings.map(({ value }) => value && decode(Buffer.from(value).toString()));
  const registers = join(versions.filter((version) => typeof version === 'object'));
  return { registers, context, siblings, hasLaterFormat: versions.includes('later') };
}

async function write(
  engine: SchemaEngine,
  { bucket, text, context, writeId }: { bucket: string; text: string; context: string; writeId: string },
  { withQuorum = false }: Access,
): Promise<void> {
  const put = {
    bucket: COLUMNS_BUCKET,
    key: bucket,
    value: Buffer.from(text),
    contentType: 'application/json',
    writeId,
    ...(context !== '' && { context }),
  };
  if (withQuorum) await new BulkAccess(engine, true).write(put);
  else await expectWithRetry(engine, { kind: 'put', ...put, w: 'any' }, 'written');
}
