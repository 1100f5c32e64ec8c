/* eslint-disable ringleaf/no-bare-text -- stored names are not translated */
/** The title that a file gets which somebody takes, pastes or drops. */

/** Browsers call each pasted picture so, and some each photo. */
const UNNAMED = /^image\.\w+$/i;
/** Without vowels, so that they are no word. */
const LETTERS = 'bcdfghjkmnpqrstvwxyz';
const LETTERS_COUNT = 4;

/** One without a name of its own gets one that no other device gives: those that are apart cannot ask each other. */
export function titleOf(file: Pick<File, 'name'>): string {
  const name = nameOf(file.name);
  if (!UNNAMED.test(name)) return name;
  const time = new Date().toLocaleString('sv').replaceAll(':', '.');
  const letters = [...crypto.getRandomValues(new Uint8Array(LETTERS_COUNT))]
    .map((byte) => LETTERS[byte % LETTERS.length])
    .join('');
  return `Picture ${time} ${letters}${name.slice(name.lastIndexOf('.'))}`;
}

/** As a key may hold it. */
export function nameOf(name: string): string {
  return (
    name
      .normalize('NFC')
      .replace(/[/\p{Cc}]/gu, '-')
      .trim() || 'File'
  );
}
