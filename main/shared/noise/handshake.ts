/**
 * `Noise_NNpsk0_25519_ChaChaPoly_SHA256`, after sections 5 and 9 of https://noiseprotocol.org/noise.html:
 *
 *     -> psk, e
 *     <- e, ee
 *
 * The first message can be replayed, so the responder must wait for a transport message before it trusts the initiator.
 * The primitives are plain JavaScript, because a page on HTTP has no `crypto.subtle`.
 */
import { chacha20poly1305 } from '@noble/ciphers/chacha.js';
import { x25519 } from '@noble/curves/ed25519.js';
import { hkdf } from '@noble/hashes/hkdf.js';
import { sha256 } from '@noble/hashes/sha2.js';
import { concatBytes, utf8ToBytes } from '@noble/hashes/utils.js';

export type Bytes = Uint8Array<ArrayBuffer>;

export interface Ciphers {
  readonly sending: CipherState;
  readonly receiving: CipherState;
}

const PROTOCOL_NAME = 'Noise_NNpsk0_25519_ChaChaPoly_SHA256';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const EMPTY = new Uint8Array();
export const TAG_BYTES = 16;
export const MESSAGE_BYTES_MAX = 65_535;
/** The size of a handshake message without a payload. */
export const HANDSHAKE_BYTES = KEY_BYTES + TAG_BYTES;

/** One side of one handshake. The initiator calls `write` and then `read`, and the responder the reverse. */
export class Handshake {
  #hash: Uint8Array = sha256(utf8ToBytes(PROTOCOL_NAME));
  #chainingKey = this.#hash;
  #secretKey: Uint8Array | undefined;
  #remoteKey: Uint8Array | undefined;
  #isInitiator = false;

  /** @param psk 32 bytes. */
  constructor(psk: Uint8Array, prologue: Uint8Array) {
    this.#mixHash(prologue);
    // The `e` token replaces the cipher key of `MixKeyAndHash` before its first use.
    const [chainingKey, hashInput] = this.#derive(psk);
    this.#chainingKey = chainingKey;
    this.#mixHash(hashInput);
  }

  /** @throws if the other side's public key is invalid. */
  write(payload: Uint8Array = EMPTY): Bytes {
    const { secretKey, publicKey } = x25519.keygen();
    this.#isInitiator = this.#remoteKey === undefined;
    this.#secretKey = secretKey;
    const ciphertext = this.#mixEphemeral(publicKey).encrypt(payload, this.#hash);
    this.#mixHash(ciphertext);
    return concatBytes(publicKey, ciphertext);
  }

  /** @returns the payload. @throws if the message is damaged, or was made with another key or prologue. */
  read(message: Uint8Array): Uint8Array {
    const ciphertext = message.subarray(KEY_BYTES);
    this.#remoteKey = message.subarray(0, KEY_BYTES);
    const payload = this.#mixEphemeral(this.#remoteKey).decrypt(ciphertext, this.#hash);
    this.#mixHash(ciphertext);
    return payload;
  }

  /** Returns the ciphers of the transport messages. Call it once, after both handshake messages. */
  split(): Ciphers {
    const [first, second] = this.#derive(EMPTY);
    const [sending, receiving] = this.#isInitiator ? [first, second] : [second, first];
    return { sending: new CipherState(sending), receiving: new CipherState(receiving) };
  }

  /** Processes `e`, and in the second message also `ee`. */
  #mixEphemeral(publicKey: Uint8Array): CipherState {
    this.#mixHash(publicKey);
    const cipher = this.#mixKey(publicKey);
    if (this.#secretKey === undefined || this.#remoteKey === undefined) return cipher;
    return this.#mixKey(x25519.getSharedSecret(this.#secretKey, this.#remoteKey));
  }

  #mixKey(input: Uint8Array): CipherState {
    const [chainingKey, key] = this.#derive(input);
    this.#chainingKey = chainingKey;
    return new CipherState(key);
  }

  #mixHash(data: Uint8Array): void {
    this.#hash = sha256(concatBytes(this.#hash, data));
  }

  #derive(input: Uint8Array): readonly [Uint8Array, Uint8Array] {
    const output = hkdf(sha256, input, this.#chainingKey, EMPTY, 2 * KEY_BYTES);
    return [output.subarray(0, KEY_BYTES), output.subarray(KEY_BYTES)];
  }
}

/** Encrypts one direction. The nonce counts the messages, so a repeated, dropped or reordered one fails to decrypt. */
class CipherState {
  readonly #key: Uint8Array;
  #count = 0n;

  constructor(key: Uint8Array) {
    this.#key = key;
  }

  encrypt(plaintext: Uint8Array, associated?: Uint8Array): Bytes {
    const ciphertext = chacha20poly1305(this.#key, this.#nonce(), associated).encrypt(plaintext);
    this.#count += 1n;
    return ciphertext;
  }

  /** @throws if the message is not authentic. */
  decrypt(ciphertext: Uint8Array, associated?: Uint8Array): Bytes {
    const plaintext = chacha20poly1305(this.#key, this.#nonce(), associated).decrypt(ciphertext);
    this.#count += 1n;
    return plaintext;
  }

  #nonce(): Uint8Array {
    const nonce = new Uint8Array(NONCE_BYTES);
    new DataView(nonce.buffer).setBigUint64(4, this.#count, true);
    return nonce;
  }
}
