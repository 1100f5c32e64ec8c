<script lang="ts">
  /** The total size of a folder's files, and its limit. */
  import { untrack } from 'svelte';
  import type { FolderFiles } from '../../../main/contract/index.ts';
  import Button from '../../ui/Button.svelte';
  import { formatSize } from '../../ui/size.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { messageOf } from '../../client/client.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();

  const MEGABYTE = 1_000_000;
  const app = getApp();
  const id = $props.id();
  let files = $state.raw<FolderFiles | null>(null);
  let megabytes = $state<number | null>(null);
  let failure = $state('');
  const bytesMax = $derived(megabytes === null ? null : Math.round(megabytes * MEGABYTE));
  const canSave = $derived(
    files !== null &&
      bytesMax !== files.bytesMax &&
      (bytesMax === null || (bytesMax >= 0 && Number.isSafeInteger(bytesMax))),
  );

  async function show(answer: Promise<FolderFiles>): Promise<void> {
    try {
      const shown = await answer;
      if (shown.bucket !== bucket) return;
      [files, failure] = [shown, ''];
      megabytes = shown.bytesMax === null ? null : shown.bytesMax / MEGABYTE;
    } catch (error) {
      failure = messageOf(error);
    }
  }
  $effect(() => {
    const shown = bucket;
    untrack(() => void show(app.client.folderFiles({ bucket: shown })));
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (canSave) void show(app.client.limitFiles({ bucket, bytesMax }));
  }
</script>

<form {onsubmit} data-testid="folder-files">
  <p>{files === null ? t('files') : t('filesSize', { size: formatSize(files.bytes) })}</p>
  {#if app.isAdmin}
    <label for={id}>{t('filesLimit')}</label>
    <input
      class="text-box"
      {id}
      type="number"
      min="0"
      step="any"
      placeholder={t('noLimit')}
      bind:value={megabytes}
      data-testid="folder-files-max"
    />
    <Button type="submit" disabled={!canSave} data-testid="folder-files-save">{t('limitFiles')}</Button>
  {/if}
  {#if failure !== ''}<p class="trouble" role="alert">{failure}</p>{/if}
</form>

<style>
  form {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-3);
    padding: var(--space-4) 0;
  }
  p:first-child {
    flex: 1;
  }
  input {
    width: 8rem;
    color: var(--text);
  }
  .trouble {
    width: 100%;
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
