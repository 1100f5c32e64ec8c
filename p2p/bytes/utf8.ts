/**
 * UTF-8, both ways. The encoder and decoder are plain functions of ECMAScript hosts (browsers,
 * Node, Electron); they are declared here because the pure rooms compile without host types.
 *
 * A message names a bucket, a key and members, an object its type and its writer: short text, nearly all of it
 * ASCII, and mostly what the message before said. A call of the host costs more than such a text takes, and a
 * new string has to be hashed for each map that it is looked up in.
 */
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Longer text is left to the host. */
const SHORT_MAX = 64;
/** Texts that were read last, each at a place that follows from its bytes. A power of two. */
const PLACES = 1_024;
const texts: string[] = Array.from({ length: PLACES }, () => '');

export function utf8Encode(text: string): Uint8Array {
  if (text.length > SHORT_MAX) return encoder.encode(text);
  const bytes = new Uint8Array(text.length);
  for (let index = 0; index < text.length; index += 1) {
    const unit = text.charCodeAt(index);
    if (unit >= 0x80) return encoder.encode(text);
    bytes[index] = unit;
  }
  return bytes;
}

/** @throws TypeError on bytes that are not UTF-8. */
export function utf8Decode(bytes: Uint8Array, from = 0, to: number = bytes.length): string {
  if (to - from > SHORT_MAX) return decoder.decode(bytes.subarray(from, to));
  let hash = 0;
  let bits = 0;
  for (let index = from; index < to; index += 1) {
    const byte = bytes[index] ?? 0;
    hash = Math.imul(hash ^ byte, 0x01000193);
    bits |= byte;
  }
  if (bits >= 0x80) return decoder.decode(bytes.subarray(from, to));
  const place = (hash ^ (hash >>> 16)) & (PLACES - 1);
  const known = texts[place] ?? '';
  if (isText(known, bytes, from, to)) return known;
  const text = decoder.decode(bytes.subarray(from, to));
  texts[place] = text;
  return text;
}

function isText(text: string, bytes: Uint8Array, from: number, to: number): boolean {
  if (text.length !== to - from) return false;
  for (let index = 0; index < text.length; index += 1) if (text.charCodeAt(index) !== bytes[from + index]) return false;
  return true;
}
