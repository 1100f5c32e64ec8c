/** Converts between a program's values and stored bytes. */
import { isUtf8 } from 'node:buffer';

export interface Codec<T> {
  readonly contentType: string;
  /** Returns a copy, so that a retry sends the same bytes. @throws TypeError */
  encode(value: T): Buffer;
  /** @param text The member's reading of a text that is not UTF-8. @throws if the bytes are not of this kind. */
  decode(bytes: Buffer, text: string | undefined): T;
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
  encode(value) {
    const source = JSON.stringify(value) as string | undefined;
    if (source === undefined) throw new TypeError(`JSON has no value of the type ${typeof value}.`);
    return Buffer.from(source);
  },
  decode: (bytes, reading) => JSON.parse(text.decode(bytes, reading).replace(/^\uFEFF/, '')) as unknown,
};

const bytes: Codec<Uint8Array> = {
  contentType: 'application/octet-stream',
  encode(value) {
    if (!(value instanceof Uint8Array)) throw new TypeError('The value is not a Uint8Array.');
    return Buffer.from(value);
  },
  // A small Buffer is a view of a pool, which holds other data.
  decode: (stored) => new Uint8Array(stored),
};

export const CODECS: ReadonlyMap<string, Codec<unknown>> = new Map(Object.entries({ json, text, bytes }));
