/**
 * Forwards the changes of columns and views that a device made without knowing that their bucket had moved. The move
 * clears the registers that it has carried, so every register that has a value afterwards is such a change.
 */
import type { ColumnSpec, KeyName } from '../../contract/index.ts';
import { type BucketChanges, coveringFields, followingMoves, removedBy } from './carry.ts';
import { fieldsAt, storedFields } from './contents.ts';
import { parseRegisters, pathKey, type Register, type Registers } from '../../base/formats/registers.ts';
import { carriedSchemaOf, hasKind, tableSchemaOf } from './schema-draft.ts';
import { changeSchema, listSchemas, updateSchema } from './schemas.ts';
import { CARRIED_COLUMN, SCHEMAS } from './schema-registers.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';

interface BucketMove {
  /** The target has no columns of its own. */
  readonly isRename: boolean;
  /** The source has no keys. */
  readonly isVacated: boolean;
  /** The mover's wall time in ms. */
  readonly at: number;
}

const QUORUM = { withQuorum: true };

export async function forwardColumns(engine: KeyEngine, from: string, to: string, move: BucketMove): Promise<void> {
  const { registers: source } = await SCHEMAS.read(engine, from, QUORUM);
  const late = valuesIn(source);
  const covered = await storedFields(engine, to, move.isRename ? [] : coveringFields(tableSchemaOf(source)));
  const isWanted = ({ path, stamp }: Register, target: Registers): boolean => {
    const [list, id = '', part] = path;
    if (list === 'column' && covered.has(id)) return false;
    const present = target.get(pathKey(path));
    if (present !== undefined && present.stamp > Math.max(stamp, move.at)) return false;
    if (!isDeclared(target, path)) return isDeclared(source, path);
    if (part === 'choice' || part === 'colour') return present === undefined;
    return move.isRename && (part === 'property' || part === 'renamed') && stamp > 0;
  };
  if (late.length > 0) {
    await updateSchema(
      engine,
      to,
      (draft) => draft.adopt(late.filter((one) => isWanted(one, draft.registers)).flatMap(withRemoval)),
      QUORUM,
    );
    const fields = tableSchemaOf(source).columns.map(({ field }) => field);
    await updateSchema(engine, from, (draft) => draft.clear(late, fields), QUORUM);
  }
  for (const { bucket, schema } of move.isVacated ? await listSchemas(engine) : []) {
    const changes = followingMoves(schema.columns, new Map([[from, to]]));
    if (changes.length > 0) await changeSchema(engine, bucket, changes);
  }
}

/** Adds to a late rename of a choice the removal of the old name, which looks like a cleared register in the source. */
function withRemoval(register: Register): Register[] {
  const [list = '', field = '', part, name = ''] = register.path;
  return part === 'renamed'
    ? [register, { ...register, path: [list, field, 'choice', name], value: null }]
    : [register];
}

/**
 * Declares the columns that a move has taken from a bucket, for its records that stayed or went elsewhere.
 * @param records The present keys of those records.
 */
export async function reclaimColumns(engine: KeyEngine, from: string, records: readonly KeyName[]): Promise<void> {
  const taken = await readTakenColumns(engine, from);
  for (const [bucket, names] of Map.groupBy(taken.length === 0 ? [] : records, (name) => name.bucket)) {
    const keys = names.map(({ key }) => key);
    const used = await fieldsAt(engine, bucket, keys);
    await updateSchema(engine, bucket, (draft) => {
      for (const { field, ...set } of taken)
        if (used.has(field) && isVacant(draft.registers, field)) draft.change([{ column: field, set }]);
    });
  }
}

/** The columns that `reclaimColumns` can declare again. */
export async function readTakenColumns(engine: KeyEngine, bucket: string): Promise<readonly ColumnSpec[]> {
  const { registers } = await SCHEMAS.read(engine, bucket);
  const carried = carriedSchemaOf(registers);
  const covering = coveringFields(carried);
  return carried.columns.filter(({ field }) => isVacant(registers, field) && !covering.includes(field));
}

/** Whether a column has no definition, and no user has removed it. */
function isVacant(registers: Registers, field: string): boolean {
  const declared = registers.get(pathKey(['column', field]));
  if (declared?.value === true) return !hasKind(registers, field);
  return declared === undefined || declared.stamp === registers.get(pathKey([CARRIED_COLUMN, field]))?.stamp;
}

/**
 * Clears the registers of a bucket whose columns and views have all been carried away.
 * @param steps The steps that carried them.
 */
export async function clearCarried(engine: KeyEngine, bucket: string, steps: readonly BucketChanges[]): Promise<void> {
  const fields = steps.flatMap((step) => (step.bucket === bucket ? removedBy(step.changes) : []));
  await updateSchema(engine, bucket, (draft) => {
    if (draft.schema.columns.length + draft.schema.views.length === 0) draft.clear(valuesIn(draft.registers), fields);
  });
}

function valuesIn(registers: Registers): readonly Register[] {
  return [...registers.values()].filter(({ path, value }) => value !== null && path[0] !== CARRIED_COLUMN);
}

/** Whether a stored schema has a column or a view. */
export function declaresAnything(value: Uint8Array | undefined): boolean {
  const registers = parseRegisters(new TextDecoder().decode(value));
  return typeof registers === 'object' && registers.values().some(({ path }) => isDeclared(registers, path));
}

function isDeclared(registers: Registers, path: Register['path']): boolean {
  return registers.get(pathKey(path.slice(0, 2)))?.value === true;
}
