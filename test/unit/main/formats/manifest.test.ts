import assert from 'node:assert/strict';
import { test } from 'node:test';
import fc from 'fast-check';
import { cutInParts } from '../../../../main/files/cut.ts';
import {
  decodeManifest,
  encodeManifest,
  FILE_BYTES_MAX,
  fileFactsOf,
  HASH_BYTES,
  PART_BYTES,
  storedTypeOf,
  type Manifest,
} from '../../../../main/formats/manifest.ts';
import { CONTENT_TYPE_BYTES_MAX, VALUE_BYTES_MAX } from '../../../../p2p/bounds.ts';

const id = fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes) => Buffer.from(bytes).toString('base64url'));
const contentType = fc.string({
  minLength: 1,
  maxLength: 255,
  unit: fc.integer({ min: 0x20, max: 0x7e }).map((code) => String.fromCharCode(code)),
});
const manifest: fc.Arbitrary<Manifest> = fc
  .record({
    id,
    contentType,
    partBytes: fc.integer({ min: 1, max: 1_000 }),
    hashes: fc.array(
      fc.uint8Array({ minLength: HASH_BYTES, maxLength: HASH_BYTES }).map((bytes) => Buffer.from(bytes)),
      { maxLength: 5 },
    ),
  })
  .chain((one) =>
    fc
      .integer({
        min: Math.max(0, one.partBytes * (one.hashes.length - 1) + 1),
        max: one.partBytes * one.hashes.length,
      })
      .map((size) => ({ ...one, size: one.hashes.length === 0 ? 0 : size })),
  );

test('FI-7 a manifest round-trips, and its content type has the file’s type', () => {
  fc.assert(
    fc.property(manifest, (one) => {
      const stored = storedTypeOf(one);
      assert.deepEqual(decodeManifest(encodeManifest(one), stored), one);
      assert.ok(stored.length <= CONTENT_TYPE_BYTES_MAX);
      const facts = fileFactsOf(stored);
      assert.deepEqual([facts?.id, facts?.size], [one.id, one.size]);
      if (encodeURIComponent(one.contentType).length < 150) assert.equal(facts?.contentType, one.contentType);
    }),
  );
});

test('FI-7 the largest file’s manifest fits in a value', () => {
  const hashes = Array.from({ length: FILE_BYTES_MAX / PART_BYTES }, () => Buffer.alloc(HASH_BYTES, 65));
  const bytes = encodeManifest({
    id: 'A'.repeat(22),
    size: FILE_BYTES_MAX,
    contentType: 'text/plain',
    partBytes: PART_BYTES,
    hashes,
  });
  assert.ok(bytes.length < VALUE_BYTES_MAX);
  assert.throws(() => new TextDecoder('utf-8', { fatal: true }).decode(bytes));
});

test('FI-7 an invalid manifest is an ordinary value', () => {
  const sound = { id: 'A'.repeat(22), size: 10, contentType: 'a/b', partBytes: 10, hashes: [Buffer.alloc(HASH_BYTES)] };
  const bytes = encodeManifest(sound);
  const type = storedTypeOf(sound);
  assert.equal(decodeManifest(bytes, 'application/octet-stream'), undefined);
  for (let length = 0; length < bytes.length; length += 1)
    assert.equal(decodeManifest(bytes.subarray(0, length), type), undefined);
  fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (noise) => {
      decodeManifest(Buffer.concat([bytes.subarray(0, 8), noise]), type);
      fileFactsOf(`${type.slice(0, 40)}${String.fromCharCode(...noise)}`);
    }),
  );
  for (const bad of [{ partBytes: 0 }, { partBytes: VALUE_BYTES_MAX + 1 }, { size: 11 }, { size: 0 }])
    assert.equal(decodeManifest(encodeManifest({ ...sound, ...bad }), type), undefined);
});

test('FI-1 a stream is cut into parts of one size', async () => {
  await fc.assert(
    fc.asyncProperty(
      fc.array(fc.uint8Array({ maxLength: 30 })),
      fc.integer({ min: 1, max: 20 }),
      async (pieces, partBytes) => {
        const parts: Buffer[] = [];
        const body = (async function* () {
          for (const piece of pieces) yield await Promise.resolve(Buffer.from(piece));
        })();
        for await (const part of cutInParts(body, partBytes)) parts.push(part);
        assert.deepEqual(Buffer.concat(parts), Buffer.concat(pieces));
        assert.ok(parts.every((part, at) => part.length === partBytes || (at === parts.length - 1 && part.length > 0)));
      },
    ),
  );
});
