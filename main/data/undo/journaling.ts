/** Enters the changes of a job in its undo journal. */
import { isDeepStrictEqual } from 'node:util';
import { type Command, isInternalBucket, type ReadOutcome, union } from '../../../p2p/index.ts';
import type { ColumnSpec, SchemaChange, TableSchema } from '../../contract/index.ts';
import { GROUP_KEYS } from '../../base/engine/groups.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import type { EngineStep, KeyEngine } from '../../base/engine/steps.ts';
import { keyId } from '../../shared/same-key.ts';
import { applyChanges } from '../../shared/columns/changes.ts';
import { storedFields } from '../columns/contents.ts';
import { changeSchema, readSchema, updateSchema } from '../columns/schemas.ts';
import { contextOf, isLive } from '../../base/formats/versions.ts';
import { resolveRecordOrigin } from '../moves/index.ts';
import { withCounts } from '../reads/get.ts';
import { entryOf, type UndoJournal } from './journal.ts';

type Put = Extract<Command, { readonly kind: 'put' }>;

/**
 * The option `journal` of `openKeys`. It journals each `put` before it is made, except in the product's own buckets. It
 * remembers the latest reads, and reads a key itself if a write does not follow such a read.
 */
export function journalWrites(journal: UndoJournal): EngineStep {
  let opened: Keys | undefined;
  const reads = new Map<string, ReadOutcome>();

  /** The origin of the written record, if it takes the key from another one. */
  const replacingOrigin = async (keys: Keys, put: Put, read: ReadOutcome): Promise<string | undefined> => {
    const replaced = read.siblings.find(isLive);
    if (replaced === undefined || !isLive(put) || put.past === undefined || put.past.upper.size === 0) return undefined;
    const ports = keys;
    const origin = await resolveRecordOrigin(ports, put, { past: union(contextOf(read), put.past) });
    return origin === (await resolveRecordOrigin(ports, put, replaced)) ? undefined : origin;
  };
  const record = async (keys: Keys, put: Put): Promise<void> => {
    const { bucket, key, context } = put;
    const name = { bucket, key };
    const known = reads.get(keyId(name));
    reads.delete(keyId(name));
    const read = known !== undefined && known.context === (context ?? '') ? known : await keys.read(name);
    // Concurrent presses of a count are one value, and must not return as a conflict.
    const { siblings } = await withCounts(keys.engine, name, read);
    const origin = await replacingOrigin(keys, put, read);
    await journal.append([{ ...entryOf(name, siblings, put), ...(origin !== undefined && { origin }) }]);
  };
  return async (command, next) => {
    if (!('bucket' in command) || command.bucket === undefined || isInternalBucket(command.bucket))
      return next.execute(command);
    if (command.kind === 'put') await record((opened ??= openKeys(next)), command);
    const outcome = await next.execute(command);
    if (command.kind === 'get' && outcome.kind === 'read') {
      reads.set(keyId(command), outcome);
      const [oldest = ''] = reads.keys();
      if (reads.size > GROUP_KEYS) reads.delete(oldest);
    }
    return outcome;
  };
}

/** Adds the columns and views that the bucket lacks. @throws ApiError `BAD_REQUEST`, `NEEDS_UPDATE`. */
export async function declareColumns(
  engine: KeyEngine,
  journal: UndoJournal,
  bucket: string,
  wanted: TableSchema,
): Promise<void> {
  const added = without(wanted, await readSchema(engine, bucket));
  if (added.columns.length + added.views.length === 0) return;
  const fields = added.columns.map(({ field }) => field);
  const used = [...(await storedFields(engine, bucket, fields))];
  await journal.append([{ kind: 'schema', bucket, ...added, used }]);
  const schema = await updateSchema(engine, bucket, (draft) => {
    const missing = without(added, draft.schema);
    draft.replace({
      columns: [...draft.schema.columns, ...missing.columns],
      views: [...draft.schema.views, ...missing.views],
    });
  });
  // The stored form may differ from the given one, and an undo compares with it.
  const stored = without(schema, without(schema, added));
  if (!isDeepStrictEqual(stored, added)) await journal.append([{ kind: 'schema', bucket, ...stored, used }]);
}

/**
 * Adds or changes columns. Unlike `declareColumns`, it does not read the bucket's records.
 * @param used Fields that records are known to have already.
 */
export async function changeColumns(
  engine: KeyEngine,
  journal: UndoJournal,
  { bucket, changes, used }: { bucket: string; changes: readonly SchemaChange[]; used: string[] },
): Promise<void> {
  const before = await readSchema(engine, bucket);
  const planned = applyChanges(before, changes).schema.columns.filter((column) => !before.columns.includes(column));
  const isPlanned = ({ field }: ColumnSpec): boolean => planned.some((column) => column.field === field);
  const replaced = before.columns.filter(isPlanned);
  const entry = { kind: 'schema', bucket, views: [], used, replaced } as const;
  await journal.append([{ ...entry, columns: planned }]);
  const stored = (await changeSchema(engine, bucket, changes)).columns.filter(isPlanned);
  if (!isDeepStrictEqual(stored, planned)) await journal.append([{ ...entry, columns: stored }]);
}

function without({ columns, views }: TableSchema, others: TableSchema): TableSchema {
  return {
    columns: columns.filter(({ field }) => !others.columns.some((other) => other.field === field)),
    views: views.filter(({ id }) => !others.views.some((other) => other.id === id)),
  };
}
