/** A mirror whose folder other programs use too: iCloud, git, and editors with backups and locks. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { placeholderOf } from '../../../../../main/base/disk/program-files.ts';
import { SAVE_GAP_MS } from '../../../../../main/base/disk/saves.ts';
import { Mirrored } from './mirrored.ts';

const RULES = '.ringleafignore';

/** Each file has its path as its text. */
async function withFiles(...paths: readonly string[]): Promise<Mirrored> {
  const mirrored = await Mirrored.start();
  for (const path of paths) mirrored.disk.write(path, path);
  await mirrored.run(3_000);
  return mirrored;
}

function evict({ disk }: Mirrored, path: string): void {
  disk.remove(path);
  disk.write(placeholderOf(path), 'bplist');
}

function download({ disk }: Mirrored, path: string, text: string): void {
  disk.remove(placeholderOf(path));
  disk.write(path, text);
}

async function keysAfterRun(mirrored: Mirrored): Promise<readonly string[]> {
  await mirrored.run();
  return Object.keys(await mirrored.keys());
}

const problemsOf = ({ report }: Mirrored) => report.problems?.map(({ name }) => name);

test('a placeholder is no deletion, and its file catches up when it returns', async () => {
  const mirrored = await withFiles('a.md', 'b.pages/index', 'c.md');
  mirrored.disk.write(RULES, '.*');
  for (const path of ['a.md', 'b.pages']) evict(mirrored, path);
  await mirrored.benWrites('a.md', 'newer');
  assert.deepEqual(await keysAfterRun(mirrored), ['a.md', 'b.pages/index', 'c.md']);
  assert.deepEqual(problemsOf(mirrored), ['a.md', 'b.pages']);
  await mirrored.restart();
  download(mirrored, 'a.md', 'a.md');
  mirrored.disk.remove(placeholderOf('b.pages'));
  await mirrored.run();
  assert.deepEqual(
    [mirrored.disk.texts['a.md'], await mirrored.keys()],
    ['newer', { 'a.md': ['newer'], 'c.md': ['c.md'] }],
  );
});

test('a moved placeholder moves its key, at the latest when its file returns', async () => {
  const mirrored = await withFiles('d/a.md', 'd/b.md');
  evict(mirrored, 'd/a.md');
  await mirrored.run(1_000);
  evict(mirrored, 'd/b.md');
  mirrored.disk.rename('d', 'e');
  assert.deepEqual(await keysAfterRun(mirrored), ['d/b.md', 'e/a.md']);
  download(mirrored, 'e/b.md', 'd/b.md');
  assert.deepEqual(await keysAfterRun(mirrored), ['e/a.md', 'e/b.md']);
});

test('a key waits for the evicted file that has its path', async () => {
  const mirrored = await withFiles('.Plan.md.icloud');
  await mirrored.benWrites('Plan', 'text');
  await mirrored.run();
  assert.equal(mirrored.disk.texts['Plan.md'], undefined);
  download(mirrored, 'Plan.md', 'text');
  assert.deepEqual([await keysAfterRun(mirrored), mirrored.disk.texts], [['Plan'], { 'Plan.md': 'text' }]);
});

test('a slow save that leaves a backup writes one version, and no move', async () => {
  const mirrored = await withFiles('site.dxf');
  const { writes, disk } = mirrored;
  disk.rename('site.dxf', 'site.bak');
  assert.deepEqual(await keysAfterRun(mirrored), ['site.dxf']);
  disk.write('site.dxf', 'new');
  await mirrored.run();
  assert.deepEqual([await mirrored.keys(), mirrored.writes - writes], [{ 'site.dxf': ['new'] }, 1]);
});

test('temporary names stay out of the team, unless the ignore file exempts them', async () => {
  const mirrored = await withFiles('20240101', 'A1B2C3D4', 'a.dwl', 'a.DWL2', 'db.bak', 'yarn.lock');
  assert.deepEqual(Object.keys(await mirrored.keys()), ['20240101', 'yarn.lock']);
  mirrored.disk.write(RULES, '!*.bak');
  assert.deepEqual(await keysAfterRun(mirrored), ['20240101', 'db.bak', 'yarn.lock']);
});

test('a lasting file with a temporary name is reported, unless it is the backup of a file beside it', async () => {
  const mirrored = await withFiles('A1B2C3D4', 'db.bak', 'site.dxf', 'site.bak', 'site.dxf.bak', 'a.dwl');
  assert.deepEqual(problemsOf(mirrored), []);
  await mirrored.run(SAVE_GAP_MS);
  assert.deepEqual(problemsOf(mirrored), ['A1B2C3D4', 'db.bak']);
});

test('a shared dump with a temporary name returns to the team when it is deleted and written again', async () => {
  const mirrored = await withFiles('site.dxf');
  const paths = ['db.bak', 'site.bak', 'site.dwl'];
  for (const path of paths) await mirrored.benWrites(path, 'old', 'application/octet-stream');
  await mirrored.run(3_000);
  for (const path of paths) mirrored.disk.remove(path);
  assert.deepEqual(await keysAfterRun(mirrored), ['site.dxf']);
  for (const path of paths) mirrored.disk.write(path, 'new');
  assert.deepEqual(await keysAfterRun(mirrored), ['db.bak', 'site.dxf']);
});

test('a deletion that waits for an evicted file of the same name is reported', async () => {
  const mirrored = await withFiles('d/a.md', 'e/.a.md.icloud');
  mirrored.disk.remove('d/a.md');
  assert.deepEqual([await keysAfterRun(mirrored), problemsOf(mirrored)], [['d/a.md'], ['d/a.md', 'e/a.md']]);
});

test('the ignore file holds in both directions', async () => {
  const mirrored = await withFiles('.git/HEAD');
  const { disk } = mirrored;
  disk.write(RULES, Buffer.from('\uFEFF.env*\r\n!.env.sample\r\nnode_modules/\r\nbüro\r\n', 'utf16le'));
  for (const path of ['.env', '.env.sample', 'd/node_modules/a.js', 'Bu\u0308ro']) disk.write(path, 'mine');
  const { texts } = disk;
  await mirrored.benWrites('.env', 'theirs', 'text/plain');
  await mirrored.run();
  assert.deepEqual(await mirrored.keys(), { '.env': ['theirs'], '.env.sample': ['mine'] });
  assert.deepEqual([disk.texts, problemsOf(mirrored)], [texts, []]);
  evict(mirrored, RULES);
  assert.deepEqual(await keysAfterRun(mirrored), ['.env', '.env.sample'], 'unreadable rules stop the passes');
});

test('an ignore file in an uncertain encoding shares nothing', async () => {
  const appended = Buffer.from('büro\r\n', 'utf16le');
  for (const rules of [
    Buffer.from('büro\r\n', 'latin1'),
    Buffer.from('b\x81ro\r\n', 'latin1'),
    Buffer.concat([Buffer.from('.env\r\n'), appended]),
    Buffer.concat([Buffer.from('\uFEFF.env\r\n'), Buffer.from('buero\r\n', 'utf16le')]),
  ]) {
    const mirrored = await withFiles('a.md');
    mirrored.disk.write(RULES, rules);
    mirrored.disk.write('büro', 'mine');
    assert.deepEqual(await keysAfterRun(mirrored), ['a.md']);
    mirrored.disk.write(RULES, Buffer.from('\uFEFFbüro\r\n', 'utf16le').swap16());
    mirrored.disk.write('b.md', 'mine');
    await mirrored.run(600_000);
    assert.deepEqual(await keysAfterRun(mirrored), ['a.md', 'b.md']);
  }
});

test('a file that becomes ignored is deleted on neither side', async () => {
  const mirrored = await withFiles('d/a.md', 'd/b.md');
  const { disk } = mirrored;
  const { texts } = disk;
  disk.write(RULES, 'd/');
  await mirrored.run(1_000);
  disk.remove('d/a.md');
  await mirrored.benWrites('d/b.md', undefined);
  assert.deepEqual([await keysAfterRun(mirrored), Object.keys(disk.texts)], [['d/a.md'], ['d/b.md']]);
  disk.remove(RULES);
  assert.deepEqual([await keysAfterRun(mirrored), disk.texts], [['d/a.md', 'd/b.md'], texts]);
});

test('a file that is moved to an ignored or temporary name keeps its key, and is written again', async () => {
  const paths = ['a.md', 'b.md', 'd/c.md'];
  const mirrored = await withFiles(...paths);
  const { disk } = mirrored;
  disk.write(RULES, 'private*');
  for (const [from, to] of Object.entries({ 'a.md': 'a.bak', 'b.md': 'private.md', d: 'private' }))
    disk.rename(from, to);
  await mirrored.run(SAVE_GAP_MS);
  assert.deepEqual([await keysAfterRun(mirrored), paths.map((path) => disk.texts[path])], [paths, paths]);
});

test('a folder stays when a teammate deletes its last file', async () => {
  const mirrored = await withFiles('Inbox/a.md');
  await mirrored.benWrites('Inbox/a.md', undefined);
  await mirrored.run();
  assert.deepEqual([mirrored.disk.texts, mirrored.disk.nodes.has('Inbox')], [{}, true]);
});

test('an open document is reported, and each of its new versions is staged once', async () => {
  const mirrored = await withFiles('a.md');
  let staged = 0;
  let isOpen = true;
  mirrored.step = (operation, path) => {
    if (operation === 'fill' && path.includes('/new-')) staged += 1;
    if (operation === 'rename' && isOpen) throw Object.assign(new Error('busy'), { code: 'EBUSY' });
  };
  for (const text of ['second', 'third']) {
    await mirrored.benWrites('a.md', text);
    await mirrored.run(20_000);
  }
  assert.match(mirrored.report.problems?.[0]?.message ?? '', /open in another app/);
  isOpen = false;
  await mirrored.run(11_000);
  assert.deepEqual([mirrored.disk.texts, staged, problemsOf(mirrored)], [{ 'a.md': 'third' }, 2, []]);
  assert.ok(![...mirrored.disk.nodes.keys()].some((path) => path.includes('/new-')));
});

test('an event under another name, such as a short name of Windows, reveals a deletion', async () => {
  const mirrored = await withFiles('a long name.md', 'b.md');
  mirrored.disk.nodes.delete('a long name.md');
  mirrored.disk.onChange('ALONGN~1.MD');
  assert.deepEqual(await keysAfterRun(mirrored), ['b.md']);
});
