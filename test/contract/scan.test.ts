/** Runs the scan contract against the real store and the simulator's disk. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openStore } from '../../storage/index.ts';
import { objectKey } from '../../storage/base/keyspace.ts';
import { Disk } from '../sim/disk/disk.ts';
import { EventQueue } from '../sim/world/queue.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { scanContract } from './scan-contract.ts';
import { spoilRow } from './spoil-row.ts';
import { FORMATS } from './store-formats.ts';

for (const { name, key, codec } of FORMATS)
  scanContract(name, async () => {
    const root = await mkdtemp(join(tmpdir(), 'ringleaf-scan-'));
    const dir = join(root, 'store');
    let store = await openStore({ dir, key });
    return {
      commit: (batch) => store.commit(batch),
      scan: (from, recordsMax) => store.scan(from, recordsMax),
      damage: async (ref) => {
        await store.close();
        await spoilRow(dir, codec.storedKey(objectKey(ref)));
        store = await openStore({ dir, key });
      },
      cleanup: async () => {
        await store.close();
        await rm(root, { recursive: true });
      },
    };
  });

scanContract('the simulated disk', () => {
  const queue = new EventQueue();
  const disk = new Disk('ada', queue, new SeededRandom(1, 'disk'), { readMs: 1, rowMs: 0, syncMs: 1 }, {});
  disk.open();
  const done = (): void => queue.runUntil(queue.nowMs + 1_000);
  return Promise.resolve({
    commit: (batch) => {
      disk.commit(batch, () => undefined);
      return Promise.resolve(done());
    },
    scan: (from, recordsMax) =>
      new Promise((resolve) => {
        disk.query(
          { kind: 'scan', from, recordsMax },
          (answer) =>
            answer !== 'transient' &&
            answer.kind === 'scan' &&
            resolve({
              records: answer.records,
              damaged: answer.damaged,
              unlisted: answer.unlisted,
              miscounted: answer.miscounted,
              next: answer.next,
            }),
        );
        done();
      }),
    damage: (ref) => Promise.resolve(disk.flip(ref.id)),
    cleanup: () => Promise.resolve(),
  });
});
