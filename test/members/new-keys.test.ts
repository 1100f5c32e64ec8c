/** Every path that writes a new key asks `findAbsent`, because failed lookups make LevelDB compact its tables. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import type { Store } from '../../p2p/index.ts';
import { formTeam } from './virtual-team.ts';

const BUCKET = 'stock';
const KEYS = 40;

test('ST-190 single puts, batches, their copies and a join look up no key that the store lacks', async (t) => {
  const missed: string[] = [];
  const counted = (store: Store): Store => ({
    ...store,
    async findAbsent(refs) {
      const objects = await Promise.all(refs.map((ref) => store.read(ref)));
      return new Set(refs.flatMap(({ id }, at) => (objects[at] === undefined ? id : [])));
    },
    async read(ref) {
      const object = await store.read(ref);
      if (object === undefined && ref.bucket === BUCKET) missed.push(ref.key);
      return object;
    },
  });
  const adapt = (parts: Parts): Parts => ({ ...parts, openStore: async (dir) => counted(await parts.openStore(dir)) });
  const { team, ada } = await formTeam(t, ['ada', 'ben'], { adapt });

  const puts = Array.from({ length: KEYS }, (_, index) => ({ key: `batched-${index}`, value: 'new' }));
  await ada.call('batch', { bucket: BUCKET, puts });
  await ada.call('put', { bucket: BUCKET, key: 'single', value: 'new', encoding: 'utf8', contentType: 'text/plain' });
  const cleo = await team.join('cleo', ada);
  await team.until(() => assert.equal(cleo.store.counts().keys, KEYS + 1));
  assert.deepEqual(missed, []);
});
