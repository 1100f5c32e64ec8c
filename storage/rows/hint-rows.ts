/** Reads and writes the object of a hint, whole or chunked. */
import type { Mutation } from '../../p2p/ports.ts';
import { type Database, type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { hintKey } from '../base/keyspace.ts';
import { dropChunks, findWhole, joinChunks, lengthOf, CHUNKED_BYTES_MIN, chunkObject } from './chunked-objects.ts';
import { hintManifestOf, hintObject, hintPrefix } from './records.ts';

type HintMutation = Extract<Mutation, { readonly kind: 'hint' }>;

export function mayHintBeChunked({ object }: HintMutation): boolean {
  return object.length >= CHUNKED_BYTES_MIN;
}

export function wholeHint({ target, ref, object }: HintMutation): Operation {
  return putOperation(hintKey(target, ref.id), hintPrefix(ref), object);
}

/**
 * Returns the hinted object of a row found by a walk, rereading the row only if it is chunked. Returns `undefined` if
 * it is damaged or gone.
 */
export function hintIn(database: Database, key: Buffer, payload: Buffer): Uint8Array | undefined {
  if (hintManifestOf(payload) === undefined) return hintObject(payload);
  const found = findWhole(database, key, hintManifestOf);
  return found === undefined || found === 'damaged' ? undefined : (found.joined ?? hintObject(found.row));
}

/** The size of the hinted object in bytes. */
export function hintLength(payload: Buffer): number {
  const manifest = hintManifestOf(payload);
  return manifest === undefined ? hintObject(payload).length : lengthOf(manifest);
}

/** A stored hint, with the size under which it was counted. */
export interface KeptHint {
  readonly bytes: number;
  /** `undefined` if the row is damaged. */
  readonly row: Buffer | undefined;
}

/** @param whole The prepared row, if the hint is too small to be chunked. */
export function hintRows(
  from: HintMutation,
  whole: Operation | undefined,
  kept: KeptHint | undefined,
  find: FindRow,
): readonly Operation[] {
  const key = hintKey(from.target, from.ref.id);
  const manifest = manifestIn(kept);
  const parted = whole === undefined ? chunkObject(key, manifest, from.object, find) : undefined;
  if (parted === undefined) return [whole ?? wholeHint(from), ...dropChunks(key, manifest)];
  return [putOperation(key, hintPrefix(from.ref, true), parted.manifest), ...parted.operations];
}

/**
 * Deletes a hint unless it has been replaced by another object. A damaged hint is deleted too, since it cannot be
 * delivered.
 */
export function dropHint(key: Buffer, kept: KeptHint, object: Uint8Array, find: FindRow): readonly Operation[] {
  const manifest = manifestIn(kept);
  const current = kept.row && (manifest instanceof Uint8Array ? joinChunks(key, manifest, find) : hintObject(kept.row));
  if (current !== undefined && Buffer.compare(current, object) !== 0) return [];
  return [deleteOperation(key), ...dropChunks(key, manifest)];
}

function manifestIn(kept: KeptHint | undefined): Uint8Array | 'damaged' | undefined {
  if (kept === undefined) return undefined;
  return kept.row === undefined ? 'damaged' : hintManifestOf(kept.row);
}
