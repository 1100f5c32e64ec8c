/**
 * Serves team files at `app://ringleaf/files/?bucket=…`, so that Chromium can stream downloads to disk and seek in
 * videos. Only a few parts of a file are in memory at a time.
 */
import type { FileLinkParts } from '../contract/device/desktop.ts';
import { type ByteRange, parseRangeHeader } from '../server/api/http/byte-range.ts';
import { isAppUrl, teamIn } from './app-files.ts';
import { t } from './messages.ts';
import { messageOf } from '../shared/message-of.ts';

/** Reads from `offset` to the end of that part of the file. */
export type ReadPart = (
  params: { readonly bucket: string; readonly key: string; readonly dot: string; readonly offset: number },
  team: string,
) => Promise<Buffer>;

const PATH = '/files/';
/** Fits a bucket and a key, at up to nine characters per percent-encoded letter. */
const URL_CHARS_MAX = 16 * 1024;
const READ_AHEAD = 4;
/** The most URLs whose read errors are remembered. */
const ERRORS_MAX = 16;

export class TeamFiles {
  readonly #read: ReadPart;
  readonly #errors = new Map<string, string>();

  constructor(read: ReadPart) {
    this.#read = read;
  }

  /** The error message of the last read of this URL, or an empty string. */
  errorAt(url: string): string {
    return this.#errors.get(url) ?? '';
  }

  /** Returns `null` if the URL is not a file URL. */
  answer({ url, headers }: Pick<Request, 'url' | 'headers'>): Response | null {
    const file = teamFileOf(url);
    if (file === null) return null;
    this.#errors.delete(url);
    const { size, contentType } = file;
    const asked = parseRangeHeader({ range: headers.get('range') ?? undefined, ifRange: undefined }, '', size);
    const range = typeof asked === 'string' ? null : asked;
    const { start, end } = range ?? { start: 0, end: size };
    return new Response(this.#stream(url, file, { start, end }), {
      status: range === null ? 200 : 206,
      headers: {
        'Content-Type': contentType,
        'Content-Length': String(end - start),
        'Accept-Ranges': 'bytes',
        // eslint-disable-next-line ringleaf/no-bare-text -- an HTTP header
        ...(range !== null && { 'Content-Range': `bytes ${start}-${end - 1}/${size}` }),
        // A file must never be rendered as a page of the app.
        'Content-Disposition': 'attachment',
        'Content-Security-Policy': "default-src 'none'; sandbox",
        'X-Content-Type-Options': 'nosniff',
        'Cache-Control': 'no-store',
      },
    });
  }

  #stream(url: string, file: FileLinkParts, range: ByteRange): ReadableStream<Uint8Array> {
    const pieces = streamWithReadAhead(
      (offset) => this.#read({ bucket: file.bucket, key: file.key, dot: file.dot, offset }, teamIn(url)),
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
      // Read only on demand.
      { highWaterMark: 0 },
    );
  }

  #remember(url: string, error: unknown): void {
    this.#errors.set(url, messageOf(error));
    const [oldest] = this.#errors.keys();
    if (this.#errors.size > ERRORS_MAX && oldest !== undefined) this.#errors.delete(oldest);
  }
}

/** Parses a file URL. Returns `null` for any other URL. */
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

/** HTTP headers allow only printable ASCII. */
function isType(text = ''): text is string {
  return /^[\x20-\x7e]+$/.test(text);
}

/**
 * Each read ends at a part boundary. Read-ahead starts once a whole part has been read, which reveals the part size.
 */
async function* streamWithReadAhead(
  read: (offset: number) => Promise<Buffer>,
  { start, end }: ByteRange,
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

/** Prevents an unhandled rejection from a read-ahead that is never awaited. */
function quiet<T>(promise: Promise<T>): Promise<T> {
  promise.catch(() => undefined);
  return promise;
}
