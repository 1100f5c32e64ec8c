/** Both ends share one class, so only a second implementation can show a mistake that they have in common. */
import assert from 'node:assert/strict';
import {
  createCipheriv,
  createHmac,
  createPublicKey,
  diffieHellman,
  generateKeyPairSync,
  hash,
  randomBytes,
} from 'node:crypto';
import { test } from 'node:test';
import { Handshake } from '../../../../../main/shared/noise/handshake.ts';

const EMPTY = Buffer.alloc(0);

const sha256 = (...parts: Uint8Array[]): Buffer => hash('sha256', Buffer.concat(parts), 'buffer');
const hmac = (key: Buffer, ...parts: Uint8Array[]): Buffer =>
  createHmac('sha256', key).update(Buffer.concat(parts)).digest();

/** Section 4.3 of the Noise specification. */
function hkdf(chainingKey: Buffer, input: Uint8Array): [Buffer, Buffer, Buffer] {
  const key = hmac(chainingKey, input);
  const first = hmac(key, Buffer.of(1));
  const second = hmac(key, first, Buffer.of(2));
  return [first, second, hmac(key, second, Buffer.of(3))];
}

function encrypt(key: Buffer, count: bigint, associated: Buffer, plaintext: Buffer): Buffer {
  const nonce = Buffer.alloc(12);
  nonce.writeBigUInt64LE(count, 4);
  const cipher = createCipheriv('chacha20-poly1305', key, nonce, { authTagLength: 16 });
  cipher.setAAD(associated, { plaintextLength: plaintext.length });
  return Buffer.concat([cipher.update(plaintext), cipher.final(), cipher.getAuthTag()]);
}

test('the responder agrees with an initiator that follows the specification on node:crypto', () => {
  const [psk, prologue, text] = [randomBytes(32), Buffer.from('prologue'), Buffer.from('text')];
  const responder = new Handshake(psk, prologue);
  const name = sha256(Buffer.from('Noise_NNpsk0_25519_ChaChaPoly_SHA256'));

  // -> psk, e
  const { publicKey, privateKey } = generateKeyPairSync('x25519');
  const own = Buffer.from(publicKey.export({ format: 'jwk' }).x!, 'base64url');
  const [afterPsk, pskHash] = hkdf(name, psk);
  const [afterOwn, firstKey] = hkdf(afterPsk, own);
  const firstHash = sha256(sha256(sha256(name, prologue), pskHash), own);
  const firstTag = encrypt(firstKey, 0n, firstHash, EMPTY);
  responder.read(Buffer.concat([own, firstTag]));

  // <- e, ee
  const reply = Buffer.from(responder.write());
  const remote = reply.subarray(0, 32);
  const remoteKey = createPublicKey({
    format: 'jwk',
    key: { kty: 'OKP', crv: 'X25519', x: remote.toString('base64url') },
  });
  const [chainingKey, secondKey] = hkdf(hkdf(afterOwn, remote)[0], diffieHellman({ privateKey, publicKey: remoteKey }));
  assert.deepEqual(reply.subarray(32), encrypt(secondKey, 0n, sha256(sha256(firstHash, firstTag), remote), EMPTY));

  const [sendingKey, receivingKey] = hkdf(chainingKey, EMPTY);
  const { sending, receiving } = responder.split();
  for (const count of [0n, 1n]) {
    assert.deepEqual(Buffer.from(receiving.decrypt(encrypt(sendingKey, count, EMPTY, text))), text);
    assert.deepEqual(Buffer.from(sending.encrypt(text)), encrypt(receivingKey, count, EMPTY, text));
  }
});
