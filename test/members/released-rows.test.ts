// @tier ci
/** Devices of release 0.9.0 act on their earlier rings, leave confirmations and unsynced writes after an upgrade. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import { EarlierRings } from '../../p2p/handoff/earlier-rings.ts';
import { SavedConfirmations } from '../../p2p/handoff/saved-confirmations.ts';
import { TIMEOUT } from '../patience.ts';
import { readLargeFile } from './large-files.ts';
import { unpackTeam } from './released-devices.ts';
import type { Device, VirtualTeam } from './virtual-team.ts';

const bucket = 'shop';
const WAIT_MS = 60_000;

const errorsOf = (team: VirtualTeam) => team.devices.flatMap(({ errors }) => errors);

async function read(device: Device) {
  const { siblings, ownersChanging } = await device.call('get', { bucket, key: 'k14' });
  return { values: siblings.map(({ value }) => value), ownersChanging };
}

/**
 * While Ben was off, Eve joined and displaced him as an owner of `k14`. She and Cleo changed it from "old" to "new",
 * and Cleo was removed. Ben has since learned that, and is an owner again. Only Eve has the new value.
 */
async function openWithoutEve(t: TestContext) {
  const team = await unpackTeam(t, 'earlier-rings-ef85be6e', ['ada', 'ben', 'dan', 'eve']);
  const ben = await team.open('ben');
  for (const name of ['ada', 'dan']) await team.open(name);
  await team.until(async () => {
    const online = (await ben.call('members', {})).filter(({ liveness }) => liveness === 'alive');
    assert.deepEqual(online.map(({ name }) => name).toSorted(), ['ada', 'ben', 'dan']);
  }, WAIT_MS);
  return { team, ben };
}

test('TR-44 an owner of 0.9 marks its reads until a ring that it never had has delivered', TIMEOUT, async (t) => {
  const restore = t.mock.method(EarlierRings.prototype, 'restore');
  const { team, ben } = await openWithoutEve(t);
  assert.deepEqual(await read(ben), { values: ['old'], ownersChanging: true });
  const eve = await team.open('eve');
  const rings = restore.mock.calls.map((call) => call.this as EarlierRings);
  await team.until(() => assert.ok(rings.every(({ provisional }) => provisional.transfers.length === 0)), WAIT_MS);
  // No read is marked while all owners are online.
  await eve.stop();
  assert.deepEqual(await read(ben), { values: ['new'], ownersChanging: undefined });
  assert.deepEqual(errorsOf(team), []);
});

test('caught: an upgrade forgets the earlier rings', TIMEOUT, async (t) => {
  t.mock.method(EarlierRings.prototype, 'restore', () => undefined);
  const { ben } = await openWithoutEve(t);
  assert.deepEqual(await read(ben), { values: ['old'], ownersChanging: undefined });
});

/** Cleo is leaving with a large file. Ada has confirmed it and is off, and Ben has been off since before the upload. */
async function leaveBesideBen(t: TestContext) {
  const team = await unpackTeam(t, 'leaving-ef85be6e', ['ben', 'cleo']);
  const cleo = await team.open('cleo');
  assert.equal((await cleo.call('status', {})).membership?.status, 'leaving');
  const ben = await team.open('ben');
  return { team, ben, status: (await cleo.call('leave', { timeoutMs: WAIT_MS })).status };
}

test('TR-38 a leave of 0.9 ends without the owner that has confirmed', TIMEOUT, async (t) => {
  const { team, ben, status } = await leaveBesideBen(t);
  assert.equal(status, 'left');
  const outcome = await team.run(
    ben.member.backend.activeSession.engine.execute({ kind: 'get', bucket, key: 'site.zip', r: 1 }),
  );
  assert.ok(outcome.kind === 'read');
  const [{ value, contentType } = assert.fail()] = outcome.siblings;
  const manifest = decodeManifest(value ?? assert.fail(), contentType) ?? assert.fail();
  assert.ok(Buffer.alloc(1_100_000, 'site ').equals(await readLargeFile(team, ben, manifest)));
  assert.deepEqual(errorsOf(team), []);
});

test('caught: an upgrade forgets the confirmations of a leave', TIMEOUT, async (t) => {
  t.mock.method(SavedConfirmations.prototype, 'start', () => undefined);
  assert.equal((await leaveBesideBen(t)).status, 'leaving');
});

test('the changes that 0.9 made offline stay listed until they are copied', TIMEOUT, async (t) => {
  // While Ben was off, Ada edited a note, deleted one, renamed one and commented on a fourth.
  const team = await unpackTeam(t, 'unsynced-ef85be6e', ['ada', 'ben']);
  const ada = await team.open('ada');
  const listed = async () => (await ada.call('unsyncedChanges', {})).changes.map(({ kind, key }) => `${kind} ${key}`);
  assert.deepEqual(await listed(), ['comments Synced', 'edit New name', 'deletion Deleted', 'edit Edited']);
  const ben = await team.open('ben');
  await team.until(async () => assert.deepEqual(await listed(), []), WAIT_MS);
  await ada.stop();
  const { siblings } = await ben.call('get', { bucket, key: 'Edited' });
  assert.deepEqual(
    siblings.map(({ value }) => value),
    ['Edited 2'],
  );
  await ben.stop();
  await ada.start();
  assert.deepEqual(await listed(), []);
  assert.deepEqual(errorsOf(team), []);
});
