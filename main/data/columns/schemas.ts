/** Reads and writes the schemas in the bucket `.ringleaf-columns`, whose keys are the names of folders. */
import { COLUMNS_BUCKET, type Store } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ColumnSpec, SchemaChange, TableSchema } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { EMPTY_SCHEMA } from '../../shared/columns/changes.ts';
import { conditionColumn, intervalColumn } from '../../shared/columns/reminder-rules.ts';
import { isSymbol, tokenize } from '../../shared/formula/tokens.ts';
import { type Period, periodsOf } from '../../shared/merge/periods.ts';
import { colourRules } from '../../shared/table/colour-rules.ts';
import type { Access } from '../../base/engine/register-bucket.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { encode, type Registers } from '../../base/formats/registers.ts';
import { SchemaDraft, tableSchemaOf } from './schema-draft.ts';
import { COLUMNS_MAX, VIEWS_MAX } from './validation.ts';
import { SCHEMAS, withoutRemoved } from './schema-registers.ts';

export interface SchemaLevel {
  require(feature: 'keyFormulas' | 'reminderRules'): Promise<void>;
}

interface UpdateOptions extends Access {
  /** Checks the team's level. Moves and undos omit it, because they only write columns that the team already had. */
  readonly level?: SchemaLevel;
}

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

/** The periods of a folder's calendars. A schema that cannot be read has none. */
export async function readPeriods(engine: KeyEngine, bucket: string): Promise<readonly Period[]> {
  return isSetUp(engine, COLUMNS_BUCKET) ? periodsOf(await unlessRefused(readSchema(engine, bucket))) : [];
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
  options: UpdateOptions = {},
): Promise<TableSchema & { readonly undo: SchemaChange[] }> {
  let undo: SchemaChange[] = [];
  const schema = await updateSchema(engine, bucket, (draft) => void (undo = draft.change(changes)), options);
  return { ...schema, undo };
}

/**
 * Changes a schema in one write, or in none if nothing differs. Changes apply in the order of their calls.
 * @throws ApiError `BAD_REQUEST` if the result exceeds a bound, and `NEEDS_UPDATE` for the format of a later release,
 * for a reminder that release 0.3 would repeat wrongly or strip of its condition, or for a new formula with `KEY`, which
 * release 0.5 cannot evaluate.
 */
export async function updateSchema(
  engine: KeyEngine,
  bucket: string,
  update: (draft: SchemaDraft) => void,
  { level, ...access }: UpdateOptions = {},
): Promise<TableSchema> {
  const change = async (stored: Registers): Promise<Registers> => {
    const draft = new SchemaDraft(stored, engine.clock.wallMs());
    const before = draft.schema;
    update(draft);
    if (!draft.isChanged) return stored;
    const changed = withinBounds(draft, stored);
    if (!hasReminderRules(before.columns) && hasReminderRules(draft.schema.columns))
      await level?.require('reminderRules');
    const known = new Set(formulasOf(before));
    if (formulasOf(draft.schema).some((formula) => !known.has(formula) && callsKey(formula)))
      await level?.require('keyFormulas');
    return changed;
  };
  return tableSchemaOf(await SCHEMAS.update(engine, bucket, change, access));
}

function hasReminderRules(columns: readonly ColumnSpec[]): boolean {
  return columns.some(({ reminder }) => intervalColumn(columns, reminder) ?? conditionColumn(columns, reminder));
}

function formulasOf({ columns, views }: TableSchema): readonly string[] {
  return [
    ...columns.flatMap(({ formula }) => formula ?? []),
    ...views.flatMap(colourRules).flatMap((rule) => ('filter' in rule ? [] : rule.formula)),
  ];
}

function callsKey(formula: string): boolean {
  return tokenize(formula).some(
    ({ kind, text }, at, tokens) => kind === 'word' && text.toUpperCase() === 'KEY' && isSymbol(tokens[at + 1], '('),
  );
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
