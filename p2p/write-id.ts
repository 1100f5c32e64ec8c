/** Write id prefixes that mark how a version came about. Engine, member and window all import this file. */

/** Prefix of an automatic merge. */
export const MERGED = 'merged-';
/** Prefix of versions restored by undoing a merge. They are never merged automatically. */
export const APART = 'apart-';

export function originOf(writeId: string): 'merged' | 'apart' | undefined {
  if (writeId.startsWith(MERGED)) return 'merged';
  return writeId.startsWith(APART) ? 'apart' : undefined;
}
