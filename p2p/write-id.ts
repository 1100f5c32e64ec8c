/** Write id prefixes that mark how a version came about. Engine, member and window all import this file. */

/** Prefix of an automatic merge. */
export const MERGED = 'merged-';
/** Prefix of versions restored by undoing a merge. They are never merged automatically. */
export const APART = 'apart-';

/** The message of the refusal of a write whose id the key has already recorded with another value. */
export const WRITE_ID_REUSED =
  'the Idempotency-Key was given to another write of this key already; each write needs a new one';

export function originOf(writeId: string): 'merged' | 'apart' | undefined {
  if (writeId.startsWith(MERGED)) return 'merged';
  return writeId.startsWith(APART) ? 'apart' : undefined;
}
