/** Adds the new key to the activity log's moves. A notice does not name it, so it is read later, in the background. */
import type { KeyMove } from '../../contract/index.ts';
import { hashOfKey } from '../../base/formats/versions.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { ActivityLog, MovedEntry } from './activity.ts';

/** A read may fail, and a device that does not store a move's log is not told of its arrival. */
const RETRY_MS = 5_000;
const TRIES_MAX = 6;

type FindMove = (entry: MovedEntry) => Promise<KeyMove | undefined>;

interface MoveLookups {
  readonly activityChanged: () => void;
  /** Repeats the lookups that need this key of the move log, which may arrive long after the deletion. */
  readonly moveLogChanged: (log: string) => void;
}

export function lookUpMoves(scope: Scope, activity: ActivityLog, find: FindMove): MoveLookups {
  /** The entries that lack their new key, by id. */
  let pending = new Map<number, { readonly entry: MovedEntry; readonly log: string; tries: number }>();
  let lookup: PromiseWithResolvers<KeyMove | undefined> | undefined;
  const queue = new WorkQueue<MovedEntry>(scope, {
    idOf: ({ id }) => String(id),
    failure: 'The new key of a move could not be logged.',
    async run(entry) {
      const state = pending.get(entry.id);
      if (state === undefined || state.tries >= TRIES_MAX) return 'done';
      state.tries += 1;
      const { promise, resolve } = (lookup = Promise.withResolvers());
      find(entry).then(resolve, () => resolve(undefined));
      const move = await promise;
      if (move === undefined) return { retryMs: RETRY_MS };
      activity.setMove(entry.id, move);
      return 'done';
    },
  });
  // A read may wait for offline devices, and must not delay the shutdown.
  scope.onStop(() => lookup?.resolve(undefined));
  return {
    activityChanged() {
      const entries = activity.movesWithoutTarget();
      for (const entry of entries) if (!pending.has(entry.id)) queue.add(entry);
      pending = new Map(
        entries.map((entry) => [entry.id, pending.get(entry.id) ?? { entry, log: hashOfKey(entry), tries: 0 }]),
      );
    },
    moveLogChanged(log) {
      for (const one of pending.values()) {
        if (one.log !== log) continue;
        one.tries = 0;
        queue.add(one.entry);
      }
    },
  };
}
