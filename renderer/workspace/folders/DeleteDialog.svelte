<script lang="ts">
  import type { KeyName } from '../../../main/contract/index.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import ErrorText from '../../ui/ErrorText.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import type { Deletion } from '../history/deletion.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    deletion: Deletion;
    onDone: (name: KeyName) => void;
  }
  let { deletion, onDone }: Props = $props();
  const NAMED_MAX = 5;
</script>

{#if deletion.asked !== null}
  {@const names = deletion.asked}
  {@const isOne = names.length === 1}
  <Dialog
    open
    title={isOne
      ? t('deleteOneTitle', { name: visible(names[0]?.key ?? '') })
      : t('deleteManyTitle', { count: names.length })}
    description={t(isOne ? 'deleteOneText' : 'deleteManyText')}
    testid="delete-dialog"
    onClose={() => deletion.cancel()}
  >
    {#if !isOne}
      {@const listed = names
        .slice(0, NAMED_MAX)
        .map(({ key }) => visible(key))
        .join(', ')}
      <p class="names">
        {names.length > NAMED_MAX ? t('namesAndMore', { names: listed, count: names.length - NAMED_MAX }) : listed}
      </p>
    {/if}
    <ErrorText error={deletion.error} />
    {#snippet footer()}
      {#if deletion.instead !== undefined && !deletion.busy}
        <Button variant="ghost" data-testid="delete-instead" onclick={() => deletion.doInstead()}>
          {deletion.instead.label}
        </Button>
      {/if}
      <Button onclick={() => deletion.cancel()}>{t('cancel')}</Button>
      <Button
        variant="danger"
        busy={deletion.busy}
        data-testid="confirm-delete"
        onclick={() => void deletion.confirm(onDone)}
      >
        {t('delete')}
      </Button>
    {/snippet}
  </Dialog>
{/if}

<style>
  .names {
    padding-bottom: var(--space-3);
    overflow-wrap: anywhere;
  }
</style>
