/** Folders that go from one side of a mirror, with a crash before each step that changes something. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Crash, Mirrored } from './mirrored.ts';

const KEYS = ['d/a.md', 'd/sub/b.md'];
const CHANGES = /commit|rename|remove|write|move|record/;

async function setUp(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const key of [...KEYS, 'kept.md']) await mirrored.benWrites(key, key);
  await mirrored.run(1_000);
  return mirrored;
}

async function withEachCrash(act: (mirrored: Mirrored) => unknown, check: typeof act): Promise<void> {
  for (let at = 1, steps = 1; at <= steps; at += 1) {
    const mirrored = await setUp();
    steps = 0;
    mirrored.step = (operation) => {
      if (CHANGES.test(operation) && (steps += 1) === at) throw new Crash();
    };
    await act(mirrored);
    await mirrored.run(10_000);
    await check(mirrored);
  }
}

// @tier ci
test('a renamed folder is moved and announced after any crash', () =>
  withEachCrash(
    ({ disk }) => disk.rename('d', 'e'),
    async (mirrored) => {
      assert.deepEqual(Object.keys(await mirrored.keys()), ['e/a.md', 'e/sub/b.md', 'kept.md']);
      assert.deepEqual([...mirrored.removedByAda], ['d/']);
    },
  ));

// @tier ci
test('a deleted folder is announced after any crash', () =>
  withEachCrash(
    ({ disk }) => disk.remove('d'),
    ({ removedByAda }) => assert.deepEqual([...removedByAda], ['d/']),
  ));

// @tier ci
test('a folder that the team has deleted goes after any crash', () =>
  withEachCrash(
    async (mirrored) => {
      mirrored.disk.write('d/Thumbs.db', '');
      for (const key of KEYS) await mirrored.benWrites(key, undefined);
      mirrored.removedByBen.add('d/');
    },
    ({ disk }) => assert.ok(!disk.nodes.has('d')),
  ));

test('a folder is not announced if it is created again, ignored, or lost with its disk', async () => {
  const mirrored = await setUp();
  const { disk } = mirrored;
  for (const key of KEYS) disk.remove(key);
  await mirrored.run();
  disk.remove('d');
  await mirrored.run(1_000);
  disk.write('d/sub/.DS_Store', '');
  await mirrored.run();
  disk.write('.ringleafignore', 'd/');
  await mirrored.run();
  disk.remove('');
  await mirrored.run();
  await mirrored.answer('delete');
  await mirrored.run();
  assert.deepEqual([...mirrored.removedByAda], []);
});
