/** Lists the entries of zip and tar archives. An archive stays open until the worker ends. */
import { pipeline, Readable } from 'node:stream';
import { createGunzip } from 'node:zlib';
import { extract } from 'tar-stream';
import { ApiError } from '../../../contract/api-error.ts';
import type { Phrase } from '../../../contract/index.ts';
import { BOMB, isBomb, overlap, readRangeInChunks, unpack, zipEntries, ZipError } from '../../../base/formats/zip.ts';
import type { ZipEntry } from '../../../base/formats/zip.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';
import { t } from '../../../shared/messages/imports.ts';
import { streamed, type Entry } from './entry.ts';
import type { ZipNames } from './zip-names.ts';

export interface Archive {
  readonly name: string;
  readonly onDisk: string;
  readonly files: DataFiles;
  /** The size of the outermost file that contains this archive. */
  readonly packedBytes: number;
  /** Called while a long listing advances. */
  readonly onProgress: () => void;
}

/** An error that concerns a whole archive. It ends the import, even if a reader catches it. */
export class ArchiveError extends ApiError {}

const MIB = 1024 ** 2;
const TAR_BLOCK_BYTES = 512;
const UNIX = 3;
const FILE_TYPE = { mask: 0o170000, link: 0o120000 } as const;

/** @throws ArchiveError */
export async function listZip(
  { name, onDisk, files, onProgress }: Archive,
  names: ZipNames,
): Promise<readonly Entry[]> {
  const source = files.readerOf(onDisk).openBytes(onDisk);
  const entries: ZipEntry[] = [];
  try {
    for await (const entry of zipEntries(source)) {
      entries.push(entry);
      onProgress();
    }
  } catch {
    throw damaged(name, t.phrase('causeDirectory'));
  }
  if (entries.some((entry) => entry.isEncrypted()))
    throw new ArchiveError('BAD_REQUEST', t.phrase('encrypted', { name }));
  if (overlap(entries)) throw damaged(name, t.phrase('causeOverlap'));
  const paths = names.pathsOf(entries);
  return entries.flatMap((entry, at): Entry | [] => {
    const path = paths[at] ?? '';
    if (path.endsWith('/')) return [];
    if (isLink(entry)) return { path, leftOut: 'link' };
    refuseBomb(name, entry.uncompressedSize, entry.compressedSize);
    async function* chunks(): AsyncGenerator<Buffer, void> {
      try {
        yield* unpack(source, entry);
      } catch (error) {
        throw error instanceof ZipError ? fromZipError(name, path, error) : error;
      }
    }
    return { path, size: entry.uncompressedSize, modifiedMs: entry.getLastModDate().getTime(), chunks };
  });
}

/** @throws ArchiveError */
export async function listTar({ name, onDisk, files, onProgress }: Archive): Promise<readonly Entry[]> {
  const source = files.readerOf(onDisk).openBytes(onDisk);
  const entries: Entry[] = [];
  let end = 0;
  const tar = extract();
  const whole = files.readerOf(onDisk).stream(onDisk, { start: 0, length: source.size });
  const input = Readable.from(whole, { objectMode: false }).on('data', onProgress);
  pipeline(input, tar, () => undefined);
  try {
    for await (const entry of tar) {
      const {
        name: path,
        type,
        size = 0,
        mtime,
        byteOffset,
      } = entry.header as typeof entry.header & { byteOffset: number };
      entry.resume();
      end = byteOffset + size;
      if (type === 'file' || type === 'contiguous-file') {
        const chunks = () => streamed(readRangeInChunks(source, byteOffset, size));
        entries.push({ path, size, modifiedMs: mtime?.getTime(), chunks });
      } else if (type !== 'directory')
        entries.push({ path, leftOut: type === 'symlink' || type === 'link' ? 'link' : 'unsupported' });
    }
  } catch {
    throw damaged(name, t.phrase('causeTar'));
  }
  // Without its closing block, the archive was cut between two entries.
  if (source.size < end + TAR_BLOCK_BYTES) throw damaged(name, t.phrase('causeTar'));
  return entries;
}

/** Streams the content of a gzip file. @throws ArchiveError */
export async function* gunzipped({ name, onDisk, files, packedBytes }: Archive): AsyncGenerator<Buffer, void> {
  const gunzip = createGunzip({ chunkSize: MIB });
  const input = Readable.from(files.readerOf(onDisk).stream(onDisk), { objectMode: false });
  const chunks: AsyncIterable<Buffer> = pipeline(input, gunzip, () => undefined);
  let size = 0;
  try {
    for await (const chunk of chunks) {
      size += chunk.length;
      refuseBomb(name, size, Math.min(packedBytes, gunzip.bytesWritten));
      yield chunk;
    }
  } catch (error) {
    throw error instanceof ArchiveError ? error : damaged(name, t.phrase('causeTar'));
  }
}

/** @throws ArchiveError */
export function refuseBomb(name: string, unpackedBytes: number, packedBytes: number): void {
  if (!isBomb(unpackedBytes, packedBytes)) return;
  const mib = Math.round(unpackedBytes / MIB);
  throw new ArchiveError('VALUE_TOO_LARGE', t.phrase('bomb', { name, mib, ratio: BOMB.ratio }));
}

function isLink({ versionMadeBy, externalFileAttributes }: ZipEntry): boolean {
  return versionMadeBy >> 8 === UNIX && ((externalFileAttributes >>> 16) & FILE_TYPE.mask) === FILE_TYPE.link;
}

function fromZipError(name: string, path: string, { reason }: ZipError): ArchiveError {
  if (reason === 'method') return new ArchiveError('BAD_REQUEST', t.phrase('method', { name, path }));
  const cause = reason === 'size' ? 'causeSize' : reason === 'checksum' ? 'causeChecksum' : 'causeData';
  return damaged(name, t.phrase(cause, { path }));
}

function damaged(name: string, cause: Phrase): ArchiveError {
  return new ArchiveError('BAD_REQUEST', t.phrase('damaged', { name, cause }));
}
