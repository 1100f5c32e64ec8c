// @tier full: a long simulation; the random seeds check the same invariants
/** Expiry while most devices are off. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const config = { gossipIntervalMs: 10_000, suspectAfterMs: 50_000, downAfterMs: 100_000 };
const BUCKETS = ['everywhere', 'three'];
const KEYS = Array.from({ length: 24 }, (_, at) => `key ${at}`);

const listOn = (device: Device, bucket: string) => device.call('keys', { bucket });

test('keys expire with 8 of 12 devices off, and the returning devices revive none', TIMEOUT, async (t) => {
  const others = Array.from({ length: 11 }, (_, at) => `device${at}`);
  const { team, ada } = await formTeam(t, ['ada', ...others], { config });
  assert.ok(ada);
  await ada.call('beginBucket', { bucket: 'everywhere' });
  for (const bucket of BUCKETS)
    for (const key of KEYS)
      await ada.call('put', { bucket, key, value: key, encoding: 'utf8', contentType: 'text/plain' });
  await team.pass(5_000);
  const off = team.devices.slice(4);
  for (const device of off) await device.stop();
  for (const bucket of BUCKETS) {
    assert.notDeepEqual((await listOn(ada, bucket)).keys, []);
    await ada.call('setExpiry', { bucket, afterS: 20 });
  }
  for (const bucket of BUCKETS) await team.until(async () => assert.deepEqual((await listOn(ada, bucket)).keys, []));

  const { keys } = await ada.call('keys', { bucket: 'three', deleted: true });
  const unreached = KEYS.filter((key) => !keys.some((row) => row.key === key)).sort();
  for (const bucket of BUCKETS) await ada.call('removeExpiry', { bucket });
  for (const device of off) await device.start();
  await team.pass(30_000);
  for (const device of off) {
    assert.deepEqual((await listOn(device, 'everywhere')).keys, []);
    assert.deepEqual(
      (await listOn(device, 'three')).keys.map(({ key }) => key),
      unreached,
    );
  }
});
