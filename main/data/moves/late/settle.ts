/** The step that the merge scheduler runs before it merges a conflict. */
import { difference, MOVES_BUCKET, union, type ReadOutcome, type ReadSibling } from '../../../../p2p/index.ts';
import { isByMember, writeKind, writeTraits } from '../../../../p2p/write-id.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { aligned, alignedRead, isSameRecord, needsAligning } from '../../../base/formats/aligning.ts';
import type { KeyName } from '../../../contract/index.ts';
import { counted, marksFor } from '../record/counted.ts';
import { isOneNote, needsFollowing, type Followed } from './follow.ts';
import { loadLineage } from '../record/lineage.ts';
import { covering, hashOfParts, isLive, isSame } from '../../../base/formats/versions.ts';
import { arrivalsIn, hasCarried, isBirth } from '../record/marks.ts';
import { mergedOf, tracedRounds } from './merge-base.ts';
import { followAndSeparate } from '../moving/move-key.ts';
import { resolveLog } from './rivals.ts';
import { keyId } from '../../../shared/same-key.ts';
import { SAME, whyUnproven } from '../proofs/proof.ts';
import { replaceVersions } from '../proofs/replace.ts';

/** The most siblings for which bases are *traced*: searched for in the histories of all keys, once per pair. */
const TRACED_MAX = 5;

/** Returns `undefined` at once if neither a move nor a movement of a count is involved. */
export function settleMoves(keys: Keys, name: KeyName, read: ReadOutcome): Promise<Followed> | undefined {
  const isInvolved = needsFollowing(read) || needsAligning(read) || areEqualCopies(read) || needsTracing(read);
  if (name.bucket !== MOVES_BUCKET && !isInvolved) return undefined;
  // After a failed proof, the conflict waits for a person or for another sibling.
  const { failedProofs } = keys.engine;
  const conflict = hashOfParts(keyId(name), ...read.siblings.map(({ dot }) => dot).toSorted());
  if (failedProofs?.has(conflict) === true) return Promise.resolve({ state: 'several-notes', read });
  return settle(keys, name, read).catch((error: unknown) => {
    if (whyUnproven(error) === 'pending') return { state: 'waiting', read };
    failedProofs?.add(conflict);
    return { state: 'several-notes', read };
  });
}

async function settle(keys: Keys, name: KeyName, first: ReadOutcome): Promise<Followed> {
  if (name.bucket === MOVES_BUCKET)
    return { state: (await resolveLog(keys, name.key, first)) ? 'several-notes' : 'waiting', read: first };
  const followed = await followAndSeparate(keys, name, first);
  const added = needsAddingUp(followed) ? await addUp(keys, name, followed) : followed;
  // The base at this key may predate the record's arrival, and is then not an ancestor of its siblings.
  const read = added.state === 'one-note' ? added.read : withoutBases(added.read);
  if (added.state === 'waiting' || !needsTracing(read)) return added;
  if (added.state === 'several-notes' && !isOneNote(await loadLineage(keys, name, read), read)) return added;
  const all = await Promise.all(followed.read.siblings.map((one) => counted(keys, name, one)));
  const rounds = await tracedRounds(
    keys,
    all.map((one) => ({ ...aligned(one, all), name })),
  );
  return rounds === undefined ? added : { ...added, state: 'one-note', read: { ...read, rounds } };
}

function withoutBases({ rounds: _, isBaseOld: __, ...read }: ReadOutcome): ReadOutcome {
  return { ...read, base: undefined };
}

/** Whether the values' base may be at another key, or they may conflict only because links were rewritten. */
function needsTracing({ siblings, base, isBaseOld, rounds }: ReadOutcome): boolean {
  const [a, b] = siblings;
  if (a === undefined || b === undefined || siblings.length > TRACED_MAX || !siblings.every(isLive)) return false;
  // The store cannot prove a base that a member wrote: its context has gaps, and two members may have written it.
  const isUnproven = base ? isBaseOld === true && isByMember(base) : !arrivalsIn(a.past).every(isBirth);
  if (!isUnproven && !siblings.some((one) => hasCarried(one.past) || writeKind(one) === 'relink')) return false;
  if (siblings.some((one) => siblings.some((other) => carriesMore(one, other) && carriesMore(other, one)))) return true;
  if (siblings.length > 2) return rounds === undefined && (base === undefined || isBaseOld === true);
  return base === undefined || isBaseOld === true || mergedOf(a, b, base, true) === undefined;
}

/** Whether `one` has a late edit that `other` lacks. */
function carriesMore(one: ReadSibling, other: ReadSibling): boolean {
  return hasCarried(difference(one.past, other.past));
}

function needsAddingUp({ state, read }: Followed): boolean {
  const hasBase = state === 'one-note' && read.base !== undefined && read.isBaseOld !== true;
  return state !== 'waiting' && (needsAligning(read) || (!hasBase && areEqualCopies(read)));
}

/**
 * Whether moves wrote every sibling, with the same content. The copies of rival moves differ until their links are
 * rewritten, and a rewrite that is concurrent with their join leaves them without a common ancestor.
 */
function areEqualCopies({ siblings }: ReadOutcome): boolean {
  return siblings.length > 1 && siblings.every((one) => writeTraits(one).isMoveCopy && isSame(one, siblings[0]));
}

/** Aligns the siblings, and writes their sum if only movements differ. A sum needs no base and offers no undo. */
async function addUp(keys: Keys, name: KeyName, followed: Followed): Promise<Followed> {
  const { read, siblings, sum } = await alignedRead(followed.read, counted.bind(undefined, keys, name));
  const [first] = siblings;
  if (first === undefined || !siblings.every((one) => isSameRecord(one, first)))
    return { state: 'several-notes', read };
  const covered = covering(read.siblings);
  const marks = await marksFor(keys, name, covered, first);
  if (sum === undefined) return { state: followed.state, read, marks };
  const id = read.siblings.map(({ dot }) => dot).toSorted();
  await replaceVersions(
    keys,
    { name, siblings: followed.read.siblings },
    sum.version,
    { id, past: union(covered, marks) },
    SAME,
  );
  return { state: 'one-note', read: { ...read, siblings: [sum.version] } };
}
