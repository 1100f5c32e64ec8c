// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { crc32 } from 'node:zlib';
import { fromBufferPromise, fromRandomAccessReaderPromise, RandomAccessReader, type ZipFile } from 'yauzl';
import type { ExportedFile } from '../../../../../main/exchange/exports/plain-export.ts';
import { streamExportZip } from '../../../../../main/exchange/exports/index.ts';

const AT = Date.UTC(2026, 2, 4, 5, 6, 7);
const zipped = (files: readonly ExportedFile[], start = 0) => buffer(streamExportZip(Readable.from(files), start));

async function contentsOf(zip: ZipFile): Promise<readonly ExportedFile[]> {
  const files: ExportedFile[] = [];
  for await (const entry of zip.eachEntry()) {
    const content = await buffer(await zip.openReadStreamPromise(entry));
    assert.equal(entry.crc32, crc32(content));
    files.push({ path: entry.fileName, modifiedMs: entry.getLastModDate().getTime(), content });
  }
  return files;
}

test('a zip has the names, times and bytes of whole and of streamed files', async () => {
  const large = randomBytes(700_000);
  const files = [Buffer.from('Grüße'), Buffer.alloc(0), large].flatMap((content, at) =>
    ['md', 'jpg'].map((ending) => ({ path: `Ordner/日本 ${at}.${ending}`, modifiedMs: AT, content })),
  );
  const streamed = files.map((file) => ({
    ...file,
    content: Readable.from([file.content.subarray(0, 3), file.content.subarray(3)]),
  }));
  for (const given of [files, streamed, []])
    assert.deepEqual(await contentsOf(await fromBufferPromise(await zipped(given))), given.length > 0 ? files : []);
});

test('a file that breaks off fails the zip', async () => {
  const content = Readable.from([1, 2]).map((at: number) => (at === 1 ? Buffer.from('a') : assert.fail('offline')));
  await assert.rejects(zipped([{ path: 'a.md', modifiedMs: AT, content }]), /offline/);
});

test('entries beyond 4 GiB are found through zip64 records', async () => {
  const start = 2 ** 32 - 100;
  const files = ['a', 'b', 'c'].map((path) => ({ path, modifiedMs: AT, content: randomBytes(80) }));
  const tail = Buffer.concat([Buffer.alloc(70_000), await zipped(files, start)]);
  const tailAt = start - 70_000;
  class Padded extends RandomAccessReader {
    override _readStreamForRange(from: number, to: number): Readable {
      return Readable.from([tail.subarray(from - tailAt, to - tailAt)]);
    }
  }
  assert.deepEqual(await contentsOf(await fromRandomAccessReaderPromise(new Padded(), tailAt + tail.length)), files);
});

test('a zip has more than 65,535 entries', async () => {
  const files = Array.from({ length: 65_540 }, (_, at) => ({ path: `${at}`, modifiedMs: AT, content: Buffer.of(1) }));
  assert.equal((await fromBufferPromise(await zipped(files))).entryCount, files.length);
});
