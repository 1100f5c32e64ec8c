/**
 * Keeps a table's `nameColumn` equal to its keys. A job plans and saves its edits before it moves a row, so a restart
 * repeats them, and an undo reverts only them.
 */
import * as v from 'valibot';
import { COLUMNS_BUCKET, type ReadSibling } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { isSetUp } from '../../base/engine/internal-buckets.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { ApiError, errorBody, fromDiskError } from '../../contract/api-error.ts';
import type { ColumnSpec, KeyName } from '../../contract/index.ts';
import { eachLimit } from '../../shared/each-limit.ts';
import { columnTypeOf } from '../../shared/fields/column-types.ts';
import { withField } from '../../shared/fields/record.ts';
import { plainFileName, withoutSuffix, withSlashes } from '../../shared/meaning/rows.ts';
import { t } from '../../shared/messages/errors.ts';
import { isImportedColumn, nameColumn } from '../../shared/table/name-column.ts';
import { isNameOfRow, repeatsNames, rowFieldValue, type TableRow, toTableRow } from '../../shared/table/rows.ts';
import { readSchema } from '../columns/schemas.ts';
import { keepTitle, rewriteLinks } from '../moves/index.ts';
import { RowReader } from '../queries/row-reader.ts';
import type { RowCache } from '../records/row-cache.ts';

/** `from` and `to` are the field's JSON. */
export const NAME_EDIT = v.object({ field: v.string(), from: v.string(), to: v.string() });
export type NameEdit = v.InferOutput<typeof NAME_EDIT>;

export interface NamePorts {
  readonly engine: Engine;
  readonly ports: Keys;
  readonly rows?: RowCache | undefined;
}

interface Move {
  readonly from: KeyName;
  readonly to?: KeyName;
}

interface RowRename {
  /** The row's present key. */
  readonly key: string;
  readonly formerName: string;
  readonly name: string;
}

/** Adds `nameEdit` to the moves that rename a row of an imported table. The caller holds no key in the key order. */
export async function withNameEdits<T extends Move>(
  ports: NamePorts,
  moves: readonly T[],
): Promise<readonly (T & { readonly nameEdit?: NameEdit })[]> {
  const tables = new Map<string, RowRename[]>();
  for (const { from, to } of moves) {
    if (to?.bucket !== from.bucket || plainFileName(from.key) === plainFileName(to.key)) continue;
    if (!tables.has(from.bucket)) tables.set(from.bucket, []);
    tables.get(from.bucket)?.push({ key: from.key, formerName: from.key, name: to.key });
  }
  const edits = new Map<string, ReadonlyMap<string, NameEdit>>();
  for (const [bucket, renames] of tables) edits.set(bucket, await planEdits(ports, bucket, renames));
  return moves.map((move) => {
    const nameEdit = edits.get(move.from.bucket)?.get(move.from.key);
    return nameEdit === undefined ? move : { ...move, nameEdit };
  });
}

/** The move that reverts this one. */
export function reversed({ from, to, nameEdit }: Required<Move> & { readonly nameEdit?: NameEdit }) {
  const edit = nameEdit && { field: nameEdit.field, from: nameEdit.to, to: nameEdit.from };
  return { from: to, to: from, ...(edit && { nameEdit: edit }) };
}

/**
 * Changes each version whose field still has the former name. Can be repeated. The caller holds the key in the key order.
 * @returns The error to report if the field keeps the former name. The row's move stands.
 */
export async function applyNameEdit(
  ports: Keys,
  name: KeyName,
  edit: NameEdit | undefined,
): Promise<ApiError | undefined> {
  if (edit === undefined) return undefined;
  try {
    await writeEdit(ports, name, edit);
    return undefined;
  } catch (thrown) {
    const { code } = errorBody(fromDiskError(thrown));
    return new ApiError(code, t.phrase('formerNameKept', { field: edit.field }));
  }
}

/** Like `keepTitle`, and replaces the other title in the row's name column. */
export async function keepRowName(namePorts: NamePorts, name: KeyName): Promise<void> {
  const { ports } = namePorts;
  const { bucket, key } = name;
  await keepTitle(ports, name, async (other) => {
    const edit = (await planEdits(namePorts, bucket, [{ key, formerName: other.key, name: key }])).get(key);
    if (edit !== undefined) await ports.inTurn(name, () => writeEdit(ports, name, edit));
  });
}

async function writeEdit(ports: Keys, name: KeyName, { field, from, to }: NameEdit): Promise<void> {
  const { siblings, context } = await ports.read(name);
  for (const sibling of siblings) {
    const row = rowOf(name.key, sibling);
    if (row?.text === undefined || row.fields.get(field)?.written !== from) continue;
    const value = Buffer.from(withField(row.text, field, to));
    if (siblings.length === 1) await ports.write({ ...name, value, contentType: sibling.contentType, context });
    // As after a link rewrite, the conflict stays, and each version keeps its author.
    else await rewriteLinks(ports, { name, siblings }, sibling, { value, field });
  }
}

/** Returns the edits by the rows' present keys. */
async function planEdits(
  namePorts: NamePorts,
  bucket: string,
  renames: readonly RowRename[],
): Promise<ReadonlyMap<string, NameEdit>> {
  const { engine, ports } = namePorts;
  const edits = new Map<string, NameEdit>();
  if (!isSetUp(engine, COLUMNS_BUCKET)) return edits;
  // A device that lacks the schema shows no declared column, so its rename need not wait for other devices.
  const { columns = [] } = (await unlessRefused(readSchema(engine, bucket, { trustsMiss: true }))) ?? {};
  if (nameColumn(columns, () => true) === undefined) return edits;
  const versions = new Map<string, readonly TableRow[]>();
  await eachLimit(renames, UNSIZED_KEYS, async ({ key, formerName }) => {
    // The move itself reports a key that cannot be read.
    const { siblings = [] } = (await unlessRefused(ports.read({ bucket, key }))) ?? {};
    const rows = siblings.flatMap((sibling) => rowOf(formerName, sibling) ?? []);
    if (rows.length > 0) versions.set(key, rows);
  });
  if (versions.size === 0) return edits;
  const column = await findNameColumn(namePorts, bucket, columns, versions);
  if (column === undefined) return edits;
  const { field } = column;
  for (const { key, name } of renames) {
    const row = versions.get(key)?.find((one) => isNameOfRow(one.key, rowFieldValue(one, field), column));
    const from = row?.fields.get(field)?.written;
    const to = row && nameJson(name, rowFieldValue(row, field), column);
    if (from !== undefined && to !== undefined && from !== to) edits.set(key, { field, from, to });
  }
  return edits;
}

/**
 * Judges every readable row, as the window does.
 * @param renamed The versions of the rows to rename, under their former names. One version with that name is enough.
 */
async function findNameColumn(
  { engine, ports, rows: cache }: NamePorts,
  bucket: string,
  columns: readonly ColumnSpec[],
  renamed: ReadonlyMap<string, readonly TableRow[]>,
): Promise<ColumnSpec | undefined> {
  const candidates = new Set(columns.filter(isImportedColumn));
  const filled = new Set<ColumnSpec>();
  const differs = (versions: readonly TableRow[], column: ColumnSpec): boolean =>
    versions.length > 0 && !versions.some((row) => repeatsNames([row], column.field, column));
  const observe = (versions: readonly TableRow[]): void => {
    for (const column of candidates)
      if (differs(versions, column)) candidates.delete(column);
      else if (versions.some((row) => rowFieldValue(row, column.field) !== undefined)) filled.add(column);
  };
  for (const versions of renamed.values()) observe(versions);
  const reader = new RowReader(engine, cache, String);
  for await (const records of reader.scan(bucket))
    for (const { key, row } of records) {
      if (candidates.size === 0) return undefined;
      if (row === undefined || renamed.has(key)) continue;
      if (![...candidates].some((column) => differs([row], column))) observe([row]);
      else {
        // Another job may have moved this row, and not yet have edited it.
        const text = await ports.inTurn({ bucket, key }, () => reader.one({ bucket, key }));
        observe(rowsOf(key, text));
      }
    }
  return nameColumn(columns, (column) => candidates.has(column) && filled.has(column));
}

function rowsOf(key: string, text: string | undefined): readonly TableRow[] {
  const row = text === undefined ? undefined : toTableRow({ key, text, context: '', siblings: 1 });
  return row === undefined ? [] : [row];
}

function rowOf(key: string, version: ReadSibling): TableRow | undefined {
  return rowsOf(key, jsonOf(version))[0];
}

/** Returns `undefined` if the column holds data that the name cannot stand for, such as a date. */
function nameJson(key: string, before: unknown, spec: ColumnSpec): string | undefined {
  const name = withSlashes(withoutSuffix(key));
  const isNumber = typeof before === 'number' && Number.isFinite(Number(name)) && String(Number(name)) === name;
  const value = isNumber ? Number(name) : name;
  return spec.kind === 'number' || columnTypeOf(spec).fits(value) ? JSON.stringify(value) : undefined;
}
