/** The list of field kinds. Table, form, importer and exporter read it. */
import type { ColumnKind, Kind } from './kind.ts';
import { booleanKind } from './kinds/boolean.ts';
import { dateKind } from './kinds/date.ts';
import { emptyKind } from './kinds/empty.ts';
import { jsonKind } from './kinds/json.ts';
import { numberKind } from './kinds/number.ts';
import { textKind } from './kinds/text.ts';

/** In menu order. If several kinds recognize a value or match a column, the last one wins, so text is first. */
export const COLUMN_KINDS = [textKind, numberKind, booleanKind, dateKind] as const;

export type ColumnKindName = (typeof COLUMN_KINDS)[number]['name'];
export type FieldKind = ColumnKindName | 'json' | 'empty';

export const KINDS: readonly Kind<FieldKind>[] = [...COLUMN_KINDS, jsonKind, emptyKind];

export function kindNamed(name: FieldKind): Kind<FieldKind> {
  return KINDS.find((kind) => kind.name === name) ?? jsonKind;
}

export function isColumnKind(name: unknown): name is ColumnKindName {
  return COLUMN_KINDS.some((kind) => kind.name === name);
}

/** An unknown name is text. */
export function columnKindNamed(name: string): ColumnKind<ColumnKindName> {
  return COLUMN_KINDS.find((kind) => kind.name === name) ?? textKind;
}

/** The kind of a parsed JSON value. A missing value is empty. */
export function fieldKindOfValue(value: unknown): Kind<FieldKind> {
  return KINDS.findLast((kind) => kind.recognizes(value)) ?? jsonKind;
}

/** The text that a table shows for a parsed value of an undeclared field. */
export function formatValue(value: unknown): string {
  return fieldKindOfValue(value).format(plainText(value));
}

/** The content of a string, or the JSON of any other value. */
export function plainText(value: unknown): string {
  return typeof value === 'string' ? value : JSON.stringify(value ?? null);
}
