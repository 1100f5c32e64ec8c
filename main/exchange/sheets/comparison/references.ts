/** Finds and rewrites the cell references in a formula, in the notations of Excel and of Calc. */
import { columnLetters } from '../../../shared/csv/column-letters.ts';
import { columnAt } from '../sheet.ts';

export type Axis = 'row' | 'column';

/** The row or the column of a reference's corner. */
export interface Coordinate {
  /** Zero-based. */
  readonly at: number;
  readonly isAbsolute: boolean;
}

/** Both ends are equal for a single cell. */
export type Span = readonly [first: Coordinate, last: Coordinate];

/** A reference. Whole columns have no span of rows, and whole rows none of columns. */
export interface Area extends Readonly<Record<Axis, Span | undefined>> {
  /** `undefined` for the formula's own sheet. */
  readonly sheet: string | undefined;
}

export const STRING = '"(?:[^"]|"")*"';
const QUOTED = "'(?:[^']|'')*'";
const COLUMN = String.raw`\$?[A-Z]{1,3}`;
const ROW = String.raw`\$?\d{1,7}`;
const AREA = `${COLUMN}${ROW}(?::${COLUMN}${ROW})?|${COLUMN}:${COLUMN}|${ROW}:${ROW}`;
const SHEET = String.raw`\$?(${QUOTED}|[\p{L}\p{N}_.]+)[!.]`;
const REFERENCE = new RegExp(
  String.raw`${STRING}|\[[^\]]*\]|(?<![\p{L}\p{N}_.$])(?:${SHEET})?(${AREA})(?![\p{L}\p{N}_(\[!])`,
  'giu',
);
const OPEN_REFERENCE = new RegExp(String.raw`${STRING}|\[((?:${QUOTED}|[^\]'])*)\]`, 'g');

export function addressOf(axis: Axis, at: number): string {
  return axis === 'row' ? String(at + 1) : columnLetters(at);
}

/** Replaces each reference. A reference becomes `#REF!` if `replace` returns `undefined`. */
export function replaceAreas(formula: string, replace: (area: Area, index: number) => Area | undefined): string {
  let count = 0;
  return formula.replaceAll(REFERENCE, (whole, name: string | undefined, text: string | undefined) => {
    if (text === undefined) return whole;
    const old = parseArea(name, text);
    const area = replace(old, count);
    count += 1;
    if (area === undefined) return '#REF!';
    const prefix = whole.slice(0, -text.length);
    const [first = '', last] = ([0, 1] as const).map((end) => cornerOf(area, end));
    const sheet = area.sheet === old.sheet ? prefix : sheetPrefix(area.sheet, prefix);
    return sheet + (first === last && !text.includes(':') ? first : `${first}:${last}`);
  });
}

/** Moves each coordinate. A reference that leaves the sheet becomes `#REF!`. */
export function moveReferences(
  formula: string,
  move: (coordinate: Coordinate, axis: Axis, sheet: string | undefined) => number,
): string {
  return replaceAreas(formula, (area) => {
    const [column, row] = (['column', 'row'] as const).map((axis) => {
      const span = area[axis];
      return span && movedSpan(span, move(span[0], axis, area.sheet), move(span[1], axis, area.sheet));
    });
    return [...(column ?? []), ...(row ?? [])].some(({ at }) => at < 0) ? undefined : { ...area, column, row };
  });
}

export function movedSpan(span: Span, first: number, last: number): Span {
  return [
    { ...span[0], at: first },
    { ...span[1], at: last },
  ];
}

export function areasOf(formula: string): readonly Area[] {
  return [...formula.matchAll(REFERENCE)].flatMap(([, name, text]) =>
    text === undefined ? [] : parseArea(name, text),
  );
}

/** Replaces each reference by its form alone: its axes, and which of its coordinates are absolute. */
export function withoutTargets(formula: string): string {
  return formula.replaceAll(REFERENCE, (whole, _sheet, text: string | undefined) => {
    const form = text?.replaceAll(/[A-Z]+/gi, 'A').replaceAll(/\d+/g, '1');
    return form?.replace(/^(.+):\1$/, '$1') ?? whole;
  });
}

function parseArea(name: string | undefined, text: string): Area {
  const spanOf = (pattern: RegExp, positionOf: (part: string) => number): Span | undefined => {
    const [first, last] = (text.match(pattern) ?? []).map((part) => ({
      at: positionOf(part.replace('$', '')),
      isAbsolute: part.startsWith('$'),
    }));
    return first && [first, last ?? first];
  };
  return {
    sheet: name?.replace(/^'(.*)'$/s, '$1').replaceAll("''", "'"),
    column: spanOf(/\$?[A-Z]+/gi, (letters) => columnAt(letters.toUpperCase())),
    row: spanOf(/\$?\d+/g, (digits) => Number(digits) - 1),
  };
}

function cornerOf(area: Area, end: 0 | 1): string {
  const spell = (axis: Axis): string => {
    const coordinate = area[axis]?.[end];
    return coordinate === undefined ? '' : (coordinate.isAbsolute ? '$' : '') + addressOf(axis, coordinate.at);
  };
  return spell('column') + spell('row');
}

/** @param old The prefix that is replaced. It tells Calc's notation from Excel's. */
function sheetPrefix(sheet: string | undefined, old: string): string {
  if (sheet === undefined) return '';
  return `${old.startsWith('$') ? '$' : ''}'${sheet.replaceAll("'", "''")}'${old.at(-1) ?? '!'}`;
}

/** Spells a stored OpenFormula as Calc shows it: `of:=SUM([.A1:.B2])` is `=SUM(A1:B2)`. */
export function fromOpenFormula(stored: string): string {
  return stored
    .replace(/^(?:\w+:)?=?/, '=')
    .replaceAll(OPEN_REFERENCE, (whole, inner: string | undefined) => inner?.replaceAll(/(^|:)\./g, '$1') ?? whole);
}
