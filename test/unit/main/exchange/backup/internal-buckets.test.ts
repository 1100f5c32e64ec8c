// @tier ci
/** Restoring a backup into the team that it was made from. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { overwriteFromBackup } from '../../../../../main/exchange/backup/overwrite.ts';
import { Lineage } from '../../../../../main/data/moves/record/lineage.ts';
import { departureMark, logOf } from '../../../../../main/data/moves/record/marks.ts';
import { readLog, writeLog } from '../../../../../main/data/moves/record/move-log.ts';
import { MOVES_BUCKET } from '../../../../../p2p/index.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { backupOf, movingTeam, nameOf } from '../../data/moves/moving-team.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const team = await movingTeam();
const { member, engine } = team;
const access = openKeys(engine, { fallback: false });

async function take(path: string): Promise<unknown> {
  const { text } = await member.call('patch', { ...nameOf(path), fields: [], add: [{ field: 'n', amount: '-1' }] });
  return JSON.parse(text ?? '').n;
}

/** Renames the folder and back, makes a backup, and renames the folder again. */
async function backupBetweenRenames(bucket: string): Promise<string[]> {
  await team.put(`${bucket}/Drill`, '{"n":10}');
  await team.move(`${bucket}/`, `${bucket}-2/`);
  await team.move(`${bucket}-2/`, `${bucket}/`);
  await take(`${bucket}/Drill`);
  const backup = await backupOf(engine);
  await team.move(`${bucket}/`, `${bucket}-3/`);
  return backup;
}

test('a restore overwrites no internal bucket', async () => {
  const later = { bucket: '.ringleaf-later', key: 'k', contentType: 'text/plain' };
  const context = await access.write({ ...later, value: Buffer.from('old') });
  await team.put('stock/Saw', '{"n":1}');
  await member.call('setColumns', { bucket: 'stock', columns: [{ field: 'n', label: 'In stock', kind: 'count' }] });
  await member.call('recordIds', { bucket: 'stock', keys: ['Saw'] });
  const backup = await backupBetweenRenames('stock');
  await access.write({ ...later, value: Buffer.from('new'), context });
  const internal = async (): Promise<unknown[]> =>
    (await backupOf(engine))
      .map((line) => JSON.parse(line))
      .filter(({ bucket }) => bucket.startsWith('.ringleaf-'))
      .map(({ bucket, key, siblings = [] }) => [bucket, key, siblings.map(({ value }: { value: string }) => value)]);
  // The member joins the entries of a log in the background.
  await soon(async () => assert.equal((await unjoinedLogs()).length, 0));
  const before = await internal();

  for (const bringBack of [false, true]) {
    await team.restore(backup, bringBack);
    assert.deepEqual(await internal(), before);
  }
  assert.equal(await take('stock-3/Drill'), 8);
  await team.move('stock-3/', 'stock-4/');
});

test('a key whose log was overwritten by an earlier release can be counted and moved', async () => {
  const backup = await backupBetweenRenames('tools');
  // Such a release also brought the record back at its old key.
  const drill = [{ value: Buffer.from('{"n":9}'), contentType: 'application/json' }];
  await overwriteFromBackup(access, nameOf('tools/Drill'), drill, { dryRun: false });
  const log = logOf(nameOf('tools/Drill'));
  const { siblings } = backup.map((line) => JSON.parse(line)).find(({ key }) => key === log);
  const old = [{ value: Buffer.from(siblings[0].value), contentType: 'application/json' }];
  await overwriteFromBackup(access, { bucket: MOVES_BUCKET, key: log }, old, { dryRun: false });

  assert.deepEqual([await take('tools/Drill'), await take('tools/Drill'), await take('tools-3/Drill')], [8, 7, 8]);
  await team.move('tools/', 'tools-4/');
  assert.equal(await take('tools-4/Drill'), 6);
  assert.deepEqual((await member.call('get', nameOf('tools/Drill'))).movedTo, nameOf('tools-4/Drill'));

  // The next move has recorded the loss, so members wait for other missing entries again.
  await soon(async () => assert.equal((await unjoinedLogs()).length, 0));
  const healed = await readLog(openKeys(engine), log);
  assert.equal(healed.lost.length, 1);
  assert.equal(new Lineage(departureMark({ id: healed.lost[0] ?? '' }), healed).isComplete, true);
  assert.equal(new Lineage(departureMark({ id: 'still-arriving' }), healed).isComplete, false);
  await team.move('tools-4/', 'tools/');
  assert.equal(await take('tools/Drill'), 5);
});

test('joining a log keeps a lost move whose departure this device has not seen', async () => {
  await team.put('nails/Box', '{"n":10}');
  await team.move('nails/', 'nails-2/');
  const [ports, log] = [openKeys(engine), logOf(nameOf('nails/Box'))];
  await writeLog(ports, log, { moves: [], lost: ['unseen'] }, '');
  await soon(async () => assert.equal((await unjoinedLogs()).length, 0));
  assert.deepEqual((await readLog(ports, log)).lost, ['unseen']);
});

async function unjoinedLogs(): Promise<readonly unknown[]> {
  const page = await engine.execute({ kind: 'list', bucket: MOVES_BUCKET, prefix: '', limit: 100 });
  assert.ok(page.kind === 'listed');
  return page.entries.filter(({ siblings }) => siblings > 1);
}
