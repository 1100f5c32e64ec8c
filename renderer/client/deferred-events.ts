/** Holds back the events of saves while the window is paused, so that hidden screens fetch nothing. */
import type { ApiEvent } from '../../main/contract/index.ts';
import { afterPause, isPaused } from '../ui/pause.ts';

/** A later event of the same type and key supersedes each of these. Conflicts pass, because the title counts them. */
const DEFERRED: ReadonlySet<ApiEvent['type']> = new Set([
  'put',
  'delete',
  'copies',
  'activity',
  'comments',
  'due',
  'inbox',
  'local',
  'mirrors',
]);
/** Bounds the memory and the work of catching up. */
const HELD_MAX = 1_000;

/** Wraps `deliver`. Events keep their order: one that cannot wait releases those before it. */
export function deferWhilePaused(deliver: (event: ApiEvent) => void): (event: ApiEvent) => void {
  const held = new Map<string, ApiEvent>();
  const release = (): void => {
    for (const [id, event] of held) {
      held.delete(id);
      deliver(event);
    }
  };
  return (event) => {
    // Typing needs no order among the saves, so it releases none.
    if (event.type === 'typing') return deliver(event);
    if (!isPaused() || !DEFERRED.has(event.type) || held.size >= HELD_MAX) {
      release();
      return deliver(event);
    }
    const id = 'key' in event ? JSON.stringify([event.type, event.bucket, event.key]) : event.type;
    held.delete(id);
    held.set(id, event);
    afterPause(release);
  };
}
