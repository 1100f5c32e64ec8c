/** Folders that are renamed or deleted on the disks of whole members. `MIRROR_SEEDS=A-B` sets the seeds. */
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { basename, dirname, join, sep } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../patience.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { type Device, formTeam } from './virtual-team.ts';

const [FIRST = 1, LAST = FIRST] = (process.env['MIRROR_SEEDS'] ?? '1-8').split('-').map(Number);
const bucket = 'office';
const tree = (name: string): string[] => [name, `${name}/a.md`, `${name}/sub`, `${name}/sub/b.md`];

async function setUp(t: TestContext, { others = [] as string[], settings = {} } = {}) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', ...(others as [])], { partitions: 4 });
  const at = ({ name }: Device, path = ''): string => join(team.dir, `${name}-disk`, path);
  const write = (device: Device, path: string): void => {
    mkdirSync(dirname(at(device, path)), { recursive: true });
    writeFileSync(at(device, path), path);
  };
  const paths = (device: Device): string[] =>
    readdirSync(at(device), { recursive: true, encoding: 'utf8' })
      .map((path) => path.replaceAll(sep, '/'))
      .filter((path) => !/^(?:\.ringleaf|kept)/.test(path))
      .sort();
  const sync = (device: Device) => device.call('startMirror', { bucket, dir: at(device) });
  const office = {
    team,
    ada,
    ben,
    at,
    write,
    paths,
    sync,
    rename(device: Device, from: string, to: string) {
      renameSync(at(device, from), at(device, to));
      return sync(device);
    },
    remove(device: Device, ...all: string[]) {
      for (const path of all) rmSync(at(device, path), { recursive: true });
      return sync(device);
    },
    async deleteInWindow(key: string) {
      const { id } = await ada.call('startDeletion', { items: [{ bucket, key, folder: true }] });
      return ada.call('awaitJob', { id });
    },
    moves: (device: Device) =>
      device.member.backend.activeSession.folderMoves.routes.entries.map(({ from, to }) => `${from.key} ${to.key}`),
    /** Waits until both disks have these paths, and checks that they keep them. */
    async expect(onAda: string[] | (() => string[]), onBen = onAda): Promise<void> {
      const check = (): void =>
        assert.deepEqual(
          [paths(ada), paths(ben)],
          [onAda, onBen].map((one) => (Array.isArray(one) ? one : one()).toSorted()),
        );
      await team.until(check, 180_000);
      await team.pass(10_000);
      check();
      assert.deepEqual([...ada.errors, ...ben.errors], []);
    },
  };
  await ada.call('beginBucket', { bucket });
  if (Object.keys(settings).length > 0) await ada.call('setBucket', { bucket, ...settings });
  for (const path of ['Old/a.md', 'Old/sub/b.md', 'kept.md']) write(ada, path);
  await sync(ada);
  await sync(ben);
  await office.expect(tree('Old'));
  return office;
}

test(
  'a folder that two people rename apart ends in one place, with the file that one has added',
  TIMEOUT,
  async (t) => {
    const { team, ada, ben, write, sync, rename, paths, expect } = await setUp(t);
    await team.separate([ada], [ben]);
    await rename(ada, 'Old', 'X');
    write(ben, 'Old/new.md');
    await sync(ben);
    await rename(ben, 'Old', 'Y');
    await team.heal();
    await expect(() => {
      const winner = paths(ada).includes('X') ? 'X' : 'Y';
      return [...tree(winner), `${winner}/new.md`];
    });
  },
);

test('a folder outlasts its last key, and goes when it is deleted itself', TIMEOUT, async (t) => {
  const { ada, ben, at, write, remove, expect } = await setUp(t);
  await remove(ada, 'Old/a.md', 'Old/sub/b.md');
  await expect(['Old', 'Old/sub']);
  write(ben, 'Old/sub/.DS_Store');
  mkdirSync(at(ben, 'Old/empty/too'), { recursive: true });
  await remove(ada, 'Old');
  await expect([]);
  mkdirSync(at(ben, 'Old'));
  await expect([], ['Old']);
});

// @tier ci
test('a file that is added apart follows a renamed folder, which can be renamed back', TIMEOUT, async (t) => {
  const { team, ada, ben, write, sync, rename, remove, moves, expect } = await setUp(t);
  await team.separate([ada], [ben]);
  await rename(ada, 'Old', 'X');
  write(ben, 'Old/new.md');
  await sync(ben);
  await team.heal();
  await expect([...tree('X'), 'X/new.md']);
  await rename(ben, 'X', 'Old');
  await expect([...tree('Old'), 'Old/new.md']);
  assert.deepEqual(moves(ada), ['Old/ X/', 'X/ Old/']);
  await remove(ada, 'Old/a.md', 'Old/new.md', 'Old/sub/b.md');
  await expect(['Old', 'Old/sub']);
});

// @tier ci
test('files that leave a folder one by one do not move it, even along an earlier move', TIMEOUT, async (t) => {
  const { ada, write, rename, moves, expect } = await setUp(t);
  await rename(ada, 'Old', 'X');
  await expect(tree('X'));
  write(ada, 'Old/c.md');
  await expect([...tree('X'), 'Old', 'Old/c.md']);
  await rename(ada, 'Old/c.md', 'X/c.md');
  await expect([...tree('X'), 'Old', 'X/c.md']);
  assert.deepEqual(moves(ada), ['Old/ X/']);
});

// @tier ci
test('a device that was off removes a folder that was renamed and then deleted', TIMEOUT, async (t) => {
  const { team, ada, ben, rename, deleteInWindow, expect } = await setUp(t, {
    others: ['cy', 'di'],
    settings: { n: 3 },
  });
  await ben.crash();
  await rename(ada, 'Old', 'X');
  await deleteInWindow('X/');
  await team.pass(5_000);
  await ada.crash();
  await ada.start();
  await ben.start();
  await expect([]);
});

// @tier ci
test('a folder that is renamed while its member is off is not doubled by a rename in the team', TIMEOUT, async (t) => {
  const { ada, ben, at, rename, paths, expect } = await setUp(t);
  await ben.stop();
  await rename(ada, 'Old', 'X');
  renameSync(at(ben, 'Old'), at(ben, 'Y'));
  await ben.start();
  await expect(() => tree(paths(ada).includes('X') ? 'X' : 'Y'));
});

// @tier ci
test('a deletion that was undone does not take the folder with its last key', TIMEOUT, async (t) => {
  const { ada, ben, remove, deleteInWindow, expect } = await setUp(t);
  await ben.stop();
  const { id } = await deleteInWindow('Old/');
  await expect([], tree('Old'));
  await ada.call('undoJob', { id });
  await expect(tree('Old'));
  await remove(ada, 'Old/a.md', 'Old/sub/b.md');
  await ben.start();
  await expect(['Old', 'Old/sub']);
});

// @tier ci
test('a file that is added apart keeps a deleted folder for good', TIMEOUT, async (t) => {
  const { team, ada, ben, write, sync, remove, expect } = await setUp(t);
  await team.separate([ada], [ben]);
  await remove(ada, 'Old');
  write(ben, 'Old/new.md');
  await sync(ben);
  await team.heal();
  await expect(['Old', 'Old/new.md']);
  await remove(ben, 'Old/new.md');
  await expect(['Old']);
});

// @tier ci
test('a folder stays while it has a file that is not shared, also across a restart', TIMEOUT, async (t) => {
  const { ada, ben, at, write, remove, expect } = await setUp(t);
  for (const path of ['Old/a.md~', 'Old/.DS_Store']) write(ben, path);
  await remove(ada, 'Old');
  await expect([], ['Old', 'Old/a.md~', 'Old/.DS_Store']);
  await ben.crash();
  await ben.start();
  rmSync(at(ben, 'Old/a.md~'));
  await expect([]);
});

// @tier ci
test('a folder that has moved twice goes when its open file is closed', TIMEOUT, async (t) => {
  const { ada, ben, write, rename, remove, expect } = await setUp(t);
  write(ben, 'Old/.~lock.a.md#');
  for (const [from, to] of [
    ['Old', 'X'],
    ['X', 'Y'],
  ] as const) {
    await rename(ada, from, to);
    await expect(tree(to), ['Old', 'Old/.~lock.a.md#', 'Old/a.md', to, `${to}/sub`, `${to}/sub/b.md`]);
  }
  await remove(ben, 'Old/.~lock.a.md#');
  await expect(tree('Y'));
});

// @tier ci
test('without automatic merging, keys move one by one, and the old folder goes', TIMEOUT, async (t) => {
  const { ada, rename, moves, expect } = await setUp(t, { settings: { merging: 'people' } });
  await rename(ada, 'Old', 'X');
  await expect(tree('X'));
  assert.deepEqual(moves(ada), []);
  await ada.call('move', { from: { bucket, key: 'X/' }, to: { bucket, key: 'Y/' }, folder: true });
  await expect(tree('Y'));
});

// @tier ci
test('a key that the disk does not show stays where it is', TIMEOUT, async (t) => {
  const { ada, ben, at, write, sync, rename, expect } = await setUp(t);
  writeFileSync(at(ada, '.ringleafignore'), '*.log');
  write(ben, 'Old/run.log');
  await sync(ben);
  await rename(ada, 'Old', 'X');
  await expect(tree('X'), [...tree('X'), 'Old', 'Old/run.log']);
});

for (let seed = FIRST; seed <= LAST; seed += 1) {
  // @tier full: searches many inputs
  test(`random work on folders leaves each file once, and no emptied tree (${seed})`, TIMEOUT, async (t) => {
    const { team, ada, ben, write, sync, rename, remove, paths } = await setUp(t);
    const random = new SeededRandom(seed, 'folders');
    const kept = new Set(['a.md', 'b.md']);
    const removed = new Set<string>();
    const files = (device: Device): string[] => paths(device).filter((path) => path.endsWith('.md'));
    const hasFiles = (device: Device, folder: string) => files(device).some((path) => path.startsWith(`${folder}/`));
    // With these files, no deletion is more than half of the mirror.
    for (let number = 0; number < 10; number += 1) write(ada, `kept${number}.md`);
    await sync(ada);
    await team.pass(2_000);
    for (let step = 0; step < 8; step += 1) {
      if (random.chance(0.3)) await (random.chance(0.6) ? team.separate([ada], [ben]) : team.heal());
      const device = random.pick([ada, ben]);
      const folders = paths(device).filter((path) => hasFiles(device, path));
      const folder = folders.length === 0 ? undefined : random.pick(folders);
      const action = random.pick(['add', 'add', 'rename', 'rename', 'rename', 'delete']);
      if (folder === undefined || action === 'add') {
        write(device, `${folder ?? `N${step}`}/${step}.md`);
        kept.add(`${step}.md`);
        await sync(device);
      } else if (action === 'rename') await rename(device, folder, join(dirname(folder), `R${step}`));
      else {
        for (const path of paths(device)) if (path.startsWith(`${folder}/`)) kept.delete(basename(path));
        await remove(device, folder);
      }
      if (folder !== undefined && action !== 'add') removed.add(folder);
      if (random.chance(0.1)) await device.crash().then(() => device.start());
      await team.pass(random.pick([1, 5_000]));
    }
    await team.heal();
    await team.pass(60_000);
    assert.deepEqual(files(ben), files(ada));
    for (const device of [ada, ben])
      assert.deepEqual(
        [...device.errors, ...paths(device).filter((path) => removed.has(path) && !hasFiles(device, path))],
        [],
      );
    const names = files(ada).map((path) => basename(path));
    assert.deepEqual(names.filter((name) => kept.has(name)).sort(), [...kept].sort());
  });
}
