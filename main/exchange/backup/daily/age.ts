/**
 * Encrypts backups in the age format (https://age-encryption.org/v1). Files are encrypted to a random X25519 identity,
 * and only that identity is encrypted with the passphrase. Daily backups thus need neither the passphrase nor scrypt.
 *
 * The library's scrypt blocks the event loop for seconds, so the passphrase stanza is built here with Node's.
 */
import { createHmac, randomBytes, scrypt, hkdfSync } from 'node:crypto';
import { open } from 'node:fs/promises';
import { Decrypter, Encrypter, generateX25519Identity, identityToRecipient, Stanza } from 'age-encryption';
import { noiseCipher } from '../../../../p2p/libp2p/tuning/noise-cipher.ts';
import type { Cipher } from './cipher.ts';
import type { Chunks } from '../../../base/runtime/block-file.ts';
import { AGE_EXTENSION } from './layout.ts';

/** The default of the `age` tool, which needs 256 MiB. It is also the most that a key file may demand. */
const LOG2_N = 18;
const BLOCK_SIZE = 8;
const SALT_BYTES = 16;
const SALT_LABEL = 'age-encryption.org/v1/scrypt';
const ZERO_NONCE = new Uint8Array(12);
const NO_DATA = new Uint8Array(0);
/** The last line of a header has its MAC. */
const HEADER = /^.*?\n--- \S{43}\n/s;
const PAYLOAD_NONCE_BYTES = 16;
/** 64 KiB and their tag. */
const SEALED_CHUNK_BYTES = 64 * 1024 + 16;

/** The library prefers post-quantum identities, but they would change the format of backups. */
export const newAgeIdentity = generateX25519Identity;

export async function ageCipher(identity: string): Promise<Cipher> {
  const encrypter = new Encrypter();
  const decrypter = new Decrypter();
  encrypter.addRecipient(await identityToRecipient(identity));
  decrypter.addIdentity(identity);
  return {
    extension: AGE_EXTENSION,
    encrypt: (plain) => through(plain, (stream) => encrypter.encrypt(stream)),
    decrypt: (stored) => through(stored, (stream) => decrypter.decrypt(stream)),
    salvage: (file) => intactChunks(file, decrypter),
    // A plain hash would confirm that the set has a known file.
    partName: (hash) => createHmac('sha256', identity).update(hash).digest('hex') + AGE_EXTENSION,
  };
}

/** Returns the bytes of a key file, which `age --identity` accepts. */
export function lockIdentity(identity: string, passphrase: string): Promise<Uint8Array> {
  const encrypter = new Encrypter();
  encrypter.addRecipient({
    async wrapFileKey(fileKey) {
      const salt = randomBytes(SALT_BYTES);
      const key = await deriveKey(passphrase, salt, LOG2_N);
      const body = noiseCipher().chaCha20Poly1305Encrypt(fileKey, ZERO_NONCE, NO_DATA, key).subarray();
      return [new Stanza(['scrypt', salt.toString('base64').replaceAll('=', ''), String(LOG2_N)], body)];
    },
  });
  return encrypter.encrypt(`${identity}\n`);
}

/** Returns `undefined` for a wrong passphrase. @throws if the key file is damaged. */
export async function unlockIdentity(keyFile: Uint8Array, passphrase: string): Promise<string | undefined> {
  const attempt = { isWrong: false };
  const decrypter = new Decrypter();
  decrypter.addIdentity({
    async unwrapFileKey([stanza]) {
      const [type, salt = '', cost] = stanza?.args ?? [];
      if (stanza === undefined || type !== 'scrypt' || !(Number(cost) <= LOG2_N)) return null;
      const key = await deriveKey(passphrase, Buffer.from(salt, 'base64'), Number(cost));
      try {
        return noiseCipher().chaCha20Poly1305Decrypt(stanza.body, ZERO_NONCE, NO_DATA, key).subarray();
      } catch {
        attempt.isWrong = true;
        return null;
      }
    },
  });
  try {
    return (await decrypter.decrypt(keyFile, 'text')).trim();
  } catch (error) {
    if (attempt.isWrong) return undefined;
    throw error;
  }
}

/** Normalizes to NFC, which is how a terminal passes the same passphrase to `age`. */
function deriveKey(passphrase: string, salt: Uint8Array, log2N: number): Promise<Buffer> {
  const options = { N: 2 ** log2N, r: BLOCK_SIZE, p: 1, maxmem: 256 * BLOCK_SIZE * 2 ** LOG2_N };
  const labelled = Buffer.concat([Buffer.from(SALT_LABEL), salt]);
  return new Promise((resolve, reject) => {
    scrypt(passphrase.normalize('NFC'), labelled, 32, options, (error, key) => (error ? reject(error) : resolve(key)));
  });
}

/**
 * Decrypts each chunk of the payload separately, whereas the library stops at the first damaged one.
 * @throws if the header is damaged.
 */
async function* intactChunks(path: string, decrypter: Decrypter): AsyncGenerator<Uint8Array, void> {
  await using file = await open(path);
  const read = async (position: number, length: number): Promise<Buffer> => {
    const { buffer, bytesRead } = await file.read(Buffer.alloc(length), 0, length, position);
    return buffer.subarray(0, bytesRead);
  };
  const { size } = await file.stat();
  const [header = ''] = HEADER.exec((await read(0, SEALED_CHUNK_BYTES)).toString('latin1')) ?? [];
  const fileKey = await decrypter.decryptHeader(Buffer.from(header, 'latin1'));
  const key = Buffer.from(hkdfSync('sha256', fileKey, await read(header.length, PAYLOAD_NONCE_BYTES), 'payload', 32));
  const start = header.length + PAYLOAD_NONCE_BYTES;
  for (let index = 0; start + index * SEALED_CHUNK_BYTES < size; index += 1) {
    const sealed = await read(start + index * SEALED_CHUNK_BYTES, SEALED_CHUNK_BYTES);
    yield openChunk(key, sealed, index, false) ?? openChunk(key, sealed, index, true) ?? Buffer.from('\n');
  }
}

/** The nonce is an 11-byte counter, and a byte that marks the last chunk. */
function openChunk(key: Buffer, sealed: Buffer, index: number, isLast: boolean): Uint8Array | undefined {
  const nonce = Buffer.from(ZERO_NONCE);
  nonce.writeUInt32BE(index, 7);
  nonce.writeUInt8(Number(isLast), 11);
  try {
    return noiseCipher().chaCha20Poly1305Decrypt(sealed, nonce, NO_DATA, key).subarray();
  } catch {
    return undefined;
  }
}

/** Passes chunks through a web stream, and closes the source however the stream ends. */
async function* through(
  chunks: Chunks,
  transform: (stream: ReadableStream<Uint8Array>) => Promise<ReadableStream<Uint8Array>>,
): AsyncGenerator<Uint8Array, void> {
  const source = (async function* () {
    yield* chunks;
  })();
  const stream = new ReadableStream<Uint8Array>({
    async pull(controller) {
      const next = await source.next();
      if (next.done === true) controller.close();
      else controller.enqueue(next.value);
    },
  });
  try {
    yield* await transform(stream);
  } finally {
    await source.return();
  }
}
