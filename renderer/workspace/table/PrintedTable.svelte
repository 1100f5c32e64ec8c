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
  import { printedCount, printedSummary } from './views/groups/printed-sums.ts';
  import { linkedConflictsText } from '../../content/columns/linked-conflicts.ts';
  import { t as paperText } from '../../content/paper/messages.ts';
  import { conflictMark } from '../../content/paper/versions.ts';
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
    await table.links.settled(() => {
      const { rows } = table.withVersions();
      for (const { valueOf } of table.columns) for (const row of rows) valueOf(row);
    });
    window.print();
  }

  $effect(() => removeSheet);

  function buildSheet(): void {
    removeSheet();
    const printed = isBeside ? undefined : table.withVersions();
    if (printed === undefined || printed.rows.length === 0) return;
    sheet = tableSheet(printed);
    document.body.append(sheet);
  }

  function removeSheet(): void {
    sheet?.remove();
  }

  function tableSheet({ rows: lines, groups, versions }: ReturnType<RecordTable['withVersions']>): HTMLElement {
    const { bucket, columns, rows, links } = table;
    const element = document.createElement('table');
    element.toggleAttribute('data-wide', columns.length > UPRIGHT_COLUMNS_MAX);
    const addLine = (to: HTMLElement, tag: 'th' | 'td', contents: readonly (Node | string)[], row?: TableRow): void => {
      const line = document.createElement('tr');
      for (const [at, content] of contents.entries()) {
        const cell = document.createElement(tag);
        cell.append(content);
        const column = columns[at];
        if (column?.isNumeric === true) cell.dataset['numeric'] = '';
        if (row && column && versions.differs(row, column)) cell.dataset['differs'] = '';
        line.append(cell);
      }
      const mark = row && versions.markOf(row);
      if (mark !== undefined) line.firstElementChild?.append(' ', conflictMark(mark));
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
          : nodeOf(cellView(column, row, row.fields.get(column.name), links)),
      );
    const linked = linkedConflictsText(links);
    const addSums = (label: string, summed: readonly TableRow[]): void => {
      const outcomes = versions.outcomes(summed);
      const sums = columns.slice(1).map((column) => {
        const sum = printedSummary(column, outcomes);
        const isLinked = linked !== undefined && sum !== '' && column.spec?.kind === 'formula';
        return isLinked ? paperText('linkedSummary', { sum }) : sum;
      });
      addLine(body, 'th', [`${visibleText(label)} (${printedCount(outcomes)})`, ...sums]);
    };
    for (const line of buildGridLines(lines, groups)) {
      if (isGroup(line)) addSums(line.label || t('emptyChoice'), lines.slice(line.from, line.from + line.count));
      else addLine(body, 'td', cellsOf(line), line);
    }
    addSums(t('total'), lines);
    const shown = new Set(lines.map(({ key }) => key)).size;
    return printSheet(
      shown < rows.length
        ? t('printedPart', { folder: visibleFolder(bucket), shown: String(shown), count: String(rows.length) })
        : visibleFolder(bucket),
      linked === undefined ? [element] : [element, conflictMark(linked)],
    );
  }
</script>

<svelte:window onbeforeprint={buildSheet} onafterprint={removeSheet} />
