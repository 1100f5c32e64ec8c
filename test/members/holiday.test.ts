// @tier full: six whole members
/** Half of a team is away for a week, and returns. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../p2p/ring/position.ts';
import { TIMEOUT } from '../patience.ts';
import { formTeam } from './virtual-team.ts';

const PARTITIONS = 16;
const HOUR_MS = 3_600_000;
const KEYS = Array.from({ length: 20 }, (_, index) => `k${index}`);
const bucket = 'shared';

test('SB-9 AE-46 a holiday is calm and everybody catches up', TIMEOUT, async (t) => {
  const names = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay'] as const;
  const { team, ada, cleo, dan, eve, fay } = await formTeam(t, names, { partitions: PARTITIONS });
  await ada.call('beginBucket', { bucket });
  await team.pass(5_000);
  for (const device of [dan, eve, fay]) await device.stop();
  await team.pass(5_000);
  team.clock.jump(8 * 24 * HOUR_MS);
  const copies = async () => (await ada.call('status', {})).copies;
  for (let hour = 0; hour < 12 && (await copies())?.absent.length !== 3; hour += 1) {
    await team.skip(HOUR_MS);
    await team.pass(10_000);
  }
  assert.partialDeepStrictEqual(await copies(), { partitions: 0, isUrgent: false });

  // Hints cover only three of the four offline owners, so the fourth depends on anti-entropy.
  await cleo.stop();
  for (const key of KEYS)
    await ada.call('put', { bucket, key, value: key, contentType: 'text/plain', encoding: 'utf8', fallback: true });
  for (const device of [cleo, dan, eve, fay]) {
    await device.start();
    await team.until(async () => {
      for (const key of KEYS) assert.ok(await device.store.read(keyRef(bucket, key, PARTITIONS)), key);
    });
  }
});
