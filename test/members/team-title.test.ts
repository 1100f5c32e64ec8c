/** Renaming a team, among whole members. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { importLines } from '../../main/exchange/backup/transfer-import.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = '.ringleaf-team';
const JSON_TEXT = { encoding: 'utf8', contentType: 'application/json' } as const;

const rename = (device: Device, title: string) => device.call('setTeamTitle', { title });
const teamOf = async (device: Device) => (await device.call('status', {})).team!;

function allShow(team: VirtualTeam, title: string): Promise<void> {
  return team.until(async () => {
    for (const device of team.devices) assert.equal((await teamOf(device)).title, title, device.name);
  }, 120_000);
}

test('a rename survives a restart, and invites keep the first name', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const first = await teamOf(ada);
  assert.deepEqual(await rename(ada, ' Pear tree '), { name: first.name, title: 'Pear tree' });
  for (const title of ['', ' ', 'a\u0000b', 'x'.repeat(129)])
    await assert.rejects(rename(ada, title), { code: 'BAD_REQUEST' });
  await ada.stop();
  await ada.start();
  assert.deepEqual(await teamOf(ada), { ...first, title: 'Pear tree' });
  const { invite } = await ada.call('invite', {});
  assert.equal((await ada.call('readInvite', { invite })).teamName, first.name);
  await rename(ada, first.name);
  assert.deepEqual(await teamOf(ada), first);
});

// @tier ci, portable
test('offline renames converge among more members than copies, and reach a new reader', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  await team.separate(...team.devices.map((device) => [device]));
  for (const device of team.devices.toReversed()) {
    assert.equal((await device.call('teamTitle', {})).title, (await teamOf(device)).name);
    assert.equal((await rename(device, `Of ${device.name}`)).title, `Of ${device.name}`);
    await team.pass(10);
  }
  await team.heal();
  await allShow(team, 'Of ada');
  const key = (await teamOf(ada)).teamId;
  await team.until(async () => assert.equal((await ben.call('get', { bucket, key })).siblings.length, 1), 120_000);
  assert.ok(ben.events.every(({ type }) => type !== 'conflict'));

  await ada.call('enableAccess', { enabled: true });
  const eve = await team.join('eve', ada, { access: 'reader' });
  await allShow(team, 'Of ada');
  for (const device of [ben, eve]) await assert.rejects(rename(device, 'Mine'), { code: 'FORBIDDEN' });
  await rename(ada, 'Ours');
  await allShow(team, 'Ours');
});

test('only a valid title of this team counts, and a later format is never overwritten', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const { teamId } = await teamOf(ada);
  const store = async (key: string, value: string) => {
    await ada.call('put', { bucket, key, value, ...JSON_TEXT });
    await team.pass(5_000);
    return (await teamOf(ada)).title;
  };
  assert.equal(await store(teamId, '{"version":1,"registers":[[["title"],1,"Stored"]]}'), 'Stored');
  assert.equal(await store('another', '{"version":1,"registers":[[["title"],2,"Theirs"]]}'), 'Stored');
  assert.equal(await store(teamId, '{"version":1,"registers":[[["title"],3,""]]}'), undefined);
  await store(teamId, '{"version":2}');
  await assert.rejects(rename(ada, 'New'), { code: 'NEEDS_UPDATE' });
});

test('a program’s conflict in the title’s bucket is not joined', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  for (const value of ['1', '2']) await ada.call('put', { bucket, key: 'own', value, ...JSON_TEXT });
  await team.pass(10_000);
  const { siblings } = await ada.call('get', { bucket, key: 'own' });
  assert.deepEqual(new Set(siblings.map(({ value }) => value)), new Set(['1', '2']));
});

test('an import reports the keys that it skips in reserved buckets, also after a restart', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const lines = ['notes', bucket, bucket, '.ringleaf-folder-moves'].map((name, at) =>
    Buffer.from(`${JSON.stringify({ bucket: name, key: `k${at}`, value: 1 })}\n`),
  );
  const take = (count: number, choice = {}) =>
    team.run(
      importLines(ada.member.dispatch.engine(), Readable.from(lines.slice(0, count)), { dryRun: false, ...choice }),
    );
  assert.equal((await take(1, { dryRun: true })).reservedSkipped, undefined);
  const report = await take(4, { resumed: { line: 2, report: await take(2), startedAt: 0 } });
  assert.partialDeepStrictEqual(report, { lines: 4, written: 1, failures: 0 });
  assert.deepEqual(report.reservedSkipped, { lines: 3, buckets: [bucket, '.ringleaf-folder-moves'] });
});
