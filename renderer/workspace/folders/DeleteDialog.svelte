<script lang="ts">
  import type { KeyName } from '../../../main/contract/index.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    deletion: Deletion;
    onDone: (name: KeyName) => void;
  }
  let { deletion, onDone }: Props = $props();
  const NAMED_MAX = 5;
</script>

{#if deletion.asked !== null}
  {const names = $derived(deletion.asked)}
  {const isOne = $derived(names.length === 1)}
  <ConfirmDialog
    title={
      isOne
        ? t('deleteOneTitle', { name: visibleTitle(names[0]?.key ?? '') })
        : t('deleteManyTitle', { count: names.length })
    }
    description={t(isOne ? 'deleteOneText' : 'deleteManyText')}
    testid="delete-dialog"
    label={t('delete')}
    variant="danger"
    confirmTestid="confirm-delete"
    busy={deletion.busy}
    error={deletion.error}
    onConfirm={() => deletion.confirm(onDone)}
    onClose={() => deletion.cancel()}
  >
    {#if !isOne}
      {const listed = $derived(
        names
          .slice(0, NAMED_MAX)
          .map(({ key }) => visibleTitle(key))
          .join(', '),
      )}
      <p class="names">
        {names.length > NAMED_MAX ? t('namesAndMore', { names: listed, count: names.length - NAMED_MAX }) : listed}
      </p>
    {/if}
    {#await import('../../content/outline/LinkingRowsNote.svelte').catch(() => null) then note}
      {#if note !== null}<note.default items={names.map(({ bucket, key }) => ({ bucket, key }))} />{/if}
    {/await}
    {#snippet alternative()}
      {#if deletion.instead !== undefined && !deletion.busy}
        <Button variant="ghost" data-testid="delete-instead" onclick={() => deletion.doInstead()}>
          {deletion.instead.label}
        </Button>
      {/if}
    {/snippet}
  </ConfirmDialog>
{/if}

<style>
  .names {
    padding-bottom: var(--space-3);
    overflow-wrap: anywhere;
  }
</style>
