/** Connects `Reminders` to a running member. */
import { COLUMNS_BUCKET, type Store } from '../../../p2p/index.ts';
import { listReachableSchemas } from '../columns/schemas.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { movedTo, type MovingKeys } from '../moves/index.ts';
import type { People } from '../people/people.ts';
import type { Search } from '../search/search.ts';
import { Reminders, type RemindersInit } from './reminders.ts';
import { SEARCH_BUCKET } from '../../base/formats/internal-buckets.ts';

export interface ReminderParts extends Pick<RemindersInit, 'indexQueries' | 'newFollower'> {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly search: Pick<Search, 'linkIndex'>;
  readonly moves: MovingKeys;
  readonly people: People;
}

export function startReminders(
  scope: Scope,
  { engine, indexQueries, newFollower, store, search, moves, people }: ReminderParts,
): Reminders {
  return new Reminders(scope, {
    engine,
    store,
    people,
    indexQueries,
    newFollower,
    index: () => search.linkIndex(),
    listSchemas: () => listReachableSchemas(engine),
    onSchemaChange(handler) {
      const stops = [COLUMNS_BUCKET, SEARCH_BUCKET].map((bucket) => engine.onKeyChange(bucket, handler));
      return () => stops.forEach((stop) => stop());
    },
    // If the move cannot be read, the reminder is shown again rather than not at all.
    movedTo: ({ bucket, key }) =>
      moves
        .read({ bucket, key })
        .then((read) => movedTo(moves, { bucket, key }, read))
        .catch(() => undefined),
    onError: (error) => scope.log('warn', 'The reminders that were shown could not be saved.', { err: error }),
  });
}
