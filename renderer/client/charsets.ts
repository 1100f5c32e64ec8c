/**
 * Candidate encodings for text that is not UTF-8. Detection is unreliable, but users recognize their own words, so each
 * candidate comes with a decoded sample of the first non-ASCII text.
 */
import { decodeAs, decodeText } from '../../main/shared/decode-text.ts';

/** WHATWG encoding names. */
const CHARSETS = [
  'windows-1252',
  'windows-1250',
  'windows-1251',
  'windows-1253',
  'windows-1254',
  'windows-1255',
  'windows-1256',
  'windows-1257',
  'windows-1258',
  'windows-874',
  'macintosh',
  'koi8-r',
  'ibm866',
  'shift_jis',
  'euc-jp',
  'euc-kr',
  'gb18030',
  'big5',
] as const;
const LINE_END = 0x0a;
const BEFORE_BYTES = 16;
/** More than `SAMPLE_CHARS` characters in any encoding, so a character that is cut in half lies beyond the sample. */
const SAMPLE_BYTES = 100;
const SAMPLE_CHARS = 24;
const CONTROL = /[\0-\x08\x0e-\x1f\x7f-\x9f]/;

export interface CharsetChoice {
  readonly charset: string;
  readonly sample: string;
}

/** Returns an empty list unless the bytes are text in a code page. They may be the start of a longer file. */
export function charsetChoices(bytes: Uint8Array, isPartial = false): readonly CharsetChoice[] {
  if (decodeText(bytes, { isPartial })?.isGuess !== true) return [];
  const sampleBytes = sampleBytesOf(bytes);
  return CHARSETS.flatMap((charset) => {
    const sample = decodeAs(sampleBytes, charset).trim().slice(0, SAMPLE_CHARS);
    return sample === '' || sample.includes('\uFFFD') || CONTROL.test(sample) ? [] : [{ charset, sample }];
  });
}

/**
 * The part of the line around the first non-ASCII byte. The bytes before it are ASCII, so the cut splits no character.
 */
function sampleBytesOf(bytes: Uint8Array): Uint8Array {
  const first = bytes.findIndex((byte) => byte >= 0x80);
  const line = bytes.lastIndexOf(LINE_END, first) + 1;
  const end = bytes.indexOf(LINE_END, first);
  return bytes.subarray(
    Math.max(line, first - BEFORE_BYTES),
    Math.min(end < 0 ? bytes.length : end, first + SAMPLE_BYTES),
  );
}
