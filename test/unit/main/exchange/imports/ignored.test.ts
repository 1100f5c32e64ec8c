/** The ignore files of an import's source. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import { MANIFEST_NAME } from '../../../../../main/exchange/exports/manifest.ts';
import { Scratch } from '../../../../../main/exchange/imports/scratch.ts';
import { listSource, type Given } from '../../../../../main/exchange/imports/sources/source.ts';
import { ZipNames } from '../../../../../main/exchange/imports/sources/zip-names.ts';
import { zipOf } from './archives.ts';
import { folderWith } from './folders.ts';

type Files = Readonly<Record<string, string>>;

const empty = (...paths: readonly string[]): Files => Object.fromEntries(paths.map((path) => [path, '']));
const CHECKOUT: Files = {
  '.gitignore': '.env\nbuild/\n',
  'web/.gitignore': '/secret.md\n!build/\n',
  ...empty('.env', '.git/HEAD', 'build/a.js', 'build/.DS_Store', 'build/..gitignore.icloud', 'secret.md'),
  ...empty('web/.env', 'web/build/a.js', 'web/secret.md'),
};

async function list(t: TestContext, given: Given) {
  const scratch = new Scratch(PLAIN_FILES, folderWith(t));
  const ports = { spool: (chunks: AsyncIterable<Uint8Array>) => scratch.spool(chunks), onProgress: () => undefined };
  const { files, leftOut } = await listSource(given, { ...ports, files: PLAIN_FILES, zipNames: new ZipNames() });
  return { files: files.map(({ path }) => path), leftOut: leftOut.map((one) => `${one.reason} ${one.name}`).sort() };
}

const listPaths = (t: TestContext, ...paths: readonly string[]) => list(t, { paths, dataDir: folderWith(t) });
const listFolder = (t: TestContext, files: Files) => listPaths(t, folderWith(t, files));

function uploadsOf(t: TestContext, files: Files) {
  const folder = folderWith(t, files);
  return Object.entries(files).map(([path, text]) => ({
    path,
    onDisk: join(folder, path),
    size: text.length,
    modifiedMs: undefined,
  }));
}

test('a folder, its upload and its archive leave out what .gitignore names', async (t) => {
  const expected = {
    files: ['.gitignore', 'secret.md', 'web/.gitignore', 'web/build/a.js'],
    leftOut: ['ignored .env', 'ignored build', 'ignored web/.env', 'ignored web/secret.md', 'system .git'],
  };
  const zip = zipOf(Object.entries(CHECKOUT).map(([name, content]) => ({ name: `./app/${name}`, content })));
  assert.deepEqual(await listFolder(t, CHECKOUT), expected);
  assert.deepEqual(await list(t, { uploads: uploadsOf(t, CHECKOUT) }), expected);
  assert.deepEqual(await listPaths(t, join(folderWith(t, { 'a.zip': zip }), 'a.zip')), expected);
});

test('each of several folders has its own patterns, which .ringleafignore overrides', async (t) => {
  const root = folderWith(t, {
    'a/.gitignore': '.env\ndist/\n',
    'a/.ringleafignore': '!.env\n!dist/deep/app.js\n!*.map\nnotes/\n',
    ...empty(
      'a/.env',
      'a/dist/deep/app.js',
      'a/dist/deep/app.map',
      'a/dist/other/b.js',
      'a/notes/a.md',
      'b/notes/a.md',
    ),
  });
  assert.deepEqual(await listPaths(t, join(root, 'a'), join(root, 'b')), {
    files: ['a/.env', 'a/.gitignore', 'a/dist/deep/app.js', 'b/notes/a.md'],
    leftOut: ['ignored a/dist/deep/app.map', 'ignored a/dist/other', 'ignored a/notes', 'system a/.ringleafignore'],
  });
});

test('an export of Ringleaf keeps all its files, but does not exempt the folder around it', async (t) => {
  const files = { '.gitignore': '.env', 'old/.gitignore': '*', ...empty('.env', 'old/.env', `old/${MANIFEST_NAME}`) };
  assert.deepEqual((await listFolder(t, files)).leftOut, ['ignored .env']);
});

test('an ignore file that cannot be read refuses the import', async (t) => {
  const refusal = { code: 'BAD_REQUEST', message: /Couldn’t read d\/\.gitignore/ };
  await assert.rejects(listFolder(t, empty('d/.env', 'd/..gitignore.icloud')), refusal);
  await assert.rejects(listFolder(t, { 'd/.gitignore': '#'.repeat(2 ** 20 + 1) }), refusal);
  await assert.rejects(list(t, { uploads: uploadsOf(t, empty('d/.env')), unreadable: ['d/.gitignore'] }), refusal);
});
