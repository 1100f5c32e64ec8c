/** Matches paths against `.gitignore` files as git does, except that patterns ignore letter case and Unicode form. */
import ignore, { type Ignore } from 'ignore';
import { decodeAs, decodeText } from '../../shared/decode-text.ts';
import { folderOf } from '../../shared/links/resolve.ts';

export const GIT_FOLDER = '.git';
export const GIT_IGNORE = '.gitignore';
/** Every path is compared with every pattern, so a larger ignore file counts as unreadable. */
export const IGNORE_FILE_BYTES_MAX = 1024 * 1024;

/**
 * Returns true if the last matching pattern ignores the path, false if it begins with `!`, and `undefined` if none
 * matches. The folders above the path do not count.
 */
export type Patterns = (path: string, isFolder: boolean) => boolean | undefined;

export function compilePatterns(text: string): Patterns {
  const create = (): Ignore => ignore({ allowRelativePaths: true });
  const rules = create().add(text.normalize());
  // The package also tests the folders above a path, although another file may have included them again.
  const withoutFolders = (depth: number): Ignore =>
    create()
      .add(rules)
      .add(Array.from({ length: depth }, (_, above) => `!/${'*/'.repeat(above + 1)}`));
  const byDepth: Ignore[] = [];
  return (path, isFolder) => {
    const depth = path.split('/').length - 1;
    const matcher = (byDepth[depth] ??= withoutFolders(depth));
    const { ignored, unignored } = matcher.test(path.normalize() + (isFolder ? '/' : ''));
    return ignored || unignored ? ignored : undefined;
  };
}

/** Accepts any encoding, as git does. A teammate's comment in a code page must not stop a mirror. */
export function parseGitIgnore(bytes: Uint8Array): Patterns {
  const text = decodeText(bytes)?.value ?? '';
  if (!bytes.includes(0) && text !== '') return compilePatterns(text);
  // Windows PowerShell appends UTF-16 to a file in any encoding, and other programs append UTF-8 to UTF-16.
  const ascii = decodeAs(bytes, 'utf-8')
    .replaceAll('\0', '')
    .replace(/^\uFFFD+/, '');
  return compilePatterns(`${text.replaceAll('\0', '')}\n${ascii}`);
}

/**
 * Whether the nearest file with a matching pattern ignores the path. The folders above the path do not count.
 * @param files By the prefix of their folder, such as `a/b/`.
 */
export function isGitIgnored(files: ReadonlyMap<string, Patterns>, path: string, isFolder: boolean): boolean {
  if (files.size === 0) return false;
  for (const prefix of prefixesOf(path)) {
    const isIgnored = files.get(prefix)?.(path.slice(prefix.length), isFolder);
    if (isIgnored !== undefined) return isIgnored;
  }
  return false;
}

/** The folders above a path, innermost first: `a/b/`, `a/` and the empty prefix for `a/b/c`. */
export function prefixesOf(path: string): readonly string[] {
  const prefix = folderOf(path);
  return prefix === '' ? [''] : [prefix, ...prefixesOf(prefix.slice(0, -1))];
}
