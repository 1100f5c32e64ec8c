/** Reads the displayed cells of one sheet with the readers of the import. It runs in the workbook's thread. */
import { serialize } from 'node:v8';
import type { SheetPage } from '../../../contract/index.ts';
import { cellToText } from '../../../shared/fields/cell.ts';
import { readAmount } from '../../../shared/merge/amounts.ts';
import { isCachedSheet, isOpenDocument, readTables } from '../ods/read-ods.ts';
import type { OdsTable, RowRun } from '../ods/tables.ts';
import { readCsv } from '../read-csv.ts';
import { isWorkbook } from '../signature.ts';
import { Package } from '../workbook/package.ts';
import { CellReader } from '../xlsx/cells.ts';
import { readWorkbookPart } from '../xlsx/read-xlsx.ts';
import { OdsDisplay, XlsxDisplay } from './cell-display.ts';
import { CELLS_MAX, PAGE_CELLS, Pager, ROWS_MAX } from './pager.ts';

export interface PreviewJob {
  readonly bytes: Uint8Array<ArrayBuffer>;
  readonly contentType: string;
  readonly sheet: number | undefined;
  readonly locale: string;
  /** Stops parsing after the first page. */
  readonly isFirstOnly: boolean;
}

type Sheets = Pick<SheetPage, 'sheets' | 'sheet' | 'hasDrawings'>;

export interface PreviewPages extends Sheets {
  /** Each page is a serialized array of cells. */
  readonly pages: readonly ArrayBuffer[];
  /** The sheet has pages that were not read. */
  readonly isPartial: boolean;
  readonly cutAfterRows: number | undefined;
}

/** A CSV cell can only be a number if it is this short, and has no character that starts or continues a formula. */
const NUMERIC = /^[-+]?[^-+=@]{1,40}$/;

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readPreview(job: PreviewJob): Promise<PreviewPages> {
  const pager = new Pager(job.isFirstOnly);
  const archive = isWorkbook(job.bytes) ? await Package.open(job.bytes) : undefined;
  const { sheets, sheet, hasDrawings } = await (archive === undefined
    ? readText(job, pager)
    : (isOpenDocument(archive) ? readOds : readXlsx)(archive, job, pager));
  return {
    sheets: sheets.map(({ name, isHidden }) => ({ name, isHidden })),
    sheet,
    hasDrawings,
    pages: pager.pages.map((page) => new Uint8Array(serialize(page)).buffer),
    isPartial: pager.isPartial,
    cutAfterRows: pager.cutAfterRows,
  };
}

async function readText({ bytes, contentType, isFirstOnly }: PreviewJob, pager: Pager): Promise<Sheets> {
  const limit = { rows: ROWS_MAX, cells: isFirstOnly ? PAGE_CELLS : CELLS_MAX };
  const { rows } = await readCsv(bytes, contentType, { keepsEscapes: true, limit });
  for (const { number, cells } of rows)
    for (const [column, text] of cells.map((cell) => cellToText(cell)).entries())
      pager.add([number - 1, column, text, isAmount(text)]);
  return { sheets: [], sheet: 0, hasDrawings: false };
}

function isAmount(text: string): boolean {
  return /\d/.test(text) && NUMERIC.test(text) && (readAmount(text, '.') ?? readAmount(text, ',')) !== undefined;
}

async function readXlsx(archive: Package, job: PreviewJob, pager: Pager): Promise<Sheets> {
  const { entries, context } = await readWorkbookPart(archive, { listsCharts: true });
  const firstVisible = entries.findIndex(({ isHidden, isChart }) => !isHidden && !isChart);
  const sheet = job.sheet ?? Math.max(0, firstVisible);
  const display = new XlsxDisplay(context, job.locale);
  const reader = new CellReader(context, (cell) => pager.add([cell.row - 1, cell.column, ...display.of(cell)]));
  const part = entries[sheet]?.part;
  if (part !== undefined)
    await archive.parse(part, {
      open: reader.open.bind(reader),
      close: reader.close.bind(reader),
      isDone: () => pager.isFull,
    });
  return { sheets: entries, sheet, hasDrawings: part !== undefined && (await findDrawing(archive, part)) };
}

/** Some programs write an empty drawing part for every sheet, so the part's content decides. */
async function findDrawing(archive: Package, sheetPart: string): Promise<boolean> {
  const drawing = [...(await archive.relationships(sheetPart)).values()].find(({ type }) => type === 'drawing');
  if (drawing === undefined || !archive.has(drawing.target)) return false;
  let isFound = false;
  await archive.parse(drawing.target, {
    open: (name) => void (isFound ||= name.endsWith('Anchor')),
    isDone: () => isFound,
  });
  return isFound;
}

/** All sheets are in one part, so only a reading to its end finds all their names. */
async function readOds(archive: Package, job: PreviewJob, pager: Pager): Promise<Sheets> {
  const sheets: OdsTable[] = [];
  const display = new OdsDisplay(job.locale);
  let { sheet } = job;
  let hasDrawings = false;
  await readTables(archive, {
    onOpen(table) {
      if (isCachedSheet(table)) return;
      if (!table.isHidden) sheet ??= sheets.length;
      sheets.push(table);
    },
    onRow(run, table) {
      if (table === sheets[sheet ?? -1]) addRun(run, display, pager);
    },
    onDrawing(table) {
      hasDrawings ||= table === sheets[sheet ?? -1];
    },
    isDone: () => pager.isPartial,
  });
  return { sheets, sheet: sheet ?? 0, hasDrawings };
}

/** Each step adds a cell, so the pager's limits end the loops, however many repeats the file declares. */
function addRun(run: RowRun, display: OdsDisplay, pager: Pager): void {
  const cells = run.cells
    .map((cell) => ({ column: cell.column, count: cell.count, shown: display.of(cell) }))
    .filter(({ shown: [text] }) => text.trim() !== '');
  if (cells.length === 0) return;
  for (let row = run.row; row < run.row + run.count; row += 1)
    for (const { column, count, shown } of cells)
      for (let step = 0; step < count; step += 1) {
        if (pager.isFull) return;
        pager.add([row - 1, column + step, ...shown]);
      }
}
