/** Cells that were copied in a spreadsheet, as the file that they would be: it is looked through like one. */
import { readBlock } from '../../ui/block.ts';

const NAME = 'Pasted table'; // eslint-disable-line ringleaf/no-bare-text -- stored as the folder's name
const TYPE = 'text/tab-separated-values';

/**
 * @param folders Those there are. It is named like none of them: its rows would be written into the records of another table.
 * @returns `null` where the clipboard has ordinary words: a table has rows of one length below its first one.
 */
export function pastedSheet(data: Pick<DataTransfer, 'getData'>, folders: readonly string[]): File | null {
  const text = data.getData('text/plain');
  const rows = readBlock(text);
  const columns = rows[0]?.length ?? 0;
  const isTable =
    rows.length > 1 &&
    rows.every((row) => row.length === columns) &&
    (columns > 1 || /<table[\s>]/i.test(data.getData('text/html')));
  return isTable ? new File([text], `${freeName(folders)}.tsv`, { type: TYPE }) : null;
}

function freeName(folders: readonly string[]): string {
  let name = NAME;
  for (let number = 2; folders.includes(name); number += 1) name = `${NAME} ${number}`;
  return name;
}
