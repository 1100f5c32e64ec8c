/** The interface through which the files of a backup set are encrypted, or left plain. */
import type { Chunks } from '../../../base/runtime/block-file.ts';

export interface Cipher {
  /** Ends the names of the files. */
  readonly extension: string;
  encrypt(plain: Chunks): Chunks;
  decrypt(stored: Chunks): Chunks;
  /** Reads a damaged file. A line feed replaces each piece that cannot be decrypted. */
  salvage(file: string): Chunks;
  /** The file name of the part with this SHA-256. */
  partName(hash: Buffer): string;
}
