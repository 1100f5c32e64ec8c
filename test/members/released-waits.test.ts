// @tier ci
/** Devices of release 0.8.0 that were waiting for a teammate continue after an upgrade. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeMessage } from '../../p2p/wire/codec.ts';
import { TIMEOUT } from '../patience.ts';
import { unpackTeam } from './released-devices.ts';

const bucket = 'shop';
const KEYS = Array.from({ length: 20 }, (_, index) => `k${index}`);
const WAIT_MS = 60_000;

test('TR-42 a join of 0.8 ends without the source that has delivered', TIMEOUT, async (t) => {
  // Eve needs two of the owners Ada, Ben and Cleo, and has fetched everything from Ada.
  const team = await unpackTeam(t, 'joining-3da84f3d', ['ben', 'eve']);
  const eve = await team.open('eve');
  const state = async () => (await eve.call('status', {})).membership?.status;
  assert.equal(await state(), 'joining');
  const ben = await team.open('ben');
  await team.until(async () => assert.equal(await state(), 'up'), WAIT_MS);
  for (const [index, key] of KEYS.entries()) {
    const { siblings } = await eve.call('get', { bucket, key, r: 'one' });
    assert.deepEqual(
      siblings.map(({ value }) => value),
      [`v${index}`],
    );
  }
  assert.deepEqual([...ben.errors, ...eve.errors], []);
});

test('a provisional owner of 0.8 marks its reads until one more source has delivered', TIMEOUT, async (t) => {
  // Eve's join has ended, and only Ben has delivered again since.
  const team = await unpackTeam(t, 'provisional-3da84f3d', ['ada', 'eve']);
  team.network.loses = (frame) => decodeMessage(frame).kind.startsWith('tree');
  const eve = await team.open('eve');
  const ada = await team.open('ada');
  await team.pass(5_000);
  const owners = [ada, eve].map(({ member }) => member.backend.activeSession.membership.ownership);
  const key = KEYS.find((one) => owners.every((owner) => owner.owns(bucket, one))) ?? assert.fail();
  const isMarked = async () => (await eve.call('get', { bucket, key, r: 2, sloppy: false })).ownersChanging;
  assert.equal(await isMarked(), true);
  team.network.loses = () => false;
  await team.until(async () => assert.equal(await isMarked(), undefined), WAIT_MS);
  assert.deepEqual([...ada.errors, ...eve.errors], []);
});

test('a deleted edit that 0.8 has awaited reaches the renamed note', TIMEOUT, async (t) => {
  // Ada changed "oak" to "ash" and deleted N. Ben renamed N to M and edited it. Only Ada has her version.
  const team = await unpackTeam(t, 'awaited-deletion-3da84f3d', ['ada', 'ben', 'cleo']);
  const ben = await team.open('ben');
  await team.open('cleo');
  const words = async (key: string) =>
    (await ben.call('get', { bucket, key, r: 'one' })).siblings.flatMap(({ value }) => value?.match(/\w+/g) ?? []);
  assert.deepEqual(await words('M'), ['oak', 'blue']);
  await team.open('ada');
  await team.until(async () => assert.deepEqual(await words('M'), ['ash', 'blue']), WAIT_MS);
  assert.deepEqual(await words('N'), []);
  assert.deepEqual(
    team.devices.flatMap(({ errors }) => errors),
    [],
  );
});
