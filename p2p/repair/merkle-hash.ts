/**
 * A partition's Merkle tree (Dynamo, 2007, section 4.7). It has a fixed set of leaves, each the XOR of its keys' clock
 * hashes, so a write updates one leaf without a scan. The root is the hash of the leaves. The roots of the partitions
 * that two members share are hashed into groups and one top; `leaf-range.ts` subdivides large leaves.
 *
 *     top ── groups ── roots ── root = hash of 64 leaves ── leaf = h(key 1) ⊕ h(key 2) ⊕ …
 *
 * XOR is commutative and its own inverse, which makes updates incremental and lets the leaves of several buckets be
 * combined. An empty tree's root is all zeros.
 */
import { shortHash } from '../bytes/short-hash.ts';
import { batchesOf } from '../kernel/batches.ts';
import { LEAF_BYTES, LEAVES_PER_PARTITION } from '../ports.ts';

/**
 * Near √1024, the root of the usual partition count, so that sending all group hashes costs as much as sending one
 * group's roots.
 */
export const GROUPS_MAX = 32;
export const EMPTY_ROOT = new Uint8Array(LEAF_BYTES);

/** @param leaves LEAVES_PER_PARTITION × LEAF_BYTES. */
export function rootOf(leaves: Uint8Array): Uint8Array {
  if (leaves.every((byte) => byte === 0)) return EMPTY_ROOT;
  return shortHash(leaves, LEAF_BYTES);
}

/** The indexes of the leaves that differ. */
export function differingLeaves(a: Uint8Array, b: Uint8Array): readonly number[] {
  const differing: number[] = [];
  for (let leaf = 0; leaf < LEAVES_PER_PARTITION; leaf += 1) {
    if (!sameLeaf(a, b, leaf * LEAF_BYTES)) differing.push(leaf);
  }
  return differing;
}

function sameLeaf(a: Uint8Array, b: Uint8Array, offset: number): boolean {
  for (let index = offset; index < offset + LEAF_BYTES; index += 1) if (a[index] !== b[index]) return false;
  return true;
}

/** Combines the leaves of several buckets by XOR. */
export function sumLeaves(buckets: readonly Uint8Array[]): Uint8Array {
  const sum = new Uint8Array(LEAVES_PER_PARTITION * LEAF_BYTES);
  for (const leaves of buckets)
    for (let index = 0; index < sum.length; index += 1) sum[index] = (sum[index] ?? 0) ^ (leaves[index] ?? 0);
  return sum;
}

/** Hashes a sequence of hashes. The result is zero if all of them are. */
export function hashOfAll(hashes: readonly Uint8Array[]): Uint8Array {
  if (hashes.every(isEmptyRoot)) return EMPTY_ROOT;
  const joined = new Uint8Array(hashes.length * LEAF_BYTES);
  for (const [index, hash] of hashes.entries()) joined.set(hash, index * LEAF_BYTES);
  return shortHash(joined, LEAF_BYTES);
}

export function isEmptyRoot(root: Uint8Array): boolean {
  return root.every((byte) => byte === 0);
}

/** Whether no key lies under one hash of a list: a partition's leaves, or the parts of a range. */
export function isEmptyAt(hashes: Uint8Array, index: number): boolean {
  return isEmptyRoot(hashes.subarray(index * LEAF_BYTES, (index + 1) * LEAF_BYTES));
}

/**
 * Cuts the partitions that two members share into at most GROUPS_MAX runs of equal length, so that
 * roots travel only for the runs that differ.
 */
export function splitPartitionRuns<T>(items: readonly T[]): readonly (readonly T[])[] {
  return batchesOf(items, Math.max(1, Math.ceil(items.length / GROUPS_MAX)));
}
