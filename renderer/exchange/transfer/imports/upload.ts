/** Uploads the files of an import. Memory holds two calls at most, whatever the size and number of the files. */
import type { Api } from '../../../../main/contract/index.ts';
import { toBase64 } from '../../../client/base64.ts';
import { UnreadableError, type SourceFile } from './source.ts';

export interface Sent {
  readonly files: number;
  readonly bytes: number;
}

interface Piece extends SourceFile {
  readonly start: number;
  readonly end: number;
}

/** Limits for one call of an upload. The rest follows in further calls. */
const CALL_BYTES = 1024 * 1024;
const CALL_FILES = 250;

/**
 * Reports a file that was moved, changed or locked to the member, which leaves it out.
 * @throws UnreadableError if nothing could be read, and the signal's reason once it is aborted.
 */
export async function uploadImportFiles(
  api: Pick<Api, 'uploadFileImport'>,
  id: string,
  source: AsyncIterable<SourceFile>,
  { signal, onProgress }: { readonly signal: AbortSignal; readonly onProgress: (sent: Sent) => void },
): Promise<void> {
  const sent = { files: 0, bytes: 0 };
  let firstUnreadable: string | undefined;
  let hasRead = false;
  let previous: Promise<void> = Promise.resolve();
  for await (const pieces of batchUploadPieces(source)) {
    // The next call is read while the member stores the previous one. Calls stay in order, because they append.
    const [results] = await Promise.all([Promise.all(pieces.map(read)), previous]);
    signal.throwIfAborted();
    const files = results.filter((result) => typeof result !== 'string');
    const unreadable = results.filter((result) => typeof result === 'string');
    firstUnreadable ??= unreadable[0];
    hasRead ||= files.length > 0;
    previous = api.uploadFileImport({ id, files, ...(unreadable.length > 0 && { unreadable }) }).then(() => {
      for (const { start, end, file } of pieces) {
        sent.bytes += end - start;
        if (end === file.size) sent.files += 1;
      }
      onProgress({ ...sent });
    });
    // A failure is thrown by the next `await`, which may come after the browser has reported it as unhandled.
    previous.catch(() => undefined);
  }
  await previous;
  if (!hasRead && firstUnreadable !== undefined) throw new UnreadableError(firstUnreadable);
}

/** Groups small files and splits large ones. A path occurs once in a call. */
async function* batchUploadPieces(source: AsyncIterable<SourceFile>): AsyncGenerator<readonly Piece[]> {
  let pieces: Piece[] = [];
  let room = CALL_BYTES;
  for await (const { file, ...facts } of source) {
    let start = 0;
    do {
      const end = Math.min(file.size, start + room);
      pieces.push({ ...facts, file, start, end });
      room -= end - start;
      start = end;
      if (room > 0 && pieces.length < CALL_FILES) continue;
      yield pieces;
      pieces = [];
      room = CALL_BYTES;
    } while (start < file.size);
  }
  if (pieces.length > 0) yield pieces;
}

/** Returns only the path if the piece cannot be read. */
async function read(piece: Piece): Promise<{ path: string; bytes: string; modifiedMs: number } | string> {
  const { path, file, start, end, isUnreadable } = piece;
  const bytes = await file
    .slice(start, end)
    .arrayBuffer()
    .catch(() => undefined);
  if (isUnreadable || bytes === undefined) return path;
  return { path, bytes: toBase64(new Uint8Array(bytes)), modifiedMs: file.lastModified };
}
