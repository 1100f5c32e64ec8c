/** Reads zip archives, including zip64. Every entry is checked against its declared size and checksum. */
import { isUtf8 } from 'node:buffer';
import { pipeline, Readable } from 'node:stream';
import { crc32, createInflateRaw, inflateRawSync } from 'node:zlib';
import { fromRandomAccessReaderPromise, getFileNameLowLevel, RandomAccessReader, type Entry } from 'yauzl';
import { messageOf } from '../../shared/message-of.ts';

/** Bytes that can be read at any position. */
export interface ByteSource {
  readonly size: number;
  /** Returns fewer bytes only at the end. */
  read(position: number, length: number): Buffer;
}

export type ZipEntry = Entry;

/** Documents compress up to about 50 times. Large content far beyond that is a decompression bomb. */
export const BOMB = { bytes: 64 * 1024 ** 2, ratio: 200 } as const;

const CHUNK_BYTES = 256 * 1024;
const END_RECORD = { signature: 'PK\x05\x06', bytes: 22, commentLengthAt: 20 } as const;
/** The longest comment, and room for a web page that a server has appended. */
const TAIL_BYTES = 1024 * 1024;
const LOCAL_HEADER = { signature: 0x04034b50, bytes: 30, nameLengthAt: 26, extraLengthAt: 28 } as const;
const METHOD = { stored: 0, deflated: 8 } as const;
const UTF8_FLAG = 0x800;

export class ZipError extends Error {
  override readonly name = 'ZipError';
  readonly reason: 'directory' | 'encrypted' | 'method' | 'data' | 'size' | 'checksum';

  constructor(reason: ZipError['reason'], message: string) {
    super(message);
    this.reason = reason;
  }
}

export function bufferSource(bytes: Uint8Array): ByteSource {
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
  return { size: buffer.length, read: (position, length) => buffer.subarray(position, position + length) };
}

export function* readRangeInChunks(source: ByteSource, start: number, length: number): Generator<Buffer, void> {
  const end = Math.min(source.size, start + length);
  for (let at = start; at < end; at += CHUNK_BYTES) yield source.read(at, Math.min(CHUNK_BYTES, end - at));
}

export function isBomb(unpackedBytes: number, packedBytes: number): boolean {
  return unpackedBytes > BOMB.bytes && unpackedBytes > BOMB.ratio * packedBytes;
}

/** Lists the archive's directory. @throws ZipError */
export async function* zipEntries(source: ByteSource): AsyncGenerator<ZipEntry, void> {
  try {
    // Decoding would refuse the whole archive for one name with a leading slash, which some programs write.
    const options = { decodeStrings: false, validateEntrySizes: false };
    yield* (await fromRandomAccessReaderPromise(new DirectoryReader(source), endOf(source), options)).eachEntry();
  } catch (error) {
    throw new ZipError('directory', messageOf(error));
  }
}

/** The entry's name with `/` between segments. macOS and Linux write UTF-8 without the flag; other names are CP437. */
export function nameOfEntry({ generalPurposeBitFlag, fileNameRaw, extraFields }: ZipEntry): string {
  const flags = isUtf8(fileNameRaw) ? UTF8_FLAG : generalPurposeBitFlag;
  return getFileNameLowLevel(flags, fileNameRaw, extraFields, false);
}

/** Whether entries share bytes, which lets a small archive unpack the same data many times. */
export function overlap(entries: readonly ZipEntry[]): boolean {
  const sorted = entries.toSorted((a, b) => a.relativeOffsetOfLocalHeader - b.relativeOffsetOfLocalHeader);
  return sorted.some(
    ({ relativeOffsetOfLocalHeader, compressedSize }, at) =>
      relativeOffsetOfLocalHeader + LOCAL_HEADER.bytes + compressedSize >
      (sorted[at + 1]?.relativeOffsetOfLocalHeader ?? Infinity),
  );
}

/** Streams an entry, and fails as soon as it exceeds its declared size. @throws ZipError */
export async function* unpack(source: ByteSource, entry: ZipEntry): AsyncGenerator<Buffer, void> {
  const wrongSize = (amount: 'many' | 'few'): ZipError => new ZipError('size', `it has too ${amount} bytes`);
  let size = 0;
  let checksum = 0;
  try {
    for await (const chunk of decompressed(source, entry)) {
      size += chunk.length;
      if (size > entry.uncompressedSize) throw wrongSize('many');
      checksum = crc32(chunk, checksum);
      yield chunk;
    }
  } catch (error) {
    if (error instanceof ZipError) throw error;
    throw (error as NodeJS.ErrnoException).code === 'ERR_BUFFER_TOO_LARGE'
      ? wrongSize('many')
      : new ZipError('data', messageOf(error));
  }
  if (size < entry.uncompressedSize) throw wrongSize('few');
  // A writer that computes no checksum leaves zero.
  if (entry.crc32 !== 0 && checksum !== entry.crc32) throw new ZipError('checksum', 'its checksum is wrong');
}

function decompressed(source: ByteSource, entry: ZipEntry): Iterable<Buffer> | AsyncIterable<Buffer> {
  const { relativeOffsetOfLocalHeader: offset, compressionMethod, compressedSize, uncompressedSize } = entry;
  if (entry.isEncrypted()) throw new ZipError('encrypted', 'it is encrypted');
  if (compressionMethod !== METHOD.stored && compressionMethod !== METHOD.deflated)
    throw new ZipError('method', `unsupported compression method: ${compressionMethod}`);
  const header = source.read(offset, LOCAL_HEADER.bytes);
  if (header.length < LOCAL_HEADER.bytes || header.readUInt32LE() !== LOCAL_HEADER.signature)
    throw new ZipError('data', 'its header is missing');
  const { nameLengthAt, extraLengthAt } = LOCAL_HEADER;
  const start = offset + LOCAL_HEADER.bytes + header.readUInt16LE(nameLengthAt) + header.readUInt16LE(extraLengthAt);
  const packed = readRangeInChunks(source, start, compressedSize);
  if (compressionMethod === METHOD.stored || compressedSize === 0) return packed;
  // A stream costs several times as much as inflating a small entry.
  if (Math.max(compressedSize, uncompressedSize) <= CHUNK_BYTES)
    return [inflateRawSync(source.read(start, compressedSize), { maxOutputLength: uncompressedSize + 1 })];
  const input = Readable.from(packed, { objectMode: false });
  return pipeline(input, createInflateRaw({ chunkSize: CHUNK_BYTES }), () => undefined);
}

/** Web applications often append a line break or a page to a download. */
function endOf(source: ByteSource): number {
  const start = Math.max(0, source.size - TAIL_BYTES);
  const tail = source.read(start, TAIL_BYTES);
  const at = tail.lastIndexOf(END_RECORD.signature);
  if (at === -1) return source.size;
  return Math.min(source.size, start + at + END_RECORD.bytes + tail.readUInt16LE(at + END_RECORD.commentLengthAt));
}

class DirectoryReader extends RandomAccessReader {
  readonly #source: ByteSource;

  constructor(source: ByteSource) {
    super();
    this.#source = source;
  }

  override read(
    buffer: Buffer,
    offset: number,
    length: number,
    position: number,
    done: (error: Error | null, count?: number) => void,
  ): void {
    queueMicrotask(() => {
      try {
        done(null, this.#source.read(position, length).copy(buffer, offset));
      } catch (error) {
        done(new Error(messageOf(error)));
      }
    });
  }
}
