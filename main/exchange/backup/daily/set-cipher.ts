/** Chooses the cipher of a set. `age.ts` is loaded only for a set with a passphrase. */
import { createReadStream } from 'node:fs';
import type { Cipher } from './cipher.ts';

const PLAIN: Cipher = {
  extension: '',
  encrypt: (plain) => plain,
  decrypt: (stored) => stored,
  async *salvage(file) {
    yield* createReadStream(file);
  },
  partName: (hash) => hash.toString('hex'),
};

/** @param identity An age identity, or `undefined` for plain files. */
export async function loadSetCipher(identity: string | undefined): Promise<Cipher> {
  return identity === undefined ? PLAIN : (await import('./age.ts')).ageCipher(identity);
}
