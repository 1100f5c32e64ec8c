/** Validates and converts what people enter into the fields of a record. */
import { kindNamed, type FieldKind } from './kinds.ts';
import { t } from './messages.ts';
import { type RecordField, fieldPlainText } from './record.ts';

export type ParsedInput = { readonly written: string } | { readonly fault: string };

/** The validation error for a field name, or `null` if the name is valid. */
export function fieldNameError(name: string, others: readonly string[]): string | null {
  if (name.trim() === '') return t('nameMissing');
  return others.includes(name) ? t('nameTaken') : null;
}

/** Parses the input of a form's single-line control. A kind that is stored as a string may be left blank. */
export function parseInput(kind: FieldKind, typed: string): ParsedInput {
  const { parse, isString, mistyped } = kindNamed(kind);
  const input = typed.trim();
  const written = input === '' && isString ? '""' : parse(input);
  return written === undefined ? { fault: mistyped?.message(input) ?? t('valueInvalid') } : { written };
}

/** Converts the value to another kind. Returns `undefined` if that would lose data. */
export function convert(field: RecordField, kind: FieldKind, today: string): string | undefined {
  if (kind === 'json' || kind === field.kind) return field.written;
  if (isBlank(field)) return initialValue(kind, today);
  const { parse, convert: fromText = parse } = kindNamed(kind);
  return fromText(fieldPlainText(field));
}

/** The JSON that a new field of this kind starts with. */
export function initialValue(kind: FieldKind, today: string): string {
  return kindNamed(kind).initial(today);
}

/** Whether the value is `null`, `""`, `[]` or `{}`, and so can be replaced without loss. */
function isBlank({ kind, text, written }: RecordField): boolean {
  return kind === 'empty' || (kind === 'text' && text === '') || /^[[{]\s*[\]}]$/.test(written);
}
