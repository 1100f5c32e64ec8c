/**
 * Turns the bytes of a user's file into text, for the member, the commands and the window. The first rule that applies
 * chooses the encoding:
 *
 *     a byte order mark                          Notepad, PowerShell, spreadsheets
 *     a zero byte                                UTF-16 if that is declared, and otherwise no text
 *     valid UTF-8                                nearly everything else
 *     the declared charset                       if the bytes are valid in it
 *     the code page of this device's language    Windows "ANSI"; a guess, which the caller shows or refuses
 *
 * Short notes are too small for statistical detection, and a team mostly writes one language. The tables are those of
 * iconv-lite, because Node's `TextDecoder` departs from the WHATWG standard, and only decodes.
 */
import { decode, encode, getDecoder } from 'iconv-lite-v1/web';
import type { TextReading } from '../contract/index.ts';

const MARKS: readonly (readonly [charset: string, mark: readonly number[]])[] = [
  ['utf-8', [0xef, 0xbb, 0xbf]],
  ['utf-16le', [0xff, 0xfe]],
  ['utf-16be', [0xfe, 0xff]],
];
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
/** Every byte is valid in this code page. */
const WESTERN = 'windows-1252';

export interface DecodeOptions {
  /** The label of the declared charset. An unknown label is ignored. */
  readonly declared?: string | undefined;
  /** The bytes are the start of a longer text, whose last character may be cut off. */
  readonly isPartial?: boolean;
  /** The author's likely BCP 47 language. Default: that of this device. */
  readonly language?: string;
}

/** Returns `undefined` if the bytes have an unexplained zero, or contradict their byte order mark. */
export function decodeText(bytes: Uint8Array, options: DecodeOptions = {}): TextReading | undefined {
  const read = (charset: string, isGuess = false): TextReading | undefined => {
    const value = decodeStrictly(bytes, charset, options.isPartial === true);
    return value === undefined ? undefined : { value, charset, isGuess };
  };
  const marked = markedCharset(bytes);
  if (marked !== undefined) return read(marked);
  const declared = charsetNamed(options.declared);
  if (bytes.includes(0)) return declared?.startsWith('utf-16') === true ? read(declared) : undefined;
  return (
    read('utf-8') ??
    (declared === undefined ? undefined : read(declared)) ??
    read(codePageOf(options.language ?? Intl.DateTimeFormat().resolvedOptions().locale), true) ??
    read(WESTERN, true)
  );
}

/** Decodes bytes whose encoding has been chosen. Invalid bytes become U+FFFD. */
export function decodeAs(bytes: Uint8Array, charset: string): string {
  return decode(bytes, charset);
}

/** Returns a decoder for the chunks of a text whose encoding has been chosen. It throws on invalid bytes. */
export function strictDecoder(charset: string): { write(chunk: Uint8Array): string; end(): string | undefined } {
  return getDecoder(charset, { fatal: true });
}

/** Returns `undefined` unless the bytes decode to the same text again, as when the code page lacks a character. */
export function encodeText(text: string, charset: string, hasMark: boolean): Uint8Array | undefined {
  const bytes = encode(text, charset, { addBOM: hasMark, encodeLegacyChars: true });
  return decodeText(bytes, { declared: charset })?.value === text ? bytes : undefined;
}

/** Returns the charset given by a byte order mark, if there is one. */
export function markedCharset(bytes: Uint8Array): string | undefined {
  return MARKS.find(([, mark]) => mark.every((byte, at) => bytes[at] === byte))?.[0];
}

/** Returns the WHATWG name for a label, such as `windows-1252` for `latin1`. */
export function charsetNamed(label: string | undefined): string | undefined {
  // Nearly every value declares UTF-8 or nothing, and creating a decoder costs more than decoding a short text.
  if (label === undefined || label === 'utf-8') return label;
  try {
    return new TextDecoder(label).encoding;
  } catch {
    return undefined;
  }
}

function decodeStrictly(bytes: Uint8Array, charset: string, isPartial: boolean): string | undefined {
  try {
    return isPartial ? strictDecoder(charset).write(bytes) : decode(bytes, charset, { fatal: true });
  } catch {
    return undefined;
  }
}

function codePageOf(language: string): string {
  const [code = '', ...regions] = language.split('-');
  if (code === 'zh' && regions.some((region) => ['Hant', 'TW', 'HK', 'MO'].includes(region))) return 'big5';
  return CODE_PAGES.find(([, languages]) => languages.split(' ').includes(code))?.[0] ?? WESTERN;
}
