/**
 * I4: the siblings are exactly the concurrent writes. A last-writer-wins bucket shows exactly the latest write by
 * (stamp, dot). A bucket that was last-writer-wins for a while shows at least the latest of the concurrent writes.
 */
import { REPLACED_MAX } from '../../../p2p/causality/replaced-writes.ts';
import type { BucketName, KeyRef } from '../../../p2p/types.ts';
import type { History, WriteRecord } from './history.ts';
import { isRepeated } from './history.ts';
import { demand } from './violation.ts';
import type { Shown } from './shown.ts';

export function checkSiblings(history: History, shown: Shown, isLatestOnly: (bucket: BucketName) => boolean): void {
  for (const [keyId, siblings] of shown) {
    const ref = history.keys.get(keyId);
    if (ref === undefined) continue;
    checkConcurrent(history, ref, siblings);
    if (isLatestOnly(ref.bucket)) checkLatest(history, ref, siblings);
  }
}

function checkConcurrent(history: History, ref: KeyRef, siblings: readonly WriteRecord[]): void {
  const effective = history.effective(ref);
  const replaced = new Set(effective.flatMap(({ seen }) => [...seen]));
  for (const write of effective) {
    const isLive = !replaced.has(write.id) && !effective.some((other) => history.mayReplace(other, write));
    demand(
      !isLive || siblings.includes(write) || history.isCollected(write),
      'I4',
      () => `${ref.key} lacks ${write.id}, which was never replaced; its siblings are ${namesOf(siblings)}`,
    );
  }
  for (const write of siblings) {
    const isKnown = !isRepeated(write) || siblings.some((other) => remembers(history, other, write));
    demand(
      !replaced.has(write.id) || !isKnown,
      'I4',
      () => `${ref.key} still has the replaced write ${write.id}; its siblings are ${namesOf(siblings)}`,
    );
  }
  demand(
    new Set(siblings).size === siblings.length,
    'I4',
    () => `${ref.key} shows a write twice: ${namesOf(siblings)}`,
  );
}

/**
 * True if the replacing write can recognize a retry of `write` on another coordinator. It can do so by write id, unless
 * it replaced more writes with ids than it remembers (CV-11).
 */
function remembers(history: History, { seen }: WriteRecord, write: WriteRecord): boolean {
  if (!write.hasId || !seen.has(write.id) || history.wasLatestOnly(write.ref.bucket)) return false;
  return [...seen].filter((id) => history.writes.get(id)?.hasId === true).length <= REPLACED_MAX;
}

function checkLatest(history: History, ref: KeyRef, siblings: readonly WriteRecord[]): void {
  const effective = history.effective(ref);
  const latest = effective.filter((write) => !effective.some((other) => history.wins(other, write)));
  const wanted = latest.filter((write) => !history.isCollected(write));
  if (wanted.length === 0 && siblings.length === 0) return;
  const isLatest =
    siblings.length === 1 && siblings.every((write) => (wanted.length === 0 ? latest : wanted).includes(write));
  demand(isLatest, 'I4', () => `${ref.key} returns ${namesOf(siblings)}, but the latest write is ${namesOf(latest)}`);
}

function namesOf(siblings: readonly WriteRecord[]): string {
  return siblings.map(({ id }) => id).join(' ') || 'nothing';
}
