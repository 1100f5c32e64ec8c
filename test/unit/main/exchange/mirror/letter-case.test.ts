/** A mirror on a disk that ignores letter case, where only a listing shows how a name is spelled. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Mirrored } from './mirrored.ts';

function ignoreCase({ disk }: Mirrored): void {
  const real = (path: string): string =>
    [...disk.nodes.keys()].find((other) => other.toLowerCase() === path.toLowerCase()) ?? path;
  const port = disk.port.bind(disk);
  disk.port = (step) => {
    const inner = port(step);
    return {
      ...inner,
      stat: (path) => inner.stat(real(path)),
      list: (folder) => inner.list(real(folder)),
      read: (path, range) => inner.read(real(path), range),
      rename: (from, to) => inner.rename(real(from), real(to)),
      place: (from, to) => inner.place(real(from), real(to)),
    };
  };
}

async function withFile(path: string): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  ignoreCase(mirrored);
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
    ignoreCase(mirrored);
    await mirrored.benWrites(deleted, undefined);
    await mirrored.restart();
    await mirrored.run();
    assert.deepEqual([await mirrored.keys(), Object.values(disk.texts)], [{ [kept]: ['text'] }, ['text']]);
  });
