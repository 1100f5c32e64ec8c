/**
 * Predicts the database that SQLite leaves after it has copied a write-ahead log into it, which even a reader does when
 * it closes. The log has a header, and then frames of a header and a page.
 */
import { createHash } from 'node:crypto';
import { buffer } from 'node:stream/consumers';
import type { Disk } from '../ports.ts';

const HEADER_BYTES = 32;
const FRAME_HEADER_BYTES = 24;
const PAGE_SIZES = [512, 1_024, 2_048, 4_096, 8_192, 16_384, 32_768, 65_536];
const PAGES_AT_ONCE = 256;

interface File {
  readonly path: string;
  readonly size: number;
}

/** The committed content of a log. */
interface Commits {
  readonly pageBytes: number;
  /** The size of the database after the last commit. */
  readonly pageCount: number;
  /** The log offset of each page's latest content, by page index. */
  readonly offsets: ReadonlyMap<number, number>;
}

/**
 * Returns the hash of the database after a checkpoint, or `undefined` if the log has no commit. Checksums are not
 * verified: a wrong prediction only makes the checkpoint count as a save.
 */
export async function hashAfterCheckpoint(disk: Disk, database: File, wal: File): Promise<string | undefined> {
  const commits = await readCommits(disk, wal);
  if (commits === undefined) return undefined;
  const { pageBytes, pageCount, offsets } = commits;
  if (pageCount === 0 || pageCount * pageBytes > database.size + wal.size) return undefined;
  const hash = createHash('sha256');
  for (let first = 0; first < pageCount; first += PAGES_AT_ONCE) {
    const count = Math.min(PAGES_AT_ONCE, pageCount - first);
    const pages = Buffer.concat([await read(disk, database, first * pageBytes, count * pageBytes)], count * pageBytes);
    for (let index = 0; index < count; index += 1) {
      const offset = offsets.get(first + index);
      if (offset !== undefined) pages.set(await read(disk, wal, offset, pageBytes), index * pageBytes);
    }
    hash.update(pages);
  }
  return hash.digest('base64url');
}

/** Whether the database already has every page of the log. False for a log that cannot be parsed. */
export async function isCopiedToDatabase(disk: Disk, database: File, wal: File): Promise<boolean> {
  const commits = await readCommits(disk, wal);
  if (commits === undefined) return false;
  const { pageBytes, pageCount, offsets } = commits;
  if (pageCount === 0) return wal.size === HEADER_BYTES;
  if (pageCount * pageBytes > database.size) return false;
  for (const [page, offset] of offsets) {
    if (page >= pageCount) continue;
    const logged = await read(disk, wal, offset, pageBytes);
    if (!logged.equals(await read(disk, database, page * pageBytes, pageBytes))) return false;
  }
  return true;
}

/** Returns `undefined` if the log has no valid header. */
async function readCommits(disk: Disk, wal: File): Promise<Commits | undefined> {
  const header = await read(disk, wal, 0, HEADER_BYTES);
  const pageBytes = header.length === HEADER_BYTES ? header.readUInt32BE(8) : 0;
  if (!PAGE_SIZES.includes(pageBytes)) return undefined;
  const frameBytes = FRAME_HEADER_BYTES + pageBytes;
  const offsets = new Map<number, number>();
  const uncommitted: [page: number, offset: number][] = [];
  let pageCount = 0;
  for (let at = HEADER_BYTES; at + frameBytes <= wal.size; at += frameBytes) {
    const frame = await read(disk, wal, at, FRAME_HEADER_BYTES);
    // A log that has started again has frames with earlier salts behind its end.
    if (!frame.subarray(8, 16).equals(header.subarray(16, 24))) break;
    uncommitted.push([frame.readUInt32BE(0) - 1, at + FRAME_HEADER_BYTES]);
    if (frame.readUInt32BE(4) === 0) continue;
    pageCount = frame.readUInt32BE(4);
    for (const [page, offset] of uncommitted.splice(0)) offsets.set(page, offset);
  }
  return { pageBytes, pageCount, offsets };
}

function read(disk: Disk, { path }: File, start: number, length: number): Promise<Buffer> {
  return buffer(disk.read(path, { start, end: start + length }));
}
