/**
 * Decodes text files. This is the only module that detects encodings, and it tries them in this order:
 *
 *     byte order mark (UTF-8, UTF-16)            Notepad, PowerShell, spreadsheets
 *     valid UTF-8                                nearly everything else
 *     the content type's charset                 if the bytes are valid in it
 *     UTF-16 without a mark                      every other byte of Latin text is 0
 *     mostly valid UTF-8                         truncated or damaged; bad bytes become U+FFFD
 *     the code page of this device's language    Windows "ANSI": Windows-1252 in Western Europe
 *
 * The last three are flagged as guesses. Short notes are too small for statistical detection, and a team mostly writes
 * one language, so the device's language chooses the code page.
 */
import type { TextReading } from '../../contract/index.ts';
import { essenceOf } from '../../shared/type-essence.ts';

const MARKS: readonly (readonly [charset: string, mark: readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];
const MARK_BYTE_MIN = 0xef;
/** Creating a decoder costs more than decoding a short text. */
const UTF8 = new TextDecoder('utf-8', { fatal: true });

/** The Windows "ANSI" code page of each language. Other languages use Windows-1252. */
const CODE_PAGES: readonly (readonly [charset: string, languages: string])[] = [
  ['windows-1250', 'bs cs hr hu pl ro sk sl sq'],
  ['windows-1251', 'be bg kk ky mk mn ru sr tg tt uk'],
  ['windows-1253', 'el'],
  ['windows-1254', 'az tr'],
  ['windows-1255', 'he yi'],
  ['windows-1256', 'ar fa ps ur'],
  ['windows-1257', 'et lt lv'],
  ['windows-1258', 'vi'],
  ['windows-874', 'th'],
  ['shift_jis', 'ja'],
  ['euc-kr', 'ko'],
  ['gbk', 'zh'],
];
const WESTERN = 'windows-1252';

/** Content types that may be text. Programs send `octet-stream` when they do not know the type. */
const MAYBE_TEXT =
  /^(?:$|text\/|application\/(?:octet-stream|json|xml|yaml|toml|javascript|sql|x-ndjson|x-sh|x-www-form-urlencoded)$|[^/]+\/[^/]+\+(?:json|xml|yaml)$)/;
/**
 * Control characters that indicate binary data. Line breaks, tabs, form feeds, escapes and the DOS end mark are
 * allowed.
 */
const CONTROL = /[\0-\x08\x0e-\x19\x1c-\x1f\x7f-\x9f]/;
/** Content types that carry no information. */
const UNTOLD: readonly string[] = ['', 'application/octet-stream'];
const TEXT_CONTROLS: readonly number[] = [0x09, 0x0a, 0x0b, 0x0c, 0x0d, 0x1a, 0x1b];
const TEXT_CHARACTERS = /[\p{L}\p{N}\s!-~]/gu;
/** Without other evidence, bytes count as text if this share is letters, digits, white space and ASCII punctuation. */
const TEXT_SHARE = 0.7;
/** The longest character in UTF-8 or UTF-16. */
const LETTER_BYTES_MAX = 4;
/** Enough bytes to distinguish text from binary data. */
const LOOKED_AT_BYTES = 4_096;
/** Compressed and encrypted data nearly always has a control character within this many bytes. */
const GLANCED_AT_BYTES = 64;

/** Decodes bytes, or returns `undefined` if they are not text. @param language The author's likely BCP 47 language. */
export function readText(bytes: Uint8Array, contentType = '', language?: string): TextReading | undefined {
  const marked = markedCharset(bytes);
  if (marked !== undefined) return decoded(bytes, marked, false);
  const essence = essenceOf(contentType);
  if (!MAYBE_TEXT.test(essence)) return undefined;
  const isWide = detectUtf16(bytes);
  if (isWide === undefined && hasControls(bytes, LOOKED_AT_BYTES)) return undefined;
  const plain = isWide === undefined ? decoded(bytes, 'utf-8', false) : undefined;
  if (plain !== undefined) return plain;
  const declared = charsetOf(contentType);
  const told = declared === undefined ? undefined : decoded(bytes, declared, false);
  if (told !== undefined) return told;
  if (isWide !== undefined) return decoded(bytes, isWide, true);
  const damaged = mostlyUtf8(bytes);
  if (damaged !== undefined) return { value: damaged, charset: 'utf-8', isGuess: true };
  const guess = [codePageOf(language ?? ownLanguage()), WESTERN]
    .map((charset) => decoded(bytes, charset, true))
    .find((text) => text !== undefined);
  return guess !== undefined && (!UNTOLD.includes(essence) || isMostlyText(guess.value)) ? guess : undefined;
}

/** A quick test that decodes nothing. If it is true, `readText` returns `undefined`. */
export function isSurelyBinary(bytes: Uint8Array, contentType: string): boolean {
  if (markedCharset(bytes) !== undefined) return false;
  if (hasControls(bytes, GLANCED_AT_BYTES) && detectUtf16(bytes) === undefined) return true;
  return !MAYBE_TEXT.test(essenceOf(contentType));
}

/** Like `readText` for the start of a longer text, whose last character may be cut off. */
export function readBeginning(bytes: Uint8Array, contentType = ''): TextReading | undefined {
  let guess: TextReading | undefined;
  for (let less = 0; less < LETTER_BYTES_MAX; less += 1) {
    const text = readText(bytes.subarray(0, bytes.length - less), contentType);
    if (text?.isGuess === false) return text;
    guess ??= text;
  }
  return guess;
}

/** Returns the charset given by a byte order mark, if there is one. */
export function markedCharset(bytes: Uint8Array): string | undefined {
  if ((bytes[0] ?? 0) < MARK_BYTE_MIN) return undefined;
  return MARKS.find(([, mark]) => mark.every((byte, at) => bytes[at] === byte))?.[0];
}

/** Detects mostly Latin UTF-16 without a byte order mark, which would otherwise pass as UTF-8 with zero bytes. */
export function detectUtf16(bytes: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  const looked = Math.min(bytes.length, LOOKED_AT_BYTES);
  if (looked < 2 || bytes.length % 2 === 1) return undefined;
  let high = 0;
  let low = 0;
  for (let at = 0; at < looked && (high === 0 || low === 0); at += 2) {
    if (bytes[at] === 0) high += 1;
    if (bytes[at + 1] === 0) low += 1;
  }
  if (low > looked / 4 && high === 0) return 'utf-16le';
  return high > looked / 4 && low === 0 ? 'utf-16be' : undefined;
}

/** Returns the content type's charset, if it names a supported one. */
export function charsetOf(contentType: string): string | undefined {
  const named = /;\s*charset\s*=\s*"?([^\s";]+)/i.exec(contentType)?.[1];
  try {
    return named === undefined ? undefined : new TextDecoder(named).encoding;
  } catch {
    return undefined;
  }
}

function decoded(bytes: Uint8Array, charset: string, isGuess: boolean): TextReading | undefined {
  try {
    if (charset === 'utf-8') return { value: UTF8.decode(bytes), charset, isGuess };
    // Without `stream`, many releases of Node 20 to 24 decode Windows-1252 as Latin-1, which lacks € and curly quotes.
    const decoder = new TextDecoder(charset, { fatal: true });
    const start = decoder.decode(bytes.subarray(0, LOOKED_AT_BYTES), { stream: true });
    if (CONTROL.test(start)) return undefined;
    const rest = decoder.decode(bytes.subarray(LOOKED_AT_BYTES), { stream: true }) + decoder.decode();
    return CONTROL.test(rest) ? undefined : { value: start + rest, charset, isGuess };
  } catch {
    return undefined;
  }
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

/** Legacy text rarely forms valid UTF-8 sequences, so a majority of valid ones indicates damaged UTF-8. */
function mostlyUtf8(bytes: Uint8Array): string | undefined {
  const text = new TextDecoder().decode(bytes);
  const wrong = text.match(/\uFFFD/g)?.length ?? 0;
  const right = text.match(/[^\0-\x7f\uFFFD]/gu)?.length ?? 0;
  return right > wrong ? text : undefined;
}

function isMostlyText(text: string): boolean {
  return (text.match(TEXT_CHARACTERS)?.length ?? 0) >= TEXT_SHARE * text.length;
}

function codePageOf(language: string): string {
  const [code = '', ...regions] = language.split('-');
  if (code === 'zh' && regions.some((region) => ['Hant', 'TW', 'HK', 'MO'].includes(region))) return 'big5';
  return CODE_PAGES.find(([, languages]) => languages.split(' ').includes(code))?.[0] ?? WESTERN;
}

function ownLanguage(): string {
  return Intl.DateTimeFormat().resolvedOptions().locale;
}

export function isJsonType(contentType: string): boolean {
  return contentType === 'application/json' || /[/+]json$/.test(essenceOf(contentType));
}
