/** Tells text values from binary ones, and decodes the text. */
import type { TextReading } from '../../contract/index.ts';
import { charsetNamed, decodeText, markedCharset, type DecodeOptions } from '../../shared/decode-text.ts';
import { charsetOf, essenceOf } from '../../shared/type-essence.ts';

/** Content types that may be text. Programs send `octet-stream` when they do not know the type. */
const MAYBE_TEXT =
  /^(?:$|text\/|application\/(?:octet-stream|json|xml|yaml|toml|javascript|sql|x-ndjson|x-sh|x-www-form-urlencoded)$|[^/]+\/[^/]+\+(?:json|xml|yaml)$)/;
/**
 * Control characters that indicate binary data. Line breaks, tabs, form feeds, escapes and the DOS end mark are
 * allowed.
 */
const CONTROL = /[\0-\x08\x0e-\x19\x1c-\x1f\x7f]/;
/** The bytes that a code page leaves unassigned decode to these. Text in another encoding has such bytes too. */
const UNASSIGNED = /[\x80-\x9f]/;
/** Content types that carry no information. */
const UNTOLD: readonly string[] = ['', 'application/octet-stream'];
const TEXT_CONTROLS: readonly number[] = [0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x1a, 0x1b];
const TEXT_CHARACTERS = /[\p{L}\p{N}\s!-~]/gu;
/** Without other evidence, bytes count as text if this share is letters, digits, white space and ASCII punctuation. */
const TEXT_SHARE = 0.7;
/** Enough bytes to distinguish text from binary data. */
const LOOKED_AT_BYTES = 4_096;
/** Compressed and encrypted data nearly always has a control character within this many bytes. */
const GLANCED_AT_BYTES = 64;

/** Decodes a value, or returns `undefined` if it is not text. */
export function readText(
  bytes: Uint8Array,
  contentType = '',
  options: Omit<DecodeOptions, 'declared'> = {},
): TextReading | undefined {
  if (isSurelyBinary(bytes, contentType, LOOKED_AT_BYTES)) return undefined;
  const text = decodeText(bytes, { ...options, declared: charsetOf(contentType) });
  if (text === undefined || text.charset === 'utf-8') return text;
  if (CONTROL.test(text.value)) return undefined;
  return text.isGuess && UNTOLD.includes(essenceOf(contentType)) && !isMostlyText(text.value) ? undefined : text;
}

/** A quick test that decodes nothing. If it is true, `readText` returns `undefined`. */
export function isSurelyBinary(bytes: Uint8Array, contentType: string, limit = GLANCED_AT_BYTES): boolean {
  if (markedCharset(bytes) !== undefined) return false;
  if (!MAYBE_TEXT.test(essenceOf(contentType))) return true;
  return hasControls(bytes, limit) && charsetNamed(charsetOf(contentType))?.startsWith('utf-16') !== true;
}

/** No code page uses these bytes within a character, so this rejects most binary data before decoding. */
function hasControls(bytes: Uint8Array, limit: number): boolean {
  const looked = Math.min(bytes.length, limit);
  for (let at = 0; at < looked; at += 1) {
    const byte = bytes[at] ?? 0;
    if (byte < 0x20 && !TEXT_CONTROLS.includes(byte)) return true;
  }
  return false;
}

/** Whether a text that was decoded by a guessed code page is valid in it, and is not mainly symbols. */
export function isMostlyText(text: string): boolean {
  return !UNASSIGNED.test(text) && (text.match(TEXT_CHARACTERS)?.length ?? 0) >= TEXT_SHARE * text.length;
}
