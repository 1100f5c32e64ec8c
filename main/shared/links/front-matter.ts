/** Finds the YAML at the top of a note. */

/**
 * The end offset of the front matter, or 0 if there is none. The Markdown parser would read it as a heading. Text
 * between two rules is front matter only if it is empty or has a `name:` line.
 */
export function frontMatterEnd(text: string): number {
  const [all = '', inner = ''] = /^---[ \t]*\n((?:.*\n){0,100}?)---[ \t]*(?:\n|$)/.exec(text) ?? [];
  return inner.trim() === '' || /:(?:\s|$)/.test(inner) ? all.length : 0;
}
