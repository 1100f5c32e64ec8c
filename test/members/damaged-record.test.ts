/** A request that fails because of a damaged record says so. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { CorruptRecordError } from '../../p2p/index.ts';
import { formTeam } from './virtual-team.ts';

test('ST-191 a read of a damaged record without another copy names the damage', async (t) => {
  const damaged = new Set<string>();
  const { ada } = await formTeam(t, ['ada'], {
    adapt: (parts) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        return {
          ...store,
          read: (ref) => (damaged.has(ref.key) ? Promise.reject(new CorruptRecordError('damaged')) : store.read(ref)),
        };
      },
    }),
  });
  const name = { bucket: 'shop', key: 'stock' };
  await ada.call('put', { ...name, value: '7', encoding: 'utf8', contentType: 'text/plain' });
  damaged.add(name.key);
  const refusal = { code: 'QUORUM_UNREACHABLE', message: /^This record is damaged on this device.* backup\.$/ };
  await assert.rejects(ada.call('get', name), refusal);
});
