/* eslint-disable ringleaf/no-bare-text -- stored names are not translated */
/** Titles for uploaded files. */

/** Browsers give this name to every pasted picture, and some also to photos. */
const UNNAMED = /^image\.\w+$/i;
/** No vowels, so that the suffix cannot spell a word. */
const LETTERS = 'bcdfghjkmnpqrstvwxyz';
const LETTERS_COUNT = 4;

/**
 * An unnamed picture gets a timestamp and a random suffix, because disconnected devices cannot check for collisions.
 */
export function titleForAddedFile(file: Pick<File, 'name'>): string {
  const name = sanitizeFileName(file.name);
  if (!UNNAMED.test(name)) return name;
  const time = new Date().toLocaleString('sv').replaceAll(':', '.');
  const letters = [...crypto.getRandomValues(new Uint8Array(LETTERS_COUNT))]
    .map((byte) => LETTERS[byte % LETTERS.length])
    .join('');
  return `Picture ${time} ${letters}${name.slice(name.lastIndexOf('.'))}`;
}

/** Sanitizes a file name for use in a key. */
export function sanitizeFileName(name: string): string {
  return (
    name
      .normalize('NFC')
      .replace(/[/\p{Cc}]/gu, '-')
      .trim() || 'File'
  );
}
