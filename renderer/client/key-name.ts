/** Validates names and titles against the contract's limits, which are in UTF-8 bytes. */
import { t } from './messages.ts';

/** The default folder for a team's first note or file. */
// eslint-disable-next-line ringleaf/no-bare-text -- A stored name.
export const FIRST_FOLDER = 'Notes';

const BYTES_MAX = { bucket: 128, key: 1024, team: 128 } as const;

/** The validation error for a name, or `null` if it is valid. */
export function validateName(kind: keyof typeof BYTES_MAX, name: string): string | null {
  if (name.trim() === '') return t('nameMissing', { kind });
  if (name !== name.trim()) return t('nameHasSpace');
  const bytes = new TextEncoder().encode(name).length;
  if (bytes > BYTES_MAX[kind]) return t('nameTooLong', { bytes: String(bytes), max: String(BYTES_MAX[kind]) });
  return null;
}

/** A title field wraps, so it accepts pasted line breaks. They become spaces. */
export function typedTitle(text: string): string {
  return text.trim().replaceAll(/\n+/g, ' ');
}
