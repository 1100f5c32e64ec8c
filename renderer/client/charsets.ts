/**
 * Candidate encodings for text that is not UTF-8. Detection is unreliable, but users recognize their own words, so each
 * candidate comes with a decoded sample of the first non-ASCII text.
 */

/** WHATWG encoding labels, which every browser and member supports. */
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
const SAMPLE_BYTES = 40;
const SAMPLE_CHARS = 24;
const CONTROL = /[\0-\x08\x0e-\x1f\x7f-\x9f]/;
/** Signatures of UTF-16 and ZIP files, whose encoding is already known. */
const SIGNATURES: readonly (readonly number[])[] = [
  [0xff, 0xfe],
  [0xfe, 0xff],
  [0x50, 0x4b, 0x03, 0x04],
];

export interface CharsetChoice {
  readonly charset: string;
  readonly sample: string;
}

/** Returns an empty list if the encoding is unambiguous. */
export function charsetChoices(bytes: Uint8Array): readonly CharsetChoice[] {
  if (SIGNATURES.some((mark) => mark.every((byte, at) => bytes[at] === byte)) || isUtf8(bytes)) return [];
  const sampleBytes = sampleBytesOf(bytes);
  return CHARSETS.flatMap((charset) => {
    // `stream` tolerates a last character that is cut in half.
    const sample = new TextDecoder(charset).decode(sampleBytes, { stream: true }).trim().slice(0, SAMPLE_CHARS);
    return sample === '' || sample.includes('\uFFFD') || CONTROL.test(sample) ? [] : [{ charset, sample }];
  });
}

function isUtf8(bytes: Uint8Array): boolean {
  try {
    new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return true;
  } catch {
    return false;
  }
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
