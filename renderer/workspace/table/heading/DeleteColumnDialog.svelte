<script lang="ts">
  /** Confirms the deletion of a column that has values, and offers to remove them from the records. */
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import Button from '../../../ui/Button.svelte';
  import Dialog from '../../../ui/Dialog.svelte';
  import { getColumnCommands } from './column-commands.svelte.ts';
  import { clearingPlan, filledRows } from './column-values.ts';
  import { t } from './messages.ts';

  interface Props {
    spec: ColumnSpec;
    onClose: () => void;
  }
  let { spec, onClose }: Props = $props();

  const commands = getColumnCommands();
  const { table } = commands;
  const column = $derived(visible(spec.label));
  const count = $derived(filledRows(table.rows, spec.field).length);
  let isClearing = $state(false);

  async function confirm(): Promise<void> {
    const [deleted, title, clears] = [spec, t('clearTitle', { column }), isClearing];
    onClose();
    if ((await commands.delete(deleted)) && clears)
      commands.open({ name: 'values', title, plan: clearingPlan(table.rows, deleted.field) });
  }
</script>

<Dialog
  open
  title={t('deleteTitle', { column })}
  description={t('deleteText')}
  testid="delete-column"
  returnsFocus={false}
  {onClose}
>
  <label>
    <input type="checkbox" bind:checked={isClearing} disabled={table.loading} data-testid="column-clear" />
    {table.loading ? t('stillLoading') : t('clearValues', { count })}
  </label>
  {#snippet footer()}
    <Button onclick={onClose}>{t('cancel')}</Button>
    <Button variant="danger" data-testid="column-confirm" onclick={() => void confirm()}>{t('deleteColumn')}</Button>
  {/snippet}
</Dialog>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--space-2);
  }
  input {
    flex: none;
  }
</style>
