/** Reads and writes encrypted files of the layout `blocks`. Every reader checks the last block first. */
import { closeSync, constants, ftruncateSync, openSync, readSync, writeSync } from 'node:fs';
import { type FileHandle, open } from 'node:fs/promises';
import { openBytes, type OpenFile } from '../disk/disk-bytes.ts';
import {
  FRAME_BLOCK_BYTES,
  blockIndexAt,
  BlockEncoder,
  ENCRYPTED_FRAME_BYTES,
  type Frames,
  frameStart,
  HEADER_BYTES,
  newHeader,
} from './frames.ts';

export type Chunks = Iterable<Uint8Array> | AsyncIterable<Uint8Array>;

export interface FileWriter {
  write(bytes: Uint8Array): void;
  /** Discards the content after `size` bytes. The next write continues there. */
  truncate(size: number): void;
  /** Completes the file. Call it before `close`, unless the file is abandoned. */
  end(): void;
  close(): void;
}

const BLOCKS_PER_READ = 16;
const EMPTY = Buffer.alloc(0);

export async function* encodeBlocks(frames: Frames, content: Chunks): AsyncGenerator<Buffer, void> {
  const header = newHeader();
  const encoder = new BlockEncoder(frames, header);
  yield header;
  for await (const chunk of content) yield encoder.push(chunk);
  yield encoder.end();
}

/** Yields the content from `start` to before `end`. */
export async function* readBlocks(
  frames: Frames,
  file: FileHandle,
  start = 0,
  end = Infinity,
): AsyncGenerator<Buffer, void> {
  const { header, size } = await readLastBlock(frames, file);
  const stop = Math.min(end, size);
  for (let at = start; at < stop;) {
    const first = blockIndexAt(at);
    const count = Math.min(BLOCKS_PER_READ, blockIndexAt(stop - 1) - first + 1);
    const stored = await readAt(file, frameStart(first), count * ENCRYPTED_FRAME_BYTES);
    const blocks = Array.from({ length: count }, (_, n) =>
      frames.decryptBlock(
        header,
        first + n,
        stored.subarray(n * ENCRYPTED_FRAME_BYTES, (n + 1) * ENCRYPTED_FRAME_BYTES),
      ),
    );
    yield Buffer.concat(blocks).subarray(at - first * FRAME_BLOCK_BYTES, stop - first * FRAME_BLOCK_BYTES);
    at = (first + count) * FRAME_BLOCK_BYTES;
  }
}

/** Rewrites the last block, and restores it if the write fails. */
export async function appendBlocks(frames: Frames, path: string, bytes: Uint8Array, sync: boolean): Promise<void> {
  const file = await open(path, constants.O_RDWR | constants.O_CREAT);
  try {
    const isNew = (await file.stat()).size === 0;
    const { header, size, frame, block } = isNew
      ? { header: newHeader(), size: 0, frame: EMPTY, block: EMPTY }
      : await readLastBlock(frames, file);
    const encoder = new BlockEncoder(frames, header, blockIndexAt(size));
    const position = isNew ? 0 : frameStart(blockIndexAt(size));
    const stored = Buffer.concat([isNew ? header : EMPTY, encoder.push(block), encoder.push(bytes), encoder.end()]);
    await writeAt(file, position, stored).catch(async (error: unknown) => {
      await file.truncate(position + frame.length);
      await writeAt(file, position, frame);
      throw error;
    });
    if (sync) await file.sync();
  } finally {
    await file.close();
  }
}

export async function readLastBlock(
  frames: Frames,
  file: FileHandle,
): Promise<{ header: Buffer; size: number; frame: Buffer; block: Buffer }> {
  const size = frames.sizeOf((await file.stat()).size);
  const header = await readAt(file, 0, HEADER_BYTES);
  const frame = await readAt(file, frameStart(blockIndexAt(size)), ENCRYPTED_FRAME_BYTES);
  return { header, size, frame, block: frames.decryptBlock(header, blockIndexAt(size), frame) };
}

/** Keeps the latest block, because archives are read in many small steps. */
export function openBlocks(frames: Frames, path: string): OpenFile {
  const file = openBytes(path);
  try {
    const size = frames.sizeOf(file.size);
    const header = file.read(0, HEADER_BYTES);
    const load = (index: number) => ({
      index,
      block: frames.decryptBlock(header, index, file.read(frameStart(index), ENCRYPTED_FRAME_BYTES)),
    });
    let latest = load(blockIndexAt(size));
    return {
      size,
      read(position, length) {
        const bytes = Buffer.allocUnsafe(Math.max(0, Math.min(length, size - position)));
        for (let at = position; at < position + bytes.length;) {
          if (latest.index !== blockIndexAt(at)) latest = load(blockIndexAt(at));
          at += latest.block.copy(bytes, at - position, at % FRAME_BLOCK_BYTES);
        }
        return bytes;
      },
      close: () => file.close(),
    };
  } catch (error) {
    file.close();
    throw error;
  }
}

/** Without `frames`, the file is plain. */
export function createWriter(frames: Frames | undefined, path: string): FileWriter {
  const fd = openSync(path, 'w+');
  let position = frames === undefined ? 0 : HEADER_BYTES;
  const put = (bytes: Uint8Array, start: number): number => {
    for (let at = 0; at < bytes.length;) at += writeSync(fd, bytes, at, bytes.length - at, start + at);
    return start + bytes.length;
  };
  const raw: FileWriter = {
    write: (bytes) => void (position = put(bytes, position)),
    truncate: (size) => ftruncateSync(fd, (position = size)),
    end: () => undefined,
    close: () => closeSync(fd),
  };
  if (frames === undefined) return raw;
  const header = newHeader();
  let encoder = new BlockEncoder(frames, header);
  return {
    ...raw,
    write: (bytes) => raw.write(encoder.push(bytes)),
    truncate(size) {
      raw.write(encoder.end());
      const index = blockIndexAt(size);
      const frame = Buffer.allocUnsafe(ENCRYPTED_FRAME_BYTES);
      const length = readSync(fd, frame, 0, ENCRYPTED_FRAME_BYTES, frameStart(index));
      encoder = new BlockEncoder(frames, header, index);
      encoder.push(frames.decryptBlock(header, index, frame.subarray(0, length)).subarray(0, size % FRAME_BLOCK_BYTES));
      raw.truncate(frameStart(index));
    },
    end() {
      raw.write(encoder.end());
      put(header, 0);
    },
  };
}

/** Returns fewer bytes at the end of the file. */
export async function readAt(file: FileHandle, position: number, length: number): Promise<Buffer> {
  const bytes = Buffer.allocUnsafe(length);
  let filled = 0;
  while (filled < length) {
    const { bytesRead } = await file.read(bytes, filled, length - filled, position + filled);
    if (bytesRead === 0) break;
    filled += bytesRead;
  }
  return bytes.subarray(0, filled);
}

export async function writeAt(file: FileHandle, position: number, bytes: Uint8Array): Promise<void> {
  for (let at = 0; at < bytes.length;)
    at += (await file.write(bytes, at, bytes.length - at, position + at)).bytesWritten;
}
