<script lang="ts">
  /** Opens the picker of a choice, a person, a link or a file below the cell that contains this component. */
  import { onDestroy, untrack } from 'svelte';
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import ValuePicker from '../../../content/columns/controls/ValuePicker.svelte';
  import type { RecordTable } from '../record-table.svelte.ts';
  import { rowFieldValue, type TableRow } from '../../../../main/shared/table/rows.ts';
  import type { CellEditing } from '../saving/cell-editing.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';

  interface Props {
    table: RecordTable;
    editing: CellEditing;
    spec: ColumnSpec;
    row: TableRow;
    /** Receives the Tab or Enter that closed the picker. */
    onClose: (event?: KeyboardEvent) => void;
  }
  let props: Props = $props();
  const app = getApp();

  /** The picker edits the value that the user saw, and must not follow the row while it closes. */
  const { table, editing, spec, row, onClose } = untrack(() => ({ ...props }));
  const typed = editing.typed ?? '';
  let anchor = $state<HTMLElement>();
  let isOpen = true;

  function close(event?: KeyboardEvent): void {
    event?.preventDefault();
    isOpen = false;
    editing.cancel();
    onClose(event);
  }

  // The row or the column can disappear under an open picker.
  onDestroy(() => {
    if (isOpen) queueMicrotask(() => editing.cancel());
  });
</script>

<span hidden {@attach (marker) => void (anchor = marker.parentElement ?? undefined)}></span>
{#if anchor !== undefined}
  <ValuePicker
    {spec}
    bucket={table.bucket}
    key={row.key}
    value={rowFieldValue(row, spec.field)}
    {anchor}
    {typed}
    schema={table.schema}
    links={table.links}
    onPick={(written) => editing.pick(written)}
    onPickLater={(written) => app.undo.expect(editing.pickLater(written))}
    onClose={close}
    onReopen={() => editing.reopen(row.key, spec.field)}
    isCell
  />
{/if}
