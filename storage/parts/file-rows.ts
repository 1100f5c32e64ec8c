/**
 * Decides which part files a batch adds and frees. A file belongs to one key, so only that key's object and hints can
 * refer to it. Those few rows are looked up, and no reference count is kept.
 *
 *     f name       length of the object:4 · owner       one row for each file in use
 *     s removing   name · name · …                      the files that the latest batches freed
 */
import type { KeyRef, MemberId } from '../../p2p/types.ts';
import { fileKey, hintKey, indexKey, objectKey, parseObjectKey, systemKey } from '../base/keyspace.ts';
import { type Database, type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { pointerIn } from '../rows/records.ts';
import { NAME_BYTES, type Pointer } from '../rows/pointer.ts';

const REMOVING_KEY = systemKey('removing');
const LENGTH_BYTES = 4;

/** A key whose files a group may change. */
export interface TouchedPart {
  readonly ref: KeyRef;
  /** Files to decide on besides those that the key's rows referred to. */
  readonly names: string[];
}

export interface References {
  readonly pointers: ReadonlyMap<string, Pointer>;
  /** A row is damaged or lost, and may refer to any file of the key. */
  readonly isUncertain: boolean;
}

export interface FileChanges {
  readonly operations: Operation[];
  /** The change in size for each added or deleted `f` row. */
  readonly sizes: { readonly key: Buffer; readonly bytes: number }[];
  readonly freed: string[];
  /** A damaged row was replaced, so its file is unknown. */
  mayLeaveOrphans: boolean;
}

/** @param targets All members that have hints. */
export function referencesOf(ref: KeyRef, targets: readonly MemberId[], find: FindRow): References {
  const pointers = new Map<string, Pointer>();
  let isUncertain = false;
  const owner = objectKey(ref);
  for (const key of [owner, ...targets.map((target) => hintKey(target, ref.id))]) {
    const row = find(key);
    const pointer = Buffer.isBuffer(row) ? pointerIn(key, row) : undefined;
    if (pointer !== undefined) pointers.set(pointer.name, pointer);
    isUncertain ||= row === 'damaged' || (row === undefined && key === owner && find(indexKey(ref.id)) !== undefined);
  }
  return { pointers, isUncertain };
}

/** @param findAfter Finds a row as the batch leaves it. */
export function fileChanges(
  database: Database,
  touched: readonly TouchedPart[],
  targets: readonly MemberId[],
  findAfter: FindRow,
): FileChanges {
  const changes: FileChanges = { operations: [], sizes: [], freed: [], mayLeaveOrphans: false };
  for (const { ref, names } of touched) {
    const before = referencesOf(ref, targets, (key) => database.find(key));
    const after = referencesOf(ref, targets, findAfter);
    changes.mayLeaveOrphans ||= before.isUncertain && !after.isUncertain;
    for (const name of new Set([...names, ...before.pointers.keys()])) {
      const [key, pointer] = [fileKey(name), after.pointers.get(name)];
      const row = database.find(key);
      if (pointer !== undefined && !Buffer.isBuffer(row)) {
        changes.operations.push(putOperation(key, encodeLength(pointer.length), objectKey(ref)));
        if (row === undefined) changes.sizes.push({ key, bytes: pointer.length });
      } else if (pointer === undefined && !after.isUncertain) {
        changes.freed.push(name);
        changes.operations.push(deleteOperation(key));
        if (Buffer.isBuffer(row)) changes.sizes.push({ key, bytes: -fileLength(row) });
      }
    }
  }
  return changes;
}

export const fileLength = (row: Buffer): number => row.readUInt32BE(0);
export const fileOwner = (row: Buffer): KeyRef | undefined => parseObjectKey(row.subarray(LENGTH_BYTES));

/** The row is never cleared, because removing a file again does no harm. */
export function removingOperation(names: readonly string[]): Operation {
  return putOperation(REMOVING_KEY, Buffer.from(names.join(''), 'hex'));
}

/** The files that may be left if the process died between a commit and their removal. */
export function lastFreed(database: Database): readonly string[] {
  const row = database.get(REMOVING_KEY) ?? Buffer.alloc(0);
  return Array.from({ length: row.length / NAME_BYTES }, (_, at) =>
    row.toString('hex', at * NAME_BYTES, (at + 1) * NAME_BYTES),
  );
}

function encodeLength(length: number): Buffer {
  const bytes = Buffer.alloc(LENGTH_BYTES);
  bytes.writeUInt32BE(length);
  return bytes;
}
