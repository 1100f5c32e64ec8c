/** Converts between a program's values and stored bytes. */
import { isUtf8 } from 'node:buffer';
import type { Readable } from 'node:stream';
import { types } from 'node:util';
import { parseExactly, stringifyExactly } from './exact-json.ts';
import { openUpload, StoredStream } from './streams.ts';
import type { ByteStream } from './types.ts';

export interface Codec<T> {
  readonly contentType: string;
  /** A buffer is a copy, so that a retry sends the same bytes. The caller must destroy a stream. @throws TypeError */
  encode(value: T): Buffer | Readable;
  /** @param text The member's reading of a text that is not UTF-8. @throws if the bytes are not of this kind. */
  decode(bytes: Buffer, text: string | undefined): T;
  /** Without this method, a file is downloaded whole and given to `decode`. */
  decodeStream?(file: ByteStream): T;
}

const LONE_SURROGATE = /\p{Cs}/u;

/** @throws TypeError unless `given` is a string that UTF-8 can hold. */
export function checkText(given: unknown, name: string): string {
  if (typeof given === 'string' && !LONE_SURROGATE.test(given)) return given;
  throw new TypeError(`The ${name} is not a well-formed string.`);
}

const text: Codec<string> = {
  contentType: 'text/plain; charset=utf-8',
  encode: (value) => Buffer.from(checkText(value, 'value')),
  decode(bytes, reading) {
    if (reading === undefined && !isUtf8(bytes)) throw new TypeError('it is not text');
    return reading ?? bytes.toString();
  },
};

const json: Codec<unknown> = {
  contentType: 'application/json',
  encode: (value) => Buffer.from(stringifyExactly(value)),
  decode: (bytes, reading) => parseExactly(text.decode(bytes, reading).replace(/^\uFEFF/, '')),
};

const bytes: Codec<Uint8Array> = {
  contentType: 'application/octet-stream',
  encode(value) {
    if (!types.isUint8Array(value)) throw new TypeError('The value is not a Uint8Array.');
    return Buffer.from(value);
  },
  // A small Buffer is a view of a pool, which holds other data.
  decode: (stored) => new Uint8Array(stored),
};

const stream: Codec<ByteStream> = {
  contentType: bytes.contentType,
  encode: openUpload,
  decode: (stored) => new StoredStream(stored.length, () => [new Uint8Array(stored)]),
  decodeStream: (file) => file,
};

export const CODECS: ReadonlyMap<string, Codec<unknown>> = new Map(Object.entries({ json, text, bytes, stream }));
