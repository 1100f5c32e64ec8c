/**
 * Pure: the encodings in which a text may have been saved that is no UTF-8. No program can tell them apart
 * for sure, but people know their own words: each comes with what it makes of the first place where it counts.
 */

/** As the WHATWG names them, so that every browser and every member reads them. */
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
/** UTF-16 and archives, which say by themselves how they are read. */
const MARKS: readonly (readonly number[])[] = [
  [0xff, 0xfe],
  [0xfe, 0xff],
  [0x50, 0x4b, 0x03, 0x04],
];

export interface CharsetChoice {
  readonly charset: string;
  readonly sample: string;
}

/** Empty where there is nothing to choose. */
export function charsetChoices(bytes: Uint8Array): readonly CharsetChoice[] {
  if (MARKS.some((mark) => mark.every((byte, at) => bytes[at] === byte)) || isUtf8(bytes)) return [];
  const place = placeOf(bytes);
  return CHARSETS.flatMap((charset) => {
    // The last letter may be cut in half.
    const sample = new TextDecoder(charset).decode(place, { stream: true }).trim().slice(0, SAMPLE_CHARS);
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

/** A piece of the line with the first letter beyond ASCII. All before that letter is one byte each. */
function placeOf(bytes: Uint8Array): Uint8Array {
  const first = bytes.findIndex((byte) => byte >= 0x80);
  const line = bytes.lastIndexOf(LINE_END, first) + 1;
  const end = bytes.indexOf(LINE_END, first);
  return bytes.subarray(
    Math.max(line, first - BEFORE_BYTES),
    Math.min(end < 0 ? bytes.length : end, first + SAMPLE_BYTES),
  );
}
