/** Reads a file that another program may be writing at the same time. */
import { createHash, type Hash } from 'node:crypto';
import { createReadStream, type BigIntStats, readFileSync } from 'node:fs';
import { lstat, open } from 'node:fs/promises';

export interface FileState {
  /** Changes with every write to the file, and when another file takes its name. */
  readonly stamp: string;
  readonly size: number;
  readonly isFile: boolean;
}

const CHUNK_BYTES = 1024 * 1024;
const ZIP_START = Buffer.from('PK\x03\x04', 'latin1');
const ZIP_END = Buffer.from('PK\x05\x06', 'latin1');
/** The end record and its longest comment. */
const ZIP_END_BYTES_MAX = 22 + 0xffff;

/** Returns `undefined` if the file does not exist. */
export async function readFileState(path: string): Promise<FileState | undefined> {
  const found = await unlessMissing(lstat(path, { bigint: true }));
  return found && { stamp: fileStampOf(found), size: Number(found.size), isFile: found.isFile() };
}

export function fileStampOf({ size, ino, mtimeNs, ctimeNs }: BigIntStats): string {
  return [size, ino, mtimeNs, ctimeNs].join();
}

/** The code of a system error, such as `ENOSPC`; empty for other errors. */
export function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error ? String(error.code) : '';
}

export function isMissing(error: unknown): boolean {
  return codeOf(error) === 'ENOENT';
}

/** Resolves with `undefined` if the operation fails because its file does not exist. */
export function unlessMissing<T>(operation: Promise<T>): Promise<T | undefined> {
  return operation.catch(unless('ENOENT'));
}

/** Returns a rejection handler that yields `undefined` for these codes, and rethrows every other error. */
export function unless(...codes: readonly string[]): (error: unknown) => undefined {
  return (error) => {
    if (codes.includes(codeOf(error))) return undefined;
    throw error;
  };
}

/** Reads a small file. Returns an empty string if it cannot be read. */
export function readTextOrEmpty(path: string): string {
  try {
    return readFileSync(path, 'utf8');
  } catch {
    return '';
  }
}

/** Streams a file, and adds its bytes to `hash`. */
export async function* streamHashedChunks(
  path: string,
  hash: Hash,
  signal?: AbortSignal,
): AsyncGenerator<Buffer, void> {
  const stream: AsyncIterable<Buffer> = createReadStream(path, { highWaterMark: CHUNK_BYTES, signal });
  for await (const chunk of stream) {
    hash.update(chunk);
    yield chunk;
  }
}

export async function hashOfFile(path: string, signal?: AbortSignal): Promise<string> {
  const hash = createHash('sha256');
  const chunks = streamHashedChunks(path, hash, signal);
  while ((await chunks.next()).done !== true);
  return hash.digest('hex');
}

/** Whether the file is a zip archive without its end record. Office documents are zip archives. */
export async function isTruncatedZip(path: string, size: number): Promise<boolean> {
  await using file = await open(path);
  const read = async (length: number, position: number): Promise<Buffer> =>
    (await file.read(Buffer.alloc(length), 0, length, position)).buffer;
  if (!(await read(ZIP_START.length, 0)).equals(ZIP_START)) return false;
  const length = Math.min(size, ZIP_END_BYTES_MAX);
  return !(await read(length, size - length)).includes(ZIP_END);
}
