/**
 * The files of a data folder that `DataFiles` encrypts and `convertFiles` converts. `DataFiles` refuses other names.
 * The store, `local/` and `search/` encrypt themselves. Everything else stays plain, such as the user's own files.
 */

/** `blocks` holds any bytes, and is readable only if it is complete. `log` holds lines, of which some may be torn. */
export type Layout = 'blocks' | 'log';

const JOB = '(?:jobs/[^/]+|imports|team-copies)/[0-9a-f-]{16,}';
/** The first match applies. No name may hold a title, because names are not encrypted. */
const LAYOUTS: readonly (readonly [RegExp, Layout])[] = [
  [/^(?:activity|backups|mirrors|names|phones|place|relay|tokens|window-keys)\.json$/, 'blocks'],
  [/^team\.charter$/, 'blocks'],
  [/^editing\/[0-9a-f]+\.json$/, 'blocks'],
  [new RegExp(`^${JOB}/[^/]+\\.jsonl$`), 'log'],
  [new RegExp(`^${JOB}/.`), 'blocks'],
];
const FOLDERS = new RegExp(`^(?:editing|imports|team-copies|jobs(?:/[^/]+)?|${JOB}(?:/.+)?)$`);

/** @param name The path in the data folder, with `/` between segments. */
export function dataFileLayoutOf(name: string): Layout | undefined {
  const original = originalName(name);
  return LAYOUTS.find(([pattern]) => pattern.test(original))?.[1];
}

/** Whether a folder can contain files that have a layout. */
export function holdsDataFiles(folder: string): boolean {
  return FOLDERS.test(folder);
}

/** The name that an archived file was written under. */
export function originalName(name: string): string {
  return name.replace(/\.unreadable-\d+$/, '');
}
