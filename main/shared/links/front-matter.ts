/** Finds the YAML at the top of a note, and reads lists from it. */

/**
 * The end offset of the front matter, or 0 if there is none. The Markdown parser would read it as a heading. Text
 * between two rules is front matter only if it is empty or has a `name:` line.
 */
export function frontMatterEnd(text: string): number {
  const [all = '', inner = ''] = /^---[ \t]*\n((?:.*\n){0,100}?)---[ \t]*(?:\n|$)/.exec(text) ?? [];
  return inner.trim() === '' || /:(?:\s|$)/.test(inner) ? all.length : 0;
}

/** Returns the items of `field: [a, b]`, of `field: a, b`, or of the `- a` lines below `field:`. */
export function frontMatterList(frontMatter: string, fields: readonly string[]): readonly string[] {
  const items: string[] = [];
  let isInField = false;
  for (const line of frontMatter.split('\n')) {
    const [, name, value = ''] = /^([\w-]+)[ \t]*:(.*)$/s.exec(line) ?? [];
    if (name !== undefined) {
      isInField = fields.includes(name.toLowerCase());
      const list = value.trim().replace(/^\[(.*)\]$/s, '$1');
      for (const [item] of isInField ? list.matchAll(/"(?:[^"\\]|\\.)*"|'(?:[^']|'')*'|[^,\s][^,]*/g) : [])
        items.push(item);
    } else if (isInField) items.push(/^\s*-\s(.*)$/s.exec(line)?.[1] ?? '');
  }
  return items.map((item) => unquoted(item.trim())).filter((item) => item !== '');
}

/** Returns the tags without `#`. Digits alone are not a tag. */
export function frontMatterTags(frontMatter: string): readonly string[] {
  return frontMatterList(frontMatter, ['tags', 'tag'])
    .flatMap((item) => item.split(/[\s,]+/))
    .map((tag) => tag.replace(/^#/, ''))
    .filter((tag) => /\P{N}/u.test(tag));
}

function unquoted(item: string): string {
  if (/^".*"$/s.test(item)) return item.slice(1, -1).replaceAll(/\\(["\\])/g, '$1');
  return /^'.*'$/s.test(item) ? item.slice(1, -1).replaceAll("''", "'") : item;
}
