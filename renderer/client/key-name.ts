/** Names as the contract bounds them, in bytes of UTF-8. */
import { t } from './messages.ts';

/** Where a team's first note or file goes, unless somebody names another folder. */
// eslint-disable-next-line ringleaf/no-bare-text -- A stored name.
export const FIRST_FOLDER = 'Notes';

const BYTES_MAX = { bucket: 128, key: 1024 } as const;

/** The fault of a name, in words, or `null`. */
export function nameFault(kind: 'bucket' | 'key', name: string): string | null {
  if (name.trim() === '') return t('nameMissing', { kind });
  if (name !== name.trim()) return t('nameHasSpace');
  const bytes = new TextEncoder().encode(name).length;
  if (bytes > BYTES_MAX[kind]) return t('nameTooLong', { bytes: String(bytes), max: String(BYTES_MAX[kind]) });
  return null;
}
