/** Turns cells copied from a spreadsheet into a TSV file for the import dialog. */
import { readBlock } from '../../ui/platform/clipboard-cells.ts';
import { freeName } from '../../client/free-name.ts';

const NAME = 'Pasted table'; // eslint-disable-line ringleaf/no-bare-text -- stored as the folder's name
const TYPE = 'text/tab-separated-values';

/**
 * Returns `null` unless the clipboard holds a table: at least two rows of equal length.
 * @param folders Existing folder names. The file gets a different name, so that its rows do not overwrite another
 * table.
 */
export function pastedSheet(data: Pick<DataTransfer, 'getData'>, folders: readonly string[]): File | null {
  const text = data.getData('text/plain');
  const rows = readBlock(text);
  const columns = rows[0]?.length ?? 0;
  const isTable =
    rows.length > 1 &&
    rows.every((row) => row.length === columns) &&
    (columns > 1 || /<table[\s>]/i.test(data.getData('text/html')));
  return isTable ? new File([text], `${freeName(NAME, folders)}.tsv`, { type: TYPE }) : null;
}
