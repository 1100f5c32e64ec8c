/**
 * Saves a merged file in the encoding that it had. The programs that read a CSV file expect it. A file whose code page
 * is only guessed keeps it too, because a conversion would make a wrong guess permanent.
 */
import type { Encoding, Sibling } from '../../../../main/contract/index.ts';
import { isCsv } from '../../../../main/shared/csv/separator.ts';
import { encodeText, markedCharset } from '../../../../main/shared/decode-text.ts';
import { BYTE_ORDER_MARK } from '../../../../main/shared/merge/json-source.ts';
import { fromBase64, toBase64 } from '../../../client/base64.ts';

export interface FileEncoding {
  readonly charset: string;
  readonly contentType: string;
  readonly hasByteOrderMark: boolean;
}

interface Content {
  readonly value: string;
  readonly encoding: Encoding;
  readonly contentType: string;
}

/** Returns `undefined` if the result is saved as UTF-8. The first version of a CSV file that is not ASCII decides. */
export function fileEncodingOf(siblings: readonly Sibling[], base: Sibling | undefined): FileEncoding | undefined {
  const telling = siblings.filter(isBeyondAscii);
  const version =
    [base ?? [], telling].flat().find((one) => isCsv(one.contentType) && isBeyondAscii(one)) ??
    (telling.every(({ text }) => text?.isGuess === true) ? telling[0] : undefined);
  if (version?.text === undefined) return undefined;
  const { text, contentType, encoding, value } = version;
  const hasByteOrderMark = encoding === 'base64' && markedCharset(fromBase64(value?.slice(0, 4) ?? '')) !== undefined;
  return { charset: text.charset, contentType, hasByteOrderMark };
}

/** If the code page lacks a character, the file becomes UTF-8, with the byte order mark by which Excel recognizes it. */
export function encodeFile(content: Content, { charset, contentType, hasByteOrderMark }: FileEncoding): Content {
  const text = content.value.replace(/^\uFEFF/, '');
  const bytes = encodeText(text, charset, hasByteOrderMark);
  if (bytes === undefined) return { ...content, value: BYTE_ORDER_MARK + text };
  return { value: toBase64(bytes), encoding: 'base64', contentType };
}

function isBeyondAscii({ text, value }: Sibling): boolean {
  return text !== undefined || /\P{ASCII}/u.test(value ?? '');
}
