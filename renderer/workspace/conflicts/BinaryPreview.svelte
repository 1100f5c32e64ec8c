<script lang="ts">
  /** A binary version: its kind and size, and its picture if it is one. */
  import { formatSize } from '../../ui/format/size.ts';
  import { fileKindLabel } from '../../content/files/kinds.ts';
  import { columnBytes } from './documents/versions.ts';
  import type { Column } from './model/siblings.ts';
  import { getMerge } from './merge.svelte.ts';
  import Thumbnail from '../../content/files/Thumbnail.svelte';
  import { t } from './messages.ts';

  interface Props {
    column: Column;
    /** The version's display name. */
    name: string;
  }
  let { column, name }: Props = $props();

  const PICTURES = /^image\/(png|jpeg|gif|webp|avif|bmp)\b/;
  const PICTURE_CHARS_MAX = 12_000_000;
  const merge = getMerge();
  const picture = $derived(
    column.encoding === 'base64' && PICTURES.test(column.contentType) && column.value.length <= PICTURE_CHARS_MAX,
  );
  let size = $state<string | null>(null);
  let broken = $state(false);
</script>

<span class="bytes">
  {#if column.file !== undefined}
    <Thumbnail of={merge.name} dot={column.authors[0].dot} file={column.file} label={name} />
  {:else if picture && !broken}
    <img
      src={`data:${column.contentType.split(';')[0]};base64,${column.value}`}
      alt={t('picture', { name })}
      onload={(event) =>
        (size = `${(event.currentTarget as HTMLImageElement).naturalWidth} × ${(event.currentTarget as HTMLImageElement).naturalHeight}`)}
      onerror={() => (broken = true)}
    />
  {/if}
  {#if column.file === undefined}<span class="fine-print">
      {fileKindLabel(column.contentType) ?? column.contentType} · {formatSize(columnBytes(column).length)}{size === null
        ? ''
        : ` · ${size}`}
    </span>{/if}
</span>

<style>
  .bytes {
    display: grid;
    gap: var(--space-1);
    justify-items: start;
  }
  img {
    min-width: 3rem;
    max-width: 100%;
    min-height: 3rem;
    max-height: 9rem;
    border-radius: var(--radius-s);
    background: repeating-conic-gradient(var(--bg-sunken) 0 25%, var(--surface) 0 50%) 0 0 / 1rem 1rem;
    object-fit: contain;
  }
</style>
