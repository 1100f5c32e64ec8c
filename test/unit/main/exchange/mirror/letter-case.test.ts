/** A mirror on a disk that ignores letter case, where only a listing shows how a name is spelled. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { Mirrored } from './mirrored.ts';

async function withFile(path: string): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  mirrored.disk.ignoresCase = true;
  mirrored.disk.write(path, 'old');
  await mirrored.run(3_000);
  return mirrored;
}

for (const [from, to] of [
  ['logo.txt', 'Logo.txt'],
  ['art/logo.txt', 'Art/logo.txt'],
] as const)
  test(`replacing ${from} by ${to} leaves one key`, async () => {
    const mirrored = await withFile(from);
    mirrored.disk.remove(from.split('/')[0] ?? '');
    mirrored.disk.write(to, 'new');
    await mirrored.run();
    assert.deepEqual([await mirrored.keys(), mirrored.disk.texts], [{ [to]: ['new'] }, { [to]: 'new' }]);
  });

test('a rename that changes only the case moves the key', async () => {
  const mirrored = await withFile('logo.txt');
  mirrored.disk.rename('logo.txt', 'Logo.txt');
  await mirrored.run();
  assert.deepEqual([await mirrored.keys(), mirrored.disk.texts], [{ 'Logo.txt': ['old'] }, { 'Logo.txt': 'old' }]);
});

test('a file that takes the name of an arriving key in another case keeps its own key', async () => {
  const mirrored = await withFile('a.txt');
  mirrored.step = (operation) => {
    if (operation === 'fill' && !mirrored.disk.nodes.has('Logo.txt')) mirrored.disk.write('Logo.txt', 'mine');
  };
  await mirrored.benWrites('logo.txt', 'theirs', 'text/plain');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'Logo.txt': ['mine'], 'a.txt': ['old'], 'logo.txt': ['theirs'] });
  assert.deepEqual(mirrored.disk.texts, { 'Logo.txt': 'mine', 'a.txt': 'old', 'logo (2).txt': 'theirs' });
});

for (const [deleted, kept] of [
  ['logo.txt', 'Logo.txt'],
  ['Logo.txt', 'logo.txt'],
] as const)
  test(`of two keys that share a file, ${kept} survives the deletion of the other`, async () => {
    const mirrored = await Mirrored.start();
    const { disk } = mirrored;
    // A second name for the file gives the ledger the two entries that earlier releases made.
    disk.write('logo.txt', 'text');
    disk.nodes.set('Logo.txt', disk.nodes.get('logo.txt') ?? assert.fail());
    await mirrored.run(3_000);
    disk.nodes.delete('logo.txt');
    mirrored.disk.ignoresCase = true;
    await mirrored.benWrites(deleted, undefined);
    await mirrored.restart();
    await mirrored.run();
    assert.deepEqual([await mirrored.keys(), Object.values(disk.texts)], [{ [kept]: ['text'] }, ['text']]);
  });

async function benMoves(mirrored: Mirrored, from: string, to: string): Promise<void> {
  await mirrored.team.finish(moveKey(mirrored.ben, { bucket: BUCKET, key: from }, { bucket: BUCKET, key: to }));
  await mirrored.run();
}

for (const [from, to] of [
  ['plan.md', 'Plan.md'],
  ['plan', 'plan/a'],
  ['plan/d/a', 'plan'],
] as const)
  test(`a teammate's move of ${from} to ${to} leaves no number in the name`, async () => {
    const mirrored = await withFile(from);
    await benMoves(mirrored, from, to);
    assert.deepEqual([await mirrored.keys(), mirrored.disk.texts], [{ [to]: ['old'] }, { [to]: 'old' }]);
  });

test('a folder gets its new spelling once its last key has moved, and keeps its system files', async () => {
  const mirrored = await withFile('JOBS/a.md');
  const { disk } = mirrored;
  for (const name of ['d/b.md', '.DS_Store']) disk.write(`JOBS/${name}`, name);
  await mirrored.restart();
  await mirrored.run(3_000);
  for (const name of ['a.md', 'd/b.md']) await benMoves(mirrored, `JOBS/${name}`, `Jobs/${name}`);
  assert.deepEqual([...disk.nodes.keys()].filter((path) => /^jobs/i.test(path)).sort(), [
    'Jobs',
    'Jobs/.DS_Store',
    'Jobs/a.md',
    'Jobs/d',
    'Jobs/d/b.md',
  ]);
});

test('a numbered file does not take the name of a file that a slow save has removed', async () => {
  const mirrored = await withFile('plan.md');
  await mirrored.benWrites('Plan.md', 'other');
  await mirrored.run(3_000);
  mirrored.disk.remove('plan.md');
  await mirrored.run();
  assert.deepEqual(mirrored.disk.texts, { 'Plan (2).md': 'other' });
});

/** `Plan (2).md` takes the name that `free` releases. */
async function withReusedName(free: (mirrored: Mirrored) => unknown, ignoresCase = true): Promise<Mirrored> {
  const mirrored = await withFile('plan.md');
  mirrored.disk.ignoresCase = ignoresCase;
  await mirrored.benWrites('Plan.md', 'other');
  await mirrored.run(3_000);
  await free(mirrored);
  await mirrored.run();
  assert.equal(mirrored.disk.texts['Plan.md'], 'other');
  await mirrored.restart();
  return mirrored;
}

async function versionsAfterSave(mirrored: Mirrored, text: string, path = 'Plan.md'): Promise<unknown> {
  mirrored.disk.write(path, text);
  await mirrored.run();
  return (await mirrored.keys())[path];
}

const benDeletes = (mirrored: Mirrored) => mirrored.benWrites('plan.md', undefined);

for (const [cause, free] of Object.entries({
  deletion: benDeletes,
  move: (mirrored: Mirrored) => benMoves(mirrored, 'plan.md', 'done.md'),
  'rename on disk': ({ disk }: Mirrored) => disk.rename('plan.md', 'done.md'),
}))
  // @tier ci, portable
  test(`after a ${cause}, a late save does not replace the record that took the name`, async () => {
    const mirrored = await withReusedName(free);
    await mirrored.benWrites('Plan.md', 'other 2');
    await mirrored.run();
    for (const text of ['old 2', 'old 3']) assert.deepEqual(await versionsAfterSave(mirrored, text), [text, 'other 2']);
  });

test('a late save in the old spelling does not delete the record that took the name', async () => {
  const mirrored = await withReusedName(benDeletes);
  mirrored.disk.remove('Plan.md');
  await versionsAfterSave(mirrored, 'old 2', 'plan.md');
  assert.deepEqual(await mirrored.keys(), { 'Plan.md': ['other'], 'plan.md': ['old 2'] });
  assert.deepEqual(mirrored.disk.texts, { 'Plan (2).md': 'other', 'plan.md': 'old 2' });
});

test('a freed name causes no conflict on a disk that tells the spellings apart', async () => {
  assert.deepEqual(await versionsAfterSave(await withReusedName(benDeletes, false), 'new'), ['new']);
});

test('a record that only changes its spelling is saved without a conflict', async () => {
  const mirrored = await withFile('plan.md');
  for (const [from, to] of Object.entries({ 'plan.md': 'Plan.md', 'Plan.md': 'PLAN.md' })) {
    await benMoves(mirrored, from, to);
    assert.deepEqual(await versionsAfterSave(mirrored, to, to), [to]);
  }
});
