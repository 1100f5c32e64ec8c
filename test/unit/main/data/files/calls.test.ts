import assert from 'node:assert/strict';
import { test } from 'node:test';
import { FILE_CALLS, type FilesHost } from '../../../../../main/data/files/calls.ts';
import { encodeManifest, PART_BYTES, storedTypeOf } from '../../../../../main/base/formats/manifest.ts';
import { manifestFor } from './manifests.ts';

function hostWith(bytes: Buffer): FilesHost {
  const facts = manifestFor(
    Array.from({ length: Math.ceil(bytes.length / PART_BYTES) }, (_, at) =>
      bytes.subarray(at * PART_BYTES, (at + 1) * PART_BYTES),
    ),
    'text/plain',
  );
  const version = {
    dot: 'a:1',
    writeId: '',
    value: encodeManifest(facts),
    contentType: storedTypeOf(facts),
    writtenAt: 0,
  };
  const files = { readRange: (_record: object, from: number, to: number) => bytes.subarray(from, to) };
  const engine = {
    execute: () => ({ kind: 'read', siblings: [version], replies: [] }),
    nameOf: () => '',
    personOf: () => undefined,
  };
  return { engine: () => engine, session: { files }, manifests: new Map() } as unknown as FilesHost;
}

test('the beginning of a large text is read in its encoding', async () => {
  const line = 'Müller, Jörg: Größe 3\r\n';
  for (const encoding of ['latin1', 'utf16le', 'utf8'] as const) {
    const bytes = Buffer.from((encoding === 'utf16le' ? '\ufeff' : '') + line.repeat(30_000), encoding);
    // Cuts inside a character: ü starts at the second byte of a line.
    const length = 100 * Buffer.byteLength(line) + 2;
    const { text } = await FILE_CALLS.readFile.handle(hostWith(bytes), {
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
