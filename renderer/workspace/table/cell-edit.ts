/** Converts between a field and the text in a cell editor. */
import type { ColumnSpec } from '../../../main/contract/index.ts';
import { columnTypeOf, declaredKind, isNumeric, baseOf } from '../../../main/shared/fields/column-types.ts';
import type { Notation } from '../../../main/shared/fields/kind.ts';
import { kindNamed } from '../../../main/shared/fields/kinds.ts';
import { systemNotation } from '../../../main/shared/fields/notation.ts';
import { fieldPlainText, type FieldKind, type RecordField } from '../../../main/shared/fields/record.ts';
import type { ParsedInput } from '../../../main/shared/fields/field-input.ts';
import { plus, typedAmount, typedSum, withoutEquals } from '../../../main/shared/fields/additions.ts';
import { cellJson, readDate, valueText } from '../../../main/shared/meaning/values.ts';
import { timePart } from '../../../main/shared/time-of-day.ts';
import { today } from '../../content/forms/today.ts';
import { withoutControls } from '../../../main/shared/fields/text-field.ts';
import { columnKind } from '../../../main/shared/table/columns.ts';
import type { TableRow } from '../../../main/shared/table/rows.ts';

/** A column's declaration, or else the most common kind of its values. That is `empty` if it is unknown. */
export type CellKind = ColumnSpec | FieldKind;

export interface TypedTable {
  readonly rows: readonly TableRow[];
  readonly columns: readonly { readonly name: string; readonly spec?: ColumnSpec }[];
}

export function kindIn({ rows, columns }: TypedTable, name: string): CellKind {
  return columns.find((column) => column.name === name)?.spec ?? columnKind(rows, name);
}

/** The control that edits a cell. */
export function controlOf(field: RecordField | undefined, ofColumn: CellKind): string {
  return typeof ofColumn === 'object' ? columnTypeOf(ofColumn).control : kindNamed(cellKind(field, ofColumn)).control;
}

export function valueOfField(field: RecordField | undefined): unknown {
  return field === undefined ? undefined : JSON.parse(field.written);
}

/** The text that the cell editor starts with. */
export function editorText(field: RecordField | undefined, ofColumn?: CellKind, notation = systemNotation()): string {
  if (field === undefined) return '';
  if (typeof ofColumn !== 'object')
    return kindNamed(field.kind).toInput?.(fieldPlainText(field)) ?? fieldPlainText(field);
  if (field.kind !== 'number') return valueText(valueOfField(field), ofColumn, notation);
  // The source keeps trailing zeros, and the digits of a long integer.
  const { written } = field;
  return isNumeric(ofColumn.kind) ? columnTypeOf(ofColumn).toInput(Number(written), notation, written) : written;
}

/** Whether a cell can edit the field. Objects, multi-line text and arrays other than choices or people need the form. */
export function fitsCell(field: RecordField | undefined, ofColumn?: CellKind): boolean {
  if (typeof ofColumn === 'object' && columnTypeOf(ofColumn).control === 'none') return false;
  const isList = typeof ofColumn === 'object' && declaredKind(ofColumn.kind).list !== undefined;
  if (isList && Array.isArray(valueOfField(field))) return true;
  return field === undefined || (field.kind !== 'json' && !/[\r\n]/.test(field.text));
}

/** Returns the cell's kind, or the column's if the cell is blank. */
function cellKind(field: RecordField | undefined, ofColumn: FieldKind): FieldKind {
  return field === undefined || editorText(field) === '' ? ofColumn : field.kind;
}

/** The kind that input is read as. Text among numbers or dates is corrected with a value of the column's kind. */
export function inputKind(field: RecordField | undefined, ofColumn: FieldKind): FieldKind {
  const kind = cellKind(field, ofColumn);
  return kind === 'text' && (ofColumn === 'number' || ofColumn === 'date') ? ofColumn : kind;
}

/**
 * Parses a cell's input. A declared column keeps input of another kind as text, which the cell then marks. In other
 * columns, the input has the kind that `inputKind` returns, or becomes text unless it looks mistyped.
 */
export function parseCell(
  input: string,
  field: RecordField | undefined,
  ofColumn: CellKind,
  notation = systemNotation(),
): ParsedInput {
  const typed = withoutControls(input, ' ');
  if (typeof ofColumn === 'object') return { written: cellJson(typed, ofColumn, { notation }) };
  const kind = cellKind(field, ofColumn);
  const trimmed = typed.trim();
  if (trimmed === '') return { written: kind === 'text' || field?.kind === 'text' ? '""' : 'null' };
  const wanted = inputKind(field, ofColumn);
  const written = kindNamed(wanted).parse(wanted === 'date' ? (readDate(trimmed, { notation }) ?? '') : trimmed);
  const { mistyped } = kindNamed(kind);
  if (written === undefined && mistyped?.pattern.test(trimmed) === true) return { fault: mistyped.message(trimmed) };
  return { written: written ?? JSON.stringify(typed) };
}

export interface Expanded {
  /** Input for `parseCell`. */
  readonly text: string;
  /** Set if the input adds to the cell. `text` is then the sum. */
  readonly amount?: number;
}

/** Expands the shorthands of typed input, such as `tomorrow` and `+5`. A date keeps its time of day. */
export function expandTyped(
  input: string,
  field: RecordField | undefined,
  ofColumn: CellKind,
  notation = systemNotation(),
): Expanded {
  const spec = typeof ofColumn === 'object' ? ofColumn : undefined;
  const kind = typeof ofColumn === 'object' ? ofColumn.kind : inputKind(field, ofColumn);
  if (baseOf(kind) === 'date') {
    const time = field?.kind === 'date' ? timePart(field.text) : '';
    return { text: readDate(input, { notation, today: today(), time }) ?? input };
  }
  if (!isNumeric(kind)) return { text: input };
  return expandNumber(input, editorText(field) === '' ? 0 : valueOfField(field), spec, notation);
}

/** `3+5` adds 5 to a cell that holds 3, and sets any other cell to 8. */
function expandNumber(input: string, before: unknown, spec: ColumnSpec | undefined, notation: Notation): Expanded {
  const sum = typedSum(input, spec, notation);
  const from: unknown = sum?.from ?? before;
  const amount = sum?.amount ?? typedAmount(input, spec, notation);
  if (amount === undefined || typeof from !== 'number') return { text: withoutEquals(input) };
  const text = String(plus(from, amount)).replace('.', spec === undefined ? '.' : notation.decimalMark);
  return from === before ? { text, amount } : { text };
}

export function isCount(kind: CellKind): boolean {
  return typeof kind === 'object' && kind.kind === 'count';
}
