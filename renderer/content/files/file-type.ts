/** Content types for extensions that browsers may not recognize. */

const TYPES: Readonly<Record<string, string>> = {
  json: 'application/json',
  log: 'text/plain',
  markdown: 'text/markdown',
  md: 'text/markdown',
  txt: 'text/plain',
  yaml: 'application/yaml',
  yml: 'application/yaml',
};

export function contentTypeOf({ name, type }: Pick<File, 'name' | 'type'>): string {
  const ending = name.slice(name.lastIndexOf('.') + 1).toLowerCase();
  // With Excel installed, some browsers report CSV as a workbook, which would prevent previews and search.
  if (ending === 'csv') return 'text/csv';
  if (type !== '') return type;
  return (Object.hasOwn(TYPES, ending) ? TYPES[ending] : undefined) ?? 'application/octet-stream';
}
