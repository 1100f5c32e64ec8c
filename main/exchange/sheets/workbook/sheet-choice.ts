/** Chooses the sheet of a workbook that is imported. */
import { ApiError } from '../../../contract/api-error.ts';
import { t } from '../../../shared/messages/sheets.ts';

/** A list has two rows of two cells, or three rows of any width. A title page has less. */
export type Content = 'nothing' | 'remark' | 'list';

/** @param widths The number of values in each row that has any. Three rows are enough. */
export function contentOfWidths(widths: readonly number[]): Content {
  if (widths.length >= 3 || widths.filter((width) => width > 1).length === 2) return 'list';
  return widths.length > 0 ? 'remark' : 'nothing';
}

/** The first visible list, else the first list, else the first sheet with a value. */
export function defaultSheet<T extends { readonly content: Content; readonly isHidden: boolean }>(
  filled: readonly T[],
): T | undefined {
  const lists = filled.filter(({ content }) => content === 'list');
  return lists.find(({ isHidden }) => !isHidden) ?? lists[0] ?? filled[0];
}

/** Sheet names are case-insensitive. */
export function sheetNamed<T extends { readonly name: string }>(wanted: string, entries: readonly T[]): T {
  const folded = (name: string): string => name.normalize('NFC').toLowerCase();
  const entry =
    entries.find(({ name }) => name === wanted) ?? entries.find(({ name }) => folded(name) === folded(wanted));
  if (entry !== undefined) return entry;
  const names = entries.map(({ name }) => `"${name}"`).join(', ');
  throw new ApiError(
    'BAD_REQUEST',
    names === '' ? t.phrase('noWorksheets', { sheet: wanted }) : t.phrase('noSuchSheet', { sheet: wanted, names }),
  );
}
