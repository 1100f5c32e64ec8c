/** How much of a disk files may take: people's notes need the rest. */
import { statfs } from 'node:fs/promises';
import { RESERVE_BYTES } from '../../p2p/bounds.ts';

/** @param dir On the disk that is meant. */
export async function roomForFiles(dir: string): Promise<number> {
  const { bavail, bsize } = await statfs(dir);
  return bavail * bsize - RESERVE_BYTES;
}
