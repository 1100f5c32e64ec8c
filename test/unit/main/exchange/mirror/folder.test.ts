/** A mirror whose folder is replaced or rearranged, and keys whose paths have another meaning on disk. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MARKER_FILE } from '../../../../../main/exchange/backup/daily/layout.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { Mirrored } from './mirrored.ts';

async function withKeys(keys: readonly string[]): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const key of keys) await mirrored.benWrites(key, key, 'text/plain');
  await mirrored.run();
  return mirrored;
}

test('an older copy of the folder pauses the mirror, and reverts and deletes nothing', async () => {
  const mirrored = await withKeys(['a.md', 'b.md']);
  const { disk } = mirrored;
  const backup = [...disk.nodes].map(([path, inode]) => [path, { ...inode, id: -inode.id }] as const);
  await mirrored.benWrites('a.md', 'newer');
  await mirrored.benWrites('c.md', 'added');
  await mirrored.run();
  disk.remove('');
  for (const [path, inode] of backup) disk.nodes.set(path, inode);
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['newer'], 'b.md': ['b.md'], 'c.md': ['added'] });
  assert.deepEqual(mirrored.report.question, { reason: 'folder-missing', files: 1, examples: ['c.md'] });
  await mirrored.answer('restore');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['a.md', 'newer'], 'b.md': ['b.md'], 'c.md': ['added'] });
  assert.equal(disk.texts['c.md'], 'added');
});

test('a folder without its marker asks only about the files that are gone', async () => {
  const mirrored = await withKeys(['a.md', 'd/b.md', 'd/c.md']);
  const { disk } = mirrored;
  disk.remove('.ringleaf-mirror');
  disk.remove('a.md');
  await mirrored.run();
  assert.deepEqual(mirrored.report.question, { reason: 'folder-missing', files: 1, examples: ['a.md'] });
  disk.nodes.delete('d/b.md');
  await mirrored.answer('delete');
  await mirrored.run();
  assert.deepEqual(Object.keys(await mirrored.keys()), ['d/b.md', 'd/c.md']);
});

test('renaming a folder also moves the keys that are named like temporary files or conflict copies', async () => {
  const names = ['a (conflict Ben 123abc).md', 'gear.part'];
  const mirrored = await withKeys(names.map((name) => `d/${name}`));
  mirrored.disk.rename('d', 'e');
  await mirrored.run(10_000);
  assert.deepEqual(await mirrored.keys(), Object.fromEntries(names.map((name) => [`e/${name}`, [`d/${name}`]])));
});

test('a rename continues from where a teammate has moved and edited the record', async () => {
  const mirrored = await withKeys(['d/a.md']);
  await mirrored.team.finish(
    moveKey(mirrored.ben, { bucket: BUCKET, key: 'd/a.md' }, { bucket: BUCKET, key: 'x/a.md' }),
  );
  await mirrored.benWrites('x/a.md', 'edited');
  mirrored.disk.rename('d', 'y');
  await mirrored.run();
  assert.deepEqual([await mirrored.keys(), mirrored.disk.texts], [{ 'y/a.md': ['edited'] }, { 'y/a.md': 'edited' }]);
});

test('a file that is renamed and replaced keeps both texts if a teammate makes the same rename', async () => {
  const mirrored = await withKeys(['draft.md']);
  mirrored.disk.rename('draft.md', 'final.md');
  mirrored.disk.write('draft.md', 'next');
  await mirrored.team.finish(
    moveKey(mirrored.ben, { bucket: BUCKET, key: 'draft.md' }, { bucket: BUCKET, key: 'final.md' }),
  );
  await mirrored.run(120_000);
  assert.deepEqual(
    Object.values(await mirrored.keys())
      .flat()
      .sort(),
    ['draft.md', 'next'],
  );
  assert.deepEqual([Object.values(mirrored.disk.texts).sort(), mirrored.report.problems], [['draft.md', 'next'], []]);
});

test('a key that is named like the marker of backups does not stop the mirror', async () => {
  const mirrored = await withKeys([MARKER_FILE]);
  await mirrored.restart();
  mirrored.disk.write('a.md', 'a');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['a'], [MARKER_FILE]: [MARKER_FILE] });
});

test('a key is not written through another name of an ignored folder', async () => {
  const mirrored = await Mirrored.start();
  const { disk } = mirrored;
  disk.write('.git/HEAD', 'head');
  // Windows gives `.git` this short name, which no listing shows.
  const real = (path: string): string => path.replace(/^GIT~1/, '.git');
  const port = disk.port.bind(disk);
  disk.port = (step) => {
    const inner = port(step);
    return { ...inner, stat: (path) => inner.stat(real(path)), place: (from, to) => inner.place(from, real(to)) };
  };
  await mirrored.benWrites('GIT~1/config', 'theirs', 'text/plain');
  await mirrored.run();
  assert.deepEqual(
    [disk.texts, mirrored.report.problems?.map(({ name }) => name)],
    [{ '.git/HEAD': 'head' }, ['GIT~1/config']],
  );
});
