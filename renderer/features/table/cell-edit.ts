/** Converts between a field and the text in a cell editor. */
import { kindNamed } from '../../../main/shared/fields/kinds.ts';
import { textOf, type FieldKind, type ParsedInput, type RecordField } from '../../../main/shared/fields/record.ts';
import { withoutControls } from '../../../main/shared/fields/text-field.ts';

/** The text that the cell editor starts with. */
export function editorText(field: RecordField | undefined): string {
  if (field === undefined) return '';
  return kindNamed(field.kind).toInput?.(textOf(field)) ?? textOf(field);
}

/** Whether a cell can edit the field. Arrays, objects and multi-line text need the record's form. */
export function fitsCell(field: RecordField | undefined): boolean {
  return field === undefined || (field.kind !== 'json' && !/[\r\n]/.test(field.text));
}

/** Returns the cell's kind, or the column's if the cell is blank. */
export function cellKind(field: RecordField | undefined, ofColumn: FieldKind): FieldKind {
  return field === undefined || editorText(field) === '' ? ofColumn : field.kind;
}

/**
 * Parses a cell's input as the kind that `cellKind` returns. Other input becomes text, unless it looks mistyped.
 * @param ofColumn The column's most common kind, or `empty` if it is unknown.
 */
export function parseCell(input: string, field: RecordField | undefined, ofColumn: FieldKind): ParsedInput {
  const kind = cellKind(field, ofColumn);
  const typed = withoutControls(input, ' ');
  const trimmed = typed.trim();
  if (trimmed === '') return { written: kind === 'text' || field?.kind === 'text' ? '""' : 'null' };
  const { parse, mistyped } = kindNamed(kind);
  const written = parse(trimmed);
  if (written === undefined && mistyped?.pattern.test(trimmed) === true) return { fault: mistyped.message(trimmed) };
  return { written: written ?? JSON.stringify(typed) };
}
