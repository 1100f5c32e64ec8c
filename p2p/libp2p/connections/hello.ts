/**
 * The message that each side of a lane sends after the team proof: its protocol version, its boot nonce and its
 * credentials. It is untrusted until the Gate admits the peer.
 */
import { ByteReader } from '../../bytes/byte-reader.ts';
import { ByteWriter } from '../../bytes/byte-writer.ts';
import { HELLO_MAX_BYTES } from '../limits.ts';

/** 0.11 sends version 2. Every release accepts a higher version than its own. */
export const HELLO_VERSION = 3;
/** All releases up to 0.10 send this version, and are refused. */
export const OUTDATED_VERSION = 1;
/**
 * Marks a refusal, which is sent only to peers that passed the team proof. Its `credentials` contain the signed records
 * that prove the peer's removal; if they are empty, a clone of the peer is running.
 */
export const REFUSAL_VERSION = 0;
const TEXT_MAX_BYTES = 128;

export interface Hello {
  readonly version: number;
  readonly bootNonce: string;
  readonly credentials: Uint8Array;
}

/** @throws RangeError if the encoded hello exceeds `HELLO_MAX_BYTES`. */
export function encodeHello(hello: Hello): Uint8Array {
  const writer = new ByteWriter().u8(hello.version).text(hello.bootNonce);
  const bytes = writer.bytes(hello.credentials).finish();
  if (bytes.byteLength <= HELLO_MAX_BYTES) return bytes;
  throw new RangeError(`A hello of ${bytes.byteLength} bytes exceeds the limit of ${HELLO_MAX_BYTES}.`);
}

/** Returns `undefined` for invalid input; never throws. */
export function decodeHello(bytes: Uint8Array): Hello | undefined {
  try {
    const reader = new ByteReader(bytes);
    const version = reader.u8();
    const bootNonce = reader.text(TEXT_MAX_BYTES);
    const credentials = reader.bytes(HELLO_MAX_BYTES).slice();
    reader.end();
    return { version, bootNonce, credentials };
  } catch {
    return undefined;
  }
}
