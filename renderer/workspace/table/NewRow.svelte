<script lang="ts">
  /** The row below the last record. Typing a name in it creates a record. */
  import { tick, untrack } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { NewRowState } from './saving/new-row.svelte.ts';
  import { blockIn } from '../../ui/platform/clipboard-blocks.ts';
  import { undoCommandOf } from '../../ui/keyboard/undo-command.ts';
  import { TypeAhead } from './cells/type-ahead.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    /** The heading of the name column. */
    title: string;
    /** Creates one record per row of `block`. Resolves to an error message, or to `null` on success. */
    onAdd: (block: readonly (readonly string[])[], keepsFocus: boolean) => Promise<string | null>;
    /** Converts pasted cells to the notation of records. */
    meant: (block: readonly (readonly string[])[], data: DataTransfer | null) => readonly (readonly string[])[];
    /** Counts the cells beyond the last column. */
    beyond: (block: readonly (readonly string[])[]) => number;
    /** Returns the focus to the grid. */
    onLeave: () => void;
    /** Resolves to whether the active cell can take input. It cannot if the record was refused. */
    cellReady: () => Promise<boolean>;
    field: HTMLInputElement | undefined;
  }
  let { bucket, title, onAdd, meant, beyond, onLeave, cellReady, field = $bindable() }: Props = $props();

  const app = getApp();

  let keepsFocus = false;
  const row = new NewRowState({ add: (block) => onAdd(block, keepsFocus), beyond: (block) => beyond(block) });
  const typeAhead = new TypeAhead();

  $effect(() => {
    if (app.overlays.createdTable !== bucket) return;
    app.overlays.createdTable = null;
    // The dialog traps the focus until it is removed.
    void tick().then(() => field?.focus());
  });

  /** Leaving the input saves the name, as in any cell. Switching to another window does not. */
  function onblur(): void {
    if (document.activeElement !== field && row.error === null) untrack(() => void row.create());
  }

  /** Each pasted spreadsheet row becomes a record. */
  function onpaste(event: ClipboardEvent): void {
    event.stopPropagation();
    const block = blockIn(event.clipboardData) ?? [];
    if (block.length < 2 && (block[0]?.length ?? 0) < 2) return;
    event.preventDefault();
    void row.paste(meant(block, event.clipboardData));
  }

  /** A browser scrolls only far enough to show the caret, not the whole input. */
  function onfocus(event: FocusEvent & { readonly currentTarget: HTMLInputElement }): void {
    event.currentTarget.scrollIntoView({ block: 'nearest' });
  }

  /** Creates the record and stays in the input. Resolves to whether it can take the next name. */
  async function createAndStay(): Promise<boolean> {
    keepsFocus = true;
    await row.create();
    keepsFocus = false;
    await tick();
    if (document.activeElement === field) field?.scrollIntoView({ block: 'nearest' });
    return row.error === null;
  }

  function undoRow(event: KeyboardEvent | InputEvent): void {
    if (row.forwardUndo(undoCommandOf(event), app.undo)) event.preventDefault();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.isComposing) return;
    const isNamed = row.name.trim() !== '';
    if (event.key === 'Tab' && !event.shiftKey && isNamed) {
      // The keys that follow belong to the new record's cells.
      typeAhead.holdUntil(row.create().then(cellReady));
    } else if (event.key === 'Enter') {
      if (isNamed) typeAhead.holdUntil(createAndStay());
    } else if (event.key === 'Escape' || event.key === 'ArrowUp') {
      if (event.key === 'Escape') row.cancel();
      onLeave();
    } else return undoRow(event);
    event.preventDefault();
  }
</script>

<div
  role="row"
  tabindex="-1"
  data-testid="new-row"
  oncopy={(event) => event.stopPropagation()}
  oncut={(event) => event.stopPropagation()}
  {onpaste}
>
  <div role="gridcell" class="cell inline">
    <input
      class="inset-focus"
      bind:this={field}
      bind:value={row.name}
      {onfocus}
      {onblur}
      {onkeydown}
      onbeforeinput={undoRow}
      oninput={() => (row.error = null)}
      placeholder={`+ ${t('newRow')}`}
      aria-label={t('newRecordName', { column: visible(title) })}
      aria-invalid={row.error !== null}
      autocomplete="off"
      data-testid="new-record-name"
    />
    <ErrorText error={row.error} small />
    {#if row.toConfirm !== null}
      <div class="asked inline">
        <p role="status" data-testid="new-row-beyond">{t('cellsAfterLastColumn', { count: row.toConfirm.beyond })}</p>
        <Button data-testid="new-row-accept" onclick={() => void row.accept()}>
          {t(row.toConfirm.beyond === 1 ? 'addWithoutCell' : 'addWithoutCells', { count: row.toConfirm.block.length })}
        </Button>
        <Button variant="ghost" onclick={() => row.cancel()}>{t('cancel')}</Button>
      </div>
    {/if}
  </div>
</div>

<style>
  .cell {
    position: sticky;
    left: 0;
    flex-wrap: wrap;
    gap: 0 var(--space-3);
    width: max-content;
    max-width: var(--visible-width);
  }
  input {
    width: 14rem;
    height: calc(var(--row-height) - 1px);
    padding: 0 var(--space-3);
    border: 0;
    background: none;
  }
  input::placeholder {
    color: var(--text-muted);
  }
  .asked {
    flex-wrap: wrap;
    gap: var(--space-2) var(--space-3);
    padding: var(--space-1) var(--space-3) var(--space-2);
  }
  p {
    font-size: var(--size-s);
  }
</style>
