/** Decodes the entities and backslash escapes of Markdown. */
import { decodeHTMLStrict } from 'entities/decode';

/** CommonMark limits the digits of a numeric entity. */
const ENTITY_OR_ESCAPE = /\\([!-/:-@[-`{-~])|&(?:#\d{1,7}|#x[\da-f]{1,6}|[a-z\d]{2,31});/gi;

/** Unknown entities stay as they are. */
export function decodeEntitiesAndEscapes(text: string): string {
  return text.replaceAll(ENTITY_OR_ESCAPE, (found, escaped?: string) => escaped ?? decodeHTMLStrict(found));
}
