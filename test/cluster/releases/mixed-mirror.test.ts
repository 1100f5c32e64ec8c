// @tier full: runs an earlier release, which needs the git history
// @needs history
/** A mirror converges beside a mirror of 0.8, which does not protect the open files on its own disk. */
import assert from 'node:assert/strict';
import { rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { shareFile, SQLITE } from '../exchange/open-file-cases.ts';
import { type MirroredDisk, untilConverged, useMirroredPair } from '../harness/mirrored-pair.ts';
import { selectEntries } from '../harness/sqlite.ts';

const BUDGET = 'Plans/Budget.ods';
const LOCK = 'Plans/.~lock.Budget.ods#';

const startMirrors = useMirroredPair(join(await provideRelease('3da84f3d'), 'main/ringleaf.js'));

async function contentsOf(disk: MirroredDisk): Promise<Record<string, string>> {
  return Object.fromEntries(await Promise.all((await disk.files()).map(async (name) => [name, await disk.read(name)])));
}

function untilBothHave(one: MirroredDisk, other: MirroredDisk, files: Record<string, string>): Promise<void> {
  return untilConverged(one, other, async (disk) => assert.deepEqual(await contentsOf(disk), files));
}

async function startWithLockedFile(t: TestContext) {
  const [current, old] = await startMirrors(t);
  await old.write(BUDGET, 'first');
  await untilBothHave(current, old, { [BUDGET]: 'first' });
  await current.write(LOCK, 'Ada');
  return { current, old };
}

for (const release of ['this release', '0.8']) {
  const startWriterFirst = async (t: TestContext) => {
    const [current, old] = await startMirrors(t);
    return release === '0.8' ? ([old, current] as const) : ([current, old] as const);
  };

  test(`saves, a folder’s rename and its deletion on the disk of ${release} reach the other`, TIMEOUT, async (t) => {
    const [writer, other] = await startWriterFirst(t);
    const files = { 'Hours.txt': 'nine', 'Jobs/a.txt': 'a', 'Jobs/Late/b.txt': 'b' };
    for (const [name, content] of Object.entries(files)) await writer.write(name, content);
    await untilBothHave(writer, other, files);

    await writer.write('Hours.txt', 'ten');
    await rename(writer.path('Jobs'), writer.path('Done'));
    const moved = { 'Hours.txt': 'ten', 'Done/a.txt': 'a', 'Done/Late/b.txt': 'b' };
    await untilBothHave(writer, other, moved);
    await other.write('Done/a.txt', 'edited');
    await untilBothHave(writer, other, { ...moved, 'Done/a.txt': 'edited' });

    await rm(writer.path('Done'), { recursive: true });
    await untilBothHave(writer, other, { 'Hours.txt': 'ten' });
  });

  // @needs sqlite
  test(`a database that was open on the disk of ${release} arrives without side files`, TIMEOUT, async (t) => {
    const [writer, other] = await startWriterFirst(t);
    const { name, open, untilOneFile } = await shareFile(t, SQLITE, [writer, other]);
    const connection = await open(writer);
    await connection.add('one');
    await writer.syncTo(other);
    await connection.add('two');
    await connection.close();
    await untilOneFile(name, ['one', 'two']);
  });
}

test('the save of a locked file and a save of 0.8 are both kept', TIMEOUT, async (t) => {
  const { current, old } = await startWithLockedFile(t);
  await old.write(BUDGET, 'Ben');
  await current.untilWaiting(BUDGET);
  assert.equal(await current.read(BUDGET), 'first');
  await current.write(BUDGET, 'Ada');
  await rm(current.path(LOCK));
  await untilConverged(current, old, async (disk) =>
    assert.deepEqual(Object.values(await contentsOf(disk)).sort(), ['Ada', 'Ben']),
  );
});

test('the save of a locked file follows a folder that 0.8 renamed', TIMEOUT, async (t) => {
  const { current, old } = await startWithLockedFile(t);
  await rename(old.path('Plans'), old.path('Archive'));
  await current.untilWaiting(BUDGET);
  await current.write(BUDGET, 'Ada');
  await rm(current.path(LOCK));
  await untilBothHave(current, old, { 'Archive/Budget.ods': 'Ada' });
});

test('the save of a locked file survives the deletion of its folder by 0.8', TIMEOUT, async (t) => {
  const { current, old } = await startWithLockedFile(t);
  await rm(old.path('Plans'), { recursive: true });
  await current.untilWaiting(BUDGET);
  await current.write(BUDGET, 'Ada');
  await rm(current.path(LOCK));
  await untilBothHave(current, old, { [BUDGET]: 'Ada' });
});

// @needs sqlite
test('an open database keeps its rows while the copy of 0.8 is read and written', TIMEOUT, async (t) => {
  const [current, old] = await startMirrors(t);
  const { name, open, edit, untilKept } = await shareFile(t, SQLITE, [current, old]);
  const connection = await open(current);
  await connection.add('Ada 1');
  await current.syncTo(old);
  await selectEntries(old.path(name));
  await old.syncTo(current);
  await edit(old, 'Ben');
  await current.untilWaiting(name);
  await connection.add('Ada 2');
  await current.syncTo(old);
  await connection.close();
  await untilKept(name, ['Ada 1', 'Ada 2'], ['Ben']);
});
