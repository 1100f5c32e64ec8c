/**
 * I9: members merge non-conflicting edits, whichever of them auto-merge and even if several do so at once. At the end,
 * each text has one version that contains every edit.
 */
import { distinctWrites } from '../../../p2p/causality/replaced-writes.ts';
import type { KeyRef } from '../../../p2p/types.ts';
import { decoded } from './decoded.ts';
import { isRepeated, type History, type WriteRecord } from './history.ts';
import { editOf, isPaper, MANY_VERSIONS, textWith } from '../clients/papers.ts';
import type { Simulator } from '../world/simulator.ts';
import { demand } from './violation.ts';
import type { Shown } from './shown.ts';
import { writeKind } from '../../../p2p/write-id.ts';

/** Finds a text that some member still shows in several versions. Retries of merged writes are stored but not shown. */
export function findUnmerged(sim: Simulator, history: History): string | undefined {
  for (const ref of papersIn(history)) {
    for (const { name, disk } of sim.running()) {
      const bytes = disk.objects.get(ref.id)?.bytes;
      const versions = bytes === undefined ? 0 : distinctWrites(decoded(bytes).siblings).length;
      if (versions > 1)
        return `${name} has ${versions} unmerged siblings of ${ref.key}, although their edits do not conflict`;
    }
  }
  return undefined;
}

export function checkMerged(history: History, shown: Shown): void {
  for (const ref of papersIn(history)) {
    const writes = history.effective(ref);
    // Skip a text if none of its writes, including the first, reached a disk.
    if (writes.length === 0) continue;
    const edits = writes.map(({ id }) => id).filter((id) => writeKind({ writeId: id }) !== 'merge' && editOf(id) > 0);
    const texts = (shown.get(ref.id) ?? []).map(({ value }) => value);
    demand(
      texts.length === 1 && texts[0] === textWith(edits),
      'I9',
      () => `${ref.key} has the edits ${edits.join(' ')}, but reads as ${texts.join(' | ')}`,
    );
  }
}

/**
 * Returns the texts that must merge automatically. Excludes texts with a write that was stored twice: a later edit may
 * have seen only one of the two attempts, which requires a manual merge.
 */
function papersIn(history: History): readonly KeyRef[] {
  const isKept = ({ bucket }: KeyRef): boolean =>
    history.settings.get(bucket)?.every(({ historyVersions }) => historyVersions >= MANY_VERSIONS) === true;
  const isOnce = (ref: KeyRef): boolean =>
    history.writesOf(ref).every(({ id, dots }) => dots.size < 2 || writeKind({ writeId: id }) === 'merge');
  return [...history.keys.values()].filter((ref) => isPaper(ref) && isKept(ref) && isOnce(ref));
}

/**
 * Checks that a merge uses the latest common ancestor. With an older base, a revert looks like no change and is undone.
 * @param siblings For each sibling, the writes that its writer had seen.
 */
export function checkBase(history: History, siblings: readonly ReadonlySet<string>[], base: WriteRecord): void {
  const known = new Set([base.id, ...base.seen]);
  const once = new Set<string>();
  for (const id of siblings.flatMap((seen) => [...seen])) {
    demand(
      !once.has(id) || known.has(id) || isMadeTwice(history, id),
      'I9',
      () => `a merge of ${base.ref.key} uses the base ${base.id}, but two siblings had seen ${id}`,
    );
    once.add(id);
  }
}

/**
 * True if the write was stored twice. It is then not a common ancestor, because two writers may each have seen a
 * different attempt.
 */
function isMadeTwice(history: History, id: string): boolean {
  const write = history.writes.get(id);
  return write !== undefined && isRepeated(write);
}
