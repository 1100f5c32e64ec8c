/** Write id prefixes that mark how a version came about. Engine, member and window all import this file. */

/** Prefix of an automatic merge. */
export const MERGED = 'merged-';
/** Prefix of versions restored by undoing a merge. They are never merged automatically. */
export const APART = 'apart-';
/** Prefix of the two writes of a move: the copy at the new key and the deletion at the old one. */
export const MOVED = 'moved-';
/** Prefix of a version that an import of files, or its undo, wrote. */
export const IMPORTED = 'import-';
/** Prefix of a row that an import of a spreadsheet wrote. */
export const SHEET_ROW = 'sheet-row-';

export type WriteOrigin = 'merged' | 'apart' | 'moved';

/** The message of the refusal of a write whose id the key has already recorded with another value. */
export const WRITE_ID_REUSED =
  'the Idempotency-Key was given to another write of this key already; each write needs a new one';

export function originOf(writeId: string): WriteOrigin | undefined {
  if (writeId.startsWith(MERGED)) return 'merged';
  if (writeId.startsWith(MOVED)) return 'moved';
  return writeId.startsWith(APART) ? 'apart' : undefined;
}
