<script lang="ts">
  /** Asks for the title of a row that starts with the values of its filter, group or day. */
  import { untrack } from 'svelte';
  import { visible } from '../../../../main/shared/visible.ts';
  import { action } from '../../../client/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../../ui/controls/Field.svelte';
  import { t } from '../messages.ts';
  import type { RowRequest, SelectionCommands } from '../selection-commands.svelte.ts';

  interface Props {
    records: SelectionCommands;
    request: RowRequest;
    /** The heading of the first column. */
    label: string;
  }
  let { records, request, label }: Props = $props();

  const uid = $props.id();
  const { place, preset, onAdded } = untrack(() => request);
  let title = $state('');

  const add = action(async () => {
    const { first, fault } = await records.add([[title]], preset);
    if (fault !== null) throw new Error(fault);
    records.newRow = null;
    if (first !== undefined) onAdded(first);
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (title.trim() !== '' && !add.isBusy) void add.run();
  }
</script>

<ConfirmDialog
  title={place === undefined ? t('newRow') : t('newRowIn', { place })}
  label={t('add')}
  form={uid}
  busy={add.isBusy}
  disabled={title.trim() === ''}
  onClose={() => (records.newRow = null)}
  testid="new-row-dialog"
>
  <form id={uid} {onsubmit}>
    <Field label={visible(label)} bind:value={title} error={add.error} data-testid="new-row-title" />
  </form>
</ConfirmDialog>
