/** Tests the authors and the Trash of a restored backup. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'Desk';
const DAY_MS = 86_400_000;
const at = (key: string) => ({ bucket, key });

async function save(device: Device, name: ReturnType<typeof at>, value = 'Text'): Promise<void> {
  const { context } = await device.call('get', name);
  const contentType = name.key.endsWith('.md') ? 'text/markdown' : 'application/json';
  await device.call('put', { ...name, value, encoding: 'utf8', contentType, ...(context && { context }) });
}

async function backUp(team: VirtualTeam, device: Device, only?: string): Promise<string> {
  const lines = Readable.from(exportLines(device.member.backend.activeSession.engine, only));
  return (await team.run<ExportLine[]>(lines.toArray())).map(({ text }) => text).join('');
}

async function restore(team: VirtualTeam, device: Device, backup: string, dryRun = false): Promise<void> {
  const choice = { name: 'backup.jsonl', bringBack: false, fallback: true };
  const body = Readable.from([Buffer.from(backup)]);
  assert.deepEqual(
    (await team.run(device.member.backend.session.backupRestores.restore(choice, dryRun, body))).failed,
    [],
  );
}

async function newTeam(team: VirtualTeam, name: string): Promise<Device> {
  const device = await team.add(name);
  await device.call('createTeam', { name: 'New', partitions: 4 });
  return device;
}

async function office(t: TestContext) {
  const all = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  await all.ada.call('rename', { person: 'Ada Berg' });
  await all.ben.call('rename', { person: 'Ben Ito' });
  await all.ada.call('beginBucket', { bucket });
  await all.team.pass(5_000);
  return all;
}

async function authorsOf(device: Device, key: string): Promise<readonly string[]> {
  const { siblings } = await device.call('get', at(key));
  const { versions } = await device.call('history', at(key));
  return [...siblings, ...versions].map((one) => `${one.writtenByPerson} on ${one.writtenByName}`);
}

/** The listed keys, which must agree with the measured Trash. */
async function trashOf(device: Device, of = bucket): Promise<readonly string[]> {
  const { items } = await device.call('trashItems', { bucket: of });
  assert.equal((await device.call('trashContents', { bucket: of })).items, items.length);
  return items.map(({ key }) => key);
}

test('a new team shows the authors of a backup, and passes them on', TIMEOUT, async (t) => {
  const { team, ada, ben } = await office(t);
  await save(ben, at('Roof.md'));
  await save(ada, at('Drill'), '{"n":3}');
  const backup = await backUp(team, ada);

  const cleo = await newTeam(team, 'cleo');
  await restore(team, cleo, backup, true);
  assert.equal((await cleo.call('people', {})).authors, undefined);
  await restore(team, cleo, backup);
  assert.deepEqual(await authorsOf(cleo, 'Drill'), ['Ada Berg on ada']);
  await save(cleo, at('Roof.md'), 'Edited');
  const dan = await team.join('dan', cleo);
  await dan.stop();
  await dan.start();
  await team.until(async () => assert.deepEqual(await authorsOf(dan, 'Roof.md'), ['null on cleo', 'Ben Ito on ben']));
  const { people, authors = [] } = await dan.call('people', {});
  assert.deepEqual([people, authors.map(({ person }) => person).toSorted()], [[], ['Ada Berg', 'Ben Ito']]);

  const elsewhere = { bucket: 'Shop', key: 'Price.md' };
  await save(dan, elsewhere);
  assert.doesNotMatch(await backUp(team, dan, elsewhere.bucket), /Ada Berg|Ben Ito/);

  const eve = await newTeam(team, 'eve');
  await restore(team, eve, await backUp(team, dan, bucket));
  assert.deepEqual(await authorsOf(eve, 'Drill'), ['Ada Berg on ada']);
});

test('a folder’s backup names only its authors, and renames no member', TIMEOUT, async (t) => {
  const { team, ada, ben } = await office(t);
  await save(ben, at('Draft.md'));
  assert.doesNotMatch(await backUp(team, ada, bucket), /Ada Berg/);
  await ada.call('move', { from: at('Draft.md'), to: at('Roof.md') });
  const backup = await backUp(team, ada, bucket);
  const cleo = await newTeam(team, 'cleo');
  await restore(team, cleo, backup);
  assert.deepEqual(await authorsOf(cleo, 'Roof.md'), ['Ben Ito on ben']);

  await ben.call('rename', { person: 'Ben Sato' });
  await team.pass(5_000);
  await restore(team, ada, backup);
  assert.equal((await authorsOf(ada, 'Roof.md'))[0], 'Ben Sato on ben');
  assert.equal((await ada.call('people', {})).authors, undefined);
});

test('the Trash lists a restored deletion only if it has a version', TIMEOUT, async (t) => {
  const { team, ada } = await office(t);
  const names = [at('Gone.md'), at('Emptied.md'), { bucket: 'plain', key: 'Gone.md' }];
  await save(ada, at('Later.md'));
  const earlier = await backUp(team, ada);
  for (const name of names) await save(ada, name);
  for (const name of [...names, at('Later.md')]) await ada.call('deleteRecord', name);
  await ada.call('emptyTrash', at('Emptied.md'));
  const later = await backUp(team, ada);

  await restore(team, ada, later);
  assert.deepEqual(await trashOf(ada), ['Gone.md', 'Later.md']);

  const cleo = await newTeam(team, 'cleo');
  for (const backup of [earlier, later]) await restore(team, cleo, backup);
  assert.deepEqual([await trashOf(cleo), await trashOf(cleo, 'plain')], [['Later.md'], []]);
  assert.equal((await cleo.call('undelete', at('Later.md'))).undeleted.length, 1);
  await save(cleo, at('Gone.md'));
  await cleo.call('deleteRecord', at('Gone.md'));
  assert.deepEqual(await trashOf(cleo), ['Gone.md']);
});

// @tier ci
test('an old backup returns no expired deletion to its own team’s Trash', TIMEOUT, async (t) => {
  const { team, ada } = await office(t);
  await ada.call('setBucket', { bucket, historyDays: 1 });
  await save(ada, at('Gone.md'));
  await ada.call('deleteRecord', at('Gone.md'));
  const backup = await backUp(team, ada);
  const tombstones = async (): Promise<number> => (await ada.call('keys', { bucket, deleted: true })).keys.length;
  for (let days = 0; days < 40 && (await tombstones()) > 0; days += 1) await team.skip(DAY_MS);
  assert.equal(await tombstones(), 0);
  await restore(team, ada, backup);
  assert.deepEqual([await tombstones(), await trashOf(ada)], [1, []]);
});
