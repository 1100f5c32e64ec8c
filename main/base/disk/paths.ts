/** Maps keys to relative paths that Linux, macOS and Windows accept, and back. */
import { createHash } from 'node:crypto';
import { isAbsolute, relative, sep } from 'node:path';
import { extensionOfType, splitExtension } from '../formats/name-type.ts';
import { EMPTY, isLitterName } from '../../shared/litter.ts';

/** Windows forbids these. Their fullwidth forms are not used instead, because Chinese and Japanese titles have them. */
const LOOK_ALIKES: Readonly<Record<string, string>> = {
  '<': '˂',
  '>': '˃',
  ':': '꞉',
  '"': 'ʺ',
  '\\': '⧵',
  '|': 'ǀ',
  '?': 'ʔ',
  '*': '∗',
};
/** Windows drops these from the end of a name. */
const AT_END: Readonly<Record<string, string>> = { '.': '․', ' ': '␠' };
/** Precedes a look-alike that the key itself has. */
const QUOTE = '‛';
const ORIGINALS = new Map([
  ...Object.entries({ ...LOOK_ALIKES, ...AT_END }).map(([original, alike]) => [alike, original] as const),
  [EMPTY, ''],
]);
const REPLACED = new RegExp(`${QUOTE}(.)|[${[...ORIGINALS.keys()].join('')}]`, 'gsu');

export const WINDOWS_DEVICE = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³]) *(?:\.|$)/i;
/** Exports, mirrors and backups keep their own files under such names. */
const RESERVED = /^\.ringleaf|^ringleaf-backups\.json$/i;
/** File systems allow 255 bytes. The rest is left for the suffixes of copies. */
const NAME_BYTES_MAX = 220;
const HASH_DIGITS = 8;

/**
 * The path of a key's file, with `/` between segments. It never leaves its root and is never litter.
 * `keyOfPath` reverses it, unless an extension was added or a name was shortened.
 */
export function pathOfKey(key: string, contentType: string): string {
  const names = (key + addedExtension(key, contentType)).split('/');
  return names.map((name, at) => shortenFileName(escaped(name, names[at - 1]))).join('/');
}

/** Only for paths that `pathOfKey` may have made. Files from elsewhere keep their names, because links use them. */
export function keyOfPath(path: string): string {
  return path
    .normalize()
    .replaceAll(REPLACED, (alike, quoted: string | undefined) => quoted ?? ORIGINALS.get(alike) ?? '');
}

/** Other programs recognize Markdown only by its extension. Plain text needs none. */
function addedExtension(key: string, contentType: string): string {
  const extension = extensionOfType(contentType);
  if (extension === '.md') return /\.(?:md|markdown)$/i.test(key) ? '' : extension;
  return extension === '.txt' || splitExtension(key)[1] !== '' ? '' : extension;
}

function escaped(name: string, parent: string | undefined): string {
  if (name === '') return EMPTY;
  const safe = name
    .replaceAll(/./gsu, (letter) =>
      letter === QUOTE || ORIGINALS.has(letter) ? QUOTE + letter : (LOOK_ALIKES[letter] ?? letter),
    )
    .replace(/[. ]$/, (last) => AT_END[last] ?? last);
  return WINDOWS_DEVICE.test(safe) || RESERVED.test(safe) || isLitterName(safe, parent) ? EMPTY + safe : safe;
}

/** Cuts a long name, and adds a hash that keeps it distinct. */
export function shortenFileName(name: string): string {
  if (Buffer.byteLength(name) <= NAME_BYTES_MAX) return name;
  const [stem, extension] = splitExtension(name);
  const ending = ` ${createHash('sha256').update(name).digest('hex').slice(0, HASH_DIGITS)}${extension}`;
  return startOf(stem, NAME_BYTES_MAX - ending.length) + ending;
}

/** The longest start of a text that fits into `bytesMax` bytes of UTF-8. */
export function startOf(text: string, bytesMax: number): string {
  return text.slice(0, new TextEncoder().encodeInto(text, new Uint8Array(bytesMax)).read);
}

/** Whether an absolute path is the folder, or lies below it. */
export function containsPath(folder: string, path: string): boolean {
  const way = relative(folder, path);
  return way.split(sep)[0] !== '..' && !isAbsolute(way);
}

interface Entry {
  /** As it was first spelled. */
  readonly name: string;
  /** By folded name. A file has none. */
  readonly entries?: Map<string, Entry>;
}

/** Hands out paths that stay distinct on a file system that ignores letter case. */
export class UniquePaths {
  readonly #root = new Map<string, Entry>();

  /** Returns `path`, with a number such as ` (2)` in each segment that a file or another spelling has taken. */
  claim(path: string): string {
    const names = path.split('/');
    let entries = this.#root;
    const claimed = names.map((name, at) => {
      const isFolder = at < names.length - 1;
      const [stem, extension] = isFolder ? [name, ''] : splitExtension(name);
      for (let number = 1; ; number += 1) {
        const tried = number === 1 ? name : `${stem} (${number})${extension}`;
        const found = entries.get(foldFileName(tried));
        if (found !== undefined && !(isFolder && found.name === tried && found.entries !== undefined)) continue;
        const entry = found ?? { name: tried, ...(isFolder && { entries: new Map<string, Entry>() }) };
        entries.set(foldFileName(tried), entry);
        entries = entry.entries ?? entries;
        return tried;
      }
    });
    return claimed.join('/');
  }
}

/** Equal for the names that a disk may treat as one. */
export function foldFileName(name: string): string {
  return name.normalize().toUpperCase().toLowerCase();
}
