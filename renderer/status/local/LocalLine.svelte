<script lang="ts">
  /** Shows on a file's page whether the file is on this device, with a button to keep it. */
  import { untrack } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { localFilesOf } from './local-files.svelte.ts';
  import { blockedText, ICONS, markOf, localFileStateText } from './state-text.ts';

  interface Props {
    name: KeyName;
  }
  let { name }: Props = $props();

  const app = getApp();
  const local = localFilesOf(app);
  const file = $derived(local.of(name));
  const action = $derived(local.actionFor([{ ...name, isFolder: false }]));

  $effect(() => {
    const { bucket, key } = name;
    return untrack(() => local.watch({ bucket, key }));
  });
</script>

<div class="line" data-testid="local-line" data-state={file && markOf(file)}>
  {#if file !== undefined}
    {const Icon = $derived(ICONS[markOf(file)])}
    <Icon size={16} aria-hidden="true" />
    <p>{localFileStateText(file)} {file.state === 'fetching' ? blockedText(local.report) : ''}</p>
    {#if action !== undefined && file.kept !== 'folder'}
      <Button variant="ghost" data-testid="keep-file" onclick={action.run}>{action.label}</Button>
    {/if}
  {/if}
</div>

<style>
  .line {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
    /* Reserves the space, so that the preview does not move when the state arrives. */
    min-height: calc(var(--control-height) + 2 * var(--space-1) + 1px);
    padding: var(--space-1) var(--space-4);
    border-bottom: 1px solid var(--line);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  p {
    flex: 1 1 12rem;
    font-variant-numeric: tabular-nums;
  }
  .line :global(button) {
    white-space: normal;
  }
</style>
