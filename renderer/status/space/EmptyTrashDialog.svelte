<script lang="ts">
  /** Counts what is in the Trash, asks, and empties exactly what was counted. */
  import type { TrashContents, TrashScope } from '../../../main/contract/index.ts';
  import { hasCode } from '../../../main/shared/reads.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    scope: TrashScope;
    onClose: () => void;
  }
  let { scope, onClose }: Props = $props();

  const app = getApp();
  const title = $derived.by(() => {
    if (scope.key !== undefined) return t('deleteItemTitle', { name: visibleTitle(scope.key) });
    return scope.bucket === undefined
      ? t('emptyAllTitle')
      : t('emptyFolderTitle', { folder: visibleFolder(scope.bucket) });
  });

  let contents = $state.raw<TrashContents | null>(null);
  const count = action(async () => {
    contents = null;
    contents = await app.client.trashContents(scope);
  });
  void count.run();

  const empty = action(async ({ token }: TrashContents) => {
    const { emptied } = await app.client.emptyTrash({ ...scope, ifUnchanged: token });
    notify('success', t('emptied', { count: emptied.items }));
    onClose();
  });
  const error = $derived(count.error ?? empty.error);

  async function confirm(): Promise<void> {
    if (contents === null) return;
    await empty.run(contents);
    if (hasCode(empty.failure, 'CHANGED_MEANWHILE')) await count.run();
  }
</script>

<ConfirmDialog
  {title}
  testid="empty-trash-dialog"
  label={t('deleteForGood')}
  variant="danger"
  confirmTestid="empty-trash-confirm"
  busy={empty.isBusy}
  disabled={contents === null || contents.items === 0}
  prefersCancel
  onConfirm={confirm}
  {onClose}
>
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
  {#if contents?.maybeStale && (scope.key === undefined || contents.items === 0)}
    <p class="small-print" data-testid="empty-trash-partial">{t('emptyPartial')}</p>
  {/if}
  <p class="small-print">{t('emptyHint')}</p>
  <ErrorText {error} small testid="empty-trash-error" />
</ConfirmDialog>
