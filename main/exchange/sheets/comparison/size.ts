/** Tells whether a workbook is too large to compare, in a fraction of the time that parsing it takes. */
import type { WorkbookLimit } from '../../../contract/index.ts';
import { isOpenDocument } from '../ods/read-ods.ts';
import { Package } from '../workbook/package.ts';

/** Three versions of this size fit the time and the memory of the thread that compares them. */
const ROWS_MAX = 50_000;
const CELLS_MAX = 250_000;
export const COMPARISON_LIMIT: WorkbookLimit = { rows: ROWS_MAX, cells: CELLS_MAX };

/** An empty cell has no end tag. */
const END_TAG = /<\/(?:\w+:)?(c|table-cell|row|table-row)>/g;
const TAG_CHARS_MAX = 64;

/**
 * Counts the filled rows and cells of all sheets by their end tags.
 * @returns the limit if the workbook exceeds it. @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`.
 */
export async function exceededLimit(bytes: Uint8Array): Promise<WorkbookLimit | undefined> {
  const archive = await Package.open(bytes);
  let rows = 0;
  let cells = 0;
  let counted = 0;
  for (const part of await sheetParts(archive)) {
    let rest = '';
    for await (const chunk of archive.inflate(part)) {
      const text = rest + chunk.toString('latin1');
      for (const [, name = ''] of text.matchAll(END_TAG))
        if (!name.endsWith('row')) cells += 1;
        else if (cells > counted) {
          rows += 1;
          counted = cells;
        }
      if (rows > ROWS_MAX || cells > CELLS_MAX) return COMPARISON_LIMIT;
      rest = text.slice(text.lastIndexOf('>') + 1).slice(-TAG_CHARS_MAX);
    }
  }
  return undefined;
}

async function sheetParts(archive: Package): Promise<readonly string[]> {
  if (isOpenDocument(archive)) return ['content.xml'];
  const relationships = await archive.relationships((await archive.mainPart()) ?? 'xl/workbook.xml');
  return [...relationships.values()].flatMap(({ type, target }) =>
    type === 'worksheet' && archive.has(target) ? target : [],
  );
}
