/** Chooses the cipher of a set. `age.ts` is loaded only for a set with a passphrase. */
import type { Cipher } from './cipher.ts';

const PLAIN: Cipher = {
  extension: '',
  encrypt: (plain) => plain,
  decrypt: (stored) => stored,
  partName: (hash) => hash.toString('hex'),
};

/** @param identity An age identity, or `undefined` for plain files. */
export async function cipherOf(identity: string | undefined): Promise<Cipher> {
  return identity === undefined ? PLAIN : (await import('./age.ts')).ageCipher(identity);
}
