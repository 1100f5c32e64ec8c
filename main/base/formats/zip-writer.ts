/**
 * Streams files as a zip archive (APPNOTE 6.3), with UTF-8 names, and zip64 records where offsets or the number of
 * entries need them. No file exceeds 2 GiB, so sizes always fit into 32 bits.
 *
 * Each file is compressed as gzip, whose body is the deflate stream and whose trailer is the CRC-32 and the size.
 *
 * `yazl` 3 does not fit: Java's `ZipInputStream` rejects its uncompressed streams, and it scans all entries for
 * each one.
 */
import { pipeline, Readable } from 'node:stream';
import { createGzip, gzipSync } from 'node:zlib';

export interface ZipFile {
  /** Relative, with `/` between segments. */
  readonly path: string;
  readonly modifiedMs: number;
  /** A stream is read to its end before the next file is requested. */
  readonly content: Uint8Array | AsyncIterable<Uint8Array>;
}

const GZIP_HEADER_BYTES = 10;
const GZIP_TRAILER_BYTES = 8;
const CHUNK_BYTES = 256 * 1024;
const MAX_16 = 0xffff;
const MAX_32 = 0xffff_ffff;
const VERSION = { deflate: 20, zip64: 45, madeOnUnix: 0x0300 } as const;
const FLAG = { hasDescriptor: 0x0008, isUtf8: 0x0800 } as const;
const DEFLATE = 8;
const REGULAR_FILE = 0o100644 * 0x1_0000;

interface Sums {
  readonly crc: number;
  readonly compressed: number;
  readonly size: number;
}

/**
 * @param levelOf Returns zlib's compression level for a path.
 * @param start The archive's position in its file.
 */
export async function* writeZip(
  files: AsyncIterable<ZipFile> | Iterable<ZipFile>,
  levelOf: (path: string) => number,
  start = 0,
): AsyncGenerator<Uint8Array, void> {
  const directory = new Chunks();
  const out = new Chunks();
  let entries = 0;
  for await (const file of files) {
    const offset = start + out.length;
    const level = levelOf(file.path);
    let sums: Sums;
    if (file.content instanceof Uint8Array) {
      const gzip = gzipSync(file.content, { level });
      const body = gzip.subarray(GZIP_HEADER_BYTES, -GZIP_TRAILER_BYTES);
      sums = sumsOf(gzip.subarray(-GZIP_TRAILER_BYTES), body.length);
      out.add(localHeader(file, sums));
      out.add(body);
    } else {
      out.add(localHeader(file, { crc: 0, compressed: 0, size: 0 }));
      const bodyAt = out.length;
      let held = Buffer.alloc(0);
      let skipped = 0;
      const gzip = pipeline(
        Readable.from(file.content, { objectMode: false }),
        createGzip({ level, chunkSize: CHUNK_BYTES }),
        () => undefined,
      );
      for await (const chunk of gzip as AsyncIterable<Buffer>) {
        const skip = Math.min(GZIP_HEADER_BYTES - skipped, chunk.length);
        skipped += skip;
        const bytes = Buffer.concat([held, chunk.subarray(skip)]);
        held = bytes.subarray(-GZIP_TRAILER_BYTES);
        out.add(bytes.subarray(0, -GZIP_TRAILER_BYTES));
        yield* out.takeFull();
      }
      sums = sumsOf(held, out.length - bodyAt);
      out.add(fields([4, 0x0807_4b50], [4, sums.crc], [4, sums.compressed], [4, sums.size]));
    }
    directory.add(centralHeader(file, sums, offset));
    entries += 1;
    yield* out.takeFull();
  }
  directory.add(endRecords(entries, directory.length, start + out.length));
  yield* out.takeAll();
  yield* directory.takeAll();
}

/** Joins small pieces into chunks. */
class Chunks {
  /** All bytes that were added. */
  length = 0;
  readonly #full: Buffer[] = [];
  readonly #pieces: Buffer[] = [];
  #joinedLength = 0;

  add(piece: Buffer): void {
    this.#pieces.push(piece);
    this.length += piece.length;
    if (this.length - this.#joinedLength >= CHUNK_BYTES) this.#join();
  }

  takeFull(): readonly Buffer[] {
    return this.#full.splice(0);
  }

  takeAll(): readonly Buffer[] {
    if (this.length > this.#joinedLength) this.#join();
    return this.takeFull();
  }

  #join(): void {
    this.#full.push(Buffer.concat(this.#pieces.splice(0)));
    this.#joinedLength = this.length;
  }
}

function sumsOf(trailer: Buffer, compressed: number): Sums {
  return { crc: trailer.readUInt32LE(0), compressed, size: trailer.readUInt32LE(4) };
}

function localHeader(file: ZipFile, sums: Sums): Buffer {
  const name = Buffer.from(file.path);
  const extra = timeField(file);
  return Buffer.concat([
    fields([4, 0x0403_4b50], [2, VERSION.deflate], ...sharedFields(file, sums), [2, name.length], [2, extra.length]),
    name,
    extra,
  ]);
}

function centralHeader(file: ZipFile, sums: Sums, offset: number): Buffer {
  const isFar = offset >= MAX_32;
  const name = Buffer.from(file.path);
  const extra = Buffer.concat([...(isFar ? [fields([2, 0x0001], [2, 8], [8, offset])] : []), timeField(file)]);
  const header = fields(
    [4, 0x0201_4b50],
    [2, VERSION.madeOnUnix + VERSION.zip64],
    [2, isFar ? VERSION.zip64 : VERSION.deflate],
    ...sharedFields(file, sums),
    [2, name.length],
    [2, extra.length],
    // The comment's length, the disk and the internal attributes.
    [6, 0],
    [4, REGULAR_FILE],
    [4, Math.min(offset, MAX_32)],
  );
  return Buffer.concat([header, name, extra]);
}

function sharedFields({ content, modifiedMs }: ZipFile, { crc, compressed, size }: Sums): readonly Field[] {
  const flags = FLAG.isUtf8 + (content instanceof Uint8Array ? 0 : FLAG.hasDescriptor);
  return [
    [2, flags],
    [2, DEFLATE],
    [4, dosTime(modifiedMs)],
    [4, crc],
    [4, compressed],
    [4, size],
  ];
}

function endRecords(entries: number, size: number, offset: number): Buffer {
  const count: Field = [2, Math.min(entries, MAX_16)];
  const place: readonly Field[] = [size, offset].map((value) => [4, Math.min(value, MAX_32)]);
  const end = fields([4, 0x0605_4b50], [4, 0], count, count, ...place, [2, 0]);
  if (entries < MAX_16 && size < MAX_32 && offset < MAX_32) return end;
  const wide: readonly Field[] = [0, entries, entries, size, offset].map((value) => [8, value]);
  return Buffer.concat([
    fields([4, 0x0606_4b50], [8, 44], [2, VERSION.madeOnUnix + VERSION.zip64], [2, VERSION.zip64], ...wide),
    fields([4, 0x0706_4b50], [4, 0], [8, offset + size], [4, 1]),
    end,
  ]);
}

/** The "extended timestamp" has seconds in UTC, which the DOS time lacks. */
function timeField({ modifiedMs }: ZipFile): Buffer {
  return fields([2, 0x5455], [2, 5], [1, 1], [4, Math.min(Math.max(0, Math.floor(modifiedMs / 1_000)), MAX_32)]);
}

/** Local time in steps of two seconds, from 1980 to 2107. */
function dosTime(ms: number): number {
  const at = new Date(Math.min(Math.max(ms, new Date(1980, 0).getTime()), new Date(2107, 0).getTime()));
  const date = ((at.getFullYear() - 1980) << 9) | ((at.getMonth() + 1) << 5) | at.getDate();
  return date * 0x1_0000 + ((at.getHours() << 11) | (at.getMinutes() << 5) | (at.getSeconds() >> 1));
}

type Field = readonly [bytes: number, value: number];

/** Little-endian integers below 2 ** 48. */
function fields(...all: readonly Field[]): Buffer {
  const buffer = Buffer.alloc(all.reduce((sum, [bytes]) => sum + bytes, 0));
  let at = 0;
  for (const [bytes, value] of all) {
    buffer.writeUIntLE(value, at, Math.min(bytes, 6));
    at += bytes;
  }
  return buffer;
}
