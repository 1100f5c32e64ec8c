<script lang="ts">
  /** Builds a plain table of all filtered rows for printing, because the grid renders only the visible ones. */
  import { getApp } from '../../context/app.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { visible, visibleText } from '../../../main/shared/visible.ts';
  import { valueNode } from '../../content/columns/values/value-node.ts';
  import type { ValueView } from '../../content/columns/values/value-view.ts';
  import { printSheet } from '../editor/text/print-sheet.ts';
  import { cellView } from './cells/cell-view.ts';
  import { NAME_COLUMN, type TableRow } from '../../../main/shared/table/rows.ts';
  import { isGroup, buildGridLines } from './views/groups/grid-lines.ts';
  import { printedSummaryText } from './views/groups/sums.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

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
  let isPrintPending = $state(false);

  $effect(() =>
    app.actions.offer([
      { id: 'print', label: t('print'), detail: t('table'), can: () => !isBeside, run: () => (isPrintPending = true) },
    ]),
  );

  /** Defers printing until all rows are loaded. */
  $effect(() => {
    if (!isPrintPending || table.loading) return;
    isPrintPending = false;
    void Promise.resolve().then(print);
  });

  /** Rows out of sight may not have loaded their linked records yet. */
  async function print(): Promise<void> {
    await table.links.settled(() => table.columns.forEach(({ valueOf }) => table.shown.forEach((row) => valueOf(row))));
    window.print();
  }

  $effect(() => removeSheet);

  function buildSheet(): void {
    removeSheet();
    if (isBeside || table.shown.length === 0) return;
    sheet = tableSheet(table);
    document.body.append(sheet);
  }

  function removeSheet(): void {
    sheet?.remove();
  }

  function tableSheet({ bucket, columns, shown, rows, groups }: RecordTable): HTMLElement {
    const element = document.createElement('table');
    element.toggleAttribute('data-wide', columns.length > UPRIGHT_COLUMNS_MAX);
    const addLine = (to: HTMLElement, tag: 'th' | 'td', contents: readonly (Node | string)[]): void => {
      const line = document.createElement('tr');
      for (const [at, content] of contents.entries()) {
        const cell = document.createElement(tag);
        cell.append(content);
        if (columns[at]?.isNumeric === true) cell.dataset['numeric'] = '';
        line.append(cell);
      }
      to.append(line);
    };
    addLine(
      element.createTHead(),
      'th',
      columns.map(({ label }) => visible(label)),
    );
    const body = element.createTBody();
    // Mounting a component for each cell would be slow, and most values of a column repeat.
    const nodes = new Map<string, Node>();
    const nodeOf = (view: ValueView): Node => {
      if (view.shape === 'text') return valueNode(view);
      const id = JSON.stringify(view);
      const node = nodes.get(id) ?? valueNode(view);
      nodes.set(id, node);
      return node.cloneNode(true);
    };
    const cellsOf = (row: TableRow): readonly (Node | string)[] =>
      columns.map((column) =>
        column.name === NAME_COLUMN
          ? visible([column.textOf(row), table.colourOf(row)?.name].filter(Boolean).join(' · '))
          : nodeOf(cellView(column, row, row.fields.get(column.name), table.links)),
      );
    const addSums = (label: string, summed: readonly TableRow[]): void =>
      addLine(body, 'th', [
        `${visibleText(label)} (${summed.length})`,
        ...columns.slice(1).map((column) => printedSummaryText(column, summed)),
      ]);
    for (const line of buildGridLines(shown, groups)) {
      if (isGroup(line)) addSums(line.label || t('emptyChoice'), shown.slice(line.from, line.from + line.count));
      else addLine(body, 'td', cellsOf(line));
    }
    addSums(t('total'), shown);
    return printSheet(
      shown.length < rows.length
        ? t('printedPart', { folder: visibleFolder(bucket), shown: String(shown.length), count: String(rows.length) })
        : visibleFolder(bucket),
      [element],
    );
  }
</script>

<svelte:window onbeforeprint={buildSheet} onafterprint={removeSheet} />
