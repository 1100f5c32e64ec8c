/** The patterns with which a user keeps files out of the team. They have git's syntax, and ignore letter case. */
import ignore from 'ignore';
import { evictedPathOf, isTemporary } from './program-files.ts';
import { ApiError } from '../../contract/api-error.ts';
import { decodeText } from '../../shared/decode-text.ts';
import { t } from '../../shared/messages/mirror.ts';

export const IGNORE_FILE = '.ringleafignore';

/** Paths are relative to the folder of the ignore file. */
export interface IgnoreRules {
  ignores(path: string, isFolder?: boolean): boolean;
  /** Whether a file is temporary or a placeholder. A pattern such as `!*.bak` exempts temporary names. */
  isTemporary(path: string): boolean;
}

/** @throws ApiError `BAD_REQUEST` unless the encoding is certain, because a misread pattern would share its files. */
export function parseIgnoreFile(bytes: Uint8Array = new Uint8Array()): IgnoreRules {
  const reading = decodeText(bytes);
  // Windows PowerShell appends UTF-16 to a file in any encoding, also after UTF-8's byte order mark.
  if (reading === undefined || reading.isGuess || reading.value.includes('\0'))
    throw new ApiError('BAD_REQUEST', t.phrase('rulesNotUtf8'));
  const text = reading.value;
  const patterns = text === '' ? undefined : ignore({ allowRelativePaths: true }).add(text.normalize());
  return {
    ignores: (path, isFolder = false) => patterns?.ignores(path.normalize() + (isFolder ? '/' : '')) === true,
    isTemporary: (path) =>
      evictedPathOf(path) !== undefined || (isTemporary(path) && patterns?.test(path.normalize()).unignored !== true),
  };
}
