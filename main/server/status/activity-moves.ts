/** Adds the new key to the activity log's moves. A notice does not name it, so it is read later, in the background. */
import type { KeyMove } from '../../contract/index.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { ActivityLog, MovedEntry } from './activity.ts';

/** The log entry of a move may arrive after its deletion. */
const RETRY_MS = 5_000;
const TRIES_MAX = 6;

type FindMove = (entry: MovedEntry) => Promise<KeyMove | undefined>;

/** Returns a function to call after the log has changed. */
export function lookUpMoves(scope: Scope, activity: ActivityLog, find: FindMove): () => void {
  /** The failed lookups of each entry that lacks its new key. */
  let failures = new Map<number, number>();
  let lookup: PromiseWithResolvers<KeyMove | undefined> | undefined;
  const queue = new WorkQueue<MovedEntry>(scope, {
    idOf: ({ id }) => String(id),
    failure: 'The new key of a move could not be logged.',
    async run(entry) {
      const tries = (failures.get(entry.id) ?? TRIES_MAX) + 1;
      if (tries > TRIES_MAX) return 'done';
      const { promise, resolve } = (lookup = Promise.withResolvers());
      find(entry).then(resolve, () => resolve(undefined));
      const move = await promise;
      if (move === undefined) failures.set(entry.id, tries);
      else activity.setMove(entry.id, move);
      return move === undefined ? { retryMs: RETRY_MS } : 'done';
    },
  });
  // A read may wait for offline devices, and must not delay the shutdown.
  scope.onStop(() => lookup?.resolve(undefined));
  return () => {
    const entries = activity.movesWithoutTarget();
    for (const entry of entries) if (!failures.has(entry.id)) queue.add(entry);
    failures = new Map(entries.map(({ id }) => [id, failures.get(id) ?? 0]));
  };
}
