<script lang="ts">
  /** Builds a plain table of all filtered rows for printing, because the grid renders only the visible ones. */
  import { getApp } from '../../context/app.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { printSheet } from '../editor/print-sheet.ts';
  import { cellWords, NAME_COLUMN, type TableRow } from './rows.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    /** A record is open beside the table, and is printed instead. */
    isBeside: boolean;
  }
  let { table, isBeside }: Props = $props();

  /** A table with more columns is printed in landscape. */
  const UPRIGHT_COLUMNS_MAX = 6;

  const app = getApp();
  let sheet: HTMLElement | undefined;
  let isAsked = $state(false);

  $effect(() =>
    app.actions.offer([
      { id: 'print', label: t('print'), detail: t('table'), can: () => !isBeside, run: () => (isAsked = true) },
    ]),
  );

  /** Defers printing until all rows are loaded. */
  $effect(() => {
    if (!isAsked || table.loading) return;
    isAsked = false;
    window.print();
  });

  $effect(() => clearAway);

  function layOut(): void {
    clearAway();
    if (isBeside || table.shown.length === 0) return;
    sheet = tableSheet(table);
    document.body.append(sheet);
  }

  function clearAway(): void {
    sheet?.remove();
  }

  function tableSheet({ bucket, columns, shown, rows, nameTitle }: RecordTable): HTMLElement {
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
    return printSheet(
      shown.length < rows.length
        ? t('printedPart', { folder: bucket, shown: String(shown.length), count: String(rows.length) })
        : bucket,
      [made],
    );
  }
</script>

<svelte:window onbeforeprint={layOut} onafterprint={clearAway} />
