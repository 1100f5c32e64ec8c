<script lang="ts">
  /** A small preview of a file version: the picture, if it is one, with its kind and size. */
  import type { FileInfo, KeyName } from '../../../main/contract/index.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import { previewUrl } from '../../ui/platform/blob-url.ts';
  import { fetchFile } from './fetch-file.ts';
  import { isPicture, fileKindLabel } from './kinds.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { essenceOf } from '../../../main/shared/content-type.ts';
  import { t } from './messages.ts';

  interface Props {
    of: KeyName;
    dot: string;
    file: FileInfo;
    /** The version's display name. */
    label: string;
  }
  let { of, dot, file, label }: Props = $props();

  const { client } = getApp();
  /** A low limit, because several thumbnails are shown at once. */
  const BYTES_MAX = 20 * 1024 * 1024;
  let url = $state('');

  /** Fetches the picture, and revokes its URL on cleanup. */
  $effect(() => {
    if (!isPicture(file.contentType) || file.size > BYTES_MAX) return undefined;
    const left = new AbortController();
    fetchFile(client, of, { dot, file }, essenceOf(file.contentType), { signal: left.signal })
      .then(previewUrl)
      .then(
        (shown) => {
          if (left.signal.aborted) URL.revokeObjectURL(shown);
          else url = shown;
        },
        // On failure, the kind and size are still shown.
        () => undefined,
      );
    return () => {
      left.abort();
      URL.revokeObjectURL(url);
      url = '';
    };
  });
</script>

{#if url !== ''}<img src={url} alt={t('thumbnail', { label })} />{/if}
<span class="fine-print">{fileKindLabel(file.contentType) ?? visible(file.contentType)} · {formatSize(file.size)}</span>

<style>
  img {
    max-width: 100%;
    max-height: 9rem;
    border-radius: var(--radius-s);
    object-fit: contain;
  }
</style>
