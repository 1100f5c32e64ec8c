/** What somebody typed or pasted, as a question to the search of the member. */

/** As the member takes them. */
const CHARS_MAX = 256;

/** The beginning of a longer text: whatever has all of its words has these, too. */
export function questionOf(text: string): string {
  // Half of a sign is none.
  return text.slice(0, CHARS_MAX).replace(/[\ud800-\udbff]$/, '');
}
