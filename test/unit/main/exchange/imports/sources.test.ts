import assert from 'node:assert/strict';
import { mkdirSync, symlinkSync, writeFileSync } from 'node:fs';
import fs from 'node:fs/promises';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { gzipSync } from 'node:zlib';
import { refuseForeignJson } from '../../../../../main/cli/exchange/import-files.ts';
import { Scratch } from '../../../../../main/exchange/imports/scratch.ts';
import { formatOfBytes } from '../../../../../main/exchange/imports/sources/recognize.ts';
import { listSource } from '../../../../../main/exchange/imports/sources/source.ts';
import { ZipNames } from '../../../../../main/exchange/imports/sources/zip-names.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { tarOf, zipOf } from './archives.ts';
import { folderWith } from './folders.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { SKIP } from '../../../../systems.ts';

await useInlineWorkers();

async function read(t: TestContext, paths: readonly string[], dataDir = folderWith(t)) {
  const scratch = new Scratch(PLAIN_FILES, folderWith(t));
  const ports = { spool: (chunks: AsyncIterable<Uint8Array>) => scratch.spool(chunks), onProgress: () => undefined };
  const listing = await listSource({ paths, dataDir }, { ...ports, files: PLAIN_FILES, zipNames: new ZipNames() });
  const files: Record<string, string> = {};
  for (const file of listing.files) files[file.path] = await text(file.chunks());
  return { files, leftOut: listing.leftOut.map(({ name, reason }) => `${reason} ${name}`).sort() };
}

const readFile = (t: TestContext, bytes: Buffer, name = 'a.zip') =>
  read(t, [join(folderWith(t, { [name]: bytes }), name)]);

test('the paths below a folder are its files, without litter', async (t) => {
  const files = { 'a/b.md': 'b', 'Cafe\u0301.md': 'c', 'x.zip': 'kept', '.DS_Store': '', '.obsidian/app.json': '{}' };
  const folder = folderWith(t, files);
  const dataDir = join(folder, 'data');
  mkdirSync(dataDir);
  writeFileSync(join(dataDir, 'identity.key'), 'secret');
  assert.deepEqual(await read(t, [folder], dataDir), {
    files: { 'Café.md': 'c', 'a/b.md': 'b', 'x.zip': 'kept' },
    leftOut: ['system .DS_Store', 'system .obsidian', 'system data'],
  });
  assert.deepEqual(Object.keys((await read(t, [join(folder, 'a'), join(folder, 'x.zip')])).files), ['a/b.md', 'x.zip']);
  await assert.rejects(read(t, [join(folder, 'absent')]), { code: 'BAD_REQUEST', message: /Couldn’t read .*absent/ });
});

test('a link below a folder is left out', { skip: SKIP.withoutLinks }, async (t) => {
  const folder = folderWith(t, { 'a/b.md': 'b' });
  // On Windows, a junction needs no privilege.
  symlinkSync(join(folder, 'a'), join(folder, 'link'), 'junction');
  assert.deepEqual(await read(t, [folder]), { files: { 'a/b.md': 'b' }, leftOut: ['link link'] });
});

test('the names of a zip archive are decoded, normalized and made distinct', async (t) => {
  const entries = [
    { name: Buffer.from('Gr\x81n.md', 'latin1'), content: 'CP437' },
    { name: 'Bla\u0308u.md', content: 'unflagged' },
    { name: 'a\\b.md', content: 'backslash', method: 0 },
    { name: '/a/b.md', content: 'again' },
    { name: 'a/', mode: 0o40755 },
    { name: 'empty.md' },
    { name: '../up.md' },
    { name: 'link', content: 'elsewhere', mode: 0o120777 },
    { name: '__MACOSX/a/._b.md' },
    { name: '__MACOSX/._a' },
  ];
  for (const isZip64 of [false, true])
    assert.deepEqual(await readFile(t, Buffer.concat([zipOf(entries, isZip64), Buffer.from('<html>')])), {
      files: {
        'Bläu.md': 'unflagged',
        'Grün.md': 'CP437',
        'a/b (2).md': 'again',
        'a/b.md': 'backslash',
        'empty.md': '',
      },
      leftOut: ['link link', 'name ../up.md', 'system __MACOSX'],
    });
});

test('a single folder around the files of an archive is dropped, unless the top is a vault', async (t) => {
  const paths = async (...names: string[]) =>
    Object.keys((await readFile(t, zipOf(names.map((name) => ({ name }))))).files);
  assert.deepEqual(await paths('V/a/b.md', 'V/a/c.md', '.DS_Store', '__MACOSX/V/._a'), ['a/b.md', 'a/c.md']);
  assert.deepEqual(await paths('V/a.md', 'W/a.md'), ['V/a.md', 'W/a.md']);
  assert.deepEqual(await paths('V/a.md', '.obsidian/app.json'), ['V/a.md']);
});

test('tar, gzip and zips in a zip are opened by their content', async (t) => {
  const long = `${'long '.repeat(40)}.md`;
  const tar = await tarOf({ 'a.md': 'a', [long]: 'b' });
  for (const bytes of [tar, gzipSync(tar)])
    assert.deepEqual(await readFile(t, bytes, 'download'), {
      files: { 'a.md': 'a', [long]: 'b' },
      leftOut: ['link shortcut'],
    });
  const parts = ['a', 'b'].map((name) => ({ name: `${name}.zip`, content: zipOf([{ name, content: name }]) }));
  assert.deepEqual((await readFile(t, zipOf(parts))).files, { a: 'a', b: 'b' });
  assert.deepEqual(Object.keys((await readFile(t, zipOf([...parts, { name: 'c' }]))).files), ['a.zip', 'b.zip', 'c']);
});

// @tier ci
test('a damaged, encrypted or exploding archive is refused with its cause', async (t) => {
  const note = { name: 'a.md', content: 'words '.repeat(100) };
  const zeros = { name: 'zeros', content: Buffer.alloc(65 * 1024 ** 2) };
  const inner = (content: Buffer): Buffer => zipOf([{ name: 'inner.zip', content }]);
  const cases: readonly (readonly [Buffer, RegExp])[] = [
    [zipOf([note]).subarray(0, -10), /ZIP directory is missing/],
    [Buffer.from('<html>Please sign in</html>'), /ZIP directory is missing/],
    [zipOf([{ ...note, flags: 1 }]), /password-protected/],
    [zipOf([{ ...note, method: 14 }]), /unsupported compression method/],
    [zipOf([note, { ...note, name: 'b.md', overlaps: true }]), /entries overlap/],
    [zipOf([{ ...note, checksum: 1 }]), /a\.md has an incorrect checksum/],
    [zipOf([{ ...note, declaredSize: 5 }]), /isn’t the expected size/],
    [zipOf([{ ...note, declaredSize: 5_000 }]), /isn’t the expected size/],
    [zipOf([{ ...zeros, declaredSize: 1024 ** 2 }]), /isn’t the expected size/],
    [zipOf([{ ...note, declaredSize: 2 ** 31 }]), /more than 200 times/],
    [zipOf(['a', 'b', 'c'].map((name) => ({ name, declaredSize: 2 ** 25 }))), /more than 200 times/],
    [inner(zipOf(['a', 'b', 'c'].map((name) => ({ name, declaredSize: 2 ** 25 })))), /more than 200 times/],
    [inner(inner(zipOf([note]))), /only nested archives/],
    [gzipSync(Buffer.concat([await tarOf({}), zeros.content])), /more than 200 times/],
    [(await tarOf({ 'a.md': note.content })).subarray(0, 700), /truncated/],
    [(await tarOf({ 'a.md': 'a', 'b.md': 'b' })).subarray(0, 1_024), /truncated/],
  ];
  for (const [bytes, message] of cases) await assert.rejects(readFile(t, bytes), { message });
});

test('a spreadsheet or a backup is never taken for an archive', async () => {
  const zip = (...names: string[]): Buffer => zipOf(names.map((name) => ({ name })));
  const cases = [
    [zip('[Content_Types].xml', 'xl/workbook.xml'), 'other'],
    [zip('[Content_Types].xml', 'xl/workbook.xml').subarray(0, 80), 'other'],
    [gzipSync('name,count\n'), 'other'],
    [zip('mimetype', 'content.xml'), 'other'],
    [Buffer.from('name,note\nsaw,<en-export>\n'), 'other'],
    [Buffer.from('{"bucket":"b"}\n'), 'other'],
    [zip('[Content_Types].xml', 'word/document.xml'), 'docx'],
    [zip('Budget.xlsx', 'a.md'), 'zip'],
    [zip('mimetype', '.ringleaf-export.json'), 'zip'],
    [Buffer.from('\uFEFF<?xml version="1.0"?>\n<!DOCTYPE en-export SYSTEM "x">\n<en-export a="b">'), 'enex'],
  ] as const;
  for (const [bytes, format] of cases) assert.equal(await formatOfBytes(bytes), format);
});

test('unreadable folders, placeholders and lock files are named, and the rest is listed', async (t) => {
  const folder = folderWith(t, { 'a.md': 'a', 'closed/b.md': '', 'z/c.md': 'c', 'z/.d.md.icloud': '', 'site.dwl': '' });
  const { readdir } = fs;
  // Permissions do not bind root.
  const mocked = t.mock.method(fs, 'readdir', (path: string) =>
    /closed.?$/.test(path) ? Promise.reject(Object.assign(new Error('denied'), { code: 'EACCES' })) : readdir(path),
  );
  syncBuiltinESMExports();
  t.after(() => {
    mocked.mock.restore();
    syncBuiltinESMExports();
  });
  assert.deepEqual(await read(t, [folder]), {
    files: { 'a.md': 'a', 'z/c.md': 'c' },
    leftOut: ['damaged closed', 'placeholder z/d.md', 'system site.dwl'],
  });
  await assert.rejects(read(t, [join(folder, 'closed')]), { message: /Couldn’t read/ });
});

test('the command line refuses the JSON of another app, but no backup', async (t) => {
  const folder = folderWith(t, { 'board.json': '{"cards":[]}', 'backup.json': '{"bucket":"b","siblings":[]}' });
  await assert.rejects(refuseForeignJson(join(folder, 'board.json')), { message: /is JSON, but not a backup/ });
  await refuseForeignJson(join(folder, 'backup.json'));
});
