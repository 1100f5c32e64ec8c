<script lang="ts">
  /** A version of a file: the image, if it is one, with its kind and size. */
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { essenceOf } from '../../../../main/shared/content-type.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { formatTimestamp } from '../../../client/timestamps.ts';
  import { fetchFile } from '../../../content/files/fetch-file.ts';
  import { fileKindLabel, isPicture } from '../../../content/files/kinds.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { formatSize } from '../../../ui/format/size.ts';
  import { previewUrl } from '../../../ui/platform/blob-url.ts';
  import type { Column } from '../model/siblings.ts';
  import { columnBytes } from './versions.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    column: Column;
    /** The version's display name. */
    label: string;
  }
  let { name, column, label }: Props = $props();
  const app = getApp();

  /** A low limit, because several images are shown at once. */
  const IMAGE_BYTES_MAX = 20 * 1024 * 1024;
  const type = $derived(essenceOf((column.file ?? column).contentType));
  const size = $derived(column.file?.size ?? columnBytes(column).length);
  const isImage = $derived(isPicture(type) && size <= IMAGE_BYTES_MAX);
  let url = $state('');
  let hasFailed = $state(false);
  let width = $state(0);
  let height = $state(0);

  $effect(() => {
    if (!isImage) return undefined;
    const controller = new AbortController();
    const { signal } = controller;
    fetchFile(app.client, name, { ...column, dot: column.authors[0].dot }, type, { signal })
      .then(previewUrl)
      .then(
        (loaded) => {
          if (signal.aborted) URL.revokeObjectURL(loaded);
          else url = loaded;
        },
        () => (hasFailed ||= !signal.aborted),
      );
    return () => {
      controller.abort();
      URL.revokeObjectURL(url);
      url = '';
      hasFailed = false;
    };
  });
</script>

<span class="file one-column">
  {#if isImage}
    <span class="frame small-print">
      {#if hasFailed}
        {t('imageFailed')}
      {:else if url !== ''}
        <img
          src={url}
          alt={t('image', { label })}
          bind:naturalWidth={width}
          bind:naturalHeight={height}
          onerror={() => (hasFailed = true)}
        />
      {/if}
    </span>
  {/if}
  <span class="fine-print">
    {[
      fileKindLabel(type) ?? visible(type),
      ...(width > 0 ? [`${width} × ${height}`] : []),
      formatSize(size),
      formatTimestamp(column.authors[0].at, app.clock.nowMs),
    ].join(' · ')}
  </span>
</span>

<style>
  .file {
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  .frame {
    position: relative;
    display: grid;
    place-items: center;
    width: 100%;
    max-height: max(12rem, 50vh);
    aspect-ratio: 4 / 3;
    overflow: hidden;
    border-radius: var(--radius-s);
    background: var(--bg-sunken);
  }
  img {
    position: absolute;
    width: 100%;
    height: 100%;
    object-fit: contain;
  }
</style>
