<script lang="ts">
  /** Renames or moves a record, several records, or a subfolder with its contents. */
  import { untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Field from '../../ui/Field.svelte';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { validateName } from '../../client/key-name.ts';
  import { canMoveInto, type Movable } from '../../context/movable.ts';
  import ConfirmDialog from '../../ui/ConfirmDialog.svelte';
  import SelectField from '../../ui/SelectField.svelte';
  import { t } from './messages.ts';
  import { bucketOfTyped, folderName, visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    items: readonly Movable[];
  }
  let { items: given }: Props = $props();
  const app = getApp();
  const { moves } = app;
  const uid = $props.id();

  const items = untrack(() => given);
  const [what = { bucket: '', key: '', isFolder: false }] = items;
  const isMany = items.length > 1;
  let bucket = $state(what.bucket);
  /** The typed name of the folder that several items go into. */
  let folder = $state('');
  /** The new title or, for several items, the subfolder that they go into. */
  let title = $state(isMany ? '' : what.isFolder ? what.key.replace(/\/$/, '') : what.key);
  let tried = $state(false);
  const move = action(async (key: string) => {
    if (!isMany) return moves.move(what, { bucket, key });
    const to = { bucket: await bucketOfTyped(folder, app.client.claimFolder), key };
    if (!canMoveInto(items, to)) throw new Error(t('sameFolder'));
    return moves.moveInto(items, to);
  });
  const prefix = $derived(title === '' ? '' : `${title.replace(/\/+$/, '')}/`);
  const bucketError = $derived(isMany ? validateName('bucket', folder) : null);
  const titleError = $derived(isMany && title === '' ? null : validateName('key', title));

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (bucketError !== null || titleError !== null) return;
    void move.run(isMany || what.isFolder ? prefix : title);
  }
</script>

<ConfirmDialog
  title={isMany ? t('moveManyTitle', { count: items.length }) : t('moveTitle')}
  description={isMany ? t('moveManyText') : what.isFolder ? t('moveFolderText') : t('moveOneText')}
  testid="rename-dialog"
  label={t('move')}
  confirmTestid="confirm-rename"
  form="move"
  busy={move.isBusy}
  canCancel={!move.isBusy}
  onClose={() => moves.cancel()}
>
  <form class="stack" id="move" onsubmit={submit}>
    {#if isMany}
      <Field
        label={t('moveTo')}
        bind:value={folder}
        oninput={() => move.clearError()}
        list={`${uid}-folders`}
        error={move.error ?? moves.error ?? (tried ? bucketError : null)}
        data-testid="move-to"
      />
      <datalist id={`${uid}-folders`}>
        {#each app.buckets ?? [] as name (name)}<option value={folderName(name)}></option>{/each}
      </datalist>
      <Field
        label={t('moveToSubfolder')}
        bind:value={title}
        error={tried ? titleError : null}
        data-testid="move-subfolder"
      />
    {:else}
      <Field
        label={what.isFolder ? t('folder') : t('title')}
        bind:value={title}
        error={moves.error ?? (tried ? titleError : null)}
        data-testid="rename-key"
      />
      <SelectField label={t('moveIn')} bind:value={bucket} data-testid="rename-bucket">
        {#each app.buckets ?? [] as name (name)}<option value={name}>{visibleFolder(name)}</option>{/each}
      </SelectField>
    {/if}
  </form>
  {#snippet alternative()}
    {#if app.copyTargets.length > 0}
      <Button variant="ghost" data-testid="move-to-team" onclick={() => moves.askFor('team', items)}>
        {t('toTeam')}
      </Button>
    {/if}
  {/snippet}
</ConfirmDialog>
