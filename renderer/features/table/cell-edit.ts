/** Turns text that is typed into a cell into a value of a record. */
import {
  addField,
  convert,
  dayFault,
  numberFault,
  removeField,
  setField,
  type FieldKind,
  type RecordField,
} from '../../../main/shared/fields/record.ts';
import { withoutControls } from '../../../main/shared/fields/text-field.ts';

export type TypedCell = { readonly written: string } | { readonly fault: string };

/** A number as somebody means it, though it may be none of JSON. */
const NEARLY_NUMBER = /^[-+]?[\d.,\s]+$/;
const NEARLY_DAY = /^\d+[-/.\s]/;
const SHORT_FLAGS: Readonly<Record<string, string>> = { y: 'yes', n: 'no' };

/** The first text of an editor. */
export function typedOf(field: RecordField | undefined): string {
  if (field === undefined || field.kind === 'empty') return '';
  if (field.kind === 'yes-no') return field.written === 'true' ? 'yes' : 'no';
  return field.kind === 'number' || field.kind === 'json' ? field.written : field.text;
}

/** Lists, objects and texts of several lines are edited in the record itself. */
export function fitsCell(field: RecordField | undefined): boolean {
  return field === undefined || (field.kind !== 'json' && !/[\r\n]/.test(field.text));
}

/** Text that looks like one of these and is none was mistyped; anything else is a text. */
const KINDS_WITH_FAULTS = {
  number: { isNearly: NEARLY_NUMBER, faultOf: numberFault },
  date: { isNearly: NEARLY_DAY, faultOf: dayFault },
} as const;

/** The kind that a value of this cell has. @param ofColumn As most cells of its column. */
export function cellKind(field: RecordField | undefined, ofColumn: FieldKind): FieldKind {
  return field === undefined || typedOf(field) === '' ? ofColumn : field.kind;
}

/**
 * Keeps the kind that the cell has, or else that of its column, where what is typed can be that.
 * @param ofColumn `empty`: nothing in the column says what it holds.
 */
export function readCell(input: string, field: RecordField | undefined, ofColumn: FieldKind): TypedCell {
  const kind = cellKind(field, ofColumn);
  const typed = withoutControls(input, ' ');
  const words = typed.trim();
  if (words === '') return { written: kind === 'text' || field?.kind === 'text' ? '""' : 'null' };
  const text = JSON.stringify(typed);
  const as = (wanted: FieldKind, said = words): string | undefined =>
    convert({ name: '', written: JSON.stringify(said), kind: 'text', text: said }, wanted, '');
  switch (kind) {
    case 'number':
    case 'date': {
      const { isNearly, faultOf } = KINDS_WITH_FAULTS[kind];
      const written = as(kind);
      return written === undefined && isNearly.test(words)
        ? { fault: faultOf(words) ?? '' }
        : { written: written ?? text };
    }
    case 'yes-no': {
      const written = as('yes-no', SHORT_FLAGS[words.toLowerCase()] ?? words);
      return written === undefined ? { fault: 'Write yes or no.' } : { written };
    }
    case 'empty':
      return { written: as('number') ?? text };
    case 'text':
    case 'json':
      return { written: text };
  }
}

/** The record with this value in this field, and all else as it is written. @param written `undefined`: without the field. */
export function withField(
  text: string,
  { fields }: { readonly fields: ReadonlyMap<string, unknown> },
  name: string,
  written: string | undefined,
): string {
  if (written === undefined) return removeField(text, name);
  return fields.has(name) ? setField(text, name, written) : addField(text, name, written);
}
