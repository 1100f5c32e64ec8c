/**
 * Finds the keys where a deletion has met a move. Two tombstones are no conflict, so the merge scheduler neither hears
 * of such a key nor finds it in a scan. A row therefore remembers the key until the deletion has followed or lost.
 */
import * as v from 'valibot';
import { contextOfToken, type Store } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { turnOf } from '../../base/engine/turns.ts';
import { savedRows } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { followMoves } from './follow.ts';
import { departuresIn, logOf } from './marks.ts';
import { isFollowedIn, type MovePorts } from './move-log.ts';

export interface LateDeletionsInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly moves: MovePorts;
  readonly self: string;
}

/** The key's owners take turns, so that usually only the first one writes. */
const TURN_MS = 2_000;
const FAILURE = 'A deletion could not follow a move.';
const schema = v.object({ bucket: v.string(), key: v.string() });

export async function followLateDeletions(
  scope: Scope,
  { engine, store, moves, self }: LateDeletionsInit,
): Promise<void> {
  const rows = savedRows(store, 'late-deletion/1/', { schema });
  const queue = new WorkQueue<KeyName>(scope, {
    idOf: logOf,
    failure: FAILURE,
    isDetached: true,
    async run(name) {
      const isDone =
        isReader(engine) || (await followMoves(moves, name, await moves.keys.read(name))).state !== 'waiting';
      if (isDone) await rows.remove(logOf(name));
      return isDone ? 'done' : 'retry';
    },
  });
  scope.onStop(
    engine.onNotice((notice) => {
      if (notice.kind !== 'delete' && notice.kind !== 'resolved') return;
      const { bucket, key, isMove = false } = notice;
      if (
        isMove ||
        !isFollowedIn(moves, bucket) ||
        departuresIn(contextOfToken(bucket, key, notice.context())).length === 0
      )
        return;
      rows.put(logOf(notice), { bucket, key }).catch((error: unknown) => scope.log('debug', FAILURE, { err: error }));
      queue.add({ bucket, key }, TURN_MS * (1 + turnOf({ engine, self }, notice)));
    }),
  );
  for (const row of (await rows.all()).values()) if ('value' in row) queue.add(row.value, TURN_MS);
}
