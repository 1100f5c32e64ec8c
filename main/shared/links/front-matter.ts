/** Finds the YAML at the top of a note. */

/** Fields beyond this offset are not parsed, which bounds the time that one note takes to index. */
export const FRONT_MATTER_CHARS_MAX = 100_000;

/**
 * The end offset of the front matter, or 0 if there is none. The Markdown parser would read it as a heading. Text
 * between two rules is front matter only if it is empty or has a `name:` line.
 */
export function frontMatterEnd(text: string): number {
  const [all = '', inner = ''] = /^---[ \t]*\n([^]*?)(?<=\n)---[ \t]*(?:\n|$)/.exec(text) ?? [];
  return inner.trim() === '' || /:(?:\s|$)/.test(inner) ? all.length : 0;
}
