<script lang="ts">
  /** The total size of a folder's files, and its limit. */
  import { action } from '../../client/action.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { liveQuery } from '../../client/live-query.svelte.ts';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();

  const MEGABYTE = 1_000_000;
  const app = getApp();
  const id = $props.id();
  const query = liveQuery(app, () => app.client.folderFiles({ bucket }));
  const limit = action(async () => query.set(await app.client.limitFiles({ bucket, bytesMax })));
  const files = $derived(query.value);
  const saved = $derived(files === null || files.bytesMax === null ? null : files.bytesMax / MEGABYTE);
  let megabytes = $derived(saved);
  const bytesMax = $derived(megabytes === null ? null : Math.round(megabytes * MEGABYTE));
  const canSave = $derived(
    files !== null &&
      bytesMax !== files.bytesMax &&
      (bytesMax === null || (bytesMax >= 0 && Number.isSafeInteger(bytesMax))),
  );

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (canSave) void limit.run();
  }
</script>

<form class="inline" {onsubmit} data-testid="folder-files">
  <p>
    {files === null
      ? t('files')
      : t(files.partial ? 'filesSizeAtLeast' : 'filesSize', { size: formatSize(files.totalBytes) })}
    {#if files !== null && files.bytesMax !== null}{t('filesCounted', { size: formatSize(files.bytes) })}{/if}
  </p>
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
  <ErrorText error={limit.error ?? query.error} small />
</form>

<style>
  form {
    flex-wrap: wrap;
    padding: var(--space-4) 0;
  }
  p {
    flex: 1;
  }
  input {
    width: 8rem;
    color: var(--text);
  }
  form > :global([role='alert']) {
    width: 100%;
  }
</style>
