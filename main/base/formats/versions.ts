/** Helpers for the versions of a key and their causal contexts. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import { MOVED_TYPE } from '../../../p2p/buckets.ts';
import {
  asLastChanged,
  covers,
  only,
  parseDot,
  sharedVector,
  union,
  unionOf,
  withoutMarks,
} from '../../../p2p/index.ts';
import type { CausalContext, Dot, EarlierVersion, KeyState, ReadSibling } from '../../../p2p/index.ts';
import { hasLastChange } from '../../../p2p/write-id.ts';
import type { KeyName } from '../../contract/index.ts';

/** 84 bits. Two hashes and a prefix must fit into an actor's 32 bytes. */
export const HASH_CHARS = 14;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(1));
/** A causal context in JSON, as `contextJsonReplacer` writes it. */
export const storedContext = v.pipe(
  v.object({
    upper: v.array(v.tuple([v.string(), count])),
    except: v.array(v.object({ actor: v.string(), from: count, to: count })),
  }),
  v.transform(({ upper, except }): CausalContext => ({ upper: sharedVector(upper), except })),
);

/** A replacer for `JSON.stringify` that writes causal contexts. */
export function contextJsonReplacer(_: string, value: unknown): unknown {
  return value instanceof Map ? [...value] : value;
}

export function hashOfParts(...parts: readonly (string | Uint8Array | undefined)[]): string {
  const hash = createHash('sha256');
  for (const part of parts) hash.update(`${part?.length ?? -1}:`).update(part ?? '');
  return hash.digest('base64url').slice(0, HASH_CHARS);
}

/** A short name for a key. The move log and the registry of ids store their entries under it. */
export function hashOfKey({ bucket, key }: KeyName): string {
  return hashOfParts(bucket, key);
}

/** A context that replaces exactly these versions. */
export function covering(versions: readonly Pick<ReadSibling, 'past' | 'dot'>[]): CausalContext {
  return unionOf(versions.map((version) => union(version.past, only(dotOf(version.dot)))));
}

/** Has every mark of the key. */
export function contextOf({ siblings, withHidden }: KeyState): CausalContext {
  return withHidden ?? covering(siblings);
}

export function dotOf(name: string): Dot {
  const dot = parseDot(name);
  if (dot === undefined) throw new Error(`"${name}" is not a dot`);
  return dot;
}

export function isLive({ value }: Pick<ReadSibling, 'value'>): boolean {
  return value !== undefined;
}

/** A context with every dot of these versions, and none of their ancestors. */
export function dotsOf(versions: readonly Pick<EarlierVersion, 'dot' | 'attempts'>[]): CausalContext {
  return unionOf(versions.flatMap(({ dot, attempts = [dotOf(dot)] }) => attempts.map(only)));
}

/** Whether the context covers any of the version's dots. A retry or a restore stores one write under several. */
export function isIn(
  context: CausalContext,
  { dot, attempts = [dotOf(dot)] }: Pick<EarlierVersion, 'dot' | 'attempts'>,
): boolean {
  return attempts.some((attempt) => covers(context, attempt));
}

/** The versions that none of the others has replaced. */
export function latestVersions<V extends EarlierVersion>(versions: readonly V[]): readonly V[] {
  return versions.filter((one) => !versions.some((other) => other !== one && isIn(other.past, one)));
}

/** A name for the latest writes in a version's context. Empty if it has seen none. */
export function writesSeenBy({ past }: Pick<ReadSibling, 'past'>): string {
  return [...withoutMarks(past).upper].map(String).toSorted().join();
}

/** Whether `known` covers each actor's latest write in `past`. */
export function hasLatest(known: CausalContext, past: CausalContext): boolean {
  return [...withoutMarks(past).upper].every(([actor, counter]) => covers(known, { actor, counter }));
}

export type Content = Pick<ReadSibling, 'value' | 'contentType' | 'origin'>;

export const DEPARTED: Content = { value: undefined, contentType: MOVED_TYPE };

export const DELETED_CONTENT: Content = { value: undefined, contentType: '' };

export function isDeletion(content: Content): boolean {
  return !isLive(content) && !isDeparture(content);
}

export function isDeparture({ value, contentType }: Content): boolean {
  return value === undefined && contentType === MOVED_TYPE;
}

export function isSame(a: Content, b: Content | undefined): boolean {
  if (a.value === undefined || b?.value === undefined) return false;
  return a.contentType === b.contentType && Buffer.compare(a.value, b.value) === 0;
}

/** A hash of the author and time of a version's last change. Copies and rewritten links keep it. */
export function lastChangeOf(version: ReadSibling): string {
  const { writtenBy, writtenAt } = asLastChanged(version);
  return hashOfParts(writtenBy, `${Math.floor(writtenAt)}`);
}

export function hasMark(context: CausalContext, { upper }: CausalContext): boolean {
  return upper.keys().every((actor) => context.upper.has(actor));
}

/** Whether `copy` carries the author and time of the last change of `source`, as a move's copy does. */
export function isCopiedFrom(copy: ReadSibling, source: ReadSibling): boolean {
  return hasLastChange(copy) && lastChangeOf(copy) === lastChangeOf(source);
}
