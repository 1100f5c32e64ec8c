/** Files as calls of a window. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fileCalls, type FileCallsInit } from '../../../../main/files/file-calls.ts';
import { encodeManifest, PART_BYTES, storedTypeOf } from '../../../../main/formats/manifest.ts';

function callsFor(bytes: Buffer): ReturnType<typeof fileCalls> {
  const facts = { id: 'A'.repeat(22), size: bytes.length, contentType: 'text/plain' };
  const hashes = Array.from({ length: Math.ceil(bytes.length / PART_BYTES) }, () => Buffer.alloc(32, 1));
  const version = {
    dot: 'a:1',
    value: encodeManifest({ ...facts, partBytes: PART_BYTES, hashes }).toString('base64'),
    encoding: 'base64',
    contentType: storedTypeOf(facts),
    deleted: false,
  };
  const files = { read: (_record: object, from: number, to: number) => [bytes.subarray(from, to)] };
  return fileCalls({
    files: () => files,
    get: () => ({ siblings: [version] }),
    history: () => ({ versions: [] }),
  } as unknown as FileCallsInit);
}

test('FI-23 the beginning of a large text is read in its encoding', async () => {
  const line = 'Müller, Jörg: Größe 3\r\n';
  for (const encoding of ['latin1', 'utf16le', 'utf8'] as const) {
    const bytes = Buffer.from((encoding === 'utf16le' ? '\ufeff' : '') + line.repeat(30_000), encoding);
    // Cut within a letter: ü begins at the second byte of a line.
    const length = 100 * Buffer.byteLength(line) + 2;
    const { text } = await callsFor(bytes).readFile({
      bucket: 'b',
      key: 'k',
      dot: 'a:1',
      offset: 0,
      length,
      asText: true,
    });
    assert.equal(text?.value.slice(0, line.length), line, encoding);
    assert.ok(!text?.value.includes('\ufffd'), encoding);
  }
});
