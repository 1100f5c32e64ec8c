/**
 * Plans the import of one key from a backup. A backup is an old state in a file that may have been edited, so it is
 * never merged like a replica's state. Instead, each missing sibling is rewritten under a fresh dot. For each sibling
 * in the backup:
 *
 *     dot unknown here             → written; replaces what the backup had seen, except the
 *                                    backup's other siblings, which remain siblings
 *     dot known, value present     → present
 *     dot known, different bytes   → the file was edited: written as a sibling, replacing nothing
 *     dot known, value gone        → superseded by a later write
 *
 *     backup  context {x:3}    siblings x2, x3       now  context {x:2, y:1}  siblings y1
 *     x2: known, gone → superseded                   x3: unknown → written as z1, seen {x:2}
 *     afterwards  context {x:2, y:1, z:1} and x3 covered: a second import finds nothing to do
 *
 * The result equals that of a merge, and fresh dots ensure that no dot identifies two values (I4). In a
 * last-writer-wins bucket, a sibling is written only if it is later than all others. A sibling edited in the file still
 * has its original timestamp, so it is counted separately and skipped.
 *
 * Invariants: the backup's context covers its siblings; no planned write replaces another; planning again after the
 * import yields no writes.
 */
import { sha256 } from '@noble/hashes/sha2.js';
import { toBase64url } from '../bytes/base64url.ts';
import { bytesEqual } from '../bytes/bytes.ts';
import type { Dot } from '../types.ts';
import type { CausalContext } from '../causality/causal-context.ts';
import { covers, difference, EMPTY_CONTEXT, only, unionOf } from '../causality/causal-context.ts';
import { sameDot } from '../causality/dot.ts';
import { encodeSibling } from '../causality/object-codec.ts';
import type { KeyObject, StoredSibling } from '../causality/sibling.ts';
import { isLater, stampOf } from '../causality/stamp.ts';

export interface PlannedWrite {
  /** The sibling from the backup. It gets a fresh dot when it is written. */
  readonly sibling: StoredSibling;
  readonly replaces: CausalContext;
  /** The original dot, which the write adds to the key's context. `undefined` if the context already covers it. */
  readonly origin: Dot | undefined;
}

export interface ImportPlan {
  readonly present: number;
  readonly superseded: number;
  /** Last-writer-wins only: siblings skipped because their value was edited in the file but their stamp is no later. */
  readonly changed: number;
  readonly writes: readonly PlannedWrite[];
}

const WRITE_ID_HASH_BYTES = 16;

export function planImport(now: KeyObject, backup: KeyObject, isLww: boolean): ImportPlan {
  const writes: PlannedWrite[] = [];
  let present = 0;
  let superseded = 0;
  let changed = 0;
  for (const sibling of backup.siblings) {
    const verdict = isLww ? judgeByTime(now, backup, sibling) : judge(now, sibling);
    if (verdict === 'present') present += 1;
    else if (verdict === 'superseded') superseded += 1;
    else if (verdict === 'outdated') changed += 1;
    else writes.push(verdict === 'lacking' ? asWritten(now, backup, sibling) : asChanged(sibling));
  }
  return { present, superseded, changed, writes };
}

type Verdict = 'present' | 'superseded' | 'lacking' | 'changed' | 'outdated';

function judge(now: KeyObject, sibling: StoredSibling): Verdict {
  if (!covers(now.context, sibling.dot)) return 'lacking';
  if (now.siblings.some((other) => isSameValue(other, sibling))) return 'present';
  return now.siblings.some((other) => isSameWrite(other, sibling)) ? 'changed' : 'superseded';
}

function judgeByTime(now: KeyObject, backup: KeyObject, sibling: StoredSibling): Verdict {
  if (now.siblings.some((other) => isSameValue(other, sibling) && stampOf(other) >= stampOf(sibling))) return 'present';
  if (now.siblings.some((other) => stampOf(other) >= stampOf(sibling))) {
    return now.siblings.some((other) => isSameWrite(other, sibling) && !isSameValue(other, sibling))
      ? 'outdated'
      : 'superseded';
  }
  if (backup.siblings.some((other) => isLater(other, sibling))) return 'superseded';
  return judge(now, sibling);
}

function asWritten(now: KeyObject, backup: KeyObject, sibling: StoredSibling): PlannedWrite {
  const others = unionOf(backup.siblings.filter(({ dot }) => !sameDot(dot, sibling.dot)).map(({ dot }) => only(dot)));
  const renamed = { ...sibling, writeId: writeIdOf(now, backup, sibling) };
  return { sibling: renamed, replaces: difference(backup.context, others), origin: sibling.dot };
}

function asChanged(sibling: StoredSibling): PlannedWrite {
  return {
    sibling: { ...sibling, seen: EMPTY_CONTEXT, writeId: hashOf(sibling) },
    replaces: EMPTY_CONTEXT,
    origin: undefined,
  };
}

/** Picks a write id that no different value uses, because equal ids mark retries of the same write. */
function writeIdOf(now: KeyObject, backup: KeyObject, sibling: StoredSibling): string {
  const { writeId } = sibling;
  const sameIdSiblings = [...now.siblings, ...backup.siblings].filter((other) => other.writeId === writeId);
  return writeId !== '' && sameIdSiblings.every((other) => isSameValue(other, sibling)) ? writeId : hashOf(sibling);
}

function hashOf(sibling: StoredSibling): string {
  return toBase64url(sha256(encodeSibling(sibling)).subarray(0, WRITE_ID_HASH_BYTES));
}

/** Matches by dot, or by write id, since an import assigns a new dot. */
function isSameWrite(a: StoredSibling, b: StoredSibling): boolean {
  return sameDot(a.dot, b.dot) || (a.writeId !== '' && a.writeId === b.writeId);
}

function isSameValue(a: StoredSibling, b: StoredSibling): boolean {
  if (a.value === undefined || b.value === undefined) return a.value === b.value;
  return a.contentType === b.contentType && bytesEqual(a.value, b.value);
}
