/** Collects dropped or pasted files, including the contents of folders. */
import { nameOf, titleOf } from './file-title.ts';
import { t } from './messages.ts';

export interface DroppedFile {
  readonly file: File;
  /** The file name, prefixed with the dropped folders that contain it. */
  readonly path: string;
}

/** More files are probably a mistake, such as a dropped home folder. */
export const FILES_AT_ONCE_MAX = 1_000;

/**
 * Must be called synchronously in the event handler, because the browser clears `data` afterwards.
 * @throws Error with a displayable message if there are too many files.
 */
export async function filesIn(data: DataTransfer): Promise<readonly DroppedFile[]> {
  const entries = [...data.items].flatMap((item) =>
    item.kind === 'file' ? [{ entry: item.webkitGetAsEntry(), file: item.getAsFile() }] : [],
  );
  const found: DroppedFile[] = [];
  for (const { entry, file } of entries) {
    if (entry?.isDirectory === true) await collect(entry as FileSystemDirectoryEntry, found);
    else if (file !== null) found.push({ file, path: titleOf(file) });
  }
  return found;
}

async function collect(directory: FileSystemDirectoryEntry, found: DroppedFile[]): Promise<void> {
  const reader = directory.createReader();
  for (let entries = await read(reader); entries.length > 0; entries = await read(reader)) {
    for (const entry of entries) {
      if (entry.isDirectory) await collect(entry as FileSystemDirectoryEntry, found);
      else
        found.push({
          file: await fileOf(entry as FileSystemFileEntry),
          path: entry.fullPath
            .split('/')
            .filter((part) => part !== '')
            .map(nameOf)
            .join('/'),
        });
      if (found.length > FILES_AT_ONCE_MAX) throw new Error(t('tooManyFiles', { max: String(FILES_AT_ONCE_MAX) }));
    }
  }
}

/** Reads the next batch of entries. An empty batch marks the end. */
function read(reader: FileSystemDirectoryReader): Promise<readonly FileSystemEntry[]> {
  return new Promise((resolve, reject) => reader.readEntries(resolve, reject));
}

function fileOf(entry: FileSystemFileEntry): Promise<File> {
  return new Promise((resolve, reject) => entry.file(resolve, reject));
}
