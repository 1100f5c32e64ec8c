/**
 * Watches for deletions that are concurrent with a move, and expiries that are concurrent with an edit. The merge
 * scheduler misses these, because they are not conflicts. Each such key is saved in a local row until it is resolved.
 */
import * as v from 'valibot';
import { contextOfToken, type Store } from '../../../../p2p/index.ts';
import { isReader } from '../../../base/engine/access.ts';
import type { Engine } from '../../../base/engine/engine.ts';
import { mergesAutomatically, type Keys } from '../../../base/engine/keys.ts';
import { workerRankOf } from '../../../base/engine/turns.ts';
import { savedRows } from '../../../base/runtime/saved.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { WorkQueue } from '../../../base/runtime/work-queue.ts';
import type { KeyName } from '../../../contract/index.ts';
import { awaitDeletedVersions } from '../deleted/awaited.ts';
import { carryDeletions } from '../deleted/deleted.ts';
import { mergeExpired } from '../deleted/expired.ts';
import type { MovingKeys } from '../moving-keys.ts';
import { followMoves } from './follow.ts';
import { loadLineage } from '../record/lineage.ts';
import { departuresIn, logOf } from '../record/marks.ts';
import { expireUnedited } from '../deleted/unedited-expiry.ts';
import { isUnproven } from '../proofs/proof.ts';

export interface LateDeletionsInit {
  readonly engine: Engine;
  readonly store: Pick<Store, 'meta' | 'commit'>;
  readonly keys: MovingKeys;
  readonly self: string;
}

/** The delay between the attempts of a key's owners, so that usually only the first owner writes. */
const TURN_MS = 2_000;
const FAILURE = 'A deletion could not be reconciled with a move or an edit.';
const schema = v.object({ bucket: v.string(), key: v.string() });

/** Starts the repairs that the merge scheduler does not run. Returns the `awaitDeleted` of the member's keys. */
export async function startRepairs(scope: Scope, init: LateDeletionsInit) {
  const awaitDeleted = await awaitDeletedVersions(scope, init.store, init.keys);
  await followLateDeletions(scope, { ...init, keys: { ...init.keys, awaitDeleted } });
  return awaitDeleted;
}

async function followLateDeletions(scope: Scope, { engine, store, keys, self }: LateDeletionsInit): Promise<void> {
  const rows = savedRows(store, 'late-deletion/1/', { schema });
  const queue = new WorkQueue<KeyName>(scope, {
    idOf: logOf,
    failure: FAILURE,
    isDetached: true,
    async run(name) {
      const isDone = isReader(engine) || (await reconcile(keys, name).catch(isUnproven));
      if (isDone) await rows.remove(logOf(name));
      return isDone ? 'done' : 'retry';
    },
  });
  scope.onStop(
    engine.onNotice((notice) => {
      if (!('by' in notice && 'context' in notice)) return;
      const { kind, bucket, key, isMove = false, hasExpiredChanges = false, hidesExpiry = false } = notice;
      const hasMetMove =
        (kind === 'delete' || kind === 'resolved') &&
        !isMove &&
        mergesAutomatically(keys, bucket) &&
        departuresIn(contextOfToken(bucket, key, notice.context())).length > 0;
      if (!hasMetMove && !hasExpiredChanges && !(hidesExpiry && mergesAutomatically(keys, bucket))) return;
      rows.put(logOf(notice), { bucket, key }).catch((error: unknown) => scope.log('debug', FAILURE, { err: error }));
      queue.add({ bucket, key }, TURN_MS * (1 + workerRankOf({ engine, self }, notice)));
    }),
  );
  for (const row of (await rows.all()).values()) if ('value' in row) queue.add(row.value, TURN_MS);
}

/** Returns false if the key needs another attempt. */
async function reconcile(keys: Keys, name: KeyName): Promise<boolean> {
  const first = await keys.read(name);
  if (first.overruled !== undefined && mergesAutomatically(keys, name.bucket)) {
    const history = { ...(await keys.history(name)), siblings: first.overruled };
    const lineage = await loadLineage(keys, name, first, history.versions);
    if (!lineage.isComplete || !(await carryDeletions(keys, { name, lineage, history }))) return false;
  }
  const followed = mergesAutomatically(keys, name.bucket) ? await followMoves(keys, name, first) : undefined;
  if (followed?.state === 'waiting') return false;
  const unedited = followed && (await expireUnedited(keys, name, followed.read));
  if (unedited !== undefined) return unedited === 'expired';
  return (followed?.read ?? first).expiries === undefined || mergeExpired(keys, name);
}
