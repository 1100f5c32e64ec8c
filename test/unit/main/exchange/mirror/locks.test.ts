/** Files that a program has open, and saves that are only on the disk. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isDisposable } from '../../../../../main/base/disk/program-files.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { BUCKET, FOLDER } from '../../../../sim/moves/team.ts';
import { lockOf } from './memory-disk.ts';
import { Mirrored } from './mirrored.ts';

const SHEET = 'd/Budget.ods';
const TYPE = 'application/vnd.oasis.opendocument.spreadsheet';

async function withOpenSheet(merging: 'auto' | 'people' = 'auto'): Promise<Mirrored> {
  const mirrored = await Mirrored.start({ settings: { ...FOLDER, merging } });
  for (const path of [SHEET, lockOf(SHEET)]) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  return mirrored;
}

async function benSaves(mirrored: Mirrored, text: string | undefined, key = SHEET): Promise<void> {
  await mirrored.benWrites(key, text, TYPE);
  await mirrored.run(1_000);
}

function benMoves({ team, ben }: Mirrored, from: string, to: string): Promise<void> {
  return team.finish(moveKey(ben, { bucket: BUCKET, key: from }, { bucket: BUCKET, key: to }));
}

async function adaSaves(mirrored: Mirrored, text: string): ReturnType<Mirrored['keys']> {
  mirrored.disk.replace(SHEET, text);
  await mirrored.run(3_000);
  return mirrored.keys();
}

async function close(mirrored: Mirrored): Promise<void> {
  mirrored.disk.remove(lockOf(SHEET));
  await mirrored.run(2_000);
}

const waitingIn = ({ report }: Mirrored) =>
  report.problems?.flatMap(({ name, releasable }) => (releasable ? name : []));

test('the save of an open file is a sibling of a teammate’s, also after a restart', async () => {
  const mirrored = await withOpenSheet();
  await benSaves(mirrored, 'ben');
  await mirrored.restart();
  await mirrored.run(1_000);
  assert.deepEqual(await adaSaves(mirrored, 'ada'), { [SHEET]: ['ada', 'ben'] });
  assert.deepEqual(Object.values(mirrored.disk.texts), ['ada', 'ben']);
});

test('an open file waits without holding back others, and catches up on closing', async () => {
  for (const text of ['ben', undefined]) {
    const mirrored = await withOpenSheet();
    await benSaves(mirrored, text);
    await benSaves(mirrored, 'other', 'b.ods');
    assert.deepEqual(mirrored.disk.texts, { [SHEET]: 'first', 'b.ods': 'other' });
    assert.deepEqual(
      [waitingIn(mirrored), mirrored.sync.openKeys, mirrored.report.error],
      [[SHEET], [SHEET], undefined],
    );
    await close(mirrored);
    assert.deepEqual([mirrored.disk.texts[SHEET], waitingIn(mirrored), mirrored.sync.openKeys], [text, [], []]);
    assert.deepEqual((await adaSaves(mirrored, 'ben ada'))[SHEET], ['ben ada']);
  }
});

test('after a release or a reboot, only the first save adds a sibling', async () => {
  for (const isReboot of [false, true]) {
    const mirrored = await withOpenSheet();
    await benSaves(mirrored, 'ben');
    if (isReboot) mirrored.disk.reboot();
    else await mirrored.release(SHEET);
    await mirrored.restart();
    await mirrored.run(1_000);
    await benSaves(mirrored, 'ben 2');
    assert.deepEqual([mirrored.disk.texts, mirrored.sync.openKeys], [{ [SHEET]: 'ben 2' }, []]);
    await close(mirrored);
    assert.deepEqual(await adaSaves(mirrored, 'ada'), { [SHEET]: ['ada', 'ben 2'] });
    assert.deepEqual(await adaSaves(mirrored, 'ada 2'), { [SHEET]: ['ada 2', 'ben 2'] });
  }
});

test('a lock that is written again after a release holds again', async () => {
  const mirrored = await withOpenSheet();
  await benSaves(mirrored, 'ben');
  await mirrored.release();
  await mirrored.run(1_000);
  mirrored.disk.write(lockOf(SHEET), 'again');
  await benSaves(mirrored, 'ben 2');
  assert.deepEqual(mirrored.disk.texts, { [SHEET]: 'ben' });
});

// @tier ci, portable
test('the saves of an open file follow its moves, and the file follows on closing', async () => {
  for (const merging of ['auto', 'people'] as const) {
    const mirrored = await withOpenSheet(merging);
    let from = SHEET;
    for (const key of ['e/Budget.ods', SHEET, 'f/Budget.ods']) {
      await benMoves(mirrored, from, key);
      from = key;
      await mirrored.run(3_000);
      await mirrored.restart();
      assert.deepEqual([await adaSaves(mirrored, key), mirrored.disk.texts], [{ [key]: [key] }, { [SHEET]: key }]);
    }
    await benSaves(mirrored, 'other', 'f/b.ods');
    await close(mirrored);
    assert.deepEqual([mirrored.disk.texts, mirrored.report.problems], [{ [from]: from, 'f/b.ods': 'other' }, []]);
  }
});

test('deleting an open file does not delete an unseen version that has moved', async () => {
  const mirrored = await withOpenSheet();
  await benSaves(mirrored, 'ben');
  await benMoves(mirrored, SHEET, 'e.ods');
  await mirrored.run(3_000);
  mirrored.disk.remove('d');
  await mirrored.run();
  assert.deepEqual([await mirrored.keys(), mirrored.disk.texts], [{ 'e.ods': ['ben'] }, { 'e.ods': 'ben' }]);
});

test('a shortened lock name holds both files that it fits, and is released for each', async () => {
  const mirrored = await Mirrored.start();
  const paths = ['Export plan.docx', 'Report plan.docx'];
  for (const path of [...paths, '~$port plan.docx']) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  for (const path of paths) await benSaves(mirrored, 'ben', path);
  assert.deepEqual([waitingIn(mirrored), mirrored.sync.openKeys], [paths, []]);
  await mirrored.release(paths[0]);
  await mirrored.run(1_000);
  assert.deepEqual(
    paths.map((path) => mirrored.disk.texts[path]),
    ['ben', 'first'],
  );
});

test('a lock that the mirror has written holds nothing until a program rewrites it', async () => {
  const mirrored = await Mirrored.start();
  for (const key of ['site.dwg', 'site.dwl']) await benSaves(mirrored, 'first', key);
  await benSaves(mirrored, 'second', 'site.dwg');
  mirrored.disk.write('site.dwl', 'ada');
  await mirrored.run(2_000);
  await benSaves(mirrored, 'third', 'site.dwg');
  await benSaves(mirrored, undefined, 'site.dwl');
  await mirrored.run(3_000);
  assert.deepEqual(mirrored.disk.texts, { 'site.dwg': 'second', 'site.dwl': 'ada' });
});

test('a finished save counts as held during a pause, unless its drive is unplugged', async () => {
  const mirrored = await withOpenSheet();
  const { disk } = mirrored;
  for (const name of 'abcde') disk.write(`many/${name}.md`, name);
  await mirrored.run(2_000);
  disk.remove('many');
  disk.write(SHEET, 'first');
  await mirrored.run(3_000);
  assert.deepEqual([mirrored.report.question?.files, mirrored.sync.unstored], [5, { held: [], writing: [] }]);
  for (const path of ['new.md', 'new.tmp']) disk.write(path, 'new');
  await mirrored.run(500);
  assert.deepEqual(mirrored.sync.unstored, { held: [], writing: ['new.md'] });
  await mirrored.run(1_000);
  assert.deepEqual(mirrored.sync.unstored, { held: ['new.md'], writing: [] });
  disk.remove('');
  await mirrored.run(500);
  assert.deepEqual(mirrored.sync.unstored, { held: [], writing: [] });
});

test('a save counts as held until a full disk has room again', async () => {
  const mirrored = await withOpenSheet();
  mirrored.step = (operation) => {
    if (operation === 'commit') throw Object.assign(new Error('no space'), { code: 'ENOSPC' });
  };
  await adaSaves(mirrored, 'ada');
  assert.deepEqual(mirrored.sync.unstored.held, [SHEET]);
  mirrored.step = () => undefined;
  await mirrored.run(500);
  assert.deepEqual(mirrored.sync.unstored, { held: [], writing: [] });
});

test('a save counts as held while the ignore file is unreadable, but not while its program writes it', async () => {
  const mirrored = await withOpenSheet();
  mirrored.step = (operation) => {
    if (operation === 'read') throw Object.assign(new Error('busy'), { code: 'EBUSY' });
  };
  await adaSaves(mirrored, 'ada');
  assert.deepEqual(mirrored.sync.unstored, { held: [], writing: [SHEET] });
  for (const path of ['.ringleafignore', 'new.md']) mirrored.disk.write(path, 'text');
  await mirrored.run(2_000);
  assert.deepEqual(mirrored.sync.unstored.held, ['new.md']);
});

test('a save follows a move that the mirror has yet to see', async () => {
  const mirrored = await withOpenSheet('people');
  await benMoves(mirrored, SHEET, 'e.ods');
  assert.deepEqual(await adaSaves(mirrored, 'ada'), { 'e.ods': ['ada'] });
});

test('the first save after a release is a sibling at the key that its file has moved to', async () => {
  for (const isRenamedFirst of [false, true]) {
    const mirrored = await withOpenSheet();
    await benSaves(mirrored, 'ben');
    await mirrored.release();
    await mirrored.run(1_000);
    await benMoves(mirrored, SHEET, 'e.ods');
    if (isRenamedFirst) await mirrored.run(3_000);
    assert.deepEqual(await adaSaves(mirrored, 'ada'), { 'e.ods': ['ada', 'ben'] });
    await close(mirrored);
    await mirrored.run(2_000);
    const { texts } = mirrored.disk;
    assert.deepEqual([Object.values(texts).sort(), texts[SHEET]], [['ada', 'ben'], undefined]);
  }
});

test('the lock files of other programs hold their files', async () => {
  const mirrored = await Mirrored.start();
  const locks = { '.env': '.env.swp', 'a.txt': '.a.txt.swp', 'b.xlsx': '~$b.xlsx', 'c.accdb': 'c.laccdb' };
  for (const path of Object.entries(locks).flat()) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  for (const key of Object.keys(locks)) await benSaves(mirrored, 'ben', key);
  assert.deepEqual(waitingIn(mirrored), Object.keys(locks));
});

test('later saves after a release are not merged over the moved version that they lack', async () => {
  const mirrored = await Mirrored.start();
  await mirrored.benWrites('a.md', 'one\n\ntwo\n');
  await mirrored.run(1_000);
  mirrored.disk.write(lockOf('a.md'), 'Ada');
  await mirrored.benWrites('a.md', 'one\n\nben\n\ntwo\n');
  await benMoves(mirrored, 'a.md', 'b.md');
  await mirrored.run(3_000);
  await mirrored.release();
  await mirrored.run(3_000);
  await mirrored.benWrites('b.md', 'one\n\nben\n\ntwo\n\nend\n');
  for (const line of ['ada', 'ada 2']) {
    mirrored.disk.write(lockOf('a.md'), 'Ada');
    mirrored.disk.write('a.md', `${line}\n\none\n\ntwo\n`);
    await mirrored.run();
  }
  assert.deepEqual(await mirrored.keys(), { 'b.md': ['ada 2\n\none\n\ntwo\n', 'one\n\nben\n\ntwo\n\nend\n'] });
});

const LONG_LOCK = '~annual report 2026~0kjyv(.idlk';
const PROGRAMS = [
  { program: 'InDesign', document: 'd/Flyer.indd', lock: 'd/~flyer~7qe2m(.idlk', isShared: false },
  { program: 'InDesign, in capitals', document: 'flyer.INDD', lock: '~FLYER~7QE2M(.IDLK', isShared: false },
  { program: 'InDesign, shortened', document: 'Annual report 2026 final.indd', lock: LONG_LOCK, isShared: false },
  {
    program: 'InDesign, shortened on macOS',
    document: 'Geschäftsbericht 2026.indd',
    lock: '~gescha\u0308ftsbericht ~0kjyv(.idlk',
    isShared: false,
  },
  { program: 'ArchiCAD', document: 'House.pln', lock: 'House.pln.lck', isShared: false },
  { program: 'Access', document: 'Stock.mdb', lock: 'Stock.ldb', isShared: true },
  { program: 'Affinity', document: 'Logo.afdesign', lock: 'Logo.afdesign~lock~', isShared: false },
  { program: 'Premiere', document: 'Film.prproj', lock: 'Film.prlock', isShared: true },
];

for (const { program, document, lock, isShared } of PROGRAMS)
  test(`${program}: the save of an open document is a sibling of a teammate’s`, async () => {
    const mirrored = await Mirrored.start();
    const { disk } = mirrored;
    for (const path of [document, lock]) disk.write(path, 'first');
    await mirrored.run(2_000);
    assert.deepEqual([lock in (await mirrored.keys()), mirrored.sync.openKeys], [isShared, [document]]);
    assert.equal(isDisposable(lock), program.startsWith('InDesign'));
    if (isShared) await benSaves(mirrored, undefined, lock);
    await benSaves(mirrored, 'ben', document);
    disk.write(document, 'ada');
    await mirrored.run(2_000);
    assert.deepEqual((await mirrored.keys())[document], ['ada', 'ben']);
    await benSaves(mirrored, 'ben 2', document);
    disk.remove(lock);
    await mirrored.run(1_000);
    assert.equal(disk.texts[document], 'ben 2');
  });

test('a shortened lock holds each document that it fits, and announces none of them', async () => {
  const mirrored = await Mirrored.start();
  const keys = ['Annual report 2026 a.indd', 'Annual report 2026 b.indd', 'Annual report 2027 a.indd', 'Annual.indd'];
  for (const path of [...keys, LONG_LOCK]) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  for (const key of keys) await benSaves(mirrored, 'ben', key);
  assert.deepEqual(
    [keys.map((key) => mirrored.disk.texts[key]), mirrored.sync.openKeys],
    [['first', 'first', 'ben', 'ben'], []],
  );
});

test('a teammate’s lock, another document’s lock and a file that is only named like a lock hold nothing', async () => {
  const mirrored = await Mirrored.start();
  const keys = ['Stock.mdb', 'Film.prproj', 'Flyer.indd', '000005.ldb'];
  for (const path of [...keys, '~flyer 2~7qe2m(.idlk']) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  for (const key of ['Stock.ldb', 'Film.prlock', ...keys]) await benSaves(mirrored, 'ben', key);
  assert.deepEqual(
    keys.filter((key) => mirrored.disk.texts[key] !== 'ben'),
    [],
  );
});

const OLD_LOCK = 'd/~$Budget.ods';

/** The number of versions after each of three turns of Ben and Ada. Ada resolves a conflict by deleting a file. */
async function takeTurns(mirrored: Mirrored, isDeleted = (path: string) => path !== SHEET): Promise<number[]> {
  const counts: number[] = [];
  for (const turn of [1, 2, 3]) {
    // Only the lock can tell what a binary save was made from.
    await benSaves(mirrored, `ben\0${turn}`);
    counts.push((await adaSaves(mirrored, `ada\0${turn}`))[SHEET]?.length ?? 0);
    const files = Object.keys(mirrored.disk.texts).filter((path) => path !== OLD_LOCK);
    if (files.length > 1) for (const path of files.filter(isDeleted)) mirrored.disk.remove(path);
    await mirrored.run();
  }
  return counts;
}

async function withOldLock(): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const path of [SHEET, OLD_LOCK]) mirrored.disk.write(path, 'first');
  await mirrored.run(2_000);
  return mirrored;
}

test('a lock from before the boot that a save leaves unchanged causes no further conflict', async () => {
  for (const keepsOwn of [true, false]) {
    const mirrored = await withOldLock();
    mirrored.disk.reboot();
    assert.deepEqual(await takeTurns(mirrored, (path) => (path === SHEET) !== keepsOwn), [2, 1, 1]);
    mirrored.disk.write(OLD_LOCK, 'again');
    await benSaves(mirrored, 'ben');
    assert.deepEqual(waitingIn(mirrored), [SHEET]);
    mirrored.disk.reboot();
    await mirrored.run(3_000);
    assert.deepEqual(await adaSaves(mirrored, 'ada'), { [SHEET]: ['ada', 'ben'] });
  }
});

test('a released lock of this boot causes a conflict at every turn', async () => {
  const mirrored = await withOldLock();
  await benSaves(mirrored, 'ben');
  await mirrored.release();
  assert.deepEqual(await takeTurns(mirrored), [2, 2, 2]);
});
