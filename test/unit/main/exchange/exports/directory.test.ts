import assert from 'node:assert/strict';
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { ExportDirectory } from '../../../../../main/exchange/exports/directory.ts';
import { markedFiles } from '../../base/disk/marked-files.ts';
import { PLAIN_FILES } from '../../../../../main/base/runtime/data-files.ts';
import type { ExportedFile } from '../../../../../main/exchange/exports/plain-export.ts';

const AT = Date.UTC(2026, 2, 4);

function temporary(t: TestContext): string {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-export-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  return dir;
}

/** Yields a file for each path, and runs each function between them. */
async function* files(...steps: readonly (string | (() => void))[]): AsyncGenerator<ExportedFile, void> {
  for (const step of steps)
    if (typeof step === 'string')
      yield await Promise.resolve({ path: step, modifiedMs: AT, content: Buffer.from(step) });
    else step();
}

test('a directory receives the files with their times, and must be empty', async (t) => {
  const dir = join(temporary(t), 'new', 'vault');
  await (await ExportDirectory.open(dir)).write(files('a/b/c.md', 'a/d.md'));
  assert.equal(readFileSync(join(dir, 'a/b/c.md'), 'utf8'), 'a/b/c.md');
  assert.equal(statSync(join(dir, 'a/d.md')).mtimeMs, AT);
  await assert.rejects(ExportDirectory.open(dir), /isn’t empty/);
  await assert.rejects(ExportDirectory.open(join(dir, 'a/d.md')), { code: 'BAD_REQUEST' });
  assert.equal((await ExportDirectory.create(dir, 'a')).path, join(dir, 'a (2)'));
  await assert.rejects(ExportDirectory.create(join(dir, 'unplugged'), 'a'), /The folder .* doesn’t exist/);
});

test('a file or a directory that appears meanwhile fails the export, and stays as it is', async (t) => {
  for (const path of ['theirs.md', 'theirs/a.md']) {
    const dir = temporary(t);
    const appear = (): void => {
      writeFileSync(join(dir, 'theirs.md'), 'theirs');
      mkdirSync(join(dir, 'theirs'));
    };
    await assert.rejects((await ExportDirectory.open(dir)).write(files('x/y.md', appear, path)), /Couldn’t write/);
    assert.deepEqual(readdirSync(dir, { recursive: true }).sort(), ['theirs', 'theirs.md']);
    assert.equal(readFileSync(join(dir, 'theirs.md'), 'utf8'), 'theirs');
  }
});

test('an export that begins again removes its unfinished file, but nothing if a file was edited', async (t) => {
  for (const edited of [undefined, 'a/done.md', 'unfinished.md']) {
    const [dir, log] = [temporary(t), { files: PLAIN_FILES, path: join(temporary(t), 'log') }];
    const interrupted = Promise.withResolvers<void>();
    async function* content(): AsyncGenerator<Uint8Array, void> {
      yield Buffer.from('begun');
      interrupted.resolve();
      await new Promise((resolve) => t.after(resolve));
    }
    async function* both(): AsyncGenerator<ExportedFile, void> {
      yield* files('a/done.md');
      yield { path: 'unfinished.md', modifiedMs: AT, content: content() };
    }
    (await ExportDirectory.open(dir)).write(both(), log).catch(() => undefined);
    await interrupted.promise;
    const later = new Date(Date.now() + 60_000);
    if (edited !== undefined) utimesSync(join(dir, edited), later, later);
    const reopened = ExportDirectory.reopen(dir, log);
    await (edited === undefined ? reopened : assert.rejects(reopened, /isn’t empty/));
    const left = [readdirSync(dir).sort(), readdirSync(dir, { recursive: true }).length];
    assert.deepEqual(left, edited === undefined ? [[], 0] : [['a', 'unfinished.md'], 3]);
  }
});

test('exported documents get the Mark of the Web', async (t) => {
  const directory = await ExportDirectory.open(temporary(t));
  assert.deepEqual(await markedFiles(() => directory.write(files('a/Offer.doc', 'a/Plan.md'))), ['Offer.doc']);
});
