// @tier ci
/** Two devices of release 0.4 have moved records apart, and meet after their update. Never regenerate the fixture. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';

const bucket = 'shop';

test('moves that 0.4 has made apart lose nothing, and records at one key are separated', TIMEOUT, async (t) => {
  // Each value is its first key. Ada moved A to X and a/Filed to done/, and deleted a/Gone. Ben moved B to X, and a/ to c/.
  const team = await unpackTeam(t, 'moves-d6e6b334', ['ada', 'ben']);
  for (const name of ['ada', 'ben']) await team.open(name);
  await team.pass(60_000);
  for (const device of team.devices) {
    const keys = (await device.call('keys', { bucket })).keys.map(({ key }) => key);
    assert.match(keys.join(), /^X,X 2,(c|done)\/Filed$/);
    const reads = await Promise.all(keys.map((key) => device.call('get', { bucket, key })));
    const values = reads.flatMap(({ siblings }) => siblings.map(({ value }) => String(value)));
    assert.deepEqual([values.toSorted(), device.errors], [['A', 'B', 'a/Filed'], []]);
  }
});
