/**
 * Validates the user name in a member record. Readers rely on it to identify an author, so a record is rejected if the
 * name could reorder the text around it.
 *
 * Only characters whose Unicode category can never change are rejected, so that all releases agree on which records are
 * valid. Other invisible characters are marked when the name is displayed.
 */
import { PERSON_BYTES_MAX } from '../bounds.ts';
import { utf8Encode } from '../bytes/utf8.ts';

/** Control characters, lone surrogates, line separators, and bidi embeddings, overrides and isolates. */
const REFUSED = /[\p{Cc}\p{Cs}\u2028\u2029\u202A-\u202E\u2066-\u2069]/u;

/** Whether the text is a single non-blank line without bidi controls, within the size limit. */
export function isPersonName(text: string): boolean {
  // Every character takes at least one byte, so overlong text is rejected without encoding it.
  if (text.length > PERSON_BYTES_MAX || text.trim() === '' || REFUSED.test(text)) return false;
  return utf8Encode(text).length <= PERSON_BYTES_MAX;
}
