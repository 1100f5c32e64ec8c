import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TRASH_MARKER_PREFIX, HEARD } from '../../main/data/trash/trash-records.ts';
import { TRASH_BUCKET } from '../../p2p/index.ts';
import { formTeam } from './virtual-team.ts';

const PLAN = { bucket: 'shop', key: 'Plan' };

test('each member confirms an emptying once, although one misses the deletion of its marker', async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  await ada.call('beginBucket', { bucket: PLAN.bucket });
  await ada.call('put', { ...PLAN, value: 'plan', encoding: 'utf8', contentType: 'text/markdown' });
  await ada.call('deleteRecord', PLAN);
  await team.pass(5_000);
  let [changes, lost] = [0, 0];
  ada.member.backend.activeSession.engine.onKeyChange(TRASH_BUCKET, (key) => {
    if (key.startsWith(HEARD)) changes += 1;
  });
  // Without a delay, a loop of writes would keep virtual time from passing.
  for (const { name } of team.devices) team.network.shape(name, { bytesPerSecond: 1e7, delayMs: 10, queueMs: 0 });
  // The first such frame after a confirmation carries the marker's deletion.
  team.network.loses = (frame) => changes > 1 && Buffer.from(frame).includes(TRASH_MARKER_PREFIX) && (lost += 1) === 1;
  await ada.call('emptyTrash', {});
  await team.until(async () => {
    for (const device of team.devices) assert.equal((await device.call('emptying', {})).emptying, null);
  });
  await team.pass(10_000);
  assert.ok(lost > 0);
  assert.equal(changes, 2 * team.devices.length, 'a confirmation and its deletion for each member');
});
