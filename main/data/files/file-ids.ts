/**
 * File ids are 16 bytes in base64url. Ids for the same upload, or for the same file of a backup, share a prefix, so a
 * listing finds them.
 */
import { createHash, randomBytes } from 'node:crypto';

const ID_BYTES = 16;
/** The length of the shared prefix: 60 bits. */
const START_LENGTH = 10;

/** @param start The id's prefix. */
export function newId(start = ''): string {
  return start + randomBytes(ID_BYTES).toString('base64url').slice(start.length);
}

/** Derives an id prefix from the strings that identify an upload or a backup's file. */
export function startOfIds(...what: readonly string[]): string {
  return createHash('sha256').update(JSON.stringify(what)).digest('base64url').slice(0, START_LENGTH);
}
