/** Transcodes uploaded text to UTF-8 without a byte order mark. */
import { isUtf8 } from 'node:buffer';
import { ApiError } from '../../contract/api-error.ts';
import { charsetOf, detectUtf16, markedCharset } from './charset.ts';
import { t } from '../../shared/messages/errors.ts';

const HEAD_BYTES = 4;
const MARK_BYTES = 3;
const LETTER_BYTES_MAX = 4;

/**
 * Detects the encoding from a byte order mark or the zero bytes of UTF-16. Other input that is not UTF-8 uses the
 * charset of `contentType`. A code page is never guessed, because wrong letters would be stored.
 * @throws ApiError `BAD_REQUEST` if the bytes are invalid in the detected encoding.
 */
export async function* toUtf8(body: AsyncIterable<Buffer>, contentType = ''): AsyncGenerator<Buffer, void> {
  let recode: Recoder | undefined;
  let head = Buffer.alloc(0);
  for await (const piece of body) {
    if (recode !== undefined) {
      yield recode(piece);
      continue;
    }
    head = Buffer.concat([head, piece]);
    if (head.length < HEAD_BYTES) continue;
    recode = recoderOf(head, contentType);
    yield recode(head);
  }
  yield (recode ?? recoderOf(head, contentType))(recode === undefined ? head : undefined);
}

type Recoder = (piece: Buffer | undefined) => Buffer;

function recoderOf(head: Buffer, contentType: string): Recoder {
  const start = head.subarray(0, HEAD_BYTES);
  const charset = markedCharset(start) ?? detectUtf16(start);
  const declared = charsetOf(contentType) ?? 'utf-8';
  if (charset === undefined && declared !== 'utf-8') return unlessUtf8(declared);
  return charset === undefined || charset === 'utf-8' ? passOn() : recoder(charset);
}

/**
 * Passes chunks through while they are valid UTF-8, whatever the declared charset. From the first invalid chunk on,
 * decodes as `charset`.
 */
function unlessUtf8(charset: string): Recoder {
  let recode: Recoder | undefined;
  /** An incomplete character at the end of the previous chunk. */
  let held = Buffer.alloc(0);
  return (piece) => {
    if (recode !== undefined) return recode(piece);
    const bytes = Buffer.concat([held, piece ?? Buffer.alloc(0)]);
    const end = piece === undefined ? bytes.length : bytes.length - unfinishedBytes(bytes);
    if (isUtf8(bytes.subarray(0, end))) {
      held = bytes.subarray(end);
      return bytes.subarray(0, end);
    }
    recode = recoder(charset);
    return piece === undefined ? Buffer.concat([recode(bytes), recode(undefined)]) : recode(bytes);
  };
}

/** Counts the trailing bytes of an incomplete UTF-8 sequence. */
function unfinishedBytes(bytes: Buffer): number {
  for (let count = 1; count <= Math.min(bytes.length, LETTER_BYTES_MAX - 1); count += 1) {
    const byte = bytes[bytes.length - count] ?? 0;
    if (byte < 0x80) return 0;
    if (byte >= 0xc0) return count < (byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2) ? count : 0;
  }
  return 0;
}

/** Only strips the byte order mark. The consumer reports invalid bytes with their line number. */
function passOn(): Recoder {
  let isFirst = true;
  return (piece = Buffer.alloc(0)) => {
    const isMarked = isFirst && markedCharset(piece) !== undefined;
    isFirst = false;
    return isMarked ? piece.subarray(MARK_BYTES) : piece;
  };
}

/** Returns a streaming transcoder. Pass `undefined` to flush it. */
function recoder(charset: string): Recoder {
  const decoder = new TextDecoder(charset, { fatal: true });
  return (piece) => {
    try {
      return Buffer.from(decoder.decode(piece, { stream: piece !== undefined }));
    } catch {
      throw new ApiError('BAD_REQUEST', t.phrase('wrongCharset', { charset }));
    }
  };
}
