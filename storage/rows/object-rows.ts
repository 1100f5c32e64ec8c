/** Reads and writes the object of a key, whole or chunked. */
import type { Mutation } from '../../p2p/ports.ts';
import { type Database, type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { isHintKey, type KeyRange, objectKey, parseChunkKey } from '../base/keyspace.ts';
import { dropChunks, findAssembled, CHUNKED_BYTES_MIN, chunkObject, chunkCount } from './chunked-objects.ts';
import {
  payloadHash,
  hintManifestOf,
  payloadManifest,
  payloadObjectBytes,
  objectPrefix,
  withPointer,
} from './records.ts';
import type { Pointer } from './pointer.ts';

const CHUNK_ROWS = 64;

type ObjectMutation = Extract<Mutation, { readonly kind: 'object' }>;

interface FoundObject {
  readonly hash: Uint8Array;
  readonly object: Uint8Array;
}

/** Only large objects with several siblings are chunked. */
export function mayBeChunked({ object, summary }: ObjectMutation): boolean {
  return summary.siblings > 1 && object.length >= CHUNKED_BYTES_MIN;
}

export function inlineObject({ ref, object, summary }: ObjectMutation): Operation {
  return putOperation(objectKey(ref), objectPrefix(summary.hash), object);
}

export function objectPointer({ ref, summary }: ObjectMutation, pointer: Pointer): Operation {
  const key = objectKey(ref);
  return putOperation(key, withPointer(key, objectPrefix(summary.hash), pointer));
}

/**
 * Returns the object of a row found by a walk, rereading the row only if it is chunked. The row must not be a pointer.
 */
export function objectIn(database: Database, key: Buffer, payload: Buffer): FoundObject | undefined {
  const found =
    payloadManifest(payload) === undefined
      ? { row: payload, joined: undefined }
      : findAssembled(database, key, payloadManifest);
  if (found === undefined || found === 'damaged') return undefined;
  return { hash: payloadHash(found.row), object: found.joined ?? payloadObjectBytes(found.row) };
}

/**
 * Returns the operations for a key that has or had siblings.
 * @param inline The prepared row, if the object cannot be chunked.
 */
export function objectRows(from: ObjectMutation, inline: Operation | undefined, find: FindRow): readonly Operation[] {
  const key = objectKey(from.ref);
  const manifest = manifestNow(key, find);
  const chunked = inline === undefined ? chunkObject(key, manifest, from.object, find) : undefined;
  if (chunked === undefined) return [inline ?? inlineObject(from), ...dropChunks(key, manifest)];
  return [putOperation(key, objectPrefix(from.summary.hash, true), chunked.manifest), ...chunked.operations];
}

/** Deletes the object of a key that had siblings, including its chunks. */
export function dropObject(key: Buffer, find: FindRow): readonly Operation[] {
  return [deleteOperation(key), ...dropChunks(key, manifestNow(key, find))];
}

/** Returns deletions for orphaned chunks, whose main row is lost or damaged. */
export async function orphanedChunks(database: Database, range: KeyRange): Promise<readonly Operation[]> {
  const lost: Operation[] = [];
  await database.walk(range, CHUNK_ROWS, (key) => {
    const { owner, part } = parseChunkKey(key);
    const row = database.get(owner);
    const manifest = row && (isHintKey(owner) ? hintManifestOf(row) : payloadManifest(row));
    if (manifest === undefined || part > chunkCount(manifest)) lost.push(deleteOperation(key));
    return true;
  });
  return lost;
}

function manifestNow(key: Buffer, find: FindRow): Uint8Array | 'damaged' | undefined {
  const row = find(key);
  return row === undefined || row === 'damaged' ? row : payloadManifest(row);
}
