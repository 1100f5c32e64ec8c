// @tier ci
/** A whole member leaves a team with a folder or a large file while other devices are offline. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { cpSync, rmSync } from 'node:fs';
import { test, type TestContext } from 'node:test';
import { BOOTS_MARK } from '../../p2p/membership/listen-addresses.ts';
import { TIMEOUT } from '../patience.ts';
import { withDiskStores } from './disk-stores.ts';
import { readLargeFile, storeLargeFile } from './large-files.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'notes';
const DRAFT = { bucket, key: 'Draft.md' };
const PLAN = { bucket, key: 'Plan.md' };

test('a leave names the devices that it waits for, and needs two of them for a folder', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan, eve, fay } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay']);
  await fay.call('beginBucket', { bucket });
  await fay.call('put', { ...DRAFT, value: 'first', encoding: 'utf8', contentType: 'text/markdown' });
  await fay.call('addComment', { ...DRAFT, text: 'Early' });
  await fay.call('move', { from: DRAFT, to: PLAN });
  await fay.call('setFolderTitle', { bucket, title: 'Drafts' });
  await team.pass(30_000);
  for (const device of [ben, cleo, dan, eve]) await device.stop();
  const { context } = await fay.call('get', { ...PLAN, r: 'one' });
  await fay.call('put', { ...PLAN, value: 'second', encoding: 'utf8', contentType: 'text/markdown', context });
  await fay.call('addComment', { ...PLAN, text: 'Late' });
  await fay.call('setFolderTitle', { bucket, title: 'Handbook' });

  const { status, waitingFor } = await fay.call('leave', { timeoutMs: 30_000 });
  assert.deepEqual([status, waitingFor.length], ['leaving', 4]);
  assert.match((await fay.call('status', {})).warnings.join(), /Waiting for: ben, cleo, dan, eve\./);
  await ben.start();
  assert.equal((await fay.call('leave', { timeoutMs: 60_000 })).status, 'left');

  await ada.stop();
  for (const device of [cleo, dan, eve]) await device.start();
  await team.until(async () => {
    const { siblings } = await eve.call('get', PLAN);
    assert.deepEqual(
      siblings.map(({ value }) => value),
      ['second'],
    );
    assert.ok((await eve.call('history', PLAN)).versions.some(({ value }) => value === 'first'));
    assert.match(JSON.stringify(await eve.call('comments', PLAN)), /Early.*Late/);
    assert.equal((await eve.call('buckets', {})).titles?.[bucket], 'Handbook');
  }, 60_000);
});

// @tier full
test('TR-34 a future owner that missed the leave fetches before it answers reads', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan']);
  const { ownership } = cleo.member.backend.activeSession.membership;
  const key = Array.from({ length: 50 }, (_, index) => `k${index}`).find((one) => !ownership.owns(bucket, one))!;
  const read = () => cleo.call('get', { bucket, key, r: 2, sloppy: false });
  await dan.call('setBucket', { bucket, sloppy: true });
  for (const device of [ben, cleo]) await device.stop();
  const bytes = randomBytes(8_000_000);
  const manifest = await storeLargeFile(team, dan, { bucket, key: 'site.zip' }, bytes);
  await dan.call('put', { bucket, key, value: 'text', encoding: 'utf8', contentType: 'text/plain', sloppy: false });
  await ben.start();
  assert.equal((await dan.call('leave', { timeoutMs: 60_000 })).status, 'left');

  for (const device of [dan, ada]) await device.stop();
  await cleo.start();
  await team.until(async () => assert.equal((await cleo.call('status', {})).counts.members, 3));
  await assert.rejects(read, { code: 'QUORUM_UNREACHABLE' });
  assert.ok(bytes.equals(await readLargeFile(team, cleo, manifest)));
  await ada.start();
  await team.until(async () => assert.equal((await cleo.call('status', {})).transfers.owed, 0));
  await ben.stop();
  assert.equal((await read()).siblings[0]?.value, 'text');
});

// @tier full
test('TR-38 a device hands a large file to two members that are never online together', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  for (const device of [ada, ben]) await device.stop();
  await ada.start();
  await team.pass(6_000);
  const bytes = randomBytes(2_000_000);
  const manifest = await storeLargeFile(team, cleo, { bucket, key: 'site.zip' }, bytes);
  assert.equal((await cleo.call('leave', { timeoutMs: 20_000 })).status, 'leaving');

  for (const device of [ada, cleo]) await device.stop();
  await cleo.start();
  await team.until(async () => assert.match((await cleo.call('status', {})).warnings.join(), /Waiting for: ben\./));
  await ben.start();
  assert.equal((await cleo.call('leave', { timeoutMs: 60_000 })).status, 'left');
  assert.ok(bytes.equals(await readLargeFile(team, ben, manifest)));
});

/** Ada confirms Cleo's file. After Cleo has gone home, `evening` happens, and Ben learns of it. Returns Cleo's status. */
async function leaveAfter(t: TestContext, evening: (ada: Device) => Promise<void>): Promise<string> {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8, adapt: withDiskStores });
  for (const device of [ada, ben]) await device.stop();
  await ada.start();
  await team.pass(6_000);
  await storeLargeFile(team, cleo, { bucket, key: 'site.zip' }, randomBytes(1_100_000));
  assert.equal((await cleo.call('leave', { timeoutMs: 20_000 })).status, 'leaving');
  for (const device of [cleo, ada]) await device.stop();
  await evening(ada);
  for (const device of [ada, ben]) await device.start();
  await team.pass(6_000);
  await ada.stop();
  await cleo.start();
  const { status } = await cleo.call('leave', { timeoutMs: 30_000 });
  assert.ok(!JSON.stringify([await ben.call('members', {}), await ben.call('doctor', {})]).includes(BOOTS_MARK));
  assert.deepEqual([...ada.errors, ...ben.errors, ...cleo.errors], []);
  return status;
}

async function restart(device: Device): Promise<void> {
  await device.start();
  await device.stop();
}

test('TR-39 a confirmation survives the restarts of a real store', TIMEOUT, async (t) => {
  assert.equal(await leaveAfter(t, restart), 'left');
});

test('TR-39 a restored data folder voids its confirmation, also after a further restart', TIMEOUT, async (t) => {
  const restore = async (device: Device): Promise<void> => {
    cpSync(device.dataDir, `${device.dataDir}.backup`, { recursive: true });
    rmSync(device.dataDir, { recursive: true });
    cpSync(`${device.dataDir}.backup`, device.dataDir, { recursive: true });
    await restart(device);
  };
  assert.equal(await leaveAfter(t, restore), 'leaving');
});
