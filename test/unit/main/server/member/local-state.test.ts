/** The local state of a device that leaves and rejoins teams. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { STORE_DIR } from '../../../../../main/base/device/data-dir.ts';
import { CREDENTIALS_FILE } from '../../../../../main/base/device/new-identity.ts';
import { LocalState } from '../../../../../main/server/member/local-state.ts';
import { keyRef } from '../../../../../p2p/ring/position.ts';
import { answering } from '../../../p2p/libp2p/openers.ts';

async function seated(context: TestContext): Promise<LocalState> {
  return seatedIn(await newDir(), context);
}

const newDir = (): Promise<string> => mkdtemp(join(tmpdir(), 'ringleaf-seat-'));

async function seatedIn(dataDir: string, context: TestContext): Promise<LocalState> {
  const key = await realParts.openKey(dataDir, answering());
  const store = await realParts.openStore(join(dataDir, STORE_DIR));
  const seat = await LocalState.open({ dataDir, parts: realParts, log: () => undefined, store, key });
  context.after(async () => {
    await seat.close();
    await rm(dataDir, { recursive: true, force: true });
  });
  return seat;
}

test('MB-111 a removed device offers the records that it had', async (context) => {
  const seat = await seated(context);
  const orchard = realParts.foundTeam({ identity: seat.identity, name: 'Orchard', partitions: 8 });
  await seat.take(orchard);
  await seat.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  await seat.replaceIdentity(await realParts.newIdentity());
  assert.deepEqual(seat.setAside.all, [{ folder: 'store.removed-1', team: 'Orchard' }]);
  await seat.replaceIdentity(await realParts.newIdentity());
  assert.equal(seat.setAside.all.length, 1, 'an empty store is no news');
  await seat.setAside.settle('store.removed-1');
  assert.deepEqual(seat.setAside.all, []);
});

test('ST-135 a store is offered even while its keys are being counted', async (context) => {
  const seat = await seated(context);
  await seat.take(realParts.foundTeam({ identity: seat.identity, name: 'Orchard', partitions: 8 }));
  // File parts do not count as keys, and their rows are scanned first.
  const counts = { ...seat.store.counts(), isCounted: false };
  assert.equal(counts.keys, 0);
  context.mock.method(seat.store, 'counts', () => counts);
  await seat.replaceIdentity(await realParts.newIdentity());
  assert.deepEqual(seat.setAside.all, [{ folder: 'store.removed-1', team: 'Orchard' }]);
});

test('MB-116 joining succeeds even if the credentials file cannot be written', async (context) => {
  const dir = await newDir();
  const seat = await seatedIn(dir, context);
  await mkdir(join(dir, CREDENTIALS_FILE));
  const orchard = realParts.foundTeam({ identity: seat.identity, name: 'Orchard', partitions: 8 });
  await seat.take(orchard);
  assert.equal(seat.charter, orchard);
});

test('MB-112 the last member to leave is offered its records', async (context) => {
  const seat = await seated(context);
  await seat.take(realParts.foundTeam({ identity: seat.identity, name: 'Alone', partitions: 8 }));
  await seat.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  await seat.archiveAfterLeaving(true);
  assert.deepEqual(seat.setAside.all, [{ folder: 'store.left-1', team: 'Alone' }]);
});

test('MB-114 records are offered though the disk was full when the device left', async (context) => {
  const seat = await seated(context);
  await seat.take(realParts.foundTeam({ identity: seat.identity, name: 'Alone', partitions: 8 }));
  await seat.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  const { mock } = context.mock.method(seat.setAside, 'note');
  mock.mockImplementationOnce(() => Promise.reject(new Error('ENOSPC: no space left on device, open')));
  await seat.archiveAfterLeaving(true);
  assert.deepEqual(seat.setAside.all, [{ folder: 'store.left-1', team: 'Alone' }]);
});

test('MB-110 a device that left says so until it returns', async (context) => {
  const seat = await seated(context);
  const [orchard, other] = ['Orchard', 'Other'].map((name) =>
    realParts.foundTeam({ identity: seat.identity, name, partitions: 8 }),
  );
  assert.ok(orchard !== undefined && other !== undefined);
  await seat.take(orchard);
  await seat.archiveAfterLeaving(false);
  assert.deepEqual(seat.setAside.all, []);
  assert.match(seat.warnings.join(), /has left the team "Orchard".*store\.left-1/);
  await seat.take(other);
  assert.match(seat.warnings.join(), /has left the team "Orchard"/, 'it is in another one');
  await seat.take(orchard);
  assert.deepEqual(seat.warnings, []);
});

test('RP-13 a stale store offers only its local-only writes', async (context) => {
  const dataDir = await newDir();
  const seat = await seatedIn(dataDir, context);
  await seat.take(realParts.foundTeam({ identity: seat.identity, name: 'Orchard', partitions: 8 }));
  await seat.replaceStaleStore([]);
  assert.deepEqual(seat.setAside.all, [], 'there are none');
  assert.doesNotMatch(seat.warnings.join(), /the window offers it/);
  await seat.replaceStaleStore([{ actor: 'k3J', after: 7 }]);
  assert.deepEqual(seat.setAside.all, [{ folder: 'store.behind-2', team: 'Orchard' }]);
  assert.match(seat.warnings.join(), /written on this device alone.*the window offers it/);
  await rm(join(dataDir, 'store.behind-2', 'ringleaf.json'));
  await seat.setAside.refresh();
  assert.deepEqual(seat.setAside.all, [], 'an earlier release noted nothing');
});
