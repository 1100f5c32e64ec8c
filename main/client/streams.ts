/** Values that pass through the client in chunks, with backpressure. */
import { pipeline, Readable, Transform } from 'node:stream';
import { ReadableStream } from 'node:stream/web';
import { types } from 'node:util';
import type { Connection, Request } from './connection.ts';
import { newError } from './error-kinds.ts';
import type { ByteStream, RetryOptions } from './types.ts';

/** A stored value. Each iteration reads it from the start, and nothing is open before or after one. */
export class StoredStream implements ByteStream {
  readonly size: number;
  readonly #read: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>;

  constructor(size: number, read: () => AsyncIterable<Uint8Array> | Iterable<Uint8Array>) {
    this.size = size;
    this.#read = read;
  }

  async *[Symbol.asyncIterator](): AsyncGenerator<Uint8Array, void, undefined> {
    yield* this.#read();
  }
}

/**
 * Downloads a file, and resumes after a transient failure.
 * @param request Names one version, so that every attempt reads the same bytes, at any member.
 */
export async function* downloadFile(
  connection: Connection,
  request: Request,
  size: number,
  options: RetryOptions,
): AsyncGenerator<Uint8Array, void, undefined> {
  const operation = connection.begin(options);
  let received = 0;
  async function* attempt(): AsyncGenerator<Uint8Array, void, undefined> {
    for await (const chunk of connection.chunks(request, received, operation.signal)) {
      received += chunk.length;
      if (received > size) throw newError('BAD_RESPONSE', `The response exceeds the file's ${size} bytes.`);
      yield chunk;
    }
    // A proxy can pass a broken response on as a complete one.
    if (received < size) throw newError('NO_CONNECTION', `The download ended after ${received} of ${size} bytes.`);
  }
  try {
    let backoff = operation.backoff();
    while (received < size) {
      const start = received;
      try {
        yield* attempt();
      } catch (error) {
        if (received > start) backoff = operation.backoff();
        if (!(await backoff.pauseAfter(error))) throw error;
      }
    }
  } finally {
    operation.end();
  }
}

/** A finished generator looks like an empty one, so a second upload of it would store an empty value. */
const usedSources = new WeakSet<ByteStream>();

/** Node's types omit that this function accepts web streams. */
const isDisturbed = (stream: unknown): boolean => Readable.isDisturbed(stream as Readable);

function isUsed(source: ByteStream): boolean {
  if (usedSources.has(source)) return true;
  // A web stream reveals only whether any of it was read. `fetch` applies the same rule to a body.
  if (source instanceof ReadableStream) return isDisturbed(source);
  return source instanceof Readable && source.readableEnded;
}

/**
 * Returns the body of an upload. Destroying it closes the source. The source is attached at once, because an error of a
 * Node stream without a listener would end the program. @throws TypeError
 */
export function openUpload(source: ByteStream): Readable {
  if (!(Symbol.asyncIterator in Object(source))) throw new TypeError('The value is not a stream or an async iterable.');
  if (isUsed(source)) throw new TypeError('The stream has already been read. Pass a new one.');
  if (!(source instanceof StoredStream)) usedSources.add(source);
  const body = new Transform({
    writableObjectMode: true,
    writableHighWaterMark: 1,
    transform(chunk: unknown, _, done) {
      // The copy lets a source reuse its buffer.
      if (types.isUint8Array(chunk) || typeof chunk === 'string') done(null, Buffer.from(chunk));
      else done(new TypeError('A chunk of the stream is neither a Uint8Array nor a string.'));
    },
  });
  // Through its iterator, a web stream could not be cancelled while it waits for a chunk.
  const chunks =
    source instanceof ReadableStream ? Readable.fromWeb(source, { objectMode: true, highWaterMark: 1 }) : source;
  // The request reports the error, which `body` keeps.
  return pipeline(chunks, body, () => undefined);
}
