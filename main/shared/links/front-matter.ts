/** Reads lists from the YAML at the top of a note. */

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

function unquoted(item: string): string {
  if (/^".*"$/s.test(item)) return item.slice(1, -1).replaceAll(/\\(["\\])/g, '$1');
  return /^'.*'$/s.test(item) ? item.slice(1, -1).replaceAll("''", "'") : item;
}
