/** Reads dropped or pasted files and folders, and decides whether they are stored or imported. */
import type { Picked } from '../../context/overlays.svelte.ts';

export interface DroppedFile {
  readonly file: File;
  /** The key below the destination folder. */
  readonly path: string;
}

/** Must be called synchronously in the event handler, because the browser clears `data` afterwards. */
export function collectDroppedItems(data: DataTransfer): readonly Picked[] {
  return [...data.items].flatMap((item): Picked[] => {
    const entry = item.webkitGetAsEntry();
    const file = item.getAsFile();
    if (entry?.isDirectory === true)
      return [{ name: entry.name, folder: entry as FileSystemDirectoryEntry, ...(file !== null && { file }) }];
    return file === null ? [] : [{ name: file.name, file }];
  });
}

/** Folders and the formats of note apps are imported. Archives, backups and Word documents can be meant either way. */
export function intentOf(items: readonly Picked[]): 'import' | 'ask' | 'store' {
  if (items.some(({ name, folder }) => folder !== undefined || /\.(enex|jex)$/i.test(name))) return 'import';
  return items.every(({ name }) => /\.(zip|docx|jsonl)$/i.test(name)) ? 'ask' : 'store';
}
