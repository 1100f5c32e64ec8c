import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import {
  appendFileSync,
  existsSync,
  linkSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs';
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { dirname, join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { KEPT_MS } from '../../../../../main/exchange/working-copies/copy-folder.ts';
import { SLOW_SETTLE_MS } from '../../../../../main/base/disk/saves.ts';
import { MAYBE_OPEN_MS } from '../../../../../main/exchange/working-copies/copy.ts';
import { workingCopyFileName } from '../../../../../main/exchange/working-copies/file-names.ts';
import { keepBoth } from '../../../../../main/exchange/working-copies/keep-both.ts';
import { followMoves } from '../../../../../main/data/moves/late/follow.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { autoMerge } from '../../../../../main/shared/merge/auto-merge.ts';
import { closingOf } from '../../../../../main/server/status/closing.ts';
import { PARTS_BUCKET } from '../../../../../p2p/index.ts';
import { markedFiles } from '../../base/disk/marked-files.ts';
import { NAME, Office } from './office.ts';

const LARGE = 'x'.repeat(1_200_000);
const MOVED = { bucket: 'b', key: 'Costs.xlsx' };

async function opened(t: TestContext, merging?: 'people') {
  const office = await Office.start(t, merging);
  await office.benWrites('0');
  const { path } = await office.open();
  const save = async (text: string, to = path): Promise<void> => {
    writeFileSync(to, text);
    await office.settle();
  };
  return { office, path, save, beside: (name: string) => join(dirname(path), name) };
}

test('each settled save replaces the one before, at any size', async (t) => {
  const { office, path, save } = await opened(t);
  assert.equal(readFileSync(path, 'utf8'), '0');
  for (const text of ['1', `${LARGE}2`, `${LARGE}3`, '1', '1']) {
    await save(text);
    assert.ok((await office.texts()).join() === text);
  }
  assert.deepEqual([office.states, office.editing.list()[0]?.saves], [['stored'], 4], 'unchanged bytes write nothing');
});

// @tier ci, portable
test('a save of a large file writes only the parts that changed, also after a move', async (t) => {
  const { office, save } = await opened(t);
  const text = randomBytes(4_000_000).toString('hex');
  await save(text);
  await moveKey(office.ada.moves, NAME, MOVED);
  let bytes = 0;
  office.around = (command, run) => {
    if (command.kind === 'put') bytes += command.value?.length ?? 0;
    return run();
  };
  await save(`${text} and more`);
  assert.ok((await office.texts(MOVED)).join() === `${text} and more`);
  assert.ok(bytes < 2 * 1024 * 1024, `${bytes} bytes were written`);
});

test('a save never replaces a version that it has not seen', async (t) => {
  const { office, save } = await opened(t);
  await office.benWrites('ben');
  await save('ada 1');
  await save('ada 2');
  assert.deepEqual(await office.texts(), ['ada 2', 'ben']);
  await assert.rejects(office.open(), { code: 'HAS_SIBLINGS' });
  await office.benWrites('ada 2');
  await save('ada 3');
  assert.deepEqual(await office.texts(), ['ada 3'], 'the copy continues the version that was chosen');
  await office.benWrites(null);
  await save('ada 4');
  assert.deepEqual(await office.texts(), ['(deleted)', 'ada 4']);
});

test('the steps of an office save write one version', async (t) => {
  const { office, path, save, beside } = await opened(t);
  await save('lock', beside('~$Budget.xlsx'));
  await save('new', beside('A1B2C3D4'));
  renameSync(path, beside('~WRL0001.tmp'));
  await office.settle(SLOW_SETTLE_MS.workingCopy);
  assert.deepEqual([await office.texts(), office.states], [['0'], ['stored']]);
  renameSync(beside('A1B2C3D4'), path);
  await office.settle();
  assert.deepEqual([await office.texts(), office.states], [['new'], ['stored']]);
});

test('a half-written file is not published', async (t) => {
  const { office, path, save } = await opened(t);
  await save('');
  await save('PK\x03\x04 the start of an archive');
  assert.deepEqual([await office.texts(), office.states], [['0'], ['saving']]);
  await office.settle(SLOW_SETTLE_MS.workingCopy);
  assert.deepEqual([await office.texts(), office.states], [['0'], ['failed']]);
  office.around = (command, run) => {
    if (command.kind === 'put' && command.bucket === PARTS_BUCKET) writeFileSync(path, `${LARGE}b`);
    return run();
  };
  await save(`${LARGE}a`);
  assert.deepEqual([await office.texts(), office.states], [['0'], ['saving']]);
  office.around = (_, run) => run();
  await office.settle();
  assert.ok((await office.texts()).join() === `${LARGE}b`);
});

test('a crash after a write, and a save while the member is down, cause no conflict', async (t) => {
  const { office, path, save } = await opened(t);
  office.around = async (command, run) => {
    const outcome = await run();
    if (command.kind === 'put') throw new Error('the process ends before the reply');
    return outcome;
  };
  await save('1');
  office.around = (_, run) => run();
  await office.restart(() => writeFileSync(path, '2'));
  assert.deepEqual(office.states, ['saving']);
  await office.settle();
  assert.deepEqual(await office.texts(), ['2']);
  assert.equal((await office.ben.moves.history(NAME)).versions.length, 2);
});

test('a save is stored while all other devices are offline', async (t) => {
  const { office, save } = await opened(t);
  await office.engines.only('ada');
  await save('1');
  await save(LARGE);
  assert.deepEqual(office.states, ['stored']);
  assert.ok((await office.texts()).join() === LARGE);
});

for (const merging of [undefined, 'people'] as const) {
  // @tier ci, portable
  test(`saves follow moves where merging is ${merging ?? 'automatic'}`, async (t) => {
    const { office, save } = await opened(t, merging);
    await save('1');
    const between = { bucket: 'b', key: 'between' };
    await moveKey(office.ben.moves, NAME, between);
    await moveKey(office.ben.moves, between, MOVED);
    await office.benWrites('1');
    await save('2');
    await save('3');
    assert.deepEqual([await office.texts(), await office.texts(MOVED)], [['1'], ['3']]);
    await office.benWrites('ben', MOVED);
    await moveKey(office.ben.moves, MOVED, between);
    await save('4');
    assert.deepEqual([await office.texts(between), office.editing.list()[0]?.key], [['4', 'ben'], 'between']);
  });
}

test('saves made apart from a move end as one version at the new key', async (t) => {
  const { office, save } = await opened(t);
  await office.engines.only('ben', 'cleo');
  await moveKey(office.ben.moves, NAME, MOVED);
  await save('1');
  await office.engines.only('ada', 'ben', 'cleo');
  await office.engines.clock.sleep(60_000);
  await save('2');
  await followMoves(office.ben.moves, NAME, await office.ben.moves.read(NAME));
  await save('3');
  assert.deepEqual([await office.texts(), await office.texts(MOVED)], [['(deleted)'], ['3']]);
});

test('opening again takes a newer version into a new copy, unless there are unstored changes', async (t) => {
  const { office, path, save } = await opened(t);
  assert.equal((await office.open()).path, path);
  await office.benWrites('ben');
  const newer = await office.open();
  assert.deepEqual([readFileSync(path, 'utf8'), readFileSync(newer.path, 'utf8')], ['0', 'ben']);
  await office.benWrites('ben 2');
  appendFileSync(newer.path, ' and ada');
  assert.equal((await office.open()).path, newer.path);
  await save('from a program that still had the first copy');
  assert.equal((await office.texts()).length, 3);
});

test('a failed save is reported, counts against closing, and is retried', async (t) => {
  const { office, path, save } = await opened(t);
  await office.ada.files.folders.limit('b', 1_000);
  await save(LARGE);
  const writes = { underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true, inherited: 0 };
  const facts = { readOnly: null, isMember: true, members: 1, joining: [], hints: [], writes };
  const closing = closingOf({ ...facts, unstored: office.editing.list() });
  assert.deepEqual([closing.verdict, closing.isSafe, closing.detail.includes(path)], ['unstored', false, true]);
  assert.equal((await office.editing.end(NAME))[0]?.error?.code, 'VALUE_TOO_LARGE');
  await office.settle(KEPT_MS);
  const failed = office.scope.events.flatMap((event) =>
    event.type === 'edits' ? event.failed.map(({ key }) => key) : [],
  );
  assert.deepEqual([failed, existsSync(path)], [[NAME.key], true]);
  await office.ada.files.folders.limit('b', null);
  await office.settle(SLOW_SETTLE_MS.workingCopy);
  assert.ok((await office.texts()).join() === LARGE);
});

test('a copy with unstored changes survives leaving the team, and reaches no other team', async (t) => {
  const { office, path, save } = await opened(t);
  office.team = undefined;
  await save('1');
  office.team = { ...office.ada, id: 'another' };
  await office.restart();
  await office.settle(2 * KEPT_MS);
  assert.deepEqual([office.states, readFileSync(path, 'utf8'), await office.texts()], [['failed'], '1', ['0']]);
});

test('an unchanged copy is deleted when the user is done, or a week after its last use', async (t) => {
  const { office, path, beside } = await opened(t);
  writeFileSync(beside('.~lock.Budget.xlsx#'), '');
  await office.settle(2 * KEPT_MS);
  rmSync(beside('.~lock.Budget.xlsx#'));
  await office.settle(KEPT_MS - 1);
  assert.ok(existsSync(path));
  await office.settle(1);
  assert.deepEqual(readdirSync(join(office.dataDir, 'editing')), []);
  await office.open();
  assert.deepEqual(await office.editing.end(NAME), []);
  assert.deepEqual(readdirSync(join(office.dataDir, 'editing')), []);
});

test('a save into a folder that outlives its copy is still stored', async (t) => {
  const { office, path, save, beside } = await opened(t);
  writeFileSync(beside('Budget.xlsx~'), 'backup');
  await office.settle(2 * KEPT_MS);
  assert.deepEqual([existsSync(path), office.states], [false, []]);
  await office.restart();
  await save('1');
  assert.deepEqual(await office.texts(), ['1']);
});

test('a file saved under another name becomes a new file beside the first', async (t) => {
  const { office, save, beside } = await opened(t);
  const [taken, free] = [
    { ...NAME, key: 'plans/Draft.xlsx' },
    { ...NAME, key: 'plans/Draft 2.xlsx' },
  ];
  await office.benWrites('ben', taken);
  await save('1', beside('Draft.xlsx'));
  await office.restart();
  await save('2', beside('Draft.xlsx'));
  assert.deepEqual([await office.texts(taken), await office.texts(free)], [['ben'], ['2']]);
  await moveKey(office.ben.moves, free, MOVED);
  await save('3', beside('Draft.xlsx'));
  assert.deepEqual(await office.texts(MOVED), ['3']);
  mkdirSync(beside('Pictures'));
  await office.settle(SLOW_SETTLE_MS.workingCopy);
  assert.deepEqual(office.states.toSorted(), ['failed', 'stored', 'stored']);
});

test('a copy is open while its lock file exists, and possibly open for an hour without one', async (t) => {
  const { office, save, beside } = await opened(t);
  const open = (): string | undefined => office.editing.list()[0]?.open;
  assert.equal(open(), 'maybe');
  await office.settle(MAYBE_OPEN_MS);
  assert.equal(open(), 'no');
  await save('', beside('~$dget.xlsx'));
  await office.settle(MAYBE_OPEN_MS);
  assert.equal(open(), 'yes');
  rmSync(beside('~$dget.xlsx'));
  await save('saved on closing');
  assert.equal(open(), 'no');
  await save('', beside('.~lock.Budget.xlsx#'));
  await office.editing.end(NAME);
  assert.equal(open(), 'no', 'Done overrides a stale lock file');
});

test('any key maps to a file name that is safe on every system', () => {
  const names = {
    '../..': '_',
    'a/..\\..\\x.txt': '.._.._x.txt',
    'con.txt': '_con.txt',
    LPT1: '_LPT1',
    'run.exe. ': 'run.exe',
    'a.exe:b?.pdf': 'a.exe_b_.pdf',
    'photo\u202Egnp.exe': 'photo_gnp.exe',
    'folder/': '_',
    [`${'ä'.repeat(300)}.odt`]: `${'ä'.repeat(60)}.odt`,
  };
  for (const [key, name] of Object.entries(names)) assert.equal(workingCopyFileName(key, 'x/y'), name);
  assert.equal(workingCopyFileName('Scan', 'application/pdf'), 'Scan.pdf');
});

test('keeping both versions sends no bytes, and can be repeated after an interruption', async (t) => {
  const { office, save } = await opened(t);
  await office.benWrites('ben');
  await save(LARGE);
  const { siblings } = await office.ada.moves.read(NAME);
  const request = { ...NAME, dot: siblings.find(({ value }) => value?.length === 3)?.dot ?? '' };
  let bytes = 0;
  office.around = (command, run) => {
    if (command.kind === 'put' && command.key === NAME.key) throw new Error('interrupted');
    if (command.kind === 'put') bytes += command.value?.length ?? 0;
    return run();
  };
  await assert.rejects(keepBoth(office.ada.moves, request, () => 'Ada'));
  office.around = (_, run) => run();
  assert.deepEqual(await keepBoth(office.ada.moves, request, () => 'Ada'), ['plans/Budget (Ada).xlsx']);
  assert.deepEqual([await office.texts(), bytes < 10_000], [['ben'], true]);
  assert.ok((await office.texts({ ...NAME, key: 'plans/Budget (Ada).xlsx' })).join() === LARGE);
  await assert.rejects(
    keepBoth(office.ada.moves, request, () => 'Ada'),
    { code: 'CHANGED_MEANWHILE' },
  );
});

test('a document is not merged automatically, even if its bytes are text', () => {
  const merged = (contentType: string): string | undefined => {
    const [base, ...edits] = ['a\n\nb\n\nc\n', 'A\n\nb\n\nc\n', 'a\n\nb\n\nC\n'].map(
      (value, at) => ({ dot: `a:${at}`, deleted: false, value, encoding: 'utf8', contentType }) as const,
    );
    return autoMerge(edits, base)?.value;
  };
  assert.deepEqual(['text/plain', 'application/pdf', 'application/rtf'].map(merged), [
    'A\n\nb\n\nC\n',
    undefined,
    undefined,
  ]);
});

test('a save under another letter case of the name stays with its key', async (t) => {
  const { office, path, save, beside } = await opened(t);
  // On a disk that ignores case, both spellings open the file, and a listing shows only the new one.
  if (!existsSync(beside('budget.xlsx'))) linkSync(path, beside('budget.xlsx'));
  const listing = t.mock.method(fs, 'readdir', () => Promise.resolve(['budget.xlsx']));
  syncBuiltinESMExports();
  await save('1').finally(() => {
    listing.mock.restore();
    syncBuiltinESMExports();
  });
  assert.deepEqual([await office.texts(), await office.texts({ ...NAME, key: 'plans/budget.xlsx' })], [['1'], []]);
});

test('a working copy gets the Mark of the Web', async (t) => {
  const office = await Office.start(t);
  await office.benWrites('0');
  assert.deepEqual(await markedFiles(() => office.open()), ['Budget.xlsx']);
});
