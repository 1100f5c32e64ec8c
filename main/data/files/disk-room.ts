/** Limits the disk space for files, to leave a reserve for notes and records. */
import { statfs } from 'node:fs/promises';
import { RESERVE_BYTES } from '../../../p2p/bounds.ts';

/** @param dir Any path on the disk. */
export async function roomForFiles(dir: string): Promise<number> {
  const { bavail, bsize } = await statfs(dir);
  return bavail * bsize - RESERVE_BYTES;
}
