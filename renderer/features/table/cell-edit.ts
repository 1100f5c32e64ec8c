/** Turns text that is typed into a cell into a value of a record. */
import { kindNamed } from '../../../main/shared/fields/kinds.ts';
import {
  textOf,
  withField as withRecordField,
  type FieldKind,
  type ParsedInput,
  type RecordField,
} from '../../../main/shared/fields/record.ts';
import { withoutControls } from '../../../main/shared/fields/text-field.ts';

/** The first text of an editor. */
export function typedOf(field: RecordField | undefined): string {
  if (field === undefined) return '';
  return kindNamed(field.kind).toInput?.(textOf(field)) ?? textOf(field);
}

/** Lists, objects and texts of several lines are edited in the record itself. */
export function fitsCell(field: RecordField | undefined): boolean {
  return field === undefined || (field.kind !== 'json' && !/[\r\n]/.test(field.text));
}

/** The kind that a value of this cell has. @param ofColumn As most cells of its column. */
export function cellKind(field: RecordField | undefined, ofColumn: FieldKind): FieldKind {
  return field === undefined || typedOf(field) === '' ? ofColumn : field.kind;
}

/**
 * Keeps the kind that the cell has, or else that of its column, where what is typed can be that.
 * @param ofColumn `empty`: nothing in the column says what it holds.
 */
export function readCell(input: string, field: RecordField | undefined, ofColumn: FieldKind): ParsedInput {
  const kind = cellKind(field, ofColumn);
  const typed = withoutControls(input, ' ');
  const trimmed = typed.trim();
  if (trimmed === '') return { written: kind === 'text' || field?.kind === 'text' ? '""' : 'null' };
  const { parse, mistyped } = kindNamed(kind);
  const written = parse(trimmed);
  if (written === undefined && mistyped?.pattern.test(trimmed) === true) return { fault: mistyped.message(trimmed) };
  return { written: written ?? JSON.stringify(typed) };
}

/** The record with this value in this field, and all else as it is written. @param written `undefined`: without the field. */
export function withField(
  text: string,
  _row: { readonly fields: ReadonlyMap<string, unknown> },
  name: string,
  written: string | undefined,
): string {
  return withRecordField(text, name, written);
}
