/**
 * One field of one record, changed as somebody saw it. What others changed in the record meanwhile
 * stays. If they changed this very field, both versions are kept, and wait to be merged: the write
 * then covers only what was seen.
 */
import type { KeyName, Params, ReadResult, WriteResult } from '../../../main/contract/index.ts';
import { withField } from './cell-edit.ts';
import { rowOf, type TableRow } from './rows.ts';

export interface FieldChange {
  /** The record as it was seen. */
  readonly seen: TableRow;
  readonly column: string;
  /** JSON; `undefined`: without the field. */
  readonly written: string | undefined;
  /** By hand, for this cell: it is saved also beside what somebody else wrote there meanwhile. */
  readonly isTyped?: boolean;
  /** What stands in the editor of the cell and is no value yet: nothing of it is saved. */
  readonly typed?: string;
}

/** A field, from a value to another; `undefined`: without the field. */
export interface FieldSwap {
  readonly column: string;
  /** JSON: one of these has to stand there. */
  readonly from: readonly (string | undefined)[];
  readonly to: string | undefined;
}

/** A record as it was saved, and the columns that were changed in it. */
export interface Saved {
  readonly row: TableRow;
  readonly columns: readonly string[];
}

export interface FieldPorts {
  readonly read: (name: KeyName) => Promise<ReadResult>;
  readonly put: (params: Params<'put'>) => Promise<WriteResult>;
}

const JSON_TYPE = 'application/json';

/** The record as it is now, and how to write it. */
interface Now {
  /** `undefined`: it is deleted, in conflict, or no record any more. */
  readonly row: TableRow | undefined;
  readonly contentType: string;
}

/**
 * @param earlier The record as the same person's write before this one left it, if it was seen before that was done.
 */
export async function saveField(
  ports: FieldPorts,
  bucket: string,
  { seen, column, written }: FieldChange,
  earlier?: TableRow,
): Promise<Saved> {
  const now = await readNow(ports, bucket, seen.key);
  const before = writtenIn(seen, column);
  // The earlier write may have joined what others wrote in this very field, which nobody here has seen.
  const known = earlier !== undefined && writtenIn(earlier, column) === before ? earlier : seen;
  const isFree = now.row !== undefined && writtenIn(now.row, column) === before;
  const base = now.row ?? known;
  return write(ports, bucket, {
    base,
    fields: [{ column, to: written }],
    contentType: now.contentType,
    context: isFree ? base.context : known.context,
  });
}

/**
 * Fields of one record in one write, as a record keeps a number of earlier versions. Leaves a field in which
 * something else stands by now. @returns `undefined` where that is so in all of them.
 */
export async function swapFields(
  ports: FieldPorts,
  bucket: string,
  key: string,
  swaps: readonly FieldSwap[],
): Promise<Saved | undefined> {
  const { row, contentType } = await readNow(ports, bucket, key);
  if (row === undefined) return undefined;
  const fields = swaps.filter(({ column, from, to }) => [...from, to].includes(writtenIn(row, column)));
  return fields.length === 0
    ? undefined
    : write(ports, bucket, { base: row, fields, contentType, context: row.context });
}

/** The record with other fields, and all else as it is. @param fields By name, as JSON; `undefined`: without the field. */
export function withFields(row: TableRow, fields: ReadonlyMap<string, string | undefined>): TableRow {
  let now: TableRow | undefined = row;
  for (const [name, written] of fields) {
    if (now === undefined || writtenIn(now, name) === written) continue;
    now = rowOf({
      key: row.key,
      text: withField(now.text ?? '{}', now, name, written),
      context: row.context,
      siblings: 1,
    });
  }
  return now ?? row;
}

async function readNow({ read }: FieldPorts, bucket: string, key: string): Promise<Now> {
  const { siblings, context } = await read({ bucket, key });
  const [only, ...others] = siblings;
  const text = only?.encoding === 'utf8' ? only.value : null;
  const row = others.length === 0 && text !== null ? rowOf({ key, text, context, siblings: 1 }) : undefined;
  return { row, contentType: only?.contentType || JSON_TYPE };
}

interface Write {
  readonly base: TableRow;
  readonly fields: readonly Pick<FieldSwap, 'column' | 'to'>[];
  readonly contentType: string;
  readonly context: string;
}

async function write(
  { put }: FieldPorts,
  bucket: string,
  { base, fields, contentType, context }: Write,
): Promise<Saved> {
  const { key } = base;
  const columns = fields.map(({ column }) => column);
  const changed = fields.filter(({ column, to }) => writtenIn(base, column) !== to);
  if (changed.length === 0) return { row: base, columns };
  const value = changed.reduce((text, { column, to }) => withField(text, base, column, to), base.text ?? '{}');
  const result = await put({ bucket, key, value, encoding: 'utf8', contentType, context });
  return { row: rowOf({ key, text: value, context: result.context, siblings: result.siblings }) ?? base, columns };
}

/** What stands in a field, as JSON. */
export function writtenIn({ fields }: TableRow, column: string): string | undefined {
  return fields.get(column)?.written;
}
