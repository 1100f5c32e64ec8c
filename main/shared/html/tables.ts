/** Converts a table to Markdown. */
import { newTable } from '../markdown-table.ts';
import type { HtmlChild, HtmlNode } from './tree.ts';

/** Converts the content of a cell or caption. */
type Blocks = (children: readonly HtmlChild[], apart?: string) => string;

/** Row spans are ignored beyond this column, so that a small document cannot expand into a huge table. */
const SPANNED_COLUMNS_MAX = 1_000;

export function htmlTableToMarkdown(node: HtmlNode, blocks: Blocks): string {
  const lines = partsOf(node, ROWS);
  const rows = cellsOf(lines.filter(isRow), blocks).filter((row) => row.length > 0);
  // The caption and any content outside cells go above the table, as in browsers.
  const above = blocks([
    ...lines.filter((part) => !isRow(part)),
    ...lines.filter(isRow).flatMap((row) => partsOf(row, new Set()).filter((part) => !isCell(part))),
  ]);
  // A table with one column is only page layout.
  const below = rows.every(({ length }) => length < 2)
    ? rows
        .flat()
        .filter((cell) => cell !== '')
        .join('\n\n')
    : newTable(rows);
  return [above, below].filter((text) => text !== '').join('\n\n');
}

/**
 * Converts rows to cell texts; `newTable` escapes the pipes. A spanning cell fills its first position and leaves the
 * others empty.
 */
function cellsOf(rows: readonly HtmlNode[], blocks: Blocks): readonly (readonly string[])[] {
  /** For each column, the first row that no row span covers. */
  const taken: number[] = [];
  return rows.map((row, at) => {
    const line: string[] = [];
    const skip = (): void => {
      while ((taken[line.length] ?? 0) > at) line.push('');
    };
    for (const cell of row.children.filter(isCell)) {
      skip();
      const width = spanOf(cell, 'colspan', 100);
      const height = spanOf(cell, 'rowspan', rows.length - at);
      if (line.length < SPANNED_COLUMNS_MAX)
        taken.splice(line.length, width, ...Array.from({ length: width }, () => at + height));
      line.push(blocks(cell.children, '\n'), ...Array.from({ length: width - 1 }, () => ''));
    }
    skip();
    return line;
  });
}

/** A span of 0 extends to the end. */
function spanOf({ attributes }: HtmlNode, name: 'colspan' | 'rowspan', most: number): number {
  const span = Number.parseInt(attributes[name] ?? '1', 10);
  return Math.min(most, span === 0 ? most : Math.max(1, span || 1));
}

const ROWS = new Set(['thead', 'tbody', 'tfoot']);
export const IN_TABLES = new Set([...ROWS, 'tr', 'td', 'th']);

function partsOf(node: HtmlNode, within: ReadonlySet<string>): readonly HtmlChild[] {
  return node.children.flatMap((child) =>
    typeof child !== 'string' && within.has(child.name) ? partsOf(child, within) : [child],
  );
}

function isRow(part: HtmlChild): part is HtmlNode {
  return typeof part !== 'string' && part.name === 'tr';
}

function isCell(part: HtmlChild): part is HtmlNode {
  return typeof part !== 'string' && (part.name === 'td' || part.name === 'th');
}
