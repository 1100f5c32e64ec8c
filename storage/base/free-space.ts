import { statfsSync } from 'node:fs';

/** Returns the free space of the disk that holds `dir`, or `Infinity` if it is unknown. */
export function readFreeBytesSync(dir: string): number {
  try {
    const { bavail, blocks, bsize } = statfsSync(dir);
    // Some network and FUSE file systems report no size.
    return blocks === 0 ? Infinity : bavail * bsize;
  } catch {
    return Infinity;
  }
}
