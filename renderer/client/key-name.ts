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
  if (/[\p{Cc}\p{Cs}]/u.test(name)) return t('nameHasControl');
  const { read } = new TextEncoder().encodeInto(name, new Uint8Array(BYTES_MAX[kind]));
  return read < name.length ? t('nameTooLong', { count: Array.from(name.slice(read)).length }) : null;
}

/** A title field wraps, so it accepts pasted line breaks. They become spaces. */
export function typedTitle(text: string): string {
  return text.trim().replaceAll(/\n+/g, ' ');
}
