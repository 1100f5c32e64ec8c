<script lang="ts">
  /** A version that is a file, small beside others: the picture, or what kind of file it is. */
  import type { FileInfo, KeyName } from '../../../main/contract/index.ts';
  import { sizeWords } from '../../ui/size.ts';
  import { previewUrl } from '../../ui/blob-url.ts';
  import { fetchFile } from './fetch-file.ts';
  import { isPicture, kindWords } from './kinds.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { essenceOf } from '../../../main/shared/content-type.ts';
  import { t } from './messages.ts';

  interface Props {
    of: KeyName;
    dot: string;
    file: FileInfo;
    /** What the version is called. */
    label: string;
  }
  let { of, dot, file, label }: Props = $props();

  const { client } = getApp();
  /** Several of them stand beside each other. */
  const BYTES_MAX = 20 * 1024 * 1024;
  let url = $state('');

  /** Outside edge: its bytes come from other devices, and its address is given back. */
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
        // Its kind and size are there all the same.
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
<span>{kindWords(file.contentType) ?? visible(file.contentType)} · {sizeWords(file.size)}</span>

<style>
  img {
    max-width: 100%;
    max-height: 9rem;
    border-radius: var(--radius-s);
    object-fit: contain;
  }
  span {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
</style>
