/** Records with counts, edited on disk while a teammate adds to them. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { prepareAddition } from '../../../../../main/data/counts/add.ts';
import { isCopyName } from '../../../../../main/exchange/mirror/names.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { lockOf } from './memory-disk.ts';
import { Mirrored } from './mirrored.ts';

const NAME = { bucket: BUCKET, key: 'r.json' };
const record = (name: string, n: number): string => JSON.stringify({ name, n });

async function withRecord(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  mirrored.disk.write(NAME.key, record('base', 10));
  await mirrored.run();
  return mirrored;
}

async function benAdds({ team }: Mirrored, units: bigint): Promise<void> {
  const ben = team.portsOf('ben');
  const addition = { additions: [{ field: 'n', amount: { units, scale: 0 } }], writeId: 'take' };
  const put = await team.finish(prepareAddition(ben, NAME, await team.finish(ben.read(NAME)), addition));
  await team.finish(ben.write({ ...put, context: '' }));
}

// @tier ci, portable
test('a saved number that equals the result of a concurrent addition still gets that addition', async () => {
  const mirrored = await withRecord();
  mirrored.disk.write(NAME.key, record('base', 9));
  await benAdds(mirrored, -1n);
  await mirrored.run(12_000);
  assert.deepEqual(mirrored.disk.texts, { [NAME.key]: record('base', 8) });
});

test('each file of a conflict shows all additions, so deleting one loses none', async () => {
  const mirrored = await withRecord();
  const { disk } = mirrored;
  disk.write(NAME.key, record('mine', 10));
  await benAdds(mirrored, -1n);
  await mirrored.benWrites(NAME.key, record('theirs', 9), 'application/json');
  await mirrored.run(12_000);
  const copy = Object.keys(disk.texts).find(isCopyName) ?? assert.fail('no copy');
  assert.deepEqual(disk.texts, { [NAME.key]: record('mine', 9), [copy]: record('theirs', 9) });
  disk.write(NAME.key, record('edited', 9));
  await mirrored.run(12_000);
  assert.deepEqual(disk.texts, { [NAME.key]: record('edited', 9), [copy]: record('theirs', 9) });
  disk.remove(copy);
  await mirrored.run(12_000);
  assert.deepEqual(await mirrored.keys(), { [NAME.key]: [record('edited', 9)] });
});

for (const added of [-1, 1])
  test(`a save replaces only one of two equal stocktakings after an addition of ${added}`, async () => {
    const mirrored = await withRecord();
    const { disk } = mirrored;
    disk.write(lockOf(NAME.key), '');
    await mirrored.run();
    await mirrored.benWrites(NAME.key, record('base', 9), 'application/json');
    await benAdds(mirrored, BigInt(added));
    disk.replace(NAME.key, record('base', 9));
    await mirrored.run();
    disk.remove(lockOf(NAME.key));
    await mirrored.run(12_000);
    assert.deepEqual(disk.texts, { [NAME.key]: record('base', 9 + added) });
    disk.replace(NAME.key, record('base', 5));
    await mirrored.run(12_000);
    assert.deepEqual(Object.values(disk.texts), [record('base', 5), record('base', 9 + added)]);
  });

const KINDS = [
  {
    kind: 'CSV file',
    path: 'stock.csv',
    type: 'text/csv; charset=utf-8',
    textOf: (cell: number | string) => `item,n\ndrill,${cell}\n`,
  },
  {
    kind: 'record',
    path: 'drill.json',
    type: 'application/json',
    textOf: (n: number | string) => JSON.stringify({ n }),
  },
];

for (const { kind, path, type, textOf } of KINDS) {
  /** Ada has the file open while Ben saves it, and then saves the same bytes. */
  const withEqualSaves = async (text: string): Promise<Mirrored> => {
    const mirrored = await Mirrored.start();
    for (const file of [path, lockOf(path)]) mirrored.disk.write(file, textOf(10));
    await mirrored.run();
    await mirrored.benWrites(path, text, type);
    await mirrored.run();
    mirrored.disk.replace(path, text);
    await mirrored.run();
    mirrored.disk.remove(lockOf(path));
    await mirrored.run(12_000);
    return mirrored;
  };

  test(`equal takings from a ${kind} stay in conflict, also after a further save`, async () => {
    const mirrored = await withEqualSaves(textOf(9));
    assert.deepEqual(await mirrored.keys(), { [path]: [textOf(9), textOf(9)] });
    assert.deepEqual(mirrored.disk.texts, { [path]: textOf(9) });
    mirrored.disk.replace(path, textOf(8));
    await mirrored.run(12_000);
    assert.deepEqual(await mirrored.keys(), { [path]: [textOf(8), textOf(9)] });
    mirrored.disk.replace(path, textOf(9));
    await mirrored.run(12_000);
    assert.deepEqual(
      await mirrored.keys(),
      { [path]: [textOf(9)] },
      'the content of a conflict copy chooses that copy',
    );
  });

  test(`deleting a ${kind} with equal takings deletes both`, async () => {
    const mirrored = await withEqualSaves(textOf(9));
    mirrored.disk.remove(path);
    await mirrored.run(70_000);
    assert.deepEqual(await mirrored.keys(), {});
  });

  test(`equal saves of a ${kind} that change no number are one`, async () => {
    const mirrored = await withEqualSaves(textOf('none'));
    assert.deepEqual(await mirrored.keys(), { [path]: [textOf('none')] });
  });
}
