// @tier ci, portable
/** The identity of records in mirrors and working copies, and after a move to another team. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { isCopyName } from '../../main/exchange/mirror/names.ts';
import { RETURN_MS } from '../../main/exchange/mirror/records.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const KEY = 'Drill.json';
const NAME = { bucket, key: KEY };
const record = (n: number, note = ''): string => JSON.stringify({ n, note });
const PRIVATE = record(100, 'private');

async function save(device: Device, value: string): Promise<void> {
  const { context } = await device.call('get', NAME);
  const version = { value, encoding: 'utf8', contentType: 'application/json' } as const;
  await device.call('put', { ...NAME, ...version, ...(context !== '' && { context }) });
}

function take(device: Device, amount: number, key = KEY) {
  return device.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: `-${amount}` }] });
}

function rename(device: Device, key: string) {
  return device.call('move', { from: NAME, to: { bucket, key } });
}

async function valuesAt(device: Device): Promise<Record<string, readonly string[]>> {
  const values: Record<string, readonly string[]> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys)
    values[key] = (await device.call('get', { bucket, key })).siblings.map(({ value }) => value ?? '-').toSorted();
  return values;
}

/** Ada and Ben, with a labelled record of 100. */
async function setUp(t: TestContext, merging: 'auto' | 'people' = 'auto') {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben'], { partitions: 4 });
  if (merging === 'auto') await ada.call('beginBucket', { bucket });
  await save(ada, record(100));
  const id = (await ada.call('recordIds', { bucket, keys: [KEY] })).ids[0]!;
  const dir = join(team.dir, 'mirror');
  const sync = () => ada.call('startMirror', { bucket, dir });
  const files = (): Record<string, string> =>
    Object.fromEntries(
      readdirSync(dir)
        .filter((name) => !name.startsWith('.'))
        .map((name) => [isCopyName(name) ? 'copy' : name, readFileSync(join(dir, name), 'utf8')]),
    );
  return {
    team,
    ada,
    ben,
    dir,
    file: join(dir, KEY),
    sync,
    labelled: () => ada.call('findRecord', { id }),
    expectFiles: (expected: object) => team.until(() => sync().then(() => assert.deepEqual(files(), expected)), 30_000),
    expect: (expected: object) =>
      team.until(async () => {
        for (const device of [ada, ben]) assert.deepEqual(await valuesAt(device), expected);
      }, 60_000),
    async open(): Promise<string> {
      const copy = await ada.call('edit', NAME);
      return copy.state === 'fetching' ? assert.fail() : copy.path;
    },
    expectRefused: (count: number) =>
      team.until(async () => {
        const { copies } = await ada.call('edits', {});
        assert.equal(copies.filter(({ error }) => error?.message.includes('moved to another team')).length, count);
      }, 30_000),
    async depart() {
      const home = await team.add('home');
      await home.call('createTeam', { name: 'Only me', partitions: 4 });
      const job = {
        id: (await ada.call('startTeamCopy', { team: 'home', bucket, keys: [KEY], move: true, erase: false })).id,
      };
      await ada.call('awaitJob', job);
      assert.equal((await ada.call('awaitTeamCopy', job)).removed, 1);
      return { home, undo: () => ada.call('undoTeamCopy', job).then(() => ada.call('awaitJob', job)) };
    },
  };
}

for (const merging of ['auto', 'people'] as const)
  test(`a working copy of a departed record keeps its saves on disk, with merging ${merging}`, TIMEOUT, async (t) => {
    const { ada, ben, open, depart, expect, expectRefused } = await setUp(t, merging);
    const path = await open();
    await depart();
    await ada.call('emptyTrash', {});
    writeFileSync(path, PRIVATE);
    writeFileSync(join(dirname(path), 'Saved as.json'), PRIVATE);
    await expectRefused(2);
    await expect({});
    assert.equal((await ada.call('status', {})).closing.verdict, 'unstored');

    await ada.stop();
    await ada.start();
    await expect({});
    await save(ben, record(2));
    await expect({ [KEY]: [record(2)] });
    assert.equal(readFileSync(await open(), 'utf8'), record(2));
    await ada.call('endEdit', NAME);
    await expectRefused(2);
    assert.equal(readFileSync(path, 'utf8'), PRIVATE);
  });

// @tier full
test('a save that a departure has refused waits for the user, even after an undo', TIMEOUT, async (t) => {
  const { team, open, depart, expect, expectRefused } = await setUp(t);
  const path = await open();
  const { undo } = await depart();
  writeFileSync(path, PRIVATE);
  await expectRefused(1);
  await undo();
  await team.pass(15_000);
  await expect({ [KEY]: [record(100)] });
  assert.equal(await open(), path);
  await expect({ [KEY]: [PRIVATE] });
});

// @tier full
test('a working copy that is first saved after the undo of a departure is stored', TIMEOUT, async (t) => {
  const { open, depart, expect } = await setUp(t);
  const path = await open();
  await (await depart()).undo();
  writeFileSync(path, record(100, 'oiled'));
  await expect({ [KEY]: [record(100, 'oiled')] });
});

// @tier full
test('a working copy follows its record past a taking and a new record under its title', TIMEOUT, async (t) => {
  const { ada, ben, open, expect } = await setUp(t);
  await take(ada, 10);
  const path = await open();
  await ada.stop();
  await rename(ben, 'Old.json');
  const add = [{ field: 'n', amount: '-20' }];
  await ben.call('patch', { bucket, key: 'Old.json', fields: [], add, fallback: true });
  await ada.start();
  await expect({ 'Old.json': [record(70)] });
  await save(ben, record(2));
  writeFileSync(path, record(90, 'oiled'));
  await expect({ [KEY]: [record(2)], 'Old.json': [record(70, 'oiled')] });
});

for (const when of ['before', 'after'] as const)
  // @tier full
  test(`a mirror keeps a save of a departed record on disk, ${when} it has removed the file`, TIMEOUT, async (t) => {
    const { team, ada, ben, dir, file, sync, depart, expect, expectFiles } = await setUp(t);
    await sync();
    // A mirror without its folder is paused.
    if (when === 'before') renameSync(dir, `${dir}-away`);
    await depart();
    await ada.call('emptyTrash', {});
    if (when === 'before') renameSync(`${dir}-away`, dir);
    else await expectFiles({});
    writeFileSync(file, PRIVATE);
    await ada.stop();
    await ada.start();
    await team.until(async () => {
      const { state, problems } = await sync();
      assert.deepEqual([state, problems.map(({ name }) => name)], ['failed', [KEY]]);
      assert.match(problems[0]!.message, /moved to another team/);
    }, 30_000);
    await expect({});
    await save(ben, record(2));
    await expectFiles({ [KEY]: PRIVATE, 'Drill (2).json': record(2) });

    renameSync(file, join(dir, 'Shared.json'));
    assert.deepEqual((await sync()).problems, []);
    await expect({ [KEY]: [record(2)], 'Shared.json': [PRIVATE] });
  });

// @tier full
test('going back to a time does not revive a departed record', TIMEOUT, async (t) => {
  const { team, ben, depart, expect } = await setUp(t);
  await team.pass(2_000);
  const at = new Date(team.clock.wallMs()).toISOString();
  await team.pass(2_000);
  await depart();
  await expect({});
  assert.equal((await ben.call('restoreBucket', { bucket, at })).restored, 0);
  await expect({});
});

// @tier full
test('a rename apart does not revive a departed record, and an undo then restores it once', TIMEOUT, async (t) => {
  const { team, ada, ben, depart, expect, labelled } = await setUp(t);
  await team.separate([ada], [ben]);
  await rename(ben, 'Old.json');
  const { home, undo } = await depart();
  await team.heal();
  await expect({});
  await undo();
  await expect({ 'Old.json': [record(100)] });
  assert.deepEqual([await labelled(), await valuesAt(home)], [{ state: 'found', bucket, key: 'Old.json' }, {}]);
});

for (const title of ['free', 'taken'] as const)
  // @tier full
  test(`the undo of a departure restores the record with its label, if its title is ${title}`, TIMEOUT, async (t) => {
    const { ada, depart, expect, labelled } = await setUp(t);
    await take(ada, 30);
    const { home, undo } = await depart();
    if (title === 'taken') await save(ada, record(2));
    await undo();
    const key = title === 'taken' ? 'Drill 2.json' : KEY;
    await take(ada, 5, key);
    await expect({ [KEY]: [record(2)], [key]: [record(65)] });
    assert.deepEqual([await labelled(), await valuesAt(home)], [{ state: 'found', bucket, key }, {}]);
  });

// @tier full
test('a copy to another team finds its folder by title, or creates one', TIMEOUT, async (t) => {
  const { team, ada } = await setUp(t);
  const home = await team.add('home');
  await home.call('createTeam', { name: 'Only me', partitions: 4 });
  await save(home, record(100));
  await home.call('setFolderTitle', { bucket, title: 'Shed' });
  for (const toTitle of ['Shed', bucket]) {
    const { id, toBucket } = await ada.call('startTeamCopy', { team: 'home', bucket, keys: [KEY], toTitle });
    await ada.call('awaitJob', { id });
    assert.deepEqual((await home.call('findFolder', { title: toTitle })).existing, [toBucket]);
  }
});

// @tier full
test('a mirror removes the folder that a teammate has moved, and keeps one that was emptied', TIMEOUT, async (t) => {
  const { team, ben, dir, sync } = await setUp(t);
  const expectPaths = (...paths: readonly string[]) =>
    team.until(async () => {
      await sync();
      const found = readdirSync(dir, { recursive: true, encoding: 'utf8' }).filter((path) => !path.startsWith('.'));
      assert.deepEqual(
        found.sort(),
        paths.map((path) => join(path)),
      );
    }, 30_000);
  await rename(ben, `Inbox/May/${KEY}`);
  await expectPaths('Inbox', 'Inbox/May', `Inbox/May/${KEY}`);
  await ben.call('move', { from: { bucket, key: 'Inbox/May/' }, to: { bucket, key: 'May/' }, folder: true });
  await expectPaths('Inbox', 'May', `May/${KEY}`);
});

// @tier full
test('a file that returns to a mirror soon, or with the same content, is the same record', TIMEOUT, async (t) => {
  const { team, ada, file, sync, expect, labelled } = await setUp(t);
  await sync();
  for (const [awayMs, n, state] of [
    [RETURN_MS / 2, 99, 'found'],
    [2 * RETURN_MS, 99, 'found'],
    [2 * RETURN_MS, 2, 'deleted'],
  ] as const) {
    rmSync(file);
    await sync();
    await expect({});
    await ada.call('emptyTrash', {});
    await team.skip(awayMs);
    writeFileSync(file, record(n));
    await sync();
    await expect({ [KEY]: [record(n)] });
    assert.equal((await labelled()).state, state);
  }
});

for (const change of ['taking', 'stocktaking'] as const)
  // @tier ci
  test(`a save that may not have seen a ${change} is a conflict, and keeps its number`, TIMEOUT, async (t) => {
    const { team, ben, file, sync, expect, expectFiles } = await setUp(t);
    await sync();
    if (change === 'stocktaking')
      await ben.call('setColumns', { bucket, columns: [{ field: 'n', label: 'Stock', kind: 'count' }] });
    await (change === 'taking' ? take(ben, 30) : save(ben, record(70)));
    await expectFiles({ [KEY]: record(70) });
    await save(ben, record(70, 'dry'));
    await expectFiles({ [KEY]: record(70, 'dry') });
    writeFileSync(file, record(100, 'oiled'));
    await sync();
    await team.pass(10_000);
    await expect({ [KEY]: [record(100, 'oiled'), record(70, 'dry')] });
    await expectFiles({ [KEY]: record(100, 'oiled'), copy: record(70, 'dry') });
    await take(ben, 5);
    await expectFiles({ [KEY]: record(95, 'oiled'), copy: record(65, 'dry') });
    rmSync(file);
    await expectFiles({ [KEY]: record(65, 'dry') });
    await expect({ [KEY]: [record(65, 'dry')] });
  });

// @tier full
test('a mirror asks nothing about a count that a save has shown', TIMEOUT, async (t) => {
  const { ben, file, sync, expect, expectFiles } = await setUp(t);
  const saveFile = async (text: string): Promise<void> => {
    writeFileSync(file, text);
    await sync();
    await expect({ [KEY]: [text] });
  };
  await sync();
  await take(ben, 30);
  await expectFiles({ [KEY]: record(70) });
  await saveFile(record(70, 'oiled'));
  await saveFile(record(65, 'oiled'));
});
