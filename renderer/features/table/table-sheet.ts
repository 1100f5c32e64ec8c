import { visible, visibleText } from '../../../main/shared/visible.ts';
import type { RecordTable } from './record-table.svelte.ts';
import { cellWords, NAME_COLUMN, type TableRow } from './rows.ts';
import { printSheet } from '../editor/print-sheet.ts';

/** With more, the sheet lies on its side. */
const UPRIGHT_COLUMNS_MAX = 6;

type Printed = Pick<RecordTable, 'bucket' | 'columns' | 'shown' | 'rows' | 'nameTitle'>;

export function tableSheet({ bucket, columns, shown, rows, nameTitle }: Printed): HTMLElement {
  const made = document.createElement('table');
  made.toggleAttribute('data-wide', columns.length > UPRIGHT_COLUMNS_MAX);
  const addLine = (to: HTMLElement, tag: 'th' | 'td', words: readonly string[]): void => {
    const line = document.createElement('tr');
    for (const [at, text] of words.entries()) {
      const cell = document.createElement(tag);
      cell.textContent = text;
      if (columns[at]?.isNumeric === true) cell.dataset['numeric'] = '';
      line.append(cell);
    }
    to.append(line);
  };
  addLine(
    made.createTHead(),
    'th',
    columns.map(({ name }) => visible(name === NAME_COLUMN ? nameTitle : name)),
  );
  const body = made.createTBody();
  const wordsIn = ({ key, fields }: TableRow): readonly string[] =>
    columns.map(({ name }) => (name === NAME_COLUMN ? visible(key) : visibleText(cellWords(fields.get(name)))));
  for (const row of shown) addLine(body, 'td', wordsIn(row));
  return printSheet(shown.length < rows.length ? `${bucket}: ${shown.length} of ${rows.length}` : bucket, [made]);
}
