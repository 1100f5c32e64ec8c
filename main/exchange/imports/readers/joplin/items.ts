/** Parses the files of a Joplin export. Each has a title, a blank line, a body, a blank line and `name: value` lines. */

/** The values of `type_`. */
export const TYPE = { note: '1', notebook: '2', resource: '4', tag: '5', noteTag: '6' } as const;

export interface Parsed {
  readonly title: string;
  readonly body: string;
  readonly properties: ReadonlyMap<string, string>;
}

/** Reads the properties from the end, because a body may have lines that look like them. */
export function parseItem(text: string): Parsed | undefined {
  const lines = text.trimEnd().split(/\r?\n/);
  const properties = new Map<string, string>();
  for (let line = lines.pop(); line !== undefined && line.trim() !== ''; line = lines.pop()) {
    const colon = line.indexOf(':');
    if (colon < 0) return undefined;
    properties.set(line.slice(0, colon), line.slice(colon + 1).trim());
  }
  if (!properties.has('id') || !properties.has('type_')) return undefined;
  return { title: lines[0] ?? '', body: lines.slice(2).join('\n'), properties };
}

/** Whether a flag or a time is set. */
export function isSet({ properties }: Pick<Parsed, 'properties'>, name: string): boolean {
  const value = properties.get(name) ?? '';
  return value !== '' && Number(value) !== 0;
}

/** Joplin writes some times in ISO 8601, and others in milliseconds. */
export function joplinTimeOf(item: Pick<Parsed, 'properties'>, name: string): Date | undefined {
  const value = item.properties.get(name) ?? '';
  return isSet(item, name) ? new Date(/^\d+$/.test(value) ? Number(value) : value) : undefined;
}
