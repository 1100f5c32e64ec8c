/** Reads all bytes of a version. */
import type { Api, KeyName, Sibling } from '../../../main/contract/index.ts';
import { fromBase64 } from '../../client/base64.ts';
import type { TransferOptions } from './send-file.ts';
import { t } from './messages.ts';

const PARTS_AT_ONCE = 3;

/**
 * Fetches a whole value or file as a blob. Browsers keep large blobs on disk.
 * @param type The MIME type of the blob.
 */
export async function fetchFile(
  api: Pick<Api, 'readFile'>,
  name: KeyName,
  version: Pick<Sibling, 'dot' | 'file'> & Partial<Pick<Sibling, 'value' | 'encoding'>>,
  type: string,
  { onProgress = () => undefined, signal }: TransferOptions = {},
): Promise<Blob> {
  if (version.file === undefined)
    return new Blob([version.encoding === 'base64' ? fromBase64(version.value ?? '') : (version.value ?? '')], {
      type,
    });
  const { size } = version.file;
  const read = async (offset: number): Promise<Blob> => {
    signal?.throwIfAborted();
    return new Blob([fromBase64((await api.readFile({ ...name, dot: version.dot, offset })).bytes)]);
  };
  const pieces = size === 0 ? [] : [await read(0)];
  const partBytes = pieces[0]?.size ?? 0;
  let fetched = partBytes;
  onProgress(fetched);
  while (fetched < size) {
    const offsets = Array.from({ length: PARTS_AT_ONCE }, (_, ahead) => fetched + ahead * partBytes).filter(
      (offset) => offset < size,
    );
    for (const piece of await Promise.all(offsets.map(read))) {
      if (piece.size === 0) throw new Error(t('truncated'));
      pieces.push(piece);
      fetched += piece.size;
    }
    onProgress(fetched);
  }
  return new Blob(pieces, { type });
}
