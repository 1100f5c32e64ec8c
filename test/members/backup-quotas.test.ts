// @tier ci
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import type { ImportReport } from '../../main/contract/index.ts';
import { quotaKey } from '../../main/data/files/folder-quota.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { PARTS_BUCKET } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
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

async function restore(team: VirtualTeam, from: Device, to: Device, bucket?: string): Promise<ImportReport> {
  const lines = Readable.from(exportLines(from.member.dispatch.engine(), bucket));
  const body = await team.run(lines.map(({ text }: ExportLine) => Buffer.from(text)).toArray());
  const { backupRestores } = to.member.backend.session;
  const choice = { name: 'backup', bringBack: false, fallback: false };
  const report = await team.run(backupRestores.restore(choice, false, Readable.from(body)));
  assert.deepEqual(report.failed, []);
  return report;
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

  const skipped = [];
  for (const bucket of ['Photos', 'Scans', 'Photos'])
    skipped.push((await restore(team, source, ben, bucket)).quotasSkipped);
  assert.deepEqual(skipped, [undefined, 1, undefined]);
  assert.deepEqual(await quotasAt(ada), [5, null, null], 'an editor limits only a new bucket');
  await restore(team, source, ada);
  assert.deepEqual(await quotasAt(ada), [5, 5, 5]);

  await ada.call('limitFiles', { bucket: 'Photos', bytesMax: 9 });
  await ada.call('limitFiles', { bucket: 'Scans', bytesMax: null });
  await restore(team, source, ada);
  assert.deepEqual(await quotasAt(ada), [9, null, 5]);
});

// @tier full: needs seven members
test('a backup warns if every owner of a quota is offline', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus'], { partitions: 8 });
  const bucket = 'Photos';
  await ada.call('setBucket', { bucket, n: 'all' });
  await ada.call('limitFiles', { bucket, bytesMax: 5 });
  await team.pass(35_000);
  const owners = ada.member.dispatch.engine().ownersOf(PARTS_BUCKET, quotaKey(bucket));
  const isOwner = ({ member }: Device): boolean => owners.includes(member.backend.memberId);
  const engine = team.devices.find((device) => !isOwner(device))!.member.dispatch.engine();
  const onStale = t.mock.fn();
  const backUp = () => team.run(Readable.from(exportLines(engine, bucket, { onStale })).toArray());
  await backUp();
  assert.equal(onStale.mock.callCount(), 0);
  for (const owner of team.devices.filter(isOwner)) await owner.stop();
  await backUp();
  assert.deepEqual(
    onStale.mock.calls.map((call) => call.arguments),
    [[{}]],
  );
});
