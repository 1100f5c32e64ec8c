<script lang="ts">
  /** Changes the title of a top-level folder, or joins the folder with the one that has that title. */
  import { untrack } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { action } from '../../client/action.svelte.ts';
  import { folderName, folderTitle, visibleFolder } from '../../client/folder-names.ts';
  import { validateName } from '../../client/key-name.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t as common } from '../../context/messages.ts';
  import { changedNotice } from '../../context/undo/own-writes.ts';
  import ExpiryNotice from '../../status/expiry/ExpiryNotice.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import { t } from './messages.ts';
  import type { Movable } from '../../context/movable.ts';

  let { items }: { items: readonly Movable[] } = $props();
  const app = getApp();
  const { client, moves } = app;
  const bucket = untrack(() => items[0]?.bucket ?? '');
  const whole = { bucket, key: '', isFolder: true };
  const heading = t('renameFolderTitle', { folder: visibleFolder(bucket) });

  let typed = $state(folderTitle(bucket));
  let tried = $state(false);
  /** The folder that has the typed title. `null` also if this folder has nothing to move there. */
  let joinable = $state<string | null>(null);
  const nameError = $derived(validateName('bucket', typed));

  const join = action((to: string) => moves.move(whole, { bucket: to, key: '' }));
  const rename = action(async (title: string) => {
    const before = folderTitle(bucket);
    await refuseTaken(title);
    if (title === before) return moves.cancel();
    await setTitle(title);
    moves.cancel();
    const stored = folderTitle(bucket);
    app.undo.announce({
      label: common('renamed', { from: visible(before), to: visible(title) }),
      async undo() {
        await app.refreshTitles();
        if (folderTitle(bucket) !== stored) return changedNotice(visibleFolder(bucket));
        await setTitle(before);
        return null;
      },
    });
  });

  async function refuseTaken(title: string): Promise<void> {
    const { existing } = await client.findFolder({ title });
    const shown = (app.buckets ?? []).filter((one) => folderName(one) === title && folderTitle(one) !== title);
    const [other, ...more] = [...shown, ...existing].filter((one) => one !== bucket);
    if (other === undefined) return;
    if (more.length === 0 && (await client.keys({ bucket, limit: 1 })).keys.length > 0) joinable = other;
    throw new Error(common('folderExists'));
  }

  async function setTitle(title: string): Promise<void> {
    await client.setFolderTitle({ bucket, title });
    await app.refreshTitles();
  }

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (nameError === null) void rename.run(typed.normalize('NFC'));
  }

  function oninput(): void {
    joinable = null;
    moves.error = null;
    rename.clearError();
  }
</script>

<ConfirmDialog
  title={heading}
  description={t('renameFolderText')}
  testid="rename-dialog"
  label={t('rename')}
  confirmTestid="confirm-rename"
  form="rename-folder"
  busy={rename.isBusy}
  canCancel={!rename.isBusy && !join.isBusy}
  onClose={() => moves.cancel()}
>
  <form class="stack" id="rename-folder" {onsubmit}>
    <Field
      label={t('name')}
      bind:value={typed}
      error={moves.error ?? rename.error ?? (tried ? nameError : null)}
      {oninput}
      onfocus={({ currentTarget }) => currentTarget.select()}
      data-testid="move-folder"
    />
    {#if joinable !== null}
      <p>{t('joinFoldersText', { folder: visibleFolder(joinable) })}</p>
      <ExpiryNotice bucket={joinable} />
    {/if}
  </form>
  {#snippet alternative()}
    {#if joinable !== null}
      {const to = $derived(joinable)}
      <Button busy={join.isBusy} data-testid="join-folders" onclick={() => void join.run(to)}>
        {t('joinFolders')}
      </Button>
    {/if}
  {/snippet}
</ConfirmDialog>
