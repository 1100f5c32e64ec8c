/** Transcodes a stream of text to UTF-8 without a byte order mark. */
import { isAscii } from 'node:buffer';
import { ApiError } from '../../contract/api-error.ts';
import { charsetNamed, decodeText, markedCharset, strictDecoder } from '../../shared/decode-text.ts';
import { t } from '../../shared/messages/errors.ts';

/** The length of UTF-8's byte order mark, which is the longest. */
const MARK_BYTES = 3;
/** This much text decides between UTF-8 and the declared charset. */
const SAMPLE_BYTES = 64 * 1024;

/**
 * Applies the rules of `decodeText` to the start of the stream, but never guesses a code page. Without a byte order
 * mark or a declared charset, the bytes pass unchanged, and the consumer reports invalid ones with their place.
 * @throws ApiError `BAD_REQUEST` if the bytes are invalid in the charset that they are transcoded from.
 */
export async function* toUtf8(body: AsyncIterable<Uint8Array>, label?: string): AsyncGenerator<Buffer, void> {
  const declared = charsetNamed(label) ?? 'utf-8';
  const isCodePage = !declared.startsWith('utf-');
  let recode: Recoder | undefined;
  let head: Buffer = Buffer.alloc(0);
  let isStart = true;
  const begin = (isPartial: boolean): readonly [Recoder, Buffer] => {
    const marked = isStart ? markedCharset(head) : undefined;
    const isUtf8 = declared === 'utf-8' || decodeText(head, { isPartial })?.charset === 'utf-8';
    const recoder = recoderFor(marked ?? (isUtf8 ? 'utf-8' : declared));
    return [recoder, recoder(marked === 'utf-8' ? head.subarray(MARK_BYTES) : head)];
  };
  for await (const piece of body) {
    if (recode !== undefined) {
      yield recode(piece);
      continue;
    }
    head = Buffer.concat([head, piece]);
    if (isCodePage && isAscii(head)) {
      // ASCII is the same in UTF-8 and in a code page, so the sample begins after it.
      yield head;
      isStart &&= head.length === 0;
      head = Buffer.alloc(0);
    } else if (head.length >= (declared === 'utf-8' ? MARK_BYTES : SAMPLE_BYTES)) {
      [recode, head] = begin(true);
      yield head;
    }
  }
  if (recode === undefined) {
    [recode, head] = begin(false);
    yield head;
  }
  yield recode(undefined);
}

/** Pass `undefined` to flush. */
type Recoder = (piece: Uint8Array | undefined) => Buffer;

function recoderFor(charset: string): Recoder {
  if (charset === 'utf-8')
    return (piece = new Uint8Array()) => Buffer.from(piece.buffer, piece.byteOffset, piece.length);
  const decoder = strictDecoder(charset);
  return (piece) => {
    try {
      return Buffer.from(piece === undefined ? (decoder.end() ?? '') : decoder.write(piece));
    } catch {
      throw new ApiError('BAD_REQUEST', t.phrase('wrongCharset', { charset }));
    }
  };
}
