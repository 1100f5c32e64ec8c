<script lang="ts">
  /** Renames or moves a record, several records, or a folder with its contents. */
  import { untrack } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { validateName } from '../../client/key-name.ts';
  import type { Movable } from '../../context/moves.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    what: Movable;
  }
  let { what }: Props = $props();
  const app = getApp();
  const { moves } = app;
  const uid = $props.id();

  const isWhole = $derived(what.isFolder && what.key === '');
  let bucket = $state(untrack(() => (what.keys === undefined ? what.bucket : '')));
  let title = $state(untrack(() => (what.isFolder ? what.key.replace(/\/$/, '') : what.key)));
  let tried = $state(false);
  let isGoing = $state(false);
  const isMany = $derived(what.keys !== undefined);
  const fault = $derived(
    isMany && bucket === what.bucket
      ? t('sameFolder')
      : isMany || isWhole
        ? validateName('bucket', bucket)
        : validateName('key', title),
  );

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (fault !== null) return;
    isGoing = true;
    const to = { bucket, key: isWhole ? '' : what.isFolder ? `${title.replace(/\/+$/, '')}/` : title };
    void moves.move(what, to).finally(() => (isGoing = false));
  }

  function close(): void {
    if (isGoing) moves.stop();
    else moves.cancel();
  }
</script>

<Dialog
  open
  title={what.keys !== undefined
    ? t('moveManyTitle', { count: what.keys.length })
    : isWhole
      ? t('renameFolderTitle', { folder: visible(what.bucket) })
      : t('moveTitle')}
  description={isMany ? t('moveManyText') : what.isFolder ? t('moveFolderText') : t('moveOneText')}
  testid="rename-dialog"
  onClose={close}
>
  <form id="move" onsubmit={submit}>
    {#if isMany}
      <Field
        label={t('moveTo')}
        bind:value={bucket}
        list={`${uid}-folders`}
        autocomplete="off"
        error={moves.error ?? (tried ? fault : null)}
        data-testid="move-to"
      />
      <datalist id={`${uid}-folders`}>
        {#each (app.buckets ?? []).filter((name) => name !== what.bucket) as name (name)}<option value={name}
          ></option>{/each}
      </datalist>
    {:else if isWhole}
      <Field
        label={t('folder')}
        bind:value={bucket}
        error={moves.error ?? (tried ? fault : null)}
        data-testid="move-folder"
      />
    {:else}
      <Field
        label={what.isFolder ? t('folder') : t('title')}
        bind:value={title}
        error={moves.error ?? (tried ? fault : null)}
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
    <Button onclick={close}>{isGoing ? t('stop') : t('cancel')}</Button>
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
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    font-size: var(--size-m);
    font-weight: 400;
  }
</style>
