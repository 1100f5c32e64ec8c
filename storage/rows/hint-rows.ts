/** Reads and writes the object of a hint, whole, chunked or as a pointer. */
import type { Mutation } from '../../p2p/ports.ts';
import { type FindRow, type Operation, deleteOperation, putOperation } from '../level/database.ts';
import { hintKey } from '../base/keyspace.ts';
import { dropChunks, joinChunks, lengthOf, CHUNKED_BYTES_MIN, chunkObject } from './chunked-objects.ts';
import { hintManifestOf, hintObject, hintPrefix, pointerIn, withPointer } from './records.ts';
import { type Pointer, pointsTo } from './pointer.ts';

type HintMutation = Extract<Mutation, { readonly kind: 'hint' }>;

export function mayHintBeChunked({ object }: HintMutation): boolean {
  return object.length >= CHUNKED_BYTES_MIN;
}

export function inlineHint({ target, ref, object }: HintMutation): Operation {
  return putOperation(hintKey(target, ref.id), hintPrefix(ref), object);
}

export function hintPointer({ target, ref }: HintMutation, pointer: Pointer): Operation {
  const key = hintKey(target, ref.id);
  return putOperation(key, withPointer(key, hintPrefix(ref), pointer));
}

/** The size of the hinted object in bytes. */
export function hintLength(key: Buffer, payload: Buffer): number {
  const manifest = hintManifestOf(payload);
  return manifest === undefined ? (pointerIn(key, payload) ?? hintObject(payload)).length : lengthOf(manifest);
}

/** A stored hint, with the size under which it was counted. */
export interface KeptHint {
  readonly bytes: number;
  /** `undefined` if the row is damaged. */
  readonly row: Buffer | undefined;
}

/** @param inline The prepared row, if the hint is too small to be chunked or has a part file. */
export function hintRows(
  from: HintMutation,
  inline: Operation | undefined,
  kept: KeptHint | undefined,
  find: FindRow,
): readonly Operation[] {
  const key = hintKey(from.target, from.ref.id);
  const manifest = manifestIn(kept);
  const chunked = inline === undefined ? chunkObject(key, manifest, from.object, find) : undefined;
  if (chunked === undefined) return [inline ?? inlineHint(from), ...dropChunks(key, manifest)];
  return [putOperation(key, hintPrefix(from.ref, true), chunked.manifest), ...chunked.operations];
}

/**
 * Deletes a hint unless it has been replaced by another object. A damaged hint is deleted too, since it cannot be
 * delivered.
 */
export function dropHint(
  key: Buffer,
  kept: KeptHint,
  object: Uint8Array,
  { find, isDamaged }: { readonly find: FindRow; readonly isDamaged: (pointer: Pointer) => boolean },
): readonly Operation[] {
  const pointer = kept.row && pointerIn(key, kept.row);
  if (pointer !== undefined) return isDamaged(pointer) || pointsTo(pointer, object) ? [deleteOperation(key)] : [];
  const manifest = manifestIn(kept);
  const current = kept.row && (manifest instanceof Uint8Array ? joinChunks(key, manifest, find) : hintObject(kept.row));
  if (current !== undefined && Buffer.compare(current, object) !== 0) return [];
  return [deleteOperation(key), ...dropChunks(key, manifest)];
}

function manifestIn(kept: KeptHint | undefined): Uint8Array | 'damaged' | undefined {
  if (kept === undefined) return undefined;
  return kept.row === undefined ? 'damaged' : hintManifestOf(kept.row);
}
