/** Carries a deleted version once the offline device that has it is back. The conflict at its key does not wait. */
import * as v from 'valibot';
import type { Store } from '../../../../p2p/index.ts';
import type { Keys } from '../../../base/engine/keys.ts';
import { contextJsonReplacer, hashOfParts, storedContext } from '../../../base/formats/versions.ts';
import { savedRows } from '../../../base/runtime/saved.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { WorkQueue } from '../../../base/runtime/work-queue.ts';
import type { AwaitedDeletion } from '../moving-keys.ts';
import { readKeyHistory } from '../record/lineage.ts';
import { arrivalsIn } from '../record/marks.ts';
import { carryDeleted, historyStart, lastDeleted } from './survivors.ts';
import { isUnproven } from '../proofs/proof.ts';

const schema = v.object({
  name: v.object({ bucket: v.string(), key: v.string() }),
  deletion: v.object({ dot: v.string(), past: storedContext, writtenAt: v.number(), writtenBy: v.string() }),
  parts: v.array(storedContext),
});

export async function awaitDeletedVersions(scope: Scope, store: Pick<Store, 'meta' | 'commit'>, keys: Keys) {
  const rows = savedRows<AwaitedDeletion>(store, 'awaited-deletion/1/', { schema, replacer: contextJsonReplacer });
  const queue = new WorkQueue<AwaitedDeletion>(scope, {
    idOf,
    failure: 'A deleted edit could not be merged into its record.',
    isDetached: true,
    async run(awaited) {
      const { name, deletion } = awaited;
      if (deletion.writtenAt > historyStart(keys, name.bucket)) {
        const key = await readKeyHistory(keys, name);
        const last = key.lineage.isComplete ? lastDeleted(keys, key, awaited) : undefined;
        if (last === undefined || !(await carryDeleted(keys, key, last).catch(isUnproven))) return 'retry';
      }
      return rows.remove(idOf(awaited)).then(() => 'done');
    },
  });
  for (const row of (await rows.all()).values()) if ('value' in row) queue.add(row.value);
  return async ({ name, deletion: { dot, past, writtenAt, writtenBy }, parts }: AwaitedDeletion): Promise<void> => {
    const awaited = { name, deletion: { dot, past, writtenAt, writtenBy }, parts };
    if (!queue.has(idOf(awaited))) await rows.put(idOf(awaited), awaited).then(() => queue.add(awaited));
  };
}

/** One deletion can end several records. */
function idOf({ deletion, parts }: AwaitedDeletion): string {
  return hashOfParts(deletion.dot, ...parts.flatMap(arrivalsIn).map(({ id }) => id));
}
