/**
 * Forwards the changes of columns and views that a device made without knowing that their bucket had moved. The move
 * clears the registers that it has carried, so every register that has a value afterwards is such a change.
 */
import { COLUMNS_BUCKET } from '../../../p2p/index.ts';
import { coveringFields } from './carry.ts';
import { storedFields } from './contents.ts';
import { readRegisters } from './register-keys.ts';
import { decode, pathKey, type Register, type Registers } from './registers.ts';
import { schemaOf } from './schema-draft.ts';
import { changeSchema, listSchemas, type SchemaEngine, updateSchema } from './schemas.ts';

interface BucketMove {
  /** The target has no columns of its own. */
  readonly isRename: boolean;
  /** The source has no keys. */
  readonly isVacated: boolean;
  /** The mover's wall time in ms. */
  readonly at: number;
}

const QUORUM = { withQuorum: true };

export async function forwardColumns(engine: SchemaEngine, from: string, to: string, move: BucketMove): Promise<void> {
  const { registers: source } = await readRegisters(engine, { bucket: COLUMNS_BUCKET, key: from }, QUORUM);
  const late = [...source.values()].filter(({ value }) => value !== null);
  const covered = await storedFields(engine, to, move.isRename ? [] : coveringFields(schemaOf(source)));
  const isWanted = ({ path, stamp }: Register, target: Registers): boolean => {
    const [list, id = '', part] = path;
    if (list === 'column' && covered.has(id)) return false;
    const present = target.get(pathKey(path));
    if (present !== undefined && present.stamp > Math.max(stamp, move.at)) return false;
    if (!isDeclared(target, path)) return isDeclared(source, path);
    if (part === 'choice') return present === undefined;
    return move.isRename && part === 'property' && stamp > 0;
  };
  if (late.length > 0) {
    await updateSchema(
      engine,
      to,
      (draft) => draft.adopt(late.filter((one) => isWanted(one, draft.registers))),
      QUORUM,
    );
    await updateSchema(engine, from, (draft) => draft.clear(late), QUORUM);
  }
  for (const { bucket, schema } of move.isVacated ? await listSchemas(engine) : []) {
    const changes = schema.columns.flatMap(({ field, folder }) =>
      folder === from ? { column: field, set: { folder: to } } : [],
    );
    if (changes.length > 0) await changeSchema(engine, bucket, changes);
  }
}

/** Clears the registers of a bucket whose columns and views have all been carried away. */
export async function clearCarried(engine: SchemaEngine, bucket: string): Promise<void> {
  await updateSchema(engine, bucket, (draft) => {
    if (draft.schema.columns.length + draft.schema.views.length === 0) draft.clear([...draft.registers.values()]);
  });
}

/** Whether a stored schema has a column or a view. */
export function declaresAnything(value: Uint8Array | undefined): boolean {
  const registers = decode(new TextDecoder().decode(value));
  return typeof registers === 'object' && [...registers.values()].some(({ path }) => isDeclared(registers, path));
}

function isDeclared(registers: Registers, path: Register['path']): boolean {
  return registers.get(pathKey(path.slice(0, 2)))?.value === true;
}
