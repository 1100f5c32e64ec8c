/** Files that the system reports as open. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { BUCKET } from '../../../../sim/moves/team.ts';
import { lockOf } from './memory-disk.ts';
import { Mirrored } from './mirrored.ts';

const FILE = 'stock.dat';
/** Longer than the longest delay between two attempts. */
const RETRY_MS = 11_000;

async function withOpenFile(access: 'read' | 'write'): Promise<readonly [Mirrored, close: () => void]> {
  const mirrored = await Mirrored.start();
  await benSaves(mirrored, 'first');
  return [mirrored, mirrored.disk.open(FILE, access)];
}

async function benSaves(mirrored: Mirrored, text: string | undefined): Promise<void> {
  await mirrored.benWrites(FILE, text, 'application/octet-stream');
  await mirrored.run(1_000);
}

async function adaSaves(mirrored: Mirrored, text: string): ReturnType<Mirrored['keys']> {
  mirrored.disk.write(FILE, text);
  await mirrored.run(3_000);
  return mirrored.keys();
}

test('a file that is open for writing is neither replaced nor deleted until it is closed', async () => {
  for (const text of ['ben', undefined]) {
    const [mirrored, close] = await withOpenFile('write');
    await benSaves(mirrored, text);
    await mirrored.run(20_000);
    const { problems = [], error } = mirrored.report;
    assert.deepEqual(
      [mirrored.disk.texts, problems.map(({ name, releasable }) => [name, releasable]), error],
      [{ [FILE]: 'first' }, [[FILE, true]], undefined],
    );
    close();
    await mirrored.run(RETRY_MS);
    assert.deepEqual([mirrored.disk.texts[FILE], mirrored.report.problems], [text, []]);
    const edited = `${text ?? 'new'}\nada`;
    assert.deepEqual(await adaSaves(mirrored, edited), { [FILE]: [edited] });
  }
});

test('a file that is open for writing keeps its path, and its saves follow a move', async () => {
  const [mirrored, close] = await withOpenFile('write');
  await mirrored.team.finish(moveKey(mirrored.ben, { bucket: BUCKET, key: FILE }, { bucket: BUCKET, key: 'b.dat' }));
  await mirrored.run(3_000);
  assert.deepEqual([await adaSaves(mirrored, 'ada'), mirrored.disk.texts], [{ 'b.dat': ['ada'] }, { [FILE]: 'ada' }]);
  close();
  await mirrored.run(RETRY_MS);
  assert.deepEqual(mirrored.disk.texts, { 'b.dat': 'ada' });
});

test('a reader holds nothing back', async () => {
  const [mirrored] = await withOpenFile('read');
  await benSaves(mirrored, 'ben');
  assert.deepEqual(mirrored.disk.texts, { [FILE]: 'ben' });
});

test('a missing answer neither holds nor frees a file', async () => {
  for (const hasWaited of [false, true]) {
    const [mirrored] = await withOpenFile('write');
    if (hasWaited) await benSaves(mirrored, 'ben');
    mirrored.disk.isAnswering = false;
    await benSaves(mirrored, 'ben 2');
    assert.deepEqual(mirrored.disk.texts, { [FILE]: hasWaited ? 'first' : 'ben 2' });
  }
});

test('one release updates a file that is open for writing, whose next save is a sibling', async () => {
  for (const hasLock of [false, true]) {
    const [mirrored] = await withOpenFile('write');
    if (hasLock) mirrored.disk.write(lockOf(FILE), 'Ada');
    await benSaves(mirrored, 'ben');
    await mirrored.release();
    await mirrored.run(1_000);
    assert.deepEqual(mirrored.disk.texts, { [FILE]: 'ben' });
    const close = mirrored.disk.open(FILE, 'write');
    await benSaves(mirrored, 'ben 2');
    assert.deepEqual(mirrored.disk.texts, { [FILE]: 'ben' }, 'a writer of the new file holds it');
    close();
    await mirrored.run(RETRY_MS);
    assert.deepEqual(await adaSaves(mirrored, 'ada'), { [FILE]: ['ada', 'ben 2'] });
  }
});

test('the system is asked once for a pass that replaces files, and never at rest', async () => {
  const mirrored = await Mirrored.start();
  const keys = ['a.md', 'b.md', 'c.md'];
  for (const key of keys) await mirrored.benWrites(key, 'first');
  for (const path of [FILE, 'a.db', 'a.db-wal', 'a.db-shm', 'd.ods', lockOf('d.ods')]) mirrored.disk.write(path, '');
  mirrored.disk.open(FILE, 'write');
  const rest = async (): Promise<number> => {
    await mirrored.run(3_000);
    mirrored.sync.diskChanged();
    mirrored.sync.teamChanged();
    await adaSaves(mirrored, `ada ${mirrored.writes}`);
    await mirrored.run(35_000);
    return mirrored.questions;
  };
  assert.equal(await rest(), 0);
  for (const key of [...keys, 'd.ods']) await mirrored.benWrites(key, 'second');
  await mirrored.team.run(1_000);
  assert.equal(await rest(), 1);
  assert.deepEqual(
    [...keys, 'd.ods'].map((key) => mirrored.disk.texts[key]),
    ['second', 'second', 'second', ''],
  );
});
