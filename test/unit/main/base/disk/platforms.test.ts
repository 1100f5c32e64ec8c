/** The behaviour of Windows and macOS, imitated by mocks of the system's functions. */
import assert from 'node:assert/strict';
import processes from 'node:child_process';
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { after, afterEach, mock, test } from 'node:test';
import { makeFolder, replaceFileSync, writeDurably } from '../../../../../main/base/disk/durable.ts';
import { markAsDownloaded } from '../../../../../main/base/disk/quarantine.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { openCopy, reserveCopyPath } from '../../../../../main/desktop/opened-copies.ts';
import { nodeDisk } from '../../../../../main/exchange/mirror/node-disk.ts';
import { writeKeyFileDurably } from '../../../../../p2p/libp2p/keys/durable-file.ts';
import { retryingRename, retryingRenameSync } from '../../../../../p2p/rename.ts';
import { placeMarker, prepareMarker } from '../../../../../storage/marker-file.ts';
import { markedFiles } from './marked-files.ts';

const dir = fs.mkdtempSync(join(tmpdir(), 'ringleaf-'));
const failure = (code: string): Error => Object.assign(new Error(code), { code });
const { execFile } = processes;

after(() => fs.rmSync(dir, { recursive: true }));
afterEach(() => {
  mock.restoreAll();
  processes.execFile = execFile;
  syncBuiltinESMExports();
});

test('store, key file and member wait for a file that is held', async () => {
  const { renameSync } = fs;
  let attempts = 0;
  const held = (from: string, to: string): void => {
    const code = ['EPERM', 'EBUSY', 'EACCES'][attempts % 4];
    attempts += 1;
    if (code !== undefined) throw failure(code);
    renameSync(from, to);
  };
  mock.method(fs, 'renameSync', held);
  mock.method(fs.promises, 'rename', async (from: string, to: string) => held(from, to));
  syncBuiltinESMExports();
  prepareMarker(dir, 'text');
  placeMarker(dir);
  await writeKeyFileDurably(join(dir, 'key'), Buffer.from('text'));
  await writeDurably(join(dir, 'names'), 'text');
  replaceFileSync(join(dir, 'window'), 'text');
  assert.deepEqual([attempts, fs.readdirSync(dir).sort()], [16, ['key', 'names', 'ringleaf-store', 'window']]);
});

test('a rename gives up at its timeout, and at once for other errors', async () => {
  for (const [code, attempts] of [
    ['EPERM', 3],
    ['ENOENT', 1],
  ] as const) {
    const rename = mock.fn((): never => {
      throw failure(code);
    });
    await assert.rejects(retryingRename(rename, () => Promise.resolve())('a', 'b', 50), { code });
    assert.throws(() => retryingRenameSync(rename)('a', 'b', 50), { code });
    assert.equal(rename.mock.callCount(), 2 * attempts);
  }
});

test('a refused mkdir is no error if the folder exists', async () => {
  mock.method(fs.promises, 'mkdir', () => Promise.reject(failure('EPERM')));
  syncBuiltinESMExports();
  await makeFolder(dir);
  await assert.rejects(makeFolder(join(dir, 'new')), { code: 'EPERM' });
});

test('a download gets the mark of its system, and a refusal is ignored', async () => {
  const file = join(dir, 'Offer.doc');
  fs.writeFileSync(file, '');
  const write = mock.method(fs.promises, 'writeFile', () => Promise.reject(failure('EINVAL')));
  const commands: string[] = [];
  // `mock.method` would keep the original's promisified form.
  Object.assign(processes, {
    execFile(program: string, args: string[], _options: object, done: () => void) {
      commands.push([program, ...args].join(' ').replace(/;[\da-f]{8};/, ';TIME;'));
      done();
    },
  });
  syncBuiltinESMExports();
  for (const platform of ['win32', 'darwin', 'linux'] as const)
    for (const path of [file, join(dir, 'missing')]) await markAsDownloaded(path, platform);
  assert.deepEqual(
    write.mock.calls.map((call) => call.arguments),
    [[`${file}:Zone.Identifier`, '[ZoneTransfer]\r\nZoneId=3\r\n']],
  );
  assert.deepEqual(commands, [`/usr/bin/xattr -w com.apple.quarantine 0081;TIME;Ringleaf; ${file}`]);
});

test('a mirror marks documents, but neither notes nor its own files', async () => {
  const disk = nodeDisk(dir, systemClock);
  const marked = await markedFiles(async () => {
    for (const [name, target] of Object.entries({ document: 'a.doc', note: 'a.md', own: undefined }))
      await disk.create(name, Readable.from([]), target);
  });
  assert.deepEqual(marked, ['document']);
});

test('a read-only copy is marked while it is still writable', async () => {
  const path = reserveCopyPath('Offer.doc', { folder: dir });
  fs.writeFileSync(path, '');
  const programs = { open: () => Promise.resolve(''), showInFolder: () => undefined };
  assert.deepEqual(await markedFiles(() => openCopy(path, programs)), ['Offer.doc']);
  fs.chmodSync(path, 0o600);
});
