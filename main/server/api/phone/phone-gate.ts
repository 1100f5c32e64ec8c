/** The interface through which the phone server authenticates phones, over HTTP and HTTPS. */
import type { Admitted, Dismissal } from '../socket/socket.ts';
import type { PhoneKey, SecretHash } from './phone-keys.ts';

export interface PhoneGate {
  /** The hashes of all valid codes and keys. */
  secretHashes(): readonly SecretHash[];
  /** Exchanges a code for a key. Returns `undefined` if the code is unknown, used or expired. */
  redeem(codeHash: Uint8Array): PhoneKey | undefined;
  /** Returns `undefined` if the key is unknown or revoked. */
  enter(key: PhoneKey): Admitted | undefined;
}

/** The page recognizes this close code and asks for a new QR code. */
export const NO_KEY: Dismissal = { code: 4_401, words: 'This phone doesn’t have access.' };
