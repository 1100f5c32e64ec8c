<script lang="ts">
  /** Confirms the deletion of a column that has values, and offers to remove them from the records. */
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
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
    const deleted = spec;
    const title = t('clearTitle', { column });
    const clears = isClearing;
    onClose();
    if ((await commands.delete(deleted)) && clears)
      commands.open({ name: 'values', title, plan: clearingPlan(table.rows, deleted.field) });
  }
</script>

<ConfirmDialog
  title={t('deleteTitle', { column })}
  description={t('deleteText')}
  testid="delete-column"
  label={t('deleteColumn')}
  variant="danger"
  confirmTestid="column-confirm"
  onConfirm={confirm}
  returnsFocus={false}
  {onClose}
>
  <label class="inline-s">
    <input type="checkbox" bind:checked={isClearing} disabled={table.loading} data-testid="column-clear" />
    {table.loading ? t('stillLoading') : t('clearValues', { count })}
  </label>
</ConfirmDialog>

<style>
  input {
    flex: none;
  }
</style>
