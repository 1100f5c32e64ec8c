/**
 * Adds marks to puts in buckets that merge automatically: a deletion mark to each deletion, and a birth to each
 * creation. Only deletions, puts over them and puts without a context may need a read. Edits pass through unchanged.
 */
import { randomUUID } from 'node:crypto';
import { contextOfToken, covers, EMPTY_CONTEXT, isInternalBucket, MOVES_BUCKET } from '../../../../p2p/index.ts';
import { union, VACATED, withoutMarks } from '../../../../p2p/index.ts';
import type { CausalContext, HistoryOutcome, KeyCommand, Outcome, ReadSibling } from '../../../../p2p/index.ts';
import { writeKind } from '../../../../p2p/write-id.ts';
import { unlessRefused, unlessUnreachable } from '../../../base/engine/outcomes.ts';
import { isSetUp, setUp } from '../../../base/engine/internal-buckets.ts';
import { type Keys, mergesAutomatically, openKeys } from '../../../base/engine/keys.ts';
import type { EngineStep, KeyEngine } from '../../../base/engine/steps.ts';
import { hashOfCanonical, hasSameValue } from '../../../base/formats/values.ts';
import { ApiError } from '../../../contract/api-error.ts';
import { alignedDeleted } from './counted.ts';
import type { Lineage } from './lineage.ts';
import {
  contextOf,
  dotOf,
  hasMark,
  isDeparture,
  isLive,
  latestVersions,
  writesSeenBy,
} from '../../../base/formats/versions.ts';
import { arrivalsIn, closingMarks, deletionMark, hasOpenDeletion, isBirth, isVacated } from './marks.ts';
import {
  birthMarks,
  knownLineage,
  marksToDelete,
  marksToKeep,
  marksToRestore,
  marksToRevive,
  resolveRecordOrigin,
} from './origin.ts';
import { splitVersions } from '../lookup/trail.ts';

type Put = Extract<KeyCommand, { readonly kind: 'put' }>;

/** Each birth and deletion adds about 60 bytes to the key's context. Beyond this, a creation continues the last record. */
const BIRTHS_MAX = 4_096;

export const markOrigins: EngineStep = (put, next) => {
  if (put.kind !== 'put') return next.execute(put);
  const { bucket, key, context = '', past = EMPTY_CONTEXT } = put;
  if (bucket === MOVES_BUCKET && !isSetUp(next, bucket)) return beginLog(next, put);
  if (!mergesAutomatically(next, bucket) || isInternalBucket(bucket)) return next.execute(put);
  const seen = context === '' ? past : union(past, contextOfToken(bucket, key, context));
  const isBlind = withoutMarks(seen).upper.size === 0 && arrivalsIn(seen).length === 0;
  if (isBlind) return isLive(put) ? marked(next, put, seen, blindMarks) : next.execute(put);
  if (!isLive(put)) return marked(next, put, seen, deletionMarks);
  return hasOpenDeletion(seen) ? marked(next, put, seen, marksOverDeletion) : next.execute(put);
};

async function marked(next: KeyEngine, put: Put, seen: CausalContext, marksOf: typeof deletionMarks): Promise<Outcome> {
  // A slow owner may have the only copy of the version that identifies an undeleted record.
  const reads = isUndelete(put) ? 'first-reply' : 'prompt';
  const keys = openKeys(next, { reads, timeoutMs: put.timeoutMs, batched: put.batch });
  // If reads are refused, the write's own outcome tells the caller why.
  const marks = await marksOf(keys, put, seen).catch((error: unknown) => {
    if (error instanceof ApiError) return EMPTY_CONTEXT;
    throw error;
  });
  return next.execute({ ...put, past: union(put.past ?? EMPTY_CONTEXT, marks) });
}

async function beginLog(engine: KeyEngine, put: Put): Promise<Outcome> {
  // If the engine refuses the settings, the put's outcome gives the reason.
  await unlessRefused(setUp(engine, MOVES_BUCKET));
  return engine.execute(put);
}

async function deletionMarks(keys: Keys, put: Put, seen: CausalContext): Promise<CausalContext> {
  return isDeparture(put) ? deletionMark(seen, VACATED) : marksToDelete(await knownLineage(keys, put, seen), seen);
}

/** Marks for a put without a context. Beside a value it gets no birth, so merging the two continues the old record. */
async function blindMarks(keys: Keys, put: Put): Promise<CausalContext> {
  const read = await keys.read({ bucket: put.bucket, key: put.key });
  const birth = birthMarks(put, put.writeId ?? randomUUID());
  const context = contextOf(read);
  if (hasMark(context, birth)) return birth;
  if (read.siblings.some(isLive)) return attemptOf(put, read.siblings)?.past ?? EMPTY_CONTEXT;
  if (hasOpenDeletion(context) && !isVacated(context)) {
    const lineage = await knownLineage(keys, put, context);
    const restoring = await restoringMarks(
      keys,
      put,
      { lineage, seen: context },
      (await readHistoryOrEmpty(keys, put)).versions,
    );
    if (restoring !== undefined) return union(context, restoring);
  }
  return hasRoom(context) ? birth : EMPTY_CONTEXT;
}

async function marksOverDeletion(keys: Keys, put: Put, seen: CausalContext): Promise<CausalContext> {
  const { siblings, versions } = await readHistoryOrEmpty(keys, put);
  const isSeen = ({ dot }: ReadSibling): boolean => covers(seen, dotOf(dot));
  const attempt = attemptOf(
    put,
    [...siblings, ...versions].filter((one) => !isSeen(one)),
  );
  // A retry must return the same marks as the first attempt.
  if (attempt !== undefined) return attempt.past;
  const lineage = await knownLineage(keys, put, seen);
  const deletions = siblings.filter((one) => !isLive(one) && !isDeparture(one) && isSeen(one));
  // The writer may have seen a value that conflicted with the deletion, and that has since been replaced.
  const wasBeside = ({ dot }: ReadSibling): boolean =>
    deletions.length > 0 &&
    !deletions.some(({ past }) => covers(past, dotOf(dot))) &&
    siblings.some((one) => !isSeen(one) && covers(one.past, dotOf(dot)));
  const merged = [...siblings.filter(isLive), ...versions.filter(wasBeside)].filter(isSeen);
  if (merged.length > 0)
    return marksToKeep(
      lineage,
      seen,
      merged.flatMap(({ past }) => lineage.arrivalsOf(past)),
    );
  const restoring = await restoringMarks(keys, put, { lineage, seen }, versions.filter(isSeen));
  if (restoring !== undefined || !hasRoom(seen)) return restoring ?? closingMarks(seen);
  // Equal creations over one deletion are one record. At a vacated key they are unrelated, as at a new key.
  const seed = isVacated(seen) ? (put.writeId ?? randomUUID()) : hashOfCanonical(put);
  return union(marksToKeep(lineage, seen, []), birthMarks(put, seed + writesSeenBy({ past: seen })));
}

/** The marks that revive a deleted record. `undefined` unless the put is an undelete or repeats the deleted bytes. */
async function restoringMarks(
  keys: Keys,
  put: Put,
  { lineage, seen }: { readonly lineage: Lineage; readonly seen: CausalContext },
  versions: readonly ReadSibling[],
): Promise<CausalContext | undefined> {
  const { own, others } = splitVersions(lineage, seen, versions);
  const isSame = (version: ReadSibling): boolean => hasSameValue(version, put);
  if (isUndelete(put)) {
    const other = own.some(isSame) ? undefined : others.find(isSame);
    const origin = other && (await resolveRecordOrigin(keys, put, other));
    return origin === undefined
      ? marksToRevive(lineage, seen, own, isSame)
      : marksToRestore(keys, put, seen, origin, put.writeId);
  }
  const last = latestVersions(own);
  const sums = await alignedDeleted(keys, put, { siblings: [], versions: last });
  return [...last, ...sums].some(isSame) ? marksToRevive(lineage, seen, own, isSame) : undefined;
}

/** Returns an empty history if the key is unreachable. A write over a deletion then creates a new record. */
async function readHistoryOrEmpty(
  keys: Keys,
  { bucket, key }: Put,
): Promise<Pick<HistoryOutcome, 'siblings' | 'versions'>> {
  return (await unlessUnreachable(keys.history({ bucket, key }))) ?? { siblings: [], versions: [] };
}

function isUndelete(put: Put): put is Put & { readonly writeId: string } {
  return put.writeId !== undefined && writeKind(put) === 'revive';
}

function attemptOf(put: Put, versions: readonly ReadSibling[]): ReadSibling | undefined {
  return versions.find((one) => one.writeId === put.writeId && hasSameValue(one, put));
}

function hasRoom(context: CausalContext): boolean {
  return arrivalsIn(context).filter(isBirth).length < BIRTHS_MAX;
}
