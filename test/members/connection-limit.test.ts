import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Parts } from '../../main/base/engine/engine.ts';
import { formTeam } from './virtual-team.ts';

test('WR-25 the status warns while the connection limit is reached', async (t) => {
  const limit = { max: 300, isReached: true };
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    startHost: async (init) => ({ ...(await parts.startHost(init)), connectionLimit: () => limit }),
  });
  const { ada } = await formTeam(t, ['ada'], { partitions: 8, adapt });
  assert.match((await ada.call('status', {})).warnings.join(), /more than the 300 connections/);
  limit.isReached = false;
  assert.deepEqual((await ada.call('status', {})).warnings, []);
});
