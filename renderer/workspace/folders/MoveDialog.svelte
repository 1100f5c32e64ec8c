<script lang="ts">
  /** Renames or moves a record, several records, or a folder with its contents. */
  import { untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { validateName } from '../../client/key-name.ts';
  import { canMoveInto, type Movable } from '../../context/movable.ts';
  import { t } from './messages.ts';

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
  const isWhole = what.isFolder && what.key === '';
  let bucket = $state(isMany ? '' : what.bucket);
  /** The new title or, for several items, the subfolder that they go into. */
  let title = $state(isMany ? '' : what.isFolder ? what.key.replace(/\/$/, '') : what.key);
  let tried = $state(false);
  let isGoing = $state(false);
  const prefix = $derived(title === '' ? '' : `${title.replace(/\/+$/, '')}/`);
  const bucketError = $derived(
    validateName('bucket', bucket) ?? (isMany && !canMoveInto(items, { bucket, key: prefix }) ? t('sameFolder') : null),
  );
  const titleError = $derived(isWhole || (isMany && title === '') ? null : validateName('key', title));

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (bucketError !== null || titleError !== null || isGoing) return;
    isGoing = true;
    const to = { bucket, key: isMany || what.isFolder ? prefix : title };
    void (isMany ? moves.moveInto(items, to) : moves.move(what, to)).finally(() => (isGoing = false));
  }
</script>

<Dialog
  open
  title={isMany
    ? t('moveManyTitle', { count: items.length })
    : isWhole
      ? t('renameFolderTitle', { folder: visible(what.bucket) })
      : t('moveTitle')}
  description={isMany ? t('moveManyText') : what.isFolder ? t('moveFolderText') : t('moveOneText')}
  testid="rename-dialog"
  onClose={() => moves.cancel()}
>
  <form id="move" onsubmit={submit}>
    {#if isMany}
      <Field
        label={t('moveTo')}
        bind:value={bucket}
        list={`${uid}-folders`}
        autocomplete="off"
        error={moves.error ?? (tried ? bucketError : null)}
        data-testid="move-to"
      />
      <datalist id={`${uid}-folders`}>
        {#each app.buckets ?? [] as name (name)}<option value={name}></option>{/each}
      </datalist>
      <Field
        label={t('moveToSubfolder')}
        bind:value={title}
        autocomplete="off"
        error={tried ? titleError : null}
        data-testid="move-subfolder"
      />
    {:else if isWhole}
      <Field
        label={t('folder')}
        bind:value={bucket}
        error={moves.error ?? (tried ? bucketError : null)}
        data-testid="move-folder"
      />
    {:else}
      <Field
        label={what.isFolder ? t('folder') : t('title')}
        bind:value={title}
        error={moves.error ?? (tried ? titleError : null)}
        data-testid="rename-key"
      />
      <label>
        {t('moveIn')}
        <select bind:value={bucket} data-testid="rename-bucket">
          {#each app.buckets ?? [] as name (name)}<option value={name}>{visible(name)}</option>{/each}
        </select>
      </label>
    {/if}
  </form>
  {#snippet footer()}
    {#if app.copyTargets.length > 0}
      <Button variant="ghost" data-testid="move-to-team" onclick={() => moves.askFor('team', items)}>
        {t('toTeam')}
      </Button>
    {/if}
    <Button disabled={isGoing} onclick={() => moves.cancel()}>{t('cancel')}</Button>
    <Button variant="primary" type="submit" form="move" busy={isGoing} data-testid="confirm-rename">
      {isWhole ? t('rename') : t('move')}
    </Button>
  {/snippet}
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--space-3);
  }
  label {
    display: grid;
    gap: var(--space-1);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  select {
    height: max(2.25rem, var(--control-height));
    font-size: var(--size-m);
    font-weight: 400;
  }
</style>
