import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { cutInParts, EQUAL_CUT } from '../../../../../main/data/files/cut.ts';
import {
  decodeManifest,
  encodeManifest,
  FILE_BYTES_MAX,
  fileFactsOf,
  MANIFEST_HASH_BYTES,
  manifestWith,
  PART_BYTES,
  partKey,
  storedTypeOf,
  type Manifest,
} from '../../../../../main/base/formats/manifest.ts';
import { CONTENT_TYPE_BYTES_MAX, VALUE_BYTES_MAX } from '../../../../../p2p/bounds.ts';
import { manifestFor } from '../../data/files/manifests.ts';

const id = fc.uint8Array({ minLength: 16, maxLength: 16 }).map((bytes) => Buffer.from(bytes).toString('base64url'));
const contentType = fc.string({
  minLength: 1,
  maxLength: 255,
  unit: fc.integer({ min: 0x20, max: 0x7e }).map((code) => String.fromCharCode(code)),
});
const hash = fc
  .uint8Array({ minLength: MANIFEST_HASH_BYTES, maxLength: MANIFEST_HASH_BYTES })
  .map((bytes) => Buffer.from(bytes));
const chunk = fc.record({ generation: id, place: fc.nat(), size: fc.integer({ min: 1, max: VALUE_BYTES_MAX }), hash });
const manifest: fc.Arbitrary<Manifest> = fc
  .record({
    format: fc.constantFrom(1 as const, 2 as const),
    id,
    contentType,
    chunks: fc.array(chunk, { maxLength: 5 }),
  })
  .map(({ chunks, ...facts }) => {
    const largest = Math.max(...chunks.map(({ size }) => size));
    return manifestWith(
      facts,
      chunks.map(({ size, ...name }, place) =>
        facts.format === 2
          ? { key: partKey({ ...name, id: facts.id }), size, hash: name.hash }
          : {
              key: partKey({ id: facts.id, place, hash: name.hash }),
              size: place === chunks.length - 1 ? size : largest,
              hash: name.hash,
            },
      ),
    );
  });

test('a manifest round-trips, and its content type has the file’s type', async () => {
  await fc.assert(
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

test('the largest file’s manifest fits in a value', () => {
  const name = {
    id: 'A'.repeat(22),
    generation: 'A'.repeat(22),
    place: 0,
    hash: Buffer.alloc(MANIFEST_HASH_BYTES, 65),
  };
  const part = { key: partKey(name), size: PART_BYTES / 2, hash: name.hash };
  const parts = Array.from({ length: FILE_BYTES_MAX / part.size }, () => part);
  const bytes = encodeManifest(manifestWith({ format: 2, id: name.id, contentType: 'text/plain' }, parts));
  assert.ok(bytes.length < VALUE_BYTES_MAX);
  assert.throws(() => new TextDecoder('utf-8', { fatal: true }).decode(bytes));
});

test('an invalid manifest is an ordinary value', async () => {
  const sound = manifestFor([Buffer.alloc(6), Buffer.alloc(4)], 'a/b');
  const bytes = encodeManifest(sound);
  const type = storedTypeOf(sound);
  assert.equal(decodeManifest(bytes, 'application/octet-stream'), undefined);
  for (let length = 0; length < bytes.length; length += 1)
    assert.equal(decodeManifest(bytes.subarray(0, length), type), undefined);
  await fc.assert(
    fc.property(fc.uint8Array({ maxLength: 100 }), (noise) => {
      decodeManifest(Buffer.concat([bytes.subarray(0, 8), noise]), type);
      fileFactsOf(`${type.slice(0, 40)}${String.fromCharCode(...noise)}`);
    }),
  );
  const sized = (size: number) => ({ parts: sound.parts.map((part) => ({ ...part, size })) });
  for (const bad of [sized(0), sized(VALUE_BYTES_MAX + 1), { size: 13 }, { size: 0 }])
    assert.equal(decodeManifest(encodeManifest({ ...sound, ...bad }), type), undefined);
});

test('a stream is cut into parts of one size', async () => {
  await fc.assert(
    fc.property(
      fc.array(fc.uint8Array({ maxLength: 30 })),
      fc.integer({ min: 1, max: 20 }),
      async (pieces, partBytes) => {
        const parts: Buffer[] = [];
        const body = (async function* () {
          for (const piece of pieces) yield await Promise.resolve(Buffer.from(piece));
        })();
        for await (const part of cutInParts(body, { ...EQUAL_CUT, bytesMax: partBytes })) parts.push(Buffer.from(part));
        assert.deepEqual(Buffer.concat(parts), Buffer.concat(pieces));
        assert.ok(parts.every((part, at) => part.length === partBytes || (at === parts.length - 1 && part.length > 0)));
      },
    ),
  );
});
