<script lang="ts">
  /** The name of an import's source, and the app that it came from or another detail. */
  import { FileInput, FolderInput } from '@lucide/svelte';
  import type { ImportApp } from '../../../../main/contract/index.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import type { Picked } from '../../../context/overlays.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    items: readonly Pick<Picked, 'name' | 'folder'>[];
    app?: ImportApp | undefined;
    detail?: string | undefined;
  }
  let { items, app, detail }: Props = $props();
  const name = $derived(visible(items[0]?.name ?? ''));
  const Icon = $derived(items[0]?.folder === undefined ? FileInput : FolderInput);
</script>

<p class="inline-s" data-testid="import-name">
  <Icon size={16} aria-hidden="true" />
  <span class="name truncate">{items.length > 1 ? t('nameAndMore', { name, count: items.length - 1 }) : name}</span>
  {#if app !== undefined}<span class="small-print" data-testid="import-app">{t('app', { app })}</span>{/if}
  {#if detail !== undefined}<span class="small-print">{detail}</span>{/if}
</p>

<style>
  p {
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
  }
</style>
