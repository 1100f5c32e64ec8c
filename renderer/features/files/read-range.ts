/** Some bytes of a file, without the rest of it. */
import type { Api, KeyName, Sibling } from '../../../main/contract/index.ts';
import { fromBase64 } from '../../client/base64.ts';
import { t } from './messages.ts';

/** Bytes that are read as they are needed, wherever they are. */
export interface ByteSource {
  readonly size: number;
  /** From `start` to before `end`. */
  readonly read: (start: number, end: number) => Promise<Uint8Array<ArrayBuffer>>;
}

/** Bytes from `start` to before `end`. The member answers up to the end of a part at a time. @throws CallError when they cannot be read now. */
export async function readRange(
  api: Pick<Api, 'readFile'>,
  name: KeyName,
  { dot }: Pick<Sibling, 'dot'>,
  { start, end, signal }: { readonly start: number; readonly end: number; readonly signal?: AbortSignal },
): Promise<Uint8Array<ArrayBuffer>> {
  const bytes = new Uint8Array(end - start);
  for (let offset = start; offset < end;) {
    signal?.throwIfAborted();
    const piece = fromBase64((await api.readFile({ ...name, dot, offset, length: end - offset })).bytes);
    if (piece.length === 0 || piece.length > end - offset) throw new Error(t('wrongLength'));
    bytes.set(piece, offset - start);
    offset += piece.length;
  }
  return bytes;
}
