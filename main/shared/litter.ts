/** Recognizes files that systems and programs keep for themselves. They hold nobody's work. */

/** Stands for nothing in the path of a key. A name that begins with it is never litter. */
export const EMPTY = '␀';

const FOLDERS = [
  ...['__MACOSX', '.AppleDouble', '.Spotlight-V100', '.TemporaryItems', '.Trashes', '.fseventsd'],
  ...['$RECYCLE.BIN', 'System Volume Information', 'lost+found', '@eaDir'],
  ...['.git', '.hg', '.svn', '.obsidian', '.trash', '.stfolder', '.stversions', '.dropbox.cache'],
];
const METADATA = ['.DS_Store', '.localized', '.directory', 'Icon\r', 'Thumbs.db', 'ehthumbs.db', 'desktop.ini'];
const FILES = [...METADATA, '.dropbox'];
const NAMES = new Set([...FOLDERS, ...FILES].map((name) => name.toLowerCase()));
/** Resource forks, the trash of a Linux drive, and the lock, swap and backup files of editors. */
const PATTERNS = /^\._|^\.Trash-\d+$|^~\$|^\.~lock\.|^\.#|^#.*#$|^\..*\.(?:sw[a-p]|swx|kate-swp)$|~$/s;
const IN_LOGSEQ = new Set(['bak', '.recycle', 'version-files']);

/** @param parent The name of the folder that contains `name`. */
export function isLitterName(name: string, parent: string | undefined): boolean {
  if (name.startsWith(EMPTY)) return false;
  return NAMES.has(name.toLowerCase()) || PATTERNS.test(name) || (parent === 'logseq' && IN_LOGSEQ.has(name));
}

/** Whether a file only describes its folder or a file in it. Unlike a swap file or `.git`, it can go with the folder. */
export function isFolderMetadata(name: string): boolean {
  return name.startsWith('._') || METADATA.some((one) => one.toLowerCase() === name.toLowerCase());
}

/** Whether a relative path, or a folder on it, is litter. */
export function isLitter(path: string): boolean {
  return path.split('/').some((name, at, names) => isLitterName(name, names[at - 1]));
}
