/** Compares files with the versions of a key. */
import * as v from 'valibot';
import { contextOfToken, covers, difference, EMPTY_CONTEXT, union, withoutMarks } from '../../../p2p/index.ts';
import type { CausalContext, ReadOutcome, ReadSibling } from '../../../p2p/index.ts';
import { type Keys, mergesAutomatically } from '../../base/engine/keys.ts';
import { alignedRead, needsAligning } from '../../base/formats/aligning.ts';
import type { KeyName } from '../../contract/index.ts';
import { hashOfBytes, hashOfChunks } from '../../base/formats/content-hash.ts';
import { decodeManifest } from '../../base/formats/manifest.ts';
import { hasMovements } from '../../base/formats/movements.ts';
import {
  contextJsonReplacer,
  contextOf,
  covering,
  dotOf,
  isDeparture,
  isLive,
  storedContext,
} from '../../base/formats/versions.ts';
import { counted, marksFor } from '../../data/moves/index.ts';
import type { Entry, Origin } from './ledger.ts';
import type { Disk } from './ports.ts';

export type Version = ReadSibling & { readonly value: Uint8Array };

export function isVersion(sibling: ReadSibling): sibling is Version {
  return isLive(sibling);
}

export function pastOf({ past }: Pick<Origin, 'past'>): CausalContext {
  return past === undefined ? EMPTY_CONTEXT : v.parse(storedContext, JSON.parse(past));
}

export function encodePast(past: CausalContext): string {
  return JSON.stringify(past, contextJsonReplacer);
}

/** The writes that a save of the file replaces. */
export function contextReplacedBySave(bucket: string, entry: Entry): CausalContext {
  return union(contextOfToken(bucket, entry.key, entry.context), pastOf(entry));
}

/** Whether the read lacks a write that the file has seen. Such a read must not change the file. */
export function isBehind(bucket: string, entry: Entry, read: ReadOutcome): boolean {
  const known = union(contextOfToken(bucket, entry.key, read.context), contextOf(read));
  return difference(withoutMarks(contextReplacedBySave(bucket, entry)), known).upper.size > 0;
}

/** Whether the version includes an addition to a count that the file has not shown. */
export function hasUnseenAddition(bucket: string, entry: Entry, { past }: Version): boolean {
  return entry.base !== '' && hasMovements(difference(past, contextReplacedBySave(bucket, entry)));
}

/** Whether a save of the file replaces the version. */
export function hasShown(bucket: string, entry: Entry, { dot }: ReadSibling): boolean {
  return covers(contextReplacedBySave(bucket, entry), dotOf(dot));
}

/** Applies all additions to each sibling and marks them in its past, so that any sibling can resolve the conflict. */
export async function withAllAdditions(keys: Keys, name: KeyName, read: ReadOutcome): Promise<ReadOutcome> {
  if (!needsAligning(read) || !mergesAutomatically(keys, name.bucket)) return read;
  const aligned = await alignedRead(read, counted.bind(undefined, keys, name));
  const siblings = aligned.siblings.map(async ({ version, ...record }) =>
    isVersion(version)
      ? { ...version, past: union(version.past, await marksFor(keys, name, version.past, record)) }
      : version,
  );
  return { ...aligned.read, siblings: await Promise.all(siblings) };
}

/**
 * The origin of a file that shows `shown`, which are siblings with equal content. A save of the file also replaces the
 * deletions beside them. It does not replace the deletion of a move, because the save must follow that move.
 */
export function mirrorFileOriginOf(read: ReadOutcome, shown: readonly Version[]): Omit<Origin, 'hash'> {
  const base = hashOfBytes(shown[0]?.value ?? new Uint8Array());
  const replaced = [...shown, ...read.siblings.filter((one) => !isLive(one) && !isDeparture(one))];
  return replaced.length === read.siblings.length
    ? { base, context: read.context, past: undefined }
    : { base, context: '', past: encodePast(covering(replaced)) };
}

/** The size and type of a version's content. */
export function contentSizeAndType({ value, contentType }: Version): {
  readonly size: number;
  readonly contentType: string;
} {
  const facts = decodeManifest(value, contentType) ?? { size: value.length, contentType };
  return { size: facts.size, contentType: facts.contentType };
}

/** Whether the file has the version's content. A large file is compared by the hashes of its parts, without a fetch. */
export async function fileMatchesVersion(
  disk: Disk,
  { path, size, hash }: Pick<Entry, 'path' | 'size' | 'hash'>,
  { value, contentType }: Version,
): Promise<boolean> {
  const manifest = decodeManifest(value, contentType);
  if (manifest === undefined) return value.length === size && hashOfBytes(value) === hash;
  if (manifest.size !== size) return false;
  for (const part of manifest.parts) {
    const found = await hashOfChunks(disk.read(path, { start: part.offset, end: part.offset + part.size }));
    if (found !== part.hash.toString('base64url')) return false;
  }
  return true;
}
