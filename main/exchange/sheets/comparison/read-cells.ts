/** Reads the values and formulas of all sheets of an XLSX or ODS file. */
import type { CellContent } from '../../../contract/index.ts';
import { cellToText, type Cell } from '../../../shared/fields/cell.ts';
import { isOpenDocument, readTables } from '../ods/read-ods.ts';
import { checkCells } from '../workbook/grid.ts';
import { Package } from '../workbook/package.ts';
import { CellReader } from '../xlsx/cells.ts';
import { readWorkbookPart } from '../xlsx/read-xlsx.ts';
import { withArrayResults, type StoredCell } from './array-results.ts';
import { constantOf, DIGITS, type SheetCell } from './meaning.ts';
import { fromOpenFormula, moveReferences } from './references.ts';
import { SheetCells } from './sheet-cells.ts';

/** @throws ApiError `BAD_REQUEST`, `VALUE_TOO_LARGE`. */
export async function readCells(bytes: Uint8Array): Promise<readonly SheetCells[]> {
  const archive = await Package.open(bytes);
  return isOpenDocument(archive) ? readOdsCells(archive) : readXlsxCells(archive);
}

async function readOdsCells(archive: Package): Promise<readonly SheetCells[]> {
  return (await readTables(archive, { keepsFormulas: true })).map(({ name, rows }) => {
    const cells: StoredCell[] = [];
    for (const run of rows) {
      for (const { count } of run.cells) checkCells(run.count, count);
      const contents = run.cells.map(({ column, count, value, formula, matrix }) => ({
        first: column,
        count,
        content: { value: contentOf(value), formula: formula && fromOpenFormula(formula), matrix },
      }));
      for (let row = run.row - 1; row < run.row - 1 + run.count; row += 1)
        for (const { first, count, content } of contents)
          for (let column = first; column < first + count; column += 1) cells.push({ row, column, ...content });
    }
    return sheetOf(name, cells);
  });
}

async function readXlsxCells(archive: Package): Promise<readonly SheetCells[]> {
  const { entries, context } = await readWorkbookPart(archive);
  const cellContext = { ...context, keepsFormulas: true, roundsIntegers: true };
  const sheets: SheetCells[] = [];
  for (const { name, part } of entries) {
    const cells: StoredCell[] = [];
    const shared = new Map<string | undefined, SheetCell>();
    const reader = new CellReader(cellContext, ({ row, column, value, formula, sharedId, filled, isDynamic }) => {
      const typed = formula ? `=${formula.replaceAll(/\b_xl(?:fn|ws|pm)\./gi, '')}` : undefined;
      const cell = { row: row - 1, column, value: contentOf(value), formula: typed };
      if (typed !== undefined && sharedId !== undefined) shared.set(sharedId, cell);
      const matrix = filled && { rows: filled.last.row - row + 1, columns: filled.last.column - column + 1, isDynamic };
      cells.push({ ...filledFrom(shared.get(sharedId), cell), matrix });
    });
    await archive.parse(part, reader);
    sheets.push(sheetOf(name, cells));
  }
  return sheets;
}

function sheetOf(name: string, cells: readonly StoredCell[]): SheetCells {
  return new SheetCells(name, withArrayResults(cells).map(withoutConstantFormula));
}

/** Excel stores a formula that was filled into a range only in the range's first cell. */
function filledFrom(first: SheetCell | undefined, cell: SheetCell): SheetCell {
  if (first?.formula === undefined) return cell;
  const formula = moveReferences(first.formula, ({ at, isAbsolute }, axis) =>
    isAbsolute ? at : at + cell[axis] - first[axis],
  );
  return { ...cell, formula };
}

function withoutConstantFormula(cell: SheetCell): SheetCell {
  const value = constantOf(cell.formula);
  return value === undefined ? cell : { ...cell, value, formula: undefined };
}

function contentOf(value: Cell): CellContent {
  if (typeof value === 'number') return Number.isSafeInteger(value) ? value : Number(value.toPrecision(DIGITS));
  return typeof value === 'boolean' ? String(value).toUpperCase() : cellToText(value).replace(/^=/, "'=");
}
