import assert from 'node:assert/strict';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { furtherOptions, parseStartOptions } from '../../../../../main/base/device/options.ts';
import { chosenTeamDir } from '../../../../../main/base/device/team-list.ts';
import { soon } from '../../../../cluster/harness/member-harness.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { Device } from './device.ts';

await useInlineWorkers();

const NOTE = { bucket: 'notes', key: 'a.md', value: 'one', encoding: 'utf8', contentType: 'text/markdown' };
const PASSPHRASE = 'correct horse battery';

async function states(device: Device): Promise<readonly string[]> {
  return (await device.window()('teams', {})).teams.map(({ name, state }) => `${name}: ${state}`);
}

test('a further team has its own member and folder, and returns after a restart', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  await office('rename', { person: 'Anna' });
  assert.deepEqual(readdirSync(device.root), ['data'], 'one team needs no list');
  const added = await office('addTeam', { name: 'Only me' });
  const mine = device.window(added.id);
  await mine('put', NOTE);
  await mine('put', { ...NOTE, value: 'two' });
  await device.restart();
  assert.equal(added.dataDir, join(device.root, 'data-teams', added.id));
  assert.deepEqual(JSON.parse(readFileSync(join(device.root, 'data-teams', 'teams.json'), 'utf8')), {
    version: 1,
    teams: [
      { id: 'first', name: 'Office' },
      { id: added.id, name: 'Only me' },
    ],
  });
  assert.deepEqual((await office('buckets', {})).buckets, []);
  const [here, there] = [await office('status', {}), await mine('status', {})];
  assert.notEqual(here.memberId, there.memberId);
  assert.equal(there.person, 'Anna');
  await soon(async () => {
    const { teams } = await office('teams', {});
    assert.deepEqual(
      teams.map(({ current, conflicts }) => [current, conflicts]),
      [
        [true, 0],
        [false, 1],
      ],
    );
  });
});

test('further teams inherit the device’s interfaces, but no port, peer, invite or relay', () => {
  const given = '--no-mdns --no-dht --listen /ip4/127.0.0.1/tcp/4001 --http 127.0.0.1:80 --phones 127.0.0.1:81';
  const own = '--join x --peer /ip4/127.0.0.1/tcp/1 --new-identity --relay --announce /ip4/127.0.0.1/tcp/2';
  assert.deepEqual(
    furtherOptions(parseStartOptions(`${given} ${own}`.split(' '), {}), process.cwd()),
    parseStartOptions([...given.replaceAll(/\d+(?= |$)/g, '0').split(' '), '--data-dir', process.cwd()], {}),
  );
});

// @tier ci
test('a locked or failing team leaves the others running, and can be opened later', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  const owners = await office('addTeam', { name: 'Owners' });
  await office('protectKey', { passphrase: PASSPHRASE });
  const mine = await office('addTeam', { name: 'Only me' });
  await device.stop();
  renameSync(owners.dataDir, join(device.root, 'away'));
  await device.restart();
  assert.deepEqual(await states(device), ['Office: locked', 'Owners: failed', 'Only me: running']);
  await device.window(mine.id)('put', NOTE);
  await assert.rejects(office('status', {}), { code: 'TEAM_UNAVAILABLE' });
  await assert.rejects(office('openTeam', { team: 'office', passphrase: 'wrong' }), /Incorrect passphrase/);
  await office('openTeam', { team: 'office', passphrase: PASSPHRASE });
  renameSync(join(device.root, 'away'), owners.dataDir);
  await office('openTeam', { team: owners.id });
  assert.deepEqual(await states(device), ['Office: running', 'Owners: running', 'Only me: running']);
});

test('an unreadable list is reported and never overwritten', async (t) => {
  const device = await Device.start(t);
  const [path, later] = [join(device.root, 'data-teams', 'teams.json'), '{"version":2}'];
  mkdirSync(join(device.root, 'data-teams'));
  writeFileSync(path, later);
  await device.restart();
  assert.match((await device.window()('teams', {})).error?.message ?? '', /Couldn't read .*teams\.json: its version/);
  await assert.rejects(device.window()('addTeam', { name: 'Only me' }), { code: 'TEAM_UNAVAILABLE' });
  await device.stop();
  assert.equal(readFileSync(path, 'utf8'), later);
});

// @tier ci
test('only a team that this device has left goes off the list, and its folder stays', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  const { id, dataDir } = await office('addTeam', { name: 'Owners' });
  await device.window(id)('put', NOTE);
  await assert.rejects(office('removeTeam', { team: id }), { code: 'ALREADY_IN_TEAM' });
  await assert.rejects(office('removeTeam', { team: 'first' }), { code: 'BAD_REQUEST' });
  const { setAside } = await device.window(id)('leave', { force: true });
  assert.deepEqual(await office('removeTeam', { team: 'Owners' }), { keptAt: dataDir });
  assert.ok(existsSync(setAside ?? ''));

  await assert.rejects(office('addTeam', { invite: 'nonsense' }), { code: 'INVITE_INVALID' });
  await assert.rejects(office('addTeam', { invite: (await office('invite', {})).invite }), { code: 'ALREADY_IN_TEAM' });
  const unused = await office('addTeam', {});
  assert.equal((await office('addTeam', {})).id, unused.id);
  assert.deepEqual(await office('removeTeam', { team: unused.id }), { keptAt: null });
  assert.deepEqual(readdirSync(join(device.root, 'data-teams')).sort(), [id, 'teams.json']);

  await device.restart(['--data-dir', dataDir]);
  assert.deepEqual(await states(device), ['Office: running', 'null: running']);
});

// @tier ci
test('no import or mirror takes in another team’s data folder', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  const { dataDir } = await office('addTeam', { name: 'Only me' });
  await assert.rejects(office('startMirror', { bucket: 'notes', dir: dataDir }), /overlaps Ringleaf’s data folder/);
  writeFileSync(join(device.root, 'Plan.md'), 'Plan');
  const { id } = await office('startFileImport', { bucket: 'notes', paths: [device.root], dryRun: true });
  await soon(async () => assert.equal((await office('awaitFileImport', { id })).state, 'preview'));
  assert.equal((await office('awaitFileImport', { id })).written, 1);
});

test('the mirrors of two teams do not overlap', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  const mine = device.window((await office('addTeam', { name: 'Only me' })).id);
  const dir = join(device.root, 'Documents');
  await office('startMirror', { bucket: 'notes', dir });
  for (const inside of [dir, join(dir, 'Private')])
    await assert.rejects(mine('startMirror', { bucket: 'notes', dir: inside }), /overlaps/);
  await office('stopMirror', { bucket: 'notes' });
  await mine('startMirror', { bucket: 'notes', dir: join(dir, 'Private') });
  await assert.rejects(office('startMirror', { bucket: 'notes', dir }), /overlaps/);
});

test('a title names a team that is not running, and never outranks a first name', async (t) => {
  const device = await Device.start(t);
  const office = device.window();
  const { id, dataDir } = await office('addTeam', { name: 'Clbu' });
  await device.window(id)('setTeamTitle', { title: 'Club' });
  await office('setTeamTitle', { title: 'Clbu' });
  await device.stop();
  for (const wanted of ['club', 'Clbu']) assert.equal(chosenTeamDir(device.dataDir, wanted), dataDir);
  renameSync(dataDir, `${dataDir}-away`);
  await device.restart();
  const { name, title, state } = (await office('teams', {})).teams[1]!;
  assert.deepEqual([name, title, state], ['Clbu', 'Club', 'failed']);
});

test('the titles that 0.10 kept beside the list name a team, and move into the list', async (t) => {
  const device = await Device.start(t);
  const { id, dataDir } = await device.window()('addTeam', { name: 'Clbu' });
  await device.stop();
  const path = join(device.root, 'data-teams', 'titles.json');
  writeFileSync(path, '{');
  assert.equal(chosenTeamDir(device.dataDir, 'Clbu'), dataDir);
  writeFileSync(path, `{"version":1,"titles":{"${id}":"Club"}}\n`);
  assert.equal(chosenTeamDir(device.dataDir, 'Club'), dataDir);
  renameSync(dataDir, `${dataDir}-away`);
  await device.restart();
  await device.window()('setTeamTitle', { title: 'Work' });
  await device.stop();
  assert.equal(existsSync(path), false);
  assert.equal(chosenTeamDir(device.dataDir, 'Club'), dataDir);
});
