/** Names the files that are embedded in a converted note. */
import { posix } from 'node:path';
import { extensionOfType, splitExtension, typeOfName } from '../../../base/formats/name-type.ts';
import type { Titles } from './notes.ts';

export interface Attachment {
  readonly key: string;
  readonly contentType: string;
}

const UNKNOWN = 'application/octet-stream';

/**
 * Claims `attachments/Title/name.png` beside the note `Title.md`. With a folder for each note, two imports into one
 * bucket do not overwrite each other's `image.png`.
 * @param fileName May be empty, or lack its extension.
 */
export function claimAttachment(titles: Titles, noteKey: string, fileName: string, declaredType: string): Attachment {
  const type = declaredType.toLowerCase();
  const contentType =
    /^[\w.+-]{1,60}\/[\w.+-]{1,100}$/.test(type) && type !== UNKNOWN
      ? type
      : (typeOfName(fileName, undefined) ?? UNKNOWN);
  const [stem, extension] = splitExtension(fileName);
  const { dir, name } = posix.parse(noteKey);
  const title = stem.trim() === '' ? (contentType.startsWith('image/') ? 'image' : 'file') : stem;
  const folder = posix.join(dir, 'attachments', name);
  return { key: titles.claim(folder, title, extension || extensionOfType(contentType)), contentType };
}
