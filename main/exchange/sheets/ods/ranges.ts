/** The tables and filters of an ODS file, which it calls database ranges. */
import type { DeclaredRange } from '../sheet.ts';
import type { Attributes } from '../workbook/package.ts';
import { rangeOf } from '../xlsx/cells.ts';

/** `Staff.A3:Staff.D9`, or `'Ann''s list'.A3:.D9`. */
const ADDRESS = /^\$?(?:'((?:[^']|'')*)'|([^.']*))\.([$\w]+):.*\.([$\w]+)$/;

export function databaseRange(attributes: Attributes): (DeclaredRange & { readonly sheet: string }) | undefined {
  // LibreOffice also saves the last sorted selection as an anonymous range.
  const isAnonymous = attributes['table:name']?.startsWith('__Anonymous') ?? true;
  if (isAnonymous && attributes['table:display-filter-buttons'] !== 'true') return undefined;
  const [, quoted, plain = '', first, last] = ADDRESS.exec(attributes['table:target-range-address'] ?? '') ?? [];
  const range = rangeOf(`${first}:${last}`);
  const hasHeadings = attributes['table:contains-header'] !== 'false';
  return range && { ...range, hasHeadings, isTable: !isAnonymous, sheet: quoted?.replaceAll("''", "'") ?? plain };
}
