// @tier ci
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TIMEOUT } from '../patience.ts';
import { loadRelease } from './releases.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const BUCKETS = ['Photos', 'Scans', 'logs'];

/** Returns a team of its own, with two folders and a default bucket. Each has a quota of 5 bytes. */
async function addSource(team: VirtualTeam): Promise<Device> {
  const source = await team.add('source');
  await source.call('createTeam', { name: 'Source', partitions: 8 });
  for (const bucket of ['Photos', 'Scans']) await source.call('beginBucket', { bucket });
  await source.call('batch', { bucket: 'logs', puts: [{ key: 'a', value: 'x' }] });
  for (const bucket of BUCKETS) await source.call('limitFiles', { bucket, bytesMax: 5 });
  return source;
}

async function restore(team: VirtualTeam, from: Device, to: Device, bucket?: string): Promise<void> {
  const lines = Readable.from(exportLines(from.member.dispatch.engine(), bucket));
  const body = await team.run(lines.map(({ text }: ExportLine) => Buffer.from(text)).toArray());
  const { backupRestores } = to.member.backend.session;
  const choice = { name: 'backup', bringBack: false, fallback: false };
  assert.deepEqual((await team.run(backupRestores.restore(choice, false, Readable.from(body)))).failed, []);
}

async function quotasAt(device: Device): Promise<readonly (number | null)[]> {
  const quotas = [];
  for (const bucket of BUCKETS) quotas.push((await device.call('folderFiles', { bucket })).bytesMax);
  return quotas;
}

test('a backup restores file quotas, and reverts no later change', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  const source = await addSource(team);
  await ada.call('beginBucket', { bucket: 'Scans' });
  await ada.call('enableAccess', { enabled: true });
  await team.until(async () => assert.equal(ben.member.dispatch.engine().standing().access, 'editor'));

  for (const bucket of ['Photos', 'Scans']) await restore(team, source, ben, bucket);
  assert.deepEqual(await quotasAt(ada), [5, null, null], 'an editor limits only a new bucket');
  await restore(team, source, ada);
  assert.deepEqual(await quotasAt(ada), [5, 5, 5]);

  await ada.call('limitFiles', { bucket: 'Photos', bytesMax: 9 });
  await ada.call('limitFiles', { bucket: 'Scans', bytesMax: null });
  await restore(team, source, ada);
  assert.deepEqual(await quotasAt(ada), [9, null, 5]);
});

// @tier full: runs an earlier release
// @needs history
test('0.6 imports a backup with quotas, and ignores them', TIMEOUT, async (t) => {
  const { team } = await formTeam(t, ['ada'], { partitions: 8 });
  const old = await team.add('old', await loadRelease('fcc70895'));
  await old.call('createTeam', { name: 'Old', partitions: 8 });
  await restore(team, await addSource(team), old);
  assert.equal((await old.call('get', { bucket: 'logs', key: 'a' })).siblings[0]?.value, 'x');
  assert.deepEqual(await quotasAt(old), [null, null, null]);
});
