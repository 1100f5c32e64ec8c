<script lang="ts">
  /** Confirms the deletion of a folder with its contents, or of several entries of a list. */
  import { untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { titleOf, type Movable } from '../../context/movable.ts';
  import { countKeys, type KeyCount } from './count-keys.ts';
  import { t } from './messages.ts';

  interface Props {
    items: readonly Movable[];
  }
  let { items: given }: Props = $props();
  const { client, moves } = getApp();
  const NAMED_MAX = 5;

  const items = untrack(() => given);
  const names = items
    .slice(0, NAMED_MAX)
    .map((item) => visible(titleOf(item)))
    .join(', ');
  let counted = $state.raw<KeyCount | null>(null);
  let countError = $state<string | null>(null);
  let isDeleting = $state(false);
  const error = $derived(moves.error ?? countError);

  countKeys(client, items).then(
    (result) => (counted = result),
    (failure: unknown) => (countError = messageOf(failure)),
  );

  function confirm(): void {
    if (counted === null) return;
    isDeleting = true;
    void moves.delete(items).finally(() => (isDeleting = false));
  }
</script>

<Dialog
  open
  title={items.length === 1 ? t('deleteFolderTitle', { folder: names }) : t('deleteItemsTitle')}
  testid="delete-dialog"
  onClose={() => moves.cancel()}
>
  {#if items.length > 1}
    <p>{items.length > NAMED_MAX ? t('namesAndMore', { names, count: items.length - NAMED_MAX }) : names}</p>
  {/if}
  <p role="status" data-testid="delete-count">
    {#if counted !== null}
      {t(counted.isExact ? 'deleteCount' : 'deleteAtLeast', { count: counted.count })}
    {:else if countError === null}
      {t('counting')}
    {/if}
  </p>
  {#if error !== null}<p class="error" role="alert">{error}</p>{/if}
  {#snippet footer()}
    <Button disabled={isDeleting} onclick={() => moves.cancel()}>{t('cancel')}</Button>
    <!-- A disabled button could not take the dialog's initial focus. -->
    <Button
      variant="danger"
      busy={isDeleting}
      aria-disabled={counted === null}
      data-testid="confirm-delete"
      onclick={confirm}
    >
      {t('delete')}
    </Button>
  {/snippet}
</Dialog>

<style>
  p {
    padding-top: var(--space-2);
    overflow-wrap: anywhere;
  }
  .error {
    color: var(--danger);
  }
</style>
