/** Finds and rewrites the cell references in a formula, in the notations of Excel and of Calc. */
import { columnAt, columnLetters } from '../sheet.ts';

export type Axis = 'row' | 'column';

/** The row or the column of a reference. */
export interface Coordinate {
  /** `undefined` for the formula's own sheet. */
  readonly sheet: string | undefined;
  readonly axis: Axis;
  /** Zero-based. */
  readonly at: number;
  readonly isAbsolute: boolean;
}

const STRING = '"(?:[^"]|"")*"';
const QUOTED = "'(?:[^']|'')*'";
const COLUMN = String.raw`\$?[A-Z]{1,3}`;
const ROW = String.raw`\$?\d{1,7}`;
const AREA = `${COLUMN}${ROW}(?::${COLUMN}${ROW})?|${COLUMN}:${COLUMN}|${ROW}:${ROW}`;
const SHEET = String.raw`\$?(${QUOTED}|[\p{L}\p{N}_.]+)[!.]`;
const REFERENCE = new RegExp(
  String.raw`${STRING}|\[[^\]]*\]|(?<![\p{L}\p{N}_.$])(?:${SHEET})?(${AREA})(?![\p{L}\p{N}_(\[!])`,
  'gu',
);
const OPEN_REFERENCE = new RegExp(String.raw`${STRING}|\[((?:${QUOTED}|[^\]'])*)\]`, 'g');

export function addressOf(axis: Axis, at: number): string {
  return axis === 'row' ? String(at + 1) : columnLetters(at);
}

/** Moves each coordinate. A reference becomes `#REF!` if `move` returns `undefined`. */
export function moveReferences(formula: string, move: (coordinate: Coordinate) => number | undefined): string {
  return formula.replaceAll(REFERENCE, (whole, name: string | undefined, area: string | undefined) => {
    if (area === undefined) return whole;
    const sheet = name?.replace(/^'(.*)'$/s, '$1').replaceAll("''", "'");
    const moved = area.replaceAll(/(\$?)([A-Z]+|\d+)/g, (_, dollar: string, text: string) => {
      const axis = /\d/.test(text) ? 'row' : 'column';
      const at = axis === 'row' ? Number(text) - 1 : columnAt(text);
      const to = move({ sheet, axis, at, isAbsolute: dollar !== '' }) ?? -1;
      return to < 0 ? '#' : dollar + addressOf(axis, to);
    });
    return moved.includes('#') ? '#REF!' : whole.slice(0, -area.length) + moved;
  });
}

export function coordinatesOf(formula: string): readonly Coordinate[] {
  const found: Coordinate[] = [];
  moveReferences(formula, (coordinate) => found.push(coordinate));
  return found;
}

/** The formula without the targets of its references, which change when rows move or sheets are renamed. */
export function skeletonOf(formula: string): string {
  return formula.replaceAll(
    REFERENCE,
    (whole, _sheet, area: string | undefined) => area?.replaceAll(/[A-Z]+/g, 'A').replaceAll(/\d+/g, '1') ?? whole,
  );
}

/** Spells a stored OpenFormula as Calc shows it: `of:=SUM([.A1:.B2])` is `=SUM(A1:B2)`. */
export function fromOpenFormula(stored: string): string {
  return stored
    .replace(/^(?:\w+:)?=?/, '=')
    .replaceAll(OPEN_REFERENCE, (whole, inner: string | undefined) => inner?.replaceAll(/(^|:)\./g, '$1') ?? whole);
}
