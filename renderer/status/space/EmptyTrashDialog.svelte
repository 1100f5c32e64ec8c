<script lang="ts">
  /** Counts what is in the Trash, asks, and empties exactly what was counted. */
  import type { TrashContents, TrashScope } from '../../../main/contract/index.ts';
  import { hasCode } from '../../../main/shared/reads.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { messageOf } from '../../client/client.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { notify } from '../../ui/notices.ts';
  import { formatSize } from '../../ui/size.ts';
  import { t } from './messages.ts';

  interface Props {
    scope: TrashScope;
    onClose: () => void;
  }
  let { scope, onClose }: Props = $props();

  const app = getApp();
  let contents = $state.raw<TrashContents | null>(null);
  let error = $state<string | null>(null);
  let isEmptying = $state(false);
  const title = $derived.by(() => {
    if (scope.key !== undefined) return t('deleteItemTitle', { name: visible(scope.key) });
    return scope.bucket === undefined ? t('emptyAllTitle') : t('emptyFolderTitle', { folder: visible(scope.bucket) });
  });

  async function count(): Promise<void> {
    contents = null;
    try {
      contents = await app.client.trashContents(scope);
    } catch (failure) {
      error = messageOf(failure);
    }
  }
  void count();

  async function empty({ token }: TrashContents): Promise<void> {
    [isEmptying, error] = [true, null];
    try {
      const { emptied } = await app.client.emptyTrash({ ...scope, ifUnchanged: token });
      notify('success', t('emptied', { count: emptied.items }));
      onClose();
    } catch (failure) {
      error = messageOf(failure);
      if (hasCode(failure, 'CHANGED_MEANWHILE')) await count();
    } finally {
      isEmptying = false;
    }
  }
</script>

<Dialog open {title} {onClose} testid="empty-trash-dialog">
  <p role="status" data-testid="empty-trash-amount">
    {#if contents === null}
      {error === null ? t('counting') : ''}
    {:else if contents.items === 0}
      {t('nothingToEmpty')}
    {:else}
      {t('emptyAmount', { count: contents.items, size: formatSize(contents.bytes) })}
      <strong>{t('cannotBeUndone')}</strong>
    {/if}
  </p>
  <p class="hint">{t('emptyHint')}</p>
  {#if error !== null}<p class="error" role="alert" data-testid="empty-trash-error">{error}</p>{/if}
  <!-- Cancel comes last, so that it has the focus. -->
  {#snippet footer()}
    <Button
      variant="danger"
      busy={isEmptying}
      disabled={contents === null || contents.items === 0}
      data-testid="empty-trash-confirm"
      onclick={() => contents !== null && void empty(contents)}
    >
      {t('deleteForGood')}
    </Button>
    <Button onclick={onClose}>{t('cancel')}</Button>
  {/snippet}
</Dialog>

<style>
  .hint {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
