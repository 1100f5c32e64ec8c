/**
 * Files of the team at addresses of the window, `app://ringleaf/files/?bucket=…`: Chromium writes a download to the disk as it
 * comes, and plays a film from any place. Nothing here holds more than a few parts.
 */
import type { FileLinkParts } from '../contract/desktop.ts';
import { isAppUrl } from './app-files.ts';
import { t } from './messages.ts';

/** Bytes from `offset` to the end of a part of the file. */
export type ReadPart = (params: {
  readonly bucket: string;
  readonly key: string;
  readonly dot: string;
  readonly offset: number;
}) => Promise<Buffer>;

interface Range {
  readonly start: number;
  /** The first byte that is not in it. */
  readonly end: number;
}

const PATH = '/files/';
/** A bucket and a key, each letter of which may be three bytes of nine characters. */
const URL_CHARS_MAX = 16 * 1024;
const READ_AHEAD = 4;
/** Addresses of which it is remembered why they could not be read. */
const TROUBLES_MAX = 16;
const RANGE = /^bytes=(\d+)-(\d*)$/;

export class TeamFiles {
  readonly #read: ReadPart;
  readonly #troubles = new Map<string, string>();

  constructor(read: ReadPart) {
    this.#read = read;
  }

  /** Why the last read at this address broke off, in words; empty if it did not. */
  troubleAt(url: string): string {
    return this.#troubles.get(url) ?? '';
  }

  /** `null`: this is no address of a file. */
  answer({ url, headers }: Pick<Request, 'url' | 'headers'>): Response | null {
    const file = teamFileOf(url);
    if (file === null) return null;
    this.#troubles.delete(url);
    const { size, contentType } = file;
    const range = rangeIn(headers.get('range'), size);
    const { start, end } = range ?? { start: 0, end: size };
    return new Response(this.#stream(url, file, { start, end }), {
      status: range === null ? 200 : 206,
      headers: {
        'Content-Type': contentType,
        'Content-Length': String(end - start),
        'Accept-Ranges': 'bytes',
        // eslint-disable-next-line ringleaf/no-bare-text -- an HTTP header
        ...(range !== null && { 'Content-Range': `bytes ${start}-${end - 1}/${size}` }),
        // What is in a file never becomes a page of the window.
        'Content-Disposition': 'attachment',
        'Content-Security-Policy': "default-src 'none'; sandbox",
        'X-Content-Type-Options': 'nosniff',
        'Cache-Control': 'no-store',
      },
    });
  }

  #stream(url: string, file: FileLinkParts, range: Range): ReadableStream<Uint8Array> {
    const pieces = piecesOf(
      (offset) => this.#read({ bucket: file.bucket, key: file.key, dot: file.dot, offset }),
      range,
    );
    return new ReadableStream<Uint8Array>(
      {
        pull: async (controller) => {
          try {
            const { value, done } = await pieces.next();
            if (done === true) controller.close();
            else controller.enqueue(value);
          } catch (error) {
            this.#remember(url, error);
            controller.error(error);
          }
        },
        cancel: async () => void (await pieces.return()),
      },
      // Only what Chromium asks for.
      { highWaterMark: 0 },
    );
  }

  #remember(url: string, error: unknown): void {
    this.#troubles.set(url, error instanceof Error ? error.message : String(error));
    const [oldest] = this.#troubles.keys();
    if (this.#troubles.size > TROUBLES_MAX && oldest !== undefined) this.#troubles.delete(oldest);
  }
}

/** The file that an address of the window names; `null` for any other address. */
export function teamFileOf(url: string): FileLinkParts | null {
  if (url.length > URL_CHARS_MAX || !isAppUrl(url)) return null;
  const { pathname, searchParams } = new URL(url);
  const [bucket, key, dot, contentType] = ['bucket', 'key', 'dot', 'contentType'].map(
    (name) => searchParams.get(name) ?? '',
  );
  const size = Number(searchParams.get('size') ?? Number.NaN);
  if (pathname !== PATH || !bucket || !key || !dot || !Number.isSafeInteger(size) || size < 0) return null;
  return { bucket, key, dot, size, contentType: isType(contentType) ? contentType : 'application/octet-stream' };
}

/** A header takes no other characters. */
function isType(text = ''): text is string {
  return /^[\x20-\x7e]+$/.test(text);
}

/** `null`: all of it. Chromium asks for one range at a time. */
function rangeIn(header: string | null, size: number): Range | null {
  const [, first = '', last = ''] = RANGE.exec(header ?? '') ?? [];
  const start = Number(first);
  const end = last === '' ? size : Math.min(size, Number(last) + 1);
  return first === '' || start >= end ? null : { start, end };
}

/** The member answers up to the end of a part. How large parts are is known once one was read from its beginning. */
async function* piecesOf(
  read: (offset: number) => Promise<Buffer>,
  { start, end }: Range,
): AsyncGenerator<Buffer, void> {
  const ahead: Promise<Buffer>[] = [];
  let partBytes = 0;
  for (let at = start; at < end;) {
    const count = partBytes === 0 ? 1 : READ_AHEAD;
    while (ahead.length < count && at + ahead.length * partBytes < end)
      ahead.push(quiet(read(at + ahead.length * partBytes)));
    const piece = await ahead.shift();
    if (piece === undefined || piece.length === 0) throw new Error(t('fileTruncated'));
    if (at === 0 || at > start) partBytes = piece.length;
    yield piece.subarray(0, end - at);
    at += piece.length;
  }
}

/** Whoever waits for it hears of a failure; nobody may be waiting yet, or any more. */
function quiet<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}
