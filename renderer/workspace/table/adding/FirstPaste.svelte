<script lang="ts">
  /** Fills an empty table with pasted cells. Cells with headings open the import's preview for this table. */
  import { untrack } from 'svelte';
  import { folderName } from '../../../client/folder-names.ts';
  import { displayMessageOf } from '../../../client/client.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Block } from '../../../ui/platform/clipboard-cells.ts';
  import { blockIn, writeBlock } from '../../../ui/platform/clipboard-blocks.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { SHOWN_COLUMNS_MAX } from '../columns.ts';
  import { ColumnStep } from '../heading/column-step.ts';
  import { t } from '../messages.ts';
  import { warningConverter } from '../paste-warnings.ts';
  import { asRecords, type PasteConverter } from '../pasted-values.ts';
  import type { TableSession } from '../saving/table-session.svelte.ts';
  import type { SelectionCommands } from '../selection-commands.svelte.ts';
  import { mayHaveHeadings, columnsForExtraCells } from './first-cells.ts';

  interface Props {
    session: TableSession;
    records: SelectionCommands;
  }
  const props: Props = $props();

  const app = getApp();
  const { table, editing } = untrack(() => props.session);
  const records = untrack(() => props.records);

  function onpastecapture(event: ClipboardEvent): void {
    const { target, clipboardData } = event;
    const input = target instanceof Element ? target.closest('input, textarea, [contenteditable="true"]') : null;
    if (app.layers.hasDialog || (input !== null && input.closest('[role=grid]') === null)) return;
    const block = blockIn(clipboardData) ?? [];
    if (block.length < 2 && (block[0]?.length ?? 0) < 2) return;
    event.preventDefault();
    event.stopPropagation();
    const isTooWide = block.some(({ length }) => length > SHOWN_COLUMNS_MAX);
    if (!app.isPhone && (isTooWide || mayHaveHeadings(table, block))) preview(block);
    else if (isTooWide) notify('info', t('pasteTooWide', { count: SHOWN_COLUMNS_MAX }));
    else
      fill(block, warningConverter(clipboardData, block)).catch((error: unknown) =>
        notify('error', displayMessageOf(error)),
      );
  }

  function preview(block: Block): void {
    const type = 'text/tab-separated-values';
    app.overlays.showSheet(table.bucket, new File([writeBlock(block)], `${folderName(table.bucket)}.tsv`, { type }));
  }

  async function fill(block: Block, convert: PasteConverter): Promise<void> {
    const added = columnsForExtraCells(table, block);
    if (added.length > 0) {
      const step = new ColumnStep(table, {
        text: t('columnsAdded', { count: added.length }),
        changes: added.map(({ field, ...set }) => ({ column: field, set })),
        ...(table.fields !== null && { fields: [...table.fields, ...added.map(({ field }) => field)] }),
      });
      editing.add(step);
      const result = await step.redo();
      if (result.step === undefined) return notify('error', result.text);
    }
    const { fault } = await records.add(asRecords(block, convert, table));
    if (fault !== null) notify('error', fault);
  }
</script>

<svelte:window {onpastecapture} />
