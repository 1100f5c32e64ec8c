/** The content of a stored object for readers of this device's own disk, such as its search. */
import { latestOnly, liveSiblings } from '../causality/key-object.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { KeyObject } from '../causality/sibling.ts';
import type { KeyRef } from '../types.ts';
import { decodeStored } from './object-summary.ts';

export interface StoredValue {
  readonly value: Uint8Array;
  readonly contentType: string;
  /** Wall ms of the writer. */
  readonly writtenAt: number;
}

export interface StoredKey {
  /** As the store's Merkle leaves have it. */
  readonly hash: Uint8Array;
  readonly values: readonly StoredValue[];
}

/** @param showsLatest The bucket shows the latest write alone. @returns nothing for a deleted key, and for bytes that are no object. */
export function storedValues(bytes: Uint8Array, showsLatest: boolean): readonly StoredValue[] {
  const object = decodeStored(bytes);
  return object === undefined ? [] : valuesOf(object, showsLatest);
}

/** The same with the hash of the key's siblings. @returns `undefined` for bytes that are no object. */
export function storedKey(ref: KeyRef, bytes: Uint8Array, showsLatest: boolean): StoredKey | undefined {
  const object = decodeStored(bytes);
  return object && { hash: clockHash(ref, object), values: valuesOf(object, showsLatest) };
}

function valuesOf(object: KeyObject, showsLatest: boolean): readonly StoredValue[] {
  return liveSiblings(showsLatest ? latestOnly(object) : object).flatMap(({ value, contentType, writtenAt }) =>
    value === undefined ? [] : [{ value, contentType, writtenAt }],
  );
}
