/**
 * Recognizes the files that programs put beside a document: temporary files, lock files and placeholders. The files of
 * systems are in `shared/litter.ts`, because the window needs them too. Paths have `/` between segments.
 */
import { codeOf } from './local-file.ts';

/** The lock files that no other file is named like. `lock-names.ts` has all locks, with their documents. */
const LOCK = /(?:^|\/)(?:~\$|\.~lock\.)[^/]*$|\.(?:dwl2?|laccdb|idlk)$/i;
const TEMPORARY = [
  LOCK,
  // Downloads, and their Mark of the Web on a disk without streams.
  /\.(?:crdownload|crswap|part)$|:Zone\.Identifier$/,
  // The intermediate files of a save, and the previous version that it leaves.
  /\.(?:tmp|temp|swp|lck|sv\$|ac\$|bak|wbk|xlk|skb|3dmbak|fcbak|blend[\d@])$/i,
  // JetBrains, GNOME, and the sandbox of macOS, which also makes folders.
  /___jb_(?:tmp|old)___$|(?:^|\/)\.goutputstream-[^/]*$|\.sb-[\da-f]{8}-\w{6}(?:\/|$)/,
  // Excel uses eight hex digits. Without a letter, they may be a date.
  /(?:^|\/)(?!\d+$)[\dA-F]{8}$/,
];
/** People also keep such files, as `.gitignore` and `yarn.lock` show. */
const AMBIGUOUS = /^[.~]|~$|^#.*#$|\.(?:lock|part)$|\.sb-[\w-]+$|^[\dA-F]{8}$/i;
/** Temporary names that database dumps and medical images also have. */
const ALSO_DATA = /\.(?:bak|temp)$|(?:^|\/)[\dA-F]{8}$/i;
const FILE_MANAGER = /^(?:\.DS_Store|Thumbs\.db|desktop\.ini)$/i;
const PLACEHOLDER = /(^|\/)\.([^/]+)\.icloud$/;

export function isTemporary(path: string): boolean {
  return TEMPORARY.some((pattern) => pattern.test(path));
}

/** Whether a file with a temporary name may be one that a user wants to keep. */
export function mayBeUserFile(path: string): boolean {
  return ALSO_DATA.test(path);
}

/** Whether a file holds nobody's work. A temporary file may hold the only copy of a save. */
export function isDisposable(name: string): boolean {
  return LOCK.test(name) || FILE_MANAGER.test(name);
}

/** Whether a name is certainly one that a user chose, as opposed to a program for its own purposes. */
export function isDocument(name: string): boolean {
  return !isDisposable(name) && !isTemporary(name) && !AMBIGUOUS.test(name);
}

/** Whether an operation failed because another program has the file open. Windows may answer a change with EPERM. */
export function isLocked(error: unknown): boolean {
  const call = error instanceof Error && 'syscall' in error ? error.syscall : undefined;
  return codeOf(error) === 'EBUSY' || (codeOf(error) === 'EPERM' && (call === 'rename' || call === 'unlink'));
}

/** The path of the file that iCloud Drive leaves when it evicts a file or a package from the disk. */
export function placeholderOf(path: string): string {
  return path.replace(/[^/]+$/, '.$&.icloud');
}

/** The path that a placeholder stands for. `undefined` for any other file. */
export function evictedPathOf(path: string): string | undefined {
  return PLACEHOLDER.test(path) ? path.replace(PLACEHOLDER, '$1$2') : undefined;
}
