/** Limits typed or pasted text to a valid search query. */

/** The longest query that the member accepts. */
const CHARS_MAX = 256;

/** Truncating is safe: anything that matches the whole text also matches its prefix. */
export function toSearchQuery(text: string): string {
  // Drop half of a surrogate pair.
  return text.slice(0, CHARS_MAX).replace(/[\ud800-\udbff]$/, '');
}
