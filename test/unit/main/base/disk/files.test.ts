import assert from 'node:assert/strict';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { writeDurably } from '../../../../../main/base/disk/durable.ts';
import { isLitter } from '../../../../../main/shared/litter.ts';
import { walkFolderTree } from '../../../../../main/base/disk/walk.ts';
import { SKIP } from '../../../../systems.ts';

function folderFor(context: TestContext): string {
  const folder = mkdtempSync(join(tmpdir(), 'ringleaf-disk-'));
  context.after(() => rmSync(folder, { recursive: true }));
  return folder;
}

test('a walk enters folders, except those that it skips', async (context) => {
  const root = folderFor(context);
  for (const folder of ['a/b', '.git']) mkdirSync(join(root, folder), { recursive: true });
  for (const file of ['a/b/note.md', 'a/.DS_Store', '.git/HEAD']) writeFileSync(join(root, file), 'text');
  const found = [];
  for await (const { path, kind } of walkFolderTree(root, isLitter)) found.push(`${kind} ${path}`);
  assert.deepEqual(found, ['skipped .git', 'skipped a/.DS_Store', 'file a/b/note.md']);
  await assert.rejects(walkFolderTree(join(root, 'gone'), isLitter).next(), { code: 'ENOENT' });
});

test('a walk follows no link', { skip: SKIP.withoutLinks }, async (context) => {
  const root = folderFor(context);
  // On Windows, a junction needs no privilege.
  symlinkSync(root, join(root, 'loop'), 'junction');
  const found = [];
  for await (const { path, kind } of walkFolderTree(root, isLitter)) found.push(`${kind} ${path}`);
  assert.deepEqual(found, ['link loop']);
});

test('a write that fails leaves the earlier file and nothing else', async (context) => {
  const root = folderFor(context);
  const path = join(root, 'file');
  await writeDurably(path, 'first');
  function* failing(): Generator<Uint8Array> {
    yield Buffer.from('sec');
    throw new Error('unplugged');
  }
  await assert.rejects(writeDurably(path, failing()), /unplugged/);
  assert.equal(readFileSync(path, 'utf8'), 'first');
  assert.deepEqual(readdirSync(root), ['file']);
});
