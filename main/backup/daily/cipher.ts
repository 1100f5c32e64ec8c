/** Encrypts the files of a backup set, or leaves them plain. `age.ts` is loaded only for a set with a passphrase. */

export type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

export interface Cipher {
  /** Ends the names of the files. */
  readonly extension: string;
  encrypt(plain: Chunks): Chunks;
  decrypt(stored: Chunks): Chunks;
  /** The file name of the part with this SHA-256. */
  partName(hash: Buffer): string;
}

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
