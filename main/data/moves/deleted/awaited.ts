/** Carries a deleted version once the offline device that has it is back. The conflict at its key does not wait. */
import * as v from 'valibot';
import type { Store } from '../../../../p2p/index.ts';
import { contextJsonReplacer, storedContext } from '../../../base/formats/versions.ts';
import { savedRows } from '../../../base/runtime/saved.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { WorkQueue } from '../../../base/runtime/work-queue.ts';
import type { AwaitedDeletion, MovePorts } from '../ports.ts';
import { loadLineage } from '../record/lineage.ts';
import { carryDeleted, lastDeleted } from './survivors.ts';

const schema = v.object({
  name: v.object({ bucket: v.string(), key: v.string() }),
  deletion: v.object({ dot: v.string(), past: storedContext, writtenAt: v.number() }),
  parts: v.array(storedContext),
});

export async function awaitDeletedVersions(scope: Scope, store: Pick<Store, 'meta' | 'commit'>, ports: MovePorts) {
  const rows = savedRows<AwaitedDeletion>(store, 'awaited-deletion/1/', { schema, replacer: contextJsonReplacer });
  const queue = new WorkQueue<AwaitedDeletion>(scope, {
    idOf: ({ deletion }) => deletion.dot,
    failure: 'A deleted edit could not be merged into its record.',
    isDetached: true,
    async run({ name, deletion, parts }) {
      const history = await ports.keys.history(name);
      const key = { name, history, lineage: await loadLineage(ports, name, history, history.versions) };
      const last = key.lineage.isComplete ? lastDeleted(ports, key, deletion, parts) : undefined;
      if (last === undefined || !(await carryDeleted(ports, key, last))) return 'retry';
      await rows.remove(deletion.dot);
      return 'done';
    },
  });
  for (const row of (await rows.all()).values()) if ('value' in row) queue.add(row.value);
  return async ({ name, deletion: { dot, past, writtenAt }, parts }: AwaitedDeletion): Promise<void> => {
    const awaited = { name, deletion: { dot, past, writtenAt }, parts };
    await rows.put(dot, awaited);
    queue.add(awaited);
  };
}
