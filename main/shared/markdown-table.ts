/** Writes Markdown tables. */

/** Escapes the pipes and line breaks of a cell's text. */
export function toWritten(read: string): string {
  return read
    .replaceAll(/(\\*)\|/g, (_, backslashes: string) => `${backslashes}${backslashes}\\|`)
    .replaceAll(/\r\n?|\n/g, '<br>');
}

/** Formats rows as a Markdown table. The first row is the header. */
export function newTable(rows: readonly (readonly string[])[]): string {
  const columns = rows.reduce((most, { length }) => Math.max(most, length), 1);
  const line = (cells: readonly string[]): string =>
    `| ${Array.from({ length: columns }, (_, at) => toWritten(cells[at] ?? '').trim()).join(' | ')} |`;
  const [head = [], ...body] = rows;
  return [line(head), line(Array.from({ length: columns }, () => '---')), ...body.map(line)].join('\n');
}
