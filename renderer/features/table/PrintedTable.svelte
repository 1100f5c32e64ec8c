<script lang="ts">
  /** A table on paper: every row that its filters leave, in its order. The page itself draws only those in sight. */
  import { getApp } from '../../context/app.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import { tableSheet } from './table-sheet.ts';

  interface Props {
    table: RecordTable;
    /** A record beside the table is what one prints then. */
    isBeside: boolean;
  }
  let { table, isBeside }: Props = $props();

  const app = getApp();
  let sheet: HTMLElement | undefined;
  let isAsked = $state(false);

  $effect(() =>
    app.actions.offer([
      { id: 'print', label: 'Print', detail: 'Table', can: () => !isBeside, run: () => (isAsked = true) },
    ]),
  );

  /** Outside edge: half a table is not printed, so it waits until all rows are read. */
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
</script>

<svelte:window onbeforeprint={layOut} onafterprint={clearAway} />
