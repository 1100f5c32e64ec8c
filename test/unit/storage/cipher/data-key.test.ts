import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DataKey } from '../../../../storage/cipher/data-key.ts';
import { portablePrimitives } from '../../../../storage/cipher/portable.ts';
import { loadPrimitives } from '../../../../storage/cipher/primitives.ts';

const SECRET = Buffer.alloc(16, 7);
const PLACE = Buffer.from('place');
const TITLE = Buffer.from('Freezer log');
const key = await DataKey.from(SECRET);
const cipher = key.cipher('rows');

test('libsodium and its fallback read what the other wrote', async () => {
  assert.notEqual(await loadPrimitives(), portablePrimitives);
  const fallback = (await DataKey.from(SECRET, await loadPrimitives('missing.node'))).cipher('rows');
  for (const length of [0, 1, 15, 16, 17, 64, 1_000]) {
    const plain = Buffer.alloc(length, 0x80);
    assert.deepEqual(fallback.decrypt(cipher.encrypt(plain, PLACE, 3).subarray(3), PLACE), plain);
    assert.deepEqual(cipher.decrypt(fallback.encrypt(plain, PLACE), PLACE), plain);
    assert.equal(fallback.decrypt(cipher.encrypt(plain, PLACE), TITLE), undefined);
    assert.deepEqual(fallback.encryptName(plain, 3), cipher.encryptName(plain, 3));
    assert.deepEqual(fallback.decryptName(cipher.encryptName(plain)), plain);
    assert.deepEqual(fallback.hash(plain), cipher.hash(plain));
  }
});

test('a changed or missing byte fails authentication', () => {
  for (const [bytes, read] of [
    [cipher.encrypt(TITLE, PLACE), (stored: Uint8Array) => cipher.decrypt(stored, PLACE)],
    [cipher.encryptName(TITLE), (stored: Uint8Array) => cipher.decryptName(stored)],
  ] as const) {
    assert.deepEqual(read(bytes), TITLE);
    for (const [at, byte] of bytes.entries())
      assert.deepEqual([read(bytes.with(at, byte ^ 1)), read(bytes.subarray(0, at))], [undefined, undefined]);
  }
});

test('another key, purpose or place decrypts nothing', async () => {
  const other = await DataKey.from(Buffer.alloc(16, 8));
  const stored = cipher.encrypt(TITLE, PLACE);
  assert.notEqual(other.check, key.check);
  assert.equal(other.cipher('rows').decrypt(stored, PLACE), undefined);
  assert.equal(key.cipher('parts').decrypt(stored, PLACE), undefined);
  assert.equal(cipher.decrypt(stored, TITLE), undefined);
});

test('nonces do not repeat when their pool is refilled', () => {
  const nonces = Array.from({ length: 2_000 }, () => cipher.encrypt(TITLE, PLACE).toString('hex', 0, 24));
  assert.equal(new Set(nonces).size, nonces.length);
});
