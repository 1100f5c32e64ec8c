/** The passes of a mirror, on a disk in memory and in a simulated team. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MARKER_FILE } from '../../../../../main/exchange/backup/daily/layout.ts';
import { isCopyName, baseNameOf } from '../../../../../main/exchange/mirror/names.ts';
import { moveKey } from '../../../../../main/data/moves/moving/move-key.ts';
import { movedTo } from '../../../../../main/data/moves/lookup/trail.ts';
import { writeKind } from '../../../../../p2p/write-id.ts';
import { BUCKET, FOLDER } from '../../../../sim/moves/team.ts';
import { Crash, Mirrored } from './mirrored.ts';

const TEXT = 'one\n\ntwo\n\nthree\n';

async function withFiles(texts: Readonly<Record<string, string>>): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const [path, text] of Object.entries(texts)) mirrored.disk.write(path, text);
  await mirrored.run();
  return mirrored;
}

const numbered = (count: number): Record<string, string> =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`d/${index}.md`, `text ${index}`]));

/** Runs `action` before the first operation of this kind. */
function once(mirrored: Mirrored, wanted: string, action: () => void): void {
  mirrored.step = (operation) => {
    if (operation !== wanted) return;
    mirrored.step = () => undefined;
    action();
  };
}

function crash(): never {
  throw new Crash();
}

async function inConflict(): Promise<{ readonly mirrored: Mirrored; readonly copy: string }> {
  const mirrored = await withFiles({ 'a.md': 'base' });
  mirrored.disk.write('a.md', 'mine');
  await mirrored.benWrites('a.md', 'theirs');
  await mirrored.run();
  return { mirrored, copy: Object.keys(mirrored.disk.texts).find(isCopyName) ?? assert.fail('no copy') };
}

async function keyAfterMove({ ben, team }: Mirrored, key: string): Promise<string | undefined> {
  const name = { bucket: BUCKET, key };
  return (await team.finish(movedTo(ben, name, await team.finish(ben.read(name)))))?.key;
}

test('the first pass joins both sides', async () => {
  const mirrored = await Mirrored.start();
  const theirs = { Plan: 'plan', 'same.md': 'same', 'both.md': 'theirs', 'team.md': 'team', 'gone.md': undefined };
  for (const [key, text] of Object.entries(theirs)) await mirrored.benWrites(key, text);
  const mine = { 'Plan.md': 'plan', 'same.md': 'same', 'both.md': 'mine', 'gone.md': 'again' };
  for (const [path, text] of Object.entries(mine)) mirrored.disk.write(path, text);
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), {
    Plan: ['plan'],
    'both.md': ['mine', 'theirs'],
    'gone.md': ['again'],
    'same.md': ['same'],
    'team.md': ['team'],
  });
  assert.deepEqual(Object.values(mirrored.disk.texts).sort(), ['again', 'mine', 'plan', 'same', 'team', 'theirs']);
});

test('edits that do not touch merge', async () => {
  const mirrored = await withFiles({ 'a.md': TEXT });
  mirrored.disk.write('a.md', TEXT.replace('one', 'ONE'));
  await mirrored.benWrites('a.md', TEXT.replace('three', 'THREE'));
  await mirrored.run(10_000);
  assert.deepEqual(mirrored.disk.texts, { 'a.md': 'ONE\n\ntwo\n\nTHREE\n' });
});

test('a conflict is a copy, which never becomes a key', async () => {
  const { mirrored, copy } = await inConflict();
  assert.match(copy, /^a \(conflict Ben \w{6}\)\.md$/);
  assert.deepEqual(mirrored.disk.texts, { 'a.md': 'mine', [copy]: 'theirs' });
  mirrored.disk.write('a.md', 'mine again');
  mirrored.disk.write('b (conflict Ben 123abc).md', 'stray');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['mine again', 'theirs'] });
  assert.deepEqual([mirrored.report.conflicts, mirrored.report.problemCount], [1, 1]);
});

test('the copies of files with long names fit into 255 bytes, and stay apart', async () => {
  const paths = ['一', '二'].map((last) => `${'夹'.repeat(80)}/${'文'.repeat(79)}${last}.md`);
  const mirrored = await withFiles(Object.fromEntries(paths.map((path) => [path, 'base'])));
  for (const path of paths) mirrored.disk.write(path, 'mine');
  for (const path of paths) await mirrored.benWrites(path, 'theirs');
  await mirrored.run();
  const copies = Object.keys(mirrored.disk.texts).filter(isCopyName);
  assert.equal(copies.length, 2);
  for (const copy of copies) {
    assert.ok(Buffer.byteLength(baseNameOf(copy)) <= 255, copy);
    assert.match(copy, /^夹{80}\/文+ \w{8} \(conflict Ben \w{6}\)\.md$/);
    mirrored.disk.remove(copy);
  }
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), Object.fromEntries(paths.map((path) => [path, ['mine']])));
});

test('giving the copy a name keeps both versions, and deleting it does not', async () => {
  for (const kind of ['keepBoth', 'mirror']) {
    const { mirrored, copy } = await inConflict();
    if (kind === 'keepBoth') mirrored.disk.rename(copy, 'b.md');
    else mirrored.disk.remove(copy);
    await mirrored.run(10_000);
    const { siblings } = await mirrored.team.finish(mirrored.ben.read({ bucket: BUCKET, key: 'a.md' }));
    assert.deepEqual(siblings.map(writeKind), [kind]);
  }
});

const RESOLUTIONS: readonly (readonly [
  string,
  (mirrored: Mirrored, copy: string) => unknown,
  Record<string, string>,
])[] = [
  ['deleting the copy', ({ disk }, copy) => disk.remove(copy), { 'a.md': 'mine' }],
  ['deleting the file', ({ disk }) => disk.remove('a.md'), { 'a.md': 'theirs' }],
  ['renaming the copy onto the file', ({ disk }, copy) => disk.rename(copy, 'a.md'), { 'a.md': 'theirs' }],
  ['giving the copy a name', ({ disk }, copy) => disk.rename(copy, 'b.md'), { 'a.md': 'mine', 'b.md': 'theirs' }],
  ['merging in the team', (mirrored) => mirrored.benWrites('a.md', 'both'), { 'a.md': 'both' }],
];

for (const [title, resolve, texts] of RESOLUTIONS) {
  test(`${title} resolves the conflict in both places`, async () => {
    const { mirrored, copy } = await inConflict();
    await resolve(mirrored, copy);
    await mirrored.run();
    assert.deepEqual(mirrored.disk.texts, texts);
    assert.deepEqual(
      Object.entries(await mirrored.keys()),
      Object.entries(texts).map(([key, text]) => [key, [text]]),
    );
  });
}

for (const [operation, save] of [
  ['rename', 'write'],
  ['rename', 'replace'],
  ['place', 'replace'],
  ['syncFolder', 'open file'],
] as const) {
  // @tier ci, portable
  test(`a save (${save}) before the step "${operation}" merges with the incoming version`, async () => {
    const mirrored = await withFiles({ 'a.md': TEXT });
    const { disk } = mirrored;
    const [inode = assert.fail(), text] = [disk.nodes.get('a.md'), TEXT.replace('one', 'ONE')];
    once(mirrored, operation, () => (save === 'open file' ? disk.writeTo(inode, text) : disk[save]('a.md', text)));
    await mirrored.benWrites('a.md', TEXT.replace('three', 'THREE'));
    await mirrored.run(12_000);
    assert.deepEqual(disk.texts, { 'a.md': 'ONE\n\ntwo\n\nTHREE\n' });
  });
}

for (const text of ['second', 'third', 'first']) {
  test(`after a crash behind a write, the file's ${text} text is the only version`, async () => {
    const mirrored = await withFiles({ 'a.md': 'first' });
    once(mirrored, 'after write', () => {
      if (text !== 'second') mirrored.disk.write('a.md', text);
      crash();
    });
    mirrored.disk.write('a.md', 'second');
    await mirrored.run();
    assert.deepEqual(await mirrored.keys(), { 'a.md': [text] });
    const { versions } = await mirrored.team.finish(mirrored.ben.history({ bucket: BUCKET, key: 'a.md' }));
    assert.equal(versions.length, text === 'second' ? 1 : 2);
  });
}

test('renames are moves, also of many files, with an edit, or as a copy and a deletion', async () => {
  const mirrored = await withFiles({ ...numbered(25), 'a.md': 'a', 'c.md': 'copied' });
  const { disk } = mirrored;
  disk.rename('d', 'e');
  disk.rename('a.md', 'b.md');
  disk.write('b.md', 'edited');
  disk.write('f.md', 'copied');
  disk.remove('c.md');
  await mirrored.run(10_000);
  for (const [from, to] of Object.entries({ 'd/7.md': 'e/7.md', 'a.md': 'b.md', 'c.md': 'f.md' }))
    assert.equal(await keyAfterMove(mirrored, from), to);
  const keys = await mirrored.keys();
  assert.deepEqual([Object.keys(keys).length, keys['b.md'], mirrored.report.question], [27, ['edited'], undefined]);
});

test('a move in the team renames the file, and takes an edit of the old file along', async () => {
  const mirrored = await withFiles({ 'd/a.md': 'a', 'b.md': TEXT });
  const { disk, team, ben } = mirrored;
  const inode = disk.nodes.get('d/a.md');
  disk.write('b.md', `${TEXT}\nfour\n`);
  for (const [from, to] of Object.entries({ 'd/a.md': 'e/a.md', 'b.md': 'c.md' }))
    await team.finish(moveKey(ben, { bucket: BUCKET, key: from }, { bucket: BUCKET, key: to }));
  await mirrored.run(15_000);
  assert.deepEqual(disk.texts, { 'e/a.md': 'a', 'c.md': `${TEXT}\nfour\n` });
  assert.deepEqual([disk.nodes.get('e/a.md') === inode, disk.nodes.has('d')], [true, true]);
});

test('an atomic save is an edit, and temporary files and backups stay out', async () => {
  const mirrored = await withFiles({ 'a.md': 'one' });
  const { disk } = mirrored;
  for (const path of ['.a.md.swp', '~$a.md', 'big.zip.crdownload', 'x.tmp', '.git/HEAD']) disk.write(path, 'x');
  for (const name of [MARKER_FILE, 'today']) disk.write(`backups/${name}`, 'x');
  disk.rename('a.md', 'a.md.bak');
  await mirrored.run(500);
  disk.write('a.md', 'two');
  disk.remove('a.md.bak');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['two'] });
});

test('a growing file and a file that was just emptied are not stored yet', async () => {
  const mirrored = await withFiles({ 'a.md': 'full' });
  mirrored.disk.write('a.md', '');
  for (let length = 1; length <= 8; length += 1) {
    mirrored.disk.write('b.md', 'x'.repeat(length));
    await mirrored.run(500);
  }
  assert.deepEqual(await mirrored.keys(), { 'a.md': ['full'] });
  await mirrored.run(10_000);
  assert.deepEqual(await mirrored.keys(), { 'a.md': [''], 'b.md': ['xxxxxxxx'] });
});

test('a mass deletion waits for the answer, also across a restart', async () => {
  const mirrored = await withFiles({ ...numbered(6), 'kept.md': 'kept', 'single.md': 'single' });
  mirrored.disk.remove('single.md');
  await mirrored.run();
  assert.equal(Object.keys(await mirrored.keys()).length, 7);
  mirrored.disk.remove('d');
  await mirrored.run();
  await mirrored.restart();
  await mirrored.run();
  assert.deepEqual([mirrored.report.question?.files, Object.keys(await mirrored.keys()).length], [6, 7]);
  await mirrored.answer('delete');
  await mirrored.run();
  assert.deepEqual([mirrored.report.question, await mirrored.keys()], [undefined, { 'kept.md': ['kept'] }]);
});

for (const count of [3, 45]) {
  // @tier ci, portable
  test(`a slow deletion of ${count} files pauses, and all of them come back`, async () => {
    const texts = numbered(count);
    const mirrored = await withFiles(texts);
    for (const [index, path] of Object.keys(texts).entries()) {
      mirrored.disk.remove(path);
      if (index === 10) await mirrored.restart();
      await mirrored.run(3_000);
    }
    assert.equal(mirrored.report.question?.reason, 'many-deleted');
    assert.equal(Object.keys(await mirrored.keys()).length, count === 3 ? 1 : 25);
    await mirrored.answer('restore');
    await mirrored.run();
    assert.deepEqual(mirrored.disk.texts, texts);
  });
}

test('a missing disk pauses, and an outdated one overwrites nothing', async () => {
  const mirrored = await withFiles({ 'a.md': 'one' });
  const { disk } = mirrored;
  const drive = new Map(disk.nodes);
  const mount = (): void => {
    disk.remove('');
    for (const [path, inode] of drive) disk.nodes.set(path, inode);
  };
  disk.remove('');
  await mirrored.run();
  assert.deepEqual([mirrored.report.question?.reason, disk.nodes.size], ['folder-missing', 0]);
  mount();
  await mirrored.run();
  assert.deepEqual([mirrored.report.question, await mirrored.keys()], [undefined, { 'a.md': ['one'] }]);

  disk.remove('');
  await mirrored.benWrites('a.md', 'two');
  await mirrored.run();
  await mirrored.answer('restore');
  await mirrored.run();
  assert.deepEqual(disk.texts, { 'a.md': 'two' });
  mount();
  await mirrored.run();
  assert.deepEqual([mirrored.report.question?.reason, await mirrored.keys()], ['folder-missing', { 'a.md': ['two'] }]);
});

test('names that a disk cannot have get distinct files, whose edits reach their keys', async () => {
  const mirrored = await withFiles({ ['Büro/ä.md'.normalize('NFD')]: 'Büro/ä.md' });
  const keys = ['Büro/new.md', 'Plan.md', 'plan.md', 'Docs/a.md', 'docs/a.md', 'x.md', 'x.md/y.md', 'a:b?.md'];
  keys.push('../up.md', 'CON.md', '.git/config.md', '.ringleaf-mirror/z.md', 'a//b.md', `${'long'.repeat(70)}.md`);
  for (const key of keys) await mirrored.benWrites(key, key);
  await mirrored.run();
  const paths = Object.keys(mirrored.disk.texts);
  assert.equal(new Set(paths.map((path) => path.normalize().toLowerCase())).size, keys.length + 1);
  assert.ok(
    paths.includes(`${'Büro'.normalize('NFD')}/new.md`) && !paths.some((path) => /[:?]|^\.\.\/|^CON/.test(path)),
  );
  for (const [path, text] of Object.entries(mirrored.disk.texts)) mirrored.disk.write(path, `${text}!`);
  for (const [path, text] of Object.entries(mirrored.disk.texts))
    if (/^docs\//i.test(text)) mirrored.disk.write(path.replace('a.md', 'b.md'), text.replace('a.md', 'b.md'));
  await mirrored.run();
  const all = [...keys, 'Büro/ä.md', 'Docs/b.md', 'docs/b.md'];
  assert.deepEqual(await mirrored.keys(), Object.fromEntries(all.map((key) => [key, [`${key}!`]])));
});

test('an unreadable folder and a full disk are reported, delete nothing, and end by themselves', async () => {
  const mirrored = await withFiles({ 'd/a.md': 'a', 'b.md': 'b' });
  mirrored.step = (operation, path) => {
    if (operation === 'list' && path === 'd') throw Object.assign(new Error('denied'), { code: 'EACCES' });
    if (operation === 'fill') throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  };
  await mirrored.restart();
  await mirrored.benWrites('b.md', 'new');
  await mirrored.run();
  assert.deepEqual(
    mirrored.report.problems?.map(({ name, code }) => `${name} ${code}`),
    ['b.md STORE_READ_ONLY', 'd INTERNAL'],
  );
  assert.deepEqual([mirrored.disk.texts['b.md'], await mirrored.keys()], ['b', { 'b.md': ['new'], 'd/a.md': ['a'] }]);
  mirrored.step = () => undefined;
  await mirrored.run(10_000);
  assert.equal(mirrored.disk.texts['b.md'], 'new');
});

test('keys that only an offline device has keep their files, and saves wait for it', async () => {
  const mirrored = await Mirrored.start({ settings: { ...FOLDER, n: 1, r: 1, w: 1 } });
  const texts = numbered(8);
  for (const [key, text] of Object.entries(texts)) await mirrored.benWrites(key, text);
  await mirrored.run();
  const heal = mirrored.team.sim.network.block([['ada', 'ben']]);
  await mirrored.team.run(20_000);
  await mirrored.restart();
  await mirrored.run();
  assert.deepEqual([mirrored.disk.texts, (mirrored.report.problemCount ?? 0) > 0], [texts, true]);
  for (const path of Object.keys(texts)) mirrored.disk.write(path, 'offline');
  await mirrored.run(20_000);
  heal();
  await mirrored.run(60_000);
  assert.deepEqual(await mirrored.keys(), Object.fromEntries(Object.keys(texts).map((key) => [key, ['offline']])));
});

test('a mirror at rest does nothing, and a save causes no scan', async () => {
  const mirrored = await withFiles(numbered(5));
  const steps: string[] = [];
  mirrored.step = (operation, path) => void steps.push(`${operation} ${path}`);
  await mirrored.run(60_000);
  assert.equal(steps.length, 0);
  mirrored.disk.write('d/1.md', 'new');
  await mirrored.run();
  assert.deepEqual(
    steps.filter((step) => /^list d|d\/[^1]/.test(step)),
    [],
  );
  assert.ok(steps.includes('write d/1.md'));
});
