/** The entries of folders and archives, before their names are checked. */
import { ApiError } from '../../../contract/api-error.ts';
import type { LeftOutReason } from '../../../contract/index.ts';
import { readRangeInChunks } from '../../../base/formats/zip.ts';
import type { DataFiles } from '../../../base/runtime/data-files.ts';
import { t } from '../../../shared/messages/imports.ts';
import type { SourceFile } from '../reader.ts';
import { messageOf } from '../../../shared/message-of.ts';

/** A path as its folder or archive spells it, with `/` between segments. */
export type Entry = FileEntry | { readonly path: string; readonly leftOut: LeftOutReason };

export interface FileEntry extends SourceFile {
  /** The absolute path, unless the file is inside an archive. */
  readonly onDisk?: string;
}

export function diskEntry(
  files: DataFiles,
  path: string,
  onDisk: string,
  size: number,
  modifiedMs: number | undefined,
): FileEntry {
  function* read(): Generator<Buffer, void> {
    const file = files.readerOf(onDisk).openBytes(onDisk);
    try {
      yield* readRangeInChunks(file, 0, file.size);
    } finally {
      file.close();
    }
  }
  async function* chunks(): AsyncGenerator<Buffer, void> {
    try {
      yield* streamed(read());
    } catch (error) {
      throw unreadableFileError(path, error);
    }
  }
  return { path, size, modifiedMs, onDisk, chunks };
}

export async function* streamed<T>(items: Iterable<T>): AsyncGenerator<T, void> {
  for (const item of items) yield await Promise.resolve(item);
}

export function unreadableFileError(name: string, error: unknown): ApiError {
  const reason = messageOf(error);
  return new ApiError('BAD_REQUEST', t.phrase('unreadable', { name, reason }));
}
