/** Tells what cells mean, regardless of how a program spells them when it saves. */
import type { CellContent } from '../../../contract/index.ts';
import { areasOf, STRING, withoutTargets, type Axis } from './references.ts';

/** Rows and columns are zero-based. */
export interface SheetCell extends Readonly<Record<Axis, number>> {
  readonly value: CellContent;
  readonly formula: string | undefined;
  /** The other cells that an array formula fills. They are not among the cells of their sheet. */
  readonly results?: readonly SheetCell[];
  /** The size of the range in which an array formula was entered. A dynamic array has none. */
  readonly size?: Readonly<Record<Axis, number>>;
}

/** Spreadsheets calculate with this precision, but store further digits that differ between programs. */
export const DIGITS = 15;

const STRING_OR_CODE = new RegExp(`(${STRING})|[^"]+`, 'g');
const NUMBER = /(?<![\p{L}\p{N}_.$])(?:\d+\.?\d*|\.\d+)(?:E[+-]?\d+)?(?![\p{L}\p{N}_.])/gu;
/** A space between two operands is the intersection operator. */
const PADDING = / (?=[^\p{L}\p{N}_$'])|(?<=[^\p{L}\p{N}_)\]]) | $/gu;
const CONSTANT = /^=(TRUE|FALSE|#[A-Z\d/]+[!?]?)(?:\(\))?$/;

/** Each step of a comparison needs the skeleton of each formula. */
const skeletons = new WeakMap<SheetCell, string>();

export function isTyped({ formula }: SheetCell): boolean {
  return formula === undefined;
}

/** Whether a formula was entered again in another range. A dynamic array grows and shrinks without an edit. */
export function isResized(old: SheetCell | undefined, now: SheetCell | undefined): boolean {
  if (old?.formula === undefined || now?.formula === undefined) return false;
  const [before, after] = [old, now].map(({ size, results }) =>
    results === undefined ? '1 1' : size && `${size.row} ${size.column}`,
  );
  return before !== undefined && after !== undefined && before !== after;
}

/** Equal for formulas that differ only in case, spacing, quotes around sheets, or the notation of constants. */
export function meaningOf(formula: string): string {
  const targets = areasOf(formula).map((area) => ({ ...area, sheet: area.sheet?.toUpperCase() }));
  return skeletonOf(formula) + JSON.stringify(targets);
}

/** The meaning without the targets of references, which change when rows move or sheets are renamed. */
function skeletonOf(formula: string): string {
  return normalized(withoutTargets(formula));
}

/** A cell's content, regardless of its position and of a fraction's last digit. */
export function tokenOf(cell: SheetCell): string {
  const { value, formula } = cell;
  if (formula !== undefined) {
    return skeletons.getOrInsertComputed(cell, () => skeletonOf(formula));
  }
  return typeof value === 'number' && !Number.isInteger(value) ? value.toPrecision(DIGITS - 1) : JSON.stringify(value);
}

/** Programs round the last digit of a fraction differently. */
export function isSameValue(one: CellContent, other: CellContent): boolean {
  if (one === other) return true;
  if (typeof one !== 'number' || typeof other !== 'number') return false;
  if (Number.isInteger(one) && Number.isInteger(other)) return false;
  const lastDigit = 10 ** (Math.floor(Math.log10(Math.abs(one))) + 1 - DIGITS);
  return Math.abs(one - other) < 1.5 * lastDigit;
}

/** The truth value or the error that a formula consists of. Some programs can store these only as formulas. */
export function constantOf(formula: string | undefined): string | undefined {
  return CONSTANT.exec(formula ?? '')?.[1];
}

function normalized(formula: string): string {
  return formula.replaceAll(
    STRING_OR_CODE,
    (code, text: string | undefined) =>
      text ??
      code
        .toUpperCase()
        .replaceAll(/\s+/g, ' ')
        .replaceAll(PADDING, '')
        .replaceAll(/\b(TRUE|FALSE)\(\)/g, '$1')
        .replaceAll(NUMBER, (number) => String(Number(Number(number).toPrecision(DIGITS)))),
  );
}
