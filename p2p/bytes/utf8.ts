/**
 * UTF-8 encoding and decoding. `TextEncoder` and `TextDecoder` exist in every host (browsers, Node, Electron); they are
 * declared here because the engine compiles without host types.
 *
 * Most strings in messages and objects (buckets, keys, member ids, content types) are short, ASCII and repetitive. For
 * those, calling the host costs more than the conversion, and each new string must be hashed again for map lookups.
 * Short strings therefore have a fast path and a cache.
 */
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
declare const TextDecoder: new (
  label: string,
  options: { fatal: boolean; ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Longer text goes through the host's codec. */
const SHORT_MAX = 64;
/** Size of the direct-mapped cache of recently decoded strings. Must be a power of two. */
const CACHE_SLOTS = 1_024;
const cache: string[] = Array.from({ length: CACHE_SLOTS }, () => '');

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
  const slot = (hash ^ (hash >>> 16)) & (CACHE_SLOTS - 1);
  const known = cache[slot] ?? '';
  if (isText(known, bytes, from, to)) return known;
  const text = decoder.decode(bytes.subarray(from, to));
  cache[slot] = text;
  return text;
}

/** Like `utf8Decode`, for text that will not come again, which would only displace others from the cache. */
export function utf8DecodeOnce(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

function isText(text: string, bytes: Uint8Array, from: number, to: number): boolean {
  if (text.length !== to - from) return false;
  for (let index = 0; index < text.length; index += 1) if (text.charCodeAt(index) !== bytes[from + index]) return false;
  return true;
}
