/** The content type of a file that somebody chose. Browsers know many endings, and not these. */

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
  // Where Excel is installed, some browsers call it a workbook: then nobody could read or search it.
  if (ending === 'csv') return 'text/csv';
  if (type !== '') return type;
  return (Object.hasOwn(TYPES, ending) ? TYPES[ending] : undefined) ?? 'application/octet-stream';
}
