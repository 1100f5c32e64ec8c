/** Saves a merged CSV file in the encoding that it had, because the programs that read the file expect it. */
import type { Encoding, Sibling } from '../../../../main/contract/index.ts';
import { BYTE_ORDER_MARK } from '../../../../main/shared/merge/json-source.ts';
import { fromBase64, toBase64 } from '../../../client/base64.ts';
import { isCsv } from './csv-file.ts';

export interface CsvEncoding {
  readonly charset: string;
  readonly contentType: string;
  readonly hasByteOrderMark: boolean;
}

interface Content {
  readonly value: string;
  readonly encoding: Encoding;
  readonly contentType: string;
}

type CodePage = ReadonlyMap<string, readonly number[]>;

const BYTES = [...Array.from({ length: 256 }).keys()];
const codePages = new Map<string, CodePage>();

/** The encoding of the first version that is not plain ASCII; `undefined` for UTF-8, and for other files than CSV. */
export function csvEncodingOf(versions: readonly Sibling[]): CsvEncoding | undefined {
  const version = versions.find(
    ({ contentType, text, value }) => isCsv(contentType) && (text !== undefined || /\P{ASCII}/u.test(value ?? '')),
  );
  if (version?.text === undefined || version.text.charset === 'utf-8') return undefined;
  const { text, contentType, encoding, value } = version;
  const [first = 0, second = 0] = encoding === 'base64' ? fromBase64(value?.slice(0, 4) ?? '') : [];
  return { charset: text.charset, contentType, hasByteOrderMark: first + second === 0xff + 0xfe };
}

/** If the code page lacks a character, the file becomes UTF-8, with the byte order mark by which Excel recognizes it. */
export function encodeCsv(content: Content, { charset, contentType, hasByteOrderMark }: CsvEncoding): Content {
  const text = content.value.replace(/^\uFEFF/, '');
  const bytes = charset.startsWith('utf-16')
    ? inUtf16((hasByteOrderMark ? BYTE_ORDER_MARK : '') + text, charset === 'utf-16le')
    : inCodePage(text, charset);
  if (bytes === undefined) return { ...content, value: BYTE_ORDER_MARK + text };
  return { value: toBase64(bytes), encoding: 'base64', contentType };
}

function inUtf16(text: string, isLittleEndian: boolean): Uint8Array {
  const view = new DataView(new ArrayBuffer(2 * text.length));
  for (let at = 0; at < text.length; at += 1) view.setUint16(2 * at, text.charCodeAt(at), isLittleEndian);
  return new Uint8Array(view.buffer);
}

function inCodePage(text: string, charset: string): Uint8Array | undefined {
  const page = codePages.get(charset) ?? invertDecoder(charset);
  codePages.set(charset, page);
  const bytes: number[] = [];
  for (const character of text) {
    const code = page.get(character);
    if (code === undefined) return undefined;
    bytes.push(...code);
  }
  return Uint8Array.from(bytes);
}

/** Browsers encode only UTF-8, so this decodes every code of one or two bytes. A character gets its first code. */
function invertDecoder(charset: string): CodePage {
  const decoder = new TextDecoder(charset);
  const decode = (code: readonly number[]): string => decoder.decode(Uint8Array.from(code));
  const codes = BYTES.flatMap((lead) => (decode([lead]) === '\uFFFD' ? BYTES.map((trail) => [lead, trail]) : [[lead]]));
  const page = new Map(codes.toReversed().map((code) => [decode(code), code]));
  page.delete('\uFFFD');
  return page;
}
