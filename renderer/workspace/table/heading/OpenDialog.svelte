<script lang="ts">
  /** The entry of the lazily loaded chunk that holds all column dialogs. */
  import { untrack } from 'svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import BulkEditDialog from '../BulkEditDialog.svelte';
  import SummaryDialog from '../views/groups/SummaryDialog.svelte';
  import AbsentColumns from './AbsentColumns.svelte';
  import { getColumnCommands, type ColumnDialog as Opened } from './column-commands.svelte.ts';
  import ColumnDialog from './ColumnDialog.svelte';
  import DeleteColumnDialog from './DeleteColumnDialog.svelte';
  import { t } from './messages.ts';

  interface Props {
    opened: Opened;
    onClose: () => void;
  }
  let { opened, onClose }: Props = $props();

  /** A dialog may read its arguments after it has closed. */
  const dialog = untrack(() => opened);
  const commands = getColumnCommands();
</script>

{#if dialog.name === 'add'}
  <ColumnDialog after={dialog.after} {onClose} />
{:else if dialog.name === 'restore'}
  <Dialog open title={t('restoreTitle')} testid="restore-columns" returnsFocus={false} {onClose}>
    <AbsentColumns onRestored={() => commands.absent.length === 0 && onClose()} />
    {#snippet footer()}<Button onclick={onClose}>{t('close')}</Button>{/snippet}
  </Dialog>
{:else if dialog.name === 'values'}
  <BulkEditDialog
    table={commands.table}
    editing={commands.editing}
    prepared={dialog}
    onDone={(notice) => {
      onClose();
      void commands.report(notice);
    }}
    {onClose}
  />
{:else if dialog.name === 'summary'}
  {const { field } = $derived(dialog.spec)}
  {const column = $derived(commands.table.allColumns.find(({ name }) => name === field))}
  {#if column !== undefined}
    <SummaryDialog
      {column}
      rows={commands.table.shown}
      onChoose={(summary) => void commands.summarize(field, summary)}
      {onClose}
    />
  {/if}
{:else if dialog.name === 'delete'}
  <DeleteColumnDialog spec={dialog.spec} {onClose} />
{:else}
  <ColumnDialog before={dialog.spec} isRenaming={dialog.name === 'rename'} {onClose} />
{/if}
