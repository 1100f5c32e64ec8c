/** The patterns with which a user keeps files out of the team. They have git's syntax, and ignore letter case. */
import ignore from 'ignore';
import { compilePatterns, prefixesOf } from './git-ignore.ts';
import { foldFileName } from './paths.ts';
import { evictedPathOf, isTemporary } from './program-files.ts';
import { ApiError } from '../../contract/api-error.ts';
import { decodeText } from '../../shared/decode-text.ts';
import { t } from '../../shared/messages/mirror.ts';

export const IGNORE_FILE = '.ringleafignore';

/** A `!` pattern without wildcards. */
const NAMED_PATH = /^!\/?([^*?[\\\r\n]+?)\/? *$/gm;

/** Paths are relative to the folder of the ignore file. */
export interface IgnoreRules {
  ignores(path: string, isFolder?: boolean): boolean;
  /** Whether a file is temporary or a placeholder. A pattern such as `!*.bak` exempts temporary names. */
  isTemporary(path: string): boolean;
}

export interface IgnoreFile extends IgnoreRules {
  /** Whether a `!` pattern overrides `.gitignore`. Inside an ignored folder, it must spell out the whole path. */
  shares(path: string, isFolder: boolean, isInIgnoredFolder?: boolean): boolean;
  /** Whether a `!` pattern spells out a path inside the folder. */
  sharesBelow(folder: string): boolean;
}

/** @throws ApiError `BAD_REQUEST` unless the encoding is certain, because a misread pattern would share its files. */
export function parseIgnoreFile(bytes: Uint8Array = new Uint8Array()): IgnoreFile {
  const reading = decodeText(bytes);
  // Windows PowerShell appends UTF-16 to a file in any encoding, also after UTF-8's byte order mark.
  if (reading === undefined || reading.isGuess || reading.value.includes('\0'))
    throw new ApiError('BAD_REQUEST', t.phrase('rulesNotUtf8'));
  const text = reading.value;
  const patterns = text === '' ? undefined : ignore({ allowRelativePaths: true }).add(text.normalize());
  const match = text.includes('!') ? compilePatterns(text) : undefined;
  const named = new Set(Array.from(text.matchAll(NAMED_PATH), ([, path = '']) => foldFileName(path)));
  const aboveNamed = new Set([...named].flatMap(prefixesOf));
  return {
    ignores: (path, isFolder = false) => patterns?.ignores(path.normalize() + (isFolder ? '/' : '')) === true,
    isTemporary: (path) =>
      evictedPathOf(path) !== undefined || (isTemporary(path) && patterns?.test(path.normalize()).unignored !== true),
    shares: (path, isFolder, isInIgnoredFolder = false) =>
      match?.(path, isFolder) === false && (!isInIgnoredFolder || named.has(foldFileName(path))),
    sharesBelow: (folder) => aboveNamed.has(`${foldFileName(folder)}/`),
  };
}
