/** Chooses one sheet of an ODS file and reads it (OpenDocument 1.3, part 3, 9). */
import { ApiError } from '../../../contract/api-error.ts';
import { isEmpty } from '../../../shared/fields/cell.ts';
import { t } from '../../../shared/messages/sheets.ts';
import type { DeclaredRange, Sheet } from '../sheet.ts';
import { checkCells, Grid } from '../workbook/grid.ts';
import type { Package } from '../workbook/package.ts';
import { contentOfWidths, defaultSheet, sheetNamed, type Content } from '../workbook/sheet-choice.ts';
import { withUsualPrefixes } from './namespaces.ts';
import { databaseRange } from './ranges.ts';
import { Styles } from './styles.ts';
import { TableReader, type OdsTable, type RowRun, type TableOptions } from './tables.ts';

const MANIFEST = 'META-INF/manifest.xml';
/** LibreOffice caches the cells that formulas use from another file in a hidden sheet: `'file:///…'#Sheet1`. */
const CACHED_SHEET = /^'.*'#/;

interface OdsSheet extends OdsTable {
  readonly content: Content;
  readonly ranges: DeclaredRange[];
}

export function isOpenDocument(archive: Package): boolean {
  return archive.has('content.xml') || (archive.has('mimetype') && archive.has(MANIFEST));
}

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readOds(archive: Package, wanted: string | undefined): Promise<Sheet> {
  const tables = await readTables(archive);
  const filled = tables.filter(({ content }) => content !== 'nothing');
  const chosen = wanted === undefined ? defaultSheet(filled) : sheetNamed(wanted, tables);
  if (chosen === undefined) return { rows: [], isTyped: true };
  return {
    ...gridOf(chosen.rows).finish(chosen.merges),
    ...chosen.omitted.toSheet(),
    ranges: chosen.ranges,
    isTyped: true,
    workbook: { sheet: chosen.name, sheets: filled.map(({ name }) => name) },
  };
}

export function isCachedSheet({ name, isHidden }: OdsTable): boolean {
  return isHidden && CACHED_SHEET.test(name);
}

/** Parsing stops soon after `isDone` returns `true`. */
export async function readTables(
  archive: Package,
  options: TableOptions & { readonly isDone?: () => boolean } = {},
): Promise<readonly OdsSheet[]> {
  if (archive.has(MANIFEST))
    await archive.parse(MANIFEST, {
      open(name) {
        if (name === 'encryption-data') throw new ApiError('BAD_REQUEST', t.phrase('protected'));
      },
    });
  const styles = new Styles();
  if (archive.has('styles.xml')) await archive.parse('styles.xml', withUsualPrefixes(styles));
  const tables: OdsSheet[] = [];
  const reader = new TableReader(styles, options, (table) => {
    if (!isCachedSheet(table)) tables.push({ ...table, content: contentOf(table.rows), ranges: [] });
  });
  // The styles of the part precede its body.
  let visitor: Styles | TableReader = styles;
  await archive.parse(
    'content.xml',
    withUsualPrefixes({
      open(name, attributes, parent) {
        if (visitor === styles && parent === 'body') {
          if (name !== 'spreadsheet') throw new ApiError('BAD_REQUEST', t.phrase('isDocument'));
          visitor = reader;
        }
        const range = name === 'database-range' ? databaseRange(attributes) : undefined;
        if (range !== undefined) tables.find((table) => table.name === range.sheet)?.ranges.push(range);
        visitor.open(name, attributes, parent);
      },
      text: (text) => reader.text(text),
      close: (name, text, parent) => visitor.close(name, text, parent),
      isDone: () => options.isDone?.() === true,
    }),
  );
  return tables;
}

function widthOf({ cells }: RowRun): number {
  return cells.reduce((width, { value, count }) => width + (isEmpty(value) ? 0 : count), 0);
}

function contentOf(rows: readonly RowRun[]): Content {
  return contentOfWidths(
    rows.slice(0, 3).flatMap((run) => Array.from({ length: Math.min(3, run.count) }, () => widthOf(run))),
  );
}

/** Expands the runs, unless they exceed the limit on cells. Blank text that is repeated along a row is dropped. */
function gridOf(rows: readonly RowRun[]): Grid {
  checkCells(
    rows.reduce((height, { count }) => height + count, 0),
    rows.reduce((width, run) => Math.max(width, widthOf(run)), 0),
  );
  const grid = new Grid();
  for (const run of rows) {
    const cells = run.cells.filter(({ value, count }) => count === 1 || !isEmpty(value));
    for (let row = run.row; row < run.row + run.count; row += 1)
      for (const { column: first, count, value, unpadded, amountFormat, display, isComputed } of cells)
        for (let column = first; column < first + count; column += 1)
          grid.add({ row, column, value, unpadded, amountFormat, display }, isComputed);
  }
  return grid;
}
