/**
 * I1: every acknowledged write is visible, or was replaced by a write that had seen it. In a bucket that is or was
 * last-writer-wins, any later write may replace it too. A deletion may be missing if its tombstone was collected.
 */
import type { History } from './history.ts';
import { isGone } from './history.ts';
import { demand } from './violation.ts';
import type { Shown } from './shown.ts';
import { showsWrite } from './shown.ts';

export function checkAcknowledged(history: History, shown: Shown): void {
  for (const ref of history.keys.values()) {
    const effective = history.effective(ref);
    const replaced = new Set(effective.flatMap(({ seen }) => [...seen]));
    for (const write of history.writesOf(ref)) {
      if (!write.isAcknowledged || isGone(write) || showsWrite(shown, write) || history.isCollected(write)) continue;
      const isReplaced = replaced.has(write.id) || effective.some((other) => history.mayReplace(other, write));
      demand(isReplaced, 'I1', () => `the acknowledged write ${write.id} of ${ref.key} is lost`);
    }
  }
}
