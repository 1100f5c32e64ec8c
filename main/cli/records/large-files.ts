/** Streams large files to and from the member, resumes interrupted transfers, and shows progress on a terminal. */
import { createHash } from 'node:crypto';
import { createReadStream } from 'node:fs';
import type { FileHandle } from 'node:fs/promises';
import { open, realpath, stat } from 'node:fs/promises';
import { Readable } from 'node:stream';
import { standardInput } from '../../base/device/standard-input.ts';
import { systemClock } from '../../base/runtime/clock.ts';
import type { HttpBodies, Sibling, WriteResult } from '../../contract/index.ts';
import { CliError } from '../exit-codes.ts';
import { bytesOfFile, openInputFile } from '../input/files.ts';
import type { Invocation } from '../invocation.ts';
import { ConnectionLost, type MemberRequest } from '../connection/member-client.ts';

/** A body that exceeds the size limit for a single value. */
export interface LargeBody {
  /** The first bytes, for detecting whether the body is text. */
  readonly head: Uint8Array;
  readonly rest: Readable;
  /** Present for a regular file, which can be reread to resume. */
  readonly file?: { readonly path: string; readonly size: number; readonly modified: number };
}

const VALUE_BYTES_MAX = 1024 * 1024;
const HEAD_BYTES = 64 * 1024;
const MEBIBYTE = 1024 * 1024;
const SHOWN_EVERY_MS = 200;
/** The most consecutive attempts without progress. */
const BREAKS_MAX = 5;
const BREAK_MS = 1_000;

/** @param file `undefined`: standard input. @throws CliError (exit 1). */
export async function givenBody(file: string | undefined): Promise<Uint8Array | LargeBody> {
  if (file === undefined) return valueOrBody(standardInput());
  const { size, mtimeMs } = await stat(file).catch(() => ({ size: 0, mtimeMs: 0 }));
  // A pipe reports size 0, so read it to find out.
  if (size === 0) return valueOrBody(await openInputFile(file));
  if (size <= VALUE_BYTES_MAX) return bytesOfFile(file);
  const rest = await openInputFile(file);
  const head = await readStreamStart(rest, HEAD_BYTES);
  return {
    head: Buffer.concat(head),
    rest: again(head, rest),
    file: { path: await realpath(file), size, modified: mtimeMs },
  };
}

/** Uploads a large body, and returns the member's response. */
export async function sendLarge(call: Invocation, { rest, file }: LargeBody, ask: MemberRequest): Promise<WriteResult> {
  if (file === undefined) return call.client.json({ ...ask, body: rest });
  rest.destroy();
  const { size } = file;
  const upload = createHash('sha256').update(JSON.stringify(file)).digest('hex').slice(0, 32);
  const from = await countReceivedBytes(call, file.path, { ...ask, query: { upload } });
  const progress = progressOf(call, size);
  const headers = {
    ...ask.headers,
    'content-length': String(size - from),
    ...(from > 0 && { 'content-range': rangeOf(from, size) }),
  };
  const source = await open(file.path);
  const body = Readable.from(counted(unchanged(source, file, from), from, progress), { objectMode: false });
  try {
    return await call.client.json({ ...ask, query: { ...ask.query, upload }, headers, body });
  } catch (error) {
    throw error instanceof ConnectionLost
      ? new ConnectionLost(
          5,
          'the member stopped during the file. Start it and write the same file again: that goes on where it stopped',
        )
      : error;
  } finally {
    await source.close();
    progress.end();
  }
}

/**
 * Downloads a file. Pass the `query` of the read that found this version.
 * @throws CliError (exit 4) if the download stays incomplete.
 */
export async function* receiveLarge(
  call: Invocation,
  { path, query }: MemberRequest,
  { dot, file }: Sibling,
): AsyncGenerator<Buffer, void> {
  const size = file?.size ?? 0;
  const progress = progressOf(call, size);
  let received = 0;
  try {
    for (let breaks = 0; breaks < BREAKS_MAX; breaks += 1) {
      const headers = received === 0 ? {} : { range: `bytes=${received}-`, 'if-range': `"${dot}"` };
      try {
        for await (const piece of (await call.client.stream({
          path,
          query: { ...query, version: dot },
          headers,
        })) as AsyncIterable<Buffer>) {
          received += piece.length;
          breaks = 0;
          progress.show(received);
          yield piece;
        }
      } catch (error) {
        // Do not retry a request that failed before its first byte.
        if (received === 0) throw error;
      }
      if (received >= size) return;
      await systemClock.sleep(BREAK_MS);
    }
    throw new CliError(4, `the download was interrupted after ${received} of ${size} bytes`);
  } finally {
    progress.end();
  }
}

/** Returns how many bytes the member already has, up to the first part that differs from the local file. */
async function countReceivedBytes(
  call: Invocation,
  path: string,
  { path: key, query }: MemberRequest,
): Promise<number> {
  const { partBytes, hashes } = await call.client.json<HttpBodies['upload']>({
    path: `${key}/upload`,
    query: query ?? {},
  });
  if (hashes.length === 0) return 0;
  let same = 0;
  for await (const part of createReadStream(path, {
    end: hashes.length * partBytes - 1,
    highWaterMark: partBytes,
  }) as AsyncIterable<Buffer>) {
    if (part.length !== partBytes || createHash('sha256').update(part).digest('base64url') !== hashes[same]) break;
    same += 1;
  }
  return same * partBytes;
}

function rangeOf(from: number, size: number): string {
  return from === size ? `bytes */${size}` : `bytes ${from}-${size - 1}/${size}`;
}

async function valueOrBody(source: Readable): Promise<Uint8Array | LargeBody> {
  const start = await readStreamStart(source, VALUE_BYTES_MAX + 1);
  const head = Buffer.concat(start);
  return head.length <= VALUE_BYTES_MAX ? head : { head: head.subarray(0, HEAD_BYTES), rest: again(start, source) };
}

/** Reads at least `bytes` bytes, or to the end. The rest stays in the stream. */
async function readStreamStart(source: Readable, bytes: number): Promise<readonly Buffer[]> {
  const pieces: Buffer[] = [];
  let size = 0;
  for await (const piece of source.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    pieces.push(piece);
    size += piece.length;
    if (size >= bytes) break;
  }
  return pieces;
}

function again(start: readonly Buffer[], rest: Readable): Readable {
  return Readable.from(
    (async function* () {
      yield* start;
      yield* rest as AsyncIterable<Buffer>;
    })(),
    { objectMode: false },
  );
}

interface Progress {
  show(bytes: number): void;
  end(): void;
}

/**
 * Withholds the last chunk if the file changed during the upload, so that the member never stores a mix of two states.
 */
async function* unchanged(
  source: FileHandle,
  { size, modified }: NonNullable<LargeBody['file']>,
  from: number,
): AsyncGenerator<Buffer, void> {
  let last: Buffer | undefined;
  for await (const piece of source.createReadStream({ start: from, autoClose: false }) as AsyncIterable<Buffer>) {
    if (last !== undefined) yield last;
    last = piece;
  }
  const now = await source.stat();
  if (now.size !== size || now.mtimeMs !== modified)
    throw new CliError(
      1,
      'the file changed during the upload, so it was not stored. Try again, or pipe it to standard input',
    );
  if (last !== undefined) yield last;
}

async function* counted(source: AsyncIterable<Buffer>, from: number, progress: Progress): AsyncGenerator<Buffer, void> {
  let bytes = from;
  for await (const piece of source) {
    progress.show((bytes += piece.length));
    yield piece;
  }
}

/** Shows a self-overwriting progress line, on terminals only. */
function progressOf(call: Invocation, size: number): Progress {
  if (!process.stderr.isTTY || call.json) return { show: () => undefined, end: () => undefined };
  let shownMs = 0;
  const show = (bytes: number): void => {
    const nowMs = systemClock.nowMs();
    if (nowMs - shownMs < SHOWN_EVERY_MS) return;
    shownMs = nowMs;
    process.stderr.write(
      `\r${Math.floor((100 * bytes) / Math.max(1, size))} % of ${Math.ceil(size / MEBIBYTE)} MiB\u001b[K`,
    );
  };
  return { show, end: () => void process.stderr.write('\r\u001b[K') };
}
