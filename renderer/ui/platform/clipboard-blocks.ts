/** Copies and pastes blocks of table cells. */
import { type Block, readBlock } from './clipboard-cells.ts';

/** The clipboard type for cells copied from a Ringleaf table, with their raw, unlocalized values. */
export const OWN_CELLS = 'application/x-ringleaf-cells';

/** `null` if the clipboard has no text. Empty text is one empty cell. */
export function blockIn(data: Pick<DataTransfer, 'types' | 'getData'> | null): Block | null {
  return data?.types.includes('text/plain') === true
    ? readBlock(data.getData(data.types.includes(OWN_CELLS) ? OWN_CELLS : 'text/plain'))
    : null;
}

/** Pastes a cell's raw value into an input, instead of the localized number that other programs receive. */
export function pasteOwnCells(
  event: Pick<ClipboardEvent, 'clipboardData' | 'preventDefault'> & { readonly currentTarget: HTMLInputElement },
): void {
  const cells = event.clipboardData?.getData(OWN_CELLS) ?? '';
  const { currentTarget: field } = event;
  // An input would drop the line breaks between several cells and join their digits into one number.
  if (cells === '' || /[\t\r\n]/.test(cells) || field.readOnly) return;
  event.preventDefault();
  field.setRangeText(cells, field.selectionStart ?? 0, field.selectionEnd ?? 0, 'end');
  field.dispatchEvent(new Event('input', { bubbles: true }));
}

export function writeBlock(rows: Block): string {
  const spell = (cell: string): string => (/["\t\r\n]/.test(cell) ? `"${cell.replaceAll('"', '""')}"` : cell);
  return rows.map((row) => row.map(spell).join('\t')).join('\n');
}
