<script lang="ts">
  /** Shows in a list's row whether a file is on this device, or whether a folder is kept. */
  import { untrack } from 'svelte';
  import type { KeyRow } from '../../../main/contract/index.ts';
  import { isFile } from '../../../main/shared/content-type.ts';
  import { isFolder, type ListEntry } from '../../client/key-tree.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { localFilesOf } from './local-files.svelte.ts';
  import { ICONS, markOf, localFileStateText } from './state-text.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    entry: ListEntry;
  }
  let { bucket, entry }: Props = $props();

  const local = localFilesOf(getApp());
  const hasMark = (row: KeyRow): boolean => row.isFile === true || isFile(row.contentType);
  const key = $derived(!isFolder(entry) && hasMark(entry) ? entry.key : undefined);
  const file = $derived(key === undefined ? undefined : local.of({ bucket, key }));
  const isKeptFolder = $derived(isFolder(entry) && local.isKept({ bucket, key: entry.path, isFolder: true }));
  const mark = $derived(isKeptFolder ? 'kept' : file && markOf(file));

  $effect(() => {
    const name = key === undefined ? undefined : { bucket, key };
    return name && untrack(() => local.watch(name));
  });
</script>

{#if mark !== undefined}
  {const Icon = $derived(ICONS[mark])}
  <span
    class={['mark fine-print', mark]}
    title={file && localFileStateText(file)}
    data-testid="local-mark"
    data-state={mark}
  >
    <Icon size={12} aria-hidden="true" />{t(isKeptFolder ? 'keptFolder' : mark)}
  </span>
{/if}

<style>
  .mark {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: 0.1875rem;
    margin-inline-end: var(--space-2);
    white-space: nowrap;
  }
  .kept,
  .fetching {
    color: var(--text);
  }
</style>
