<script lang="ts">
  /** The name of an import's source, and the app that it came from. */
  import { FileInput, FolderInput } from '@lucide/svelte';
  import type { ImportApp } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import type { Picked } from '../../../context/overlays.svelte.ts';
  import { t } from './messages.ts';

  let { items, app }: { items: readonly Picked[]; app?: ImportApp | undefined } = $props();
  const name = $derived(visible(items[0]?.name ?? ''));
  const Icon = $derived(items[0]?.folder === undefined ? FileInput : FolderInput);
</script>

<p data-testid="import-name">
  <Icon size={16} aria-hidden="true" />
  <span class="name">{items.length > 1 ? t('nameAndMore', { name, count: items.length - 1 }) : name}</span>
  {#if app !== undefined}<span class="app" data-testid="import-app">{t('app', { app })}</span>{/if}
</p>

<style>
  p {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  p :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .name {
    flex: 1;
    min-width: 0;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .app {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
</style>
