/**
 * Clears emptied text from the files of the store and the search index, which keep deleted rows until they are
 * rewritten. Collecting tombstones purges the store too, but waits for every member.
 */
import type { Store } from '../../../p2p/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Progress, WorkQueue } from '../../base/runtime/work-queue.ts';
import type { ReceivedMarkers } from './received-markers.ts';

interface PurgesInit {
  readonly received: Pick<ReceivedMarkers, 'unpurged' | 'markPurged' | 'onAdd' | 'sweep'>;
  readonly store: Pick<Store, 'purge'>;
  readonly search: { purge(): Promise<void> };
}

/** One purge serves all emptyings within this time. It also leaves the start of the member undisturbed. */
const DELAY_MS = 5 * 60_000;
const RETRY_MS_MAX = 3_600_000;
/** The least delay, as a multiple of the previous purge's duration. */
const RESTS = 20;

export function purgeEmptiedText(scope: Scope, { received, store, search }: PurgesInit): void {
  /** Markers that were purged while a key lacked its deletion. They need another purge once it has arrived. */
  const partlyPurged = new Set<string>();
  let restsUntilMs = 0;
  const run = async (): Promise<Progress> => {
    const beganMs = scope.clock.nowMs();
    if (beganMs < restsUntilMs) return { retryMs: restsUntilMs - beganMs };
    const ids = [...received.unpurged];
    const swept: string[] = [];
    for (const id of ids) if ((await received.sweep(id)) === 'done') swept.push(id);
    if (swept.length > 0 || ids.some((id) => !partlyPurged.has(id))) {
      try {
        // The store goes first, because it refuses if the disk is nearly full.
        await store.purge();
        await search.purge();
      } finally {
        restsUntilMs = scope.clock.nowMs() + RESTS * (scope.clock.nowMs() - beganMs);
      }
      for (const id of ids) partlyPurged.add(id);
      for (const id of swept) {
        await received.markPurged(id);
        partlyPurged.delete(id);
      }
    }
    return swept.length === ids.length ? 'done' : 'retry';
  };
  const purges = new WorkQueue(scope, {
    run,
    delayMs: DELAY_MS,
    backoff: { firstMs: DELAY_MS, maxMs: RETRY_MS_MAX },
    failure: 'Emptied text could not be cleared from the disk; it is tried again.',
    isDetached: true,
  });
  received.onAdd = () => purges.add();
  if (received.unpurged.size > 0) purges.add();
}
