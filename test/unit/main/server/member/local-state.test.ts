/** The local state of a device that leaves and rejoins teams. */
import assert from 'node:assert/strict';
import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { realParts } from '../../../../../main/server/member/parts.ts';
import { STORE_DIR } from '../../../../../main/base/device/data-dir.ts';
import { CREDENTIALS_FILE } from '../../../../../main/base/device/new-identity.ts';
import { DataFiles } from '../../../../../main/base/runtime/data-files.ts';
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
  const localState = await LocalState.open({
    dataDir,
    parts: realParts,
    log: () => undefined,
    store,
    key,
    files: new DataFiles(dataDir),
  });
  context.after(async () => {
    await localState.close();
    await rm(dataDir, { recursive: true, force: true });
  });
  return localState;
}

test('MB-111 a removed device offers the records that it had', async (context) => {
  const localState = await seated(context);
  const orchard = realParts.foundTeam({ identity: localState.identity, name: 'Orchard', partitions: 8 });
  await localState.take(orchard);
  await localState.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  await localState.replaceIdentity(await realParts.newIdentity());
  assert.deepEqual(localState.setAside.all, [{ folder: 'store.removed-1', team: 'Orchard' }]);
  await localState.replaceIdentity(await realParts.newIdentity());
  assert.equal(localState.setAside.all.length, 1, 'an empty store must not be offered');
  await localState.setAside.settle('store.removed-1');
  assert.deepEqual(localState.setAside.all, []);
});

test('ST-135 a store is offered even while its keys are being counted', async (context) => {
  const localState = await seated(context);
  await localState.take(realParts.foundTeam({ identity: localState.identity, name: 'Orchard', partitions: 8 }));
  // File parts do not count as keys, and their rows are scanned first.
  const counts = { ...localState.store.counts(), isCounted: false };
  assert.equal(counts.keys, 0);
  context.mock.method(localState.store, 'counts', () => counts);
  await localState.replaceIdentity(await realParts.newIdentity());
  assert.deepEqual(localState.setAside.all, [{ folder: 'store.removed-1', team: 'Orchard' }]);
});

test('MB-116 joining succeeds even if the credentials file cannot be written', async (context) => {
  const dir = await newDir();
  const localState = await seatedIn(dir, context);
  await mkdir(join(dir, CREDENTIALS_FILE));
  const orchard = realParts.foundTeam({ identity: localState.identity, name: 'Orchard', partitions: 8 });
  await localState.take(orchard);
  assert.equal(localState.credentials, orchard);
});

test('MB-112 the last member to leave is offered its records', async (context) => {
  const localState = await seated(context);
  await localState.take(realParts.foundTeam({ identity: localState.identity, name: 'Alone', partitions: 8 }));
  await localState.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  await localState.archiveAfterLeaving(true);
  assert.deepEqual(localState.setAside.all, [{ folder: 'store.left-1', team: 'Alone' }]);
});

test('MB-114 records are offered though the disk was full when the device left', async (context) => {
  const localState = await seated(context);
  await localState.take(realParts.foundTeam({ identity: localState.identity, name: 'Alone', partitions: 8 }));
  await localState.store.commit([
    { kind: 'hint', target: 'away', ref: keyRef('notes', 'a week of work', 8), object: new Uint8Array(8) },
  ]);
  const { mock } = context.mock.method(localState.setAside, 'note');
  mock.mockImplementationOnce(() => Promise.reject(new Error('ENOSPC: no space left on device, open')));
  await localState.archiveAfterLeaving(true);
  assert.deepEqual(localState.setAside.all, [{ folder: 'store.left-1', team: 'Alone' }]);
});

test('MB-110 a device that left says so until it returns', async (context) => {
  const localState = await seated(context);
  const [orchard, other] = ['Orchard', 'Other'].map((name) =>
    realParts.foundTeam({ identity: localState.identity, name, partitions: 8 }),
  );
  assert.ok(orchard !== undefined && other !== undefined);
  await localState.take(orchard);
  await localState.archiveAfterLeaving(false);
  assert.deepEqual(localState.setAside.all, []);
  assert.match(localState.warnings.join(), /has left the team "Orchard".*store\.left-1/);
  await localState.take(other);
  assert.match(
    localState.warnings.join(),
    /has left the team "Orchard"/,
    'the warning must stay after joining another team',
  );
  await localState.take(orchard);
  assert.deepEqual(localState.warnings, []);
});

test('RP-13 a stale store offers only its local-only writes', async (context) => {
  const dataDir = await newDir();
  const localState = await seatedIn(dataDir, context);
  await localState.take(realParts.foundTeam({ identity: localState.identity, name: 'Orchard', partitions: 8 }));
  await localState.replaceStaleStore([]);
  assert.deepEqual(localState.setAside.all, [], 'expected no offer without local-only writes');
  assert.doesNotMatch(localState.warnings.join(), /in the app/);
  await localState.replaceStaleStore([{ actor: 'k3J', after: 7 }]);
  assert.deepEqual(localState.setAside.all, [{ folder: 'store.behind-2', team: 'Orchard' }]);
  assert.match(localState.warnings.join(), /restore changes made only on this device in the app/);
  await rm(join(dataDir, 'store.behind-2', 'ringleaf.json'));
  await localState.setAside.refresh();
  assert.deepEqual(localState.setAside.all, [], 'expected no offer for a store that did not track its writes');
});
