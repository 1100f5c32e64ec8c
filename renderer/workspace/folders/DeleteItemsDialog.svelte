<script lang="ts">
  /** Confirms the deletion of a folder with its contents, or of several entries of a list. */
  import { untrack } from 'svelte';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { action } from '../../client/action.svelte.ts';
  import LinkingRowsNote from '../../content/outline/LinkingRowsNote.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableTitleOf, type Movable } from '../../context/movable.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import { countKeys, type KeyCount } from './count-keys.ts';
  import { findDeletionEffects } from './deletion-effects.ts';
  import { t } from './messages.ts';

  interface Props {
    items: readonly Movable[];
  }
  let { items: given }: Props = $props();
  const { client, moves, isPhone } = getApp();
  const NAMED_MAX = 5;

  const items = untrack(() => given);
  const names = items
    .slice(0, NAMED_MAX)
    .map((item) => visibleTitle(movableTitleOf(item)))
    .join(', ');
  const oneTitle =
    items[0]?.isFolder === true ? t('deleteFolderTitle', { folder: names }) : t('deleteOneTitle', { name: names });
  let counted = $state.raw<KeyCount | null>(null);
  let remarks = $state.raw<readonly string[]>([]);
  const count = action(async () => {
    const effects = await findDeletionEffects({ client, isPhone }, items);
    counted = await countKeys(client, items, effects.kept);
    remarks = effects.remarks;
  });
  const remove = action(() => moves.delete(items));
  void count.run();
</script>

<ConfirmDialog
  title={items.length === 1 ? oneTitle : t('deleteItemsTitle')}
  testid="delete-dialog"
  label={t('delete')}
  variant="danger"
  confirmTestid="confirm-delete"
  busy={remove.isBusy}
  waiting={counted === null}
  canCancel={!remove.isBusy}
  error={moves.error ?? count.error}
  onConfirm={() => counted !== null && remove.run()}
  onClose={() => moves.cancel()}
>
  {#if items.length > 1}
    <p>{items.length > NAMED_MAX ? t('namesAndMore', { names, count: items.length - NAMED_MAX }) : names}</p>
  {/if}
  <div role="status">
    <p data-testid="delete-count">
      {#if counted !== null}
        {t(counted.isExact ? 'deleteCount' : 'deleteAtLeast', { count: counted.count })}
      {:else if count.error === null}
        {t('counting')}
      {/if}
    </p>
    {#each remarks as remark (remark)}<p>{remark}</p>{/each}
  </div>
  <LinkingRowsNote items={items.map(({ bucket, key, isFolder }) => ({ bucket, key, folder: isFolder }))} />
</ConfirmDialog>

<style>
  p {
    padding-top: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
