/** The values that a read of a stored object returns, for direct readers of the local store such as search. */
import { latestOnly, shownValues } from '../causality/key-object.ts';
import { asLastChanged } from '../product/last-change.ts';
import { clockHash } from '../causality/object-codec.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import type { KeyRef } from '../types.ts';
import { decodeStored } from './object-summary.ts';

export interface StoredValue {
  readonly value: Uint8Array;
  readonly contentType: string;
  readonly writtenBy: string;
  /** The wall time of the last real change, in ms. */
  readonly writtenAt: number;
}

export interface StoredKey {
  /** The clock hash, as used in the store's Merkle leaves. */
  readonly hash: Uint8Array;
  readonly values: readonly StoredValue[];
  /** The wall time of the latest write among `values`, which may be a move or an import. 0 if there is none. */
  readonly storedAt: number;
}

/**
 * @param showsLatest Whether the bucket is last-writer-wins.
 * @returns No values for a deleted key or undecodable bytes.
 */
export function storedValues(bytes: Uint8Array, showsLatest: boolean): readonly StoredValue[] {
  const object = decodeStored(bytes);
  return object === undefined ? [] : valuesOf(shownIn(object, showsLatest));
}

/** Like `storedValues`, plus the key's clock hash. Returns `undefined` for undecodable bytes. */
export function storedKey(ref: KeyRef, bytes: Uint8Array, showsLatest: boolean): StoredKey | undefined {
  const object = decodeStored(bytes);
  if (object === undefined) return undefined;
  const shown = shownIn(object, showsLatest);
  const storedAt = Math.max(0, ...shown.map(({ writtenAt }) => writtenAt));
  return { hash: clockHash(ref, object), values: valuesOf(shown), storedAt };
}

function shownIn(object: KeyObject, showsLatest: boolean): readonly StoredSibling[] {
  return shownValues(showsLatest ? latestOnly(object) : object);
}

function valuesOf(shown: readonly StoredSibling[]): readonly StoredValue[] {
  return shown
    .map(asLastChanged)
    .flatMap(({ value, contentType, writtenBy, writtenAt }) =>
      value === undefined ? [] : [{ value, contentType, writtenBy, writtenAt }],
    );
}
