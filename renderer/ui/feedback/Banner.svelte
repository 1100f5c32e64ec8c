<script lang="ts">
  import { Info, TriangleAlert, Unplug } from '@lucide/svelte';
  import type { Snippet } from 'svelte';

  interface Props {
    tone: 'neutral' | 'info' | 'warn' | 'danger' | 'conflict';
    icon?: Snippet;
    actions?: Snippet;
    testid?: string;
    children: Snippet;
  }
  let { tone, icon, actions, testid, children }: Props = $props();
</script>

<div class={['banner inline', tone]} role={tone === 'danger' ? 'alert' : 'status'} data-testid={testid}>
  <span class="icon" aria-hidden="true">
    {#if icon}
      {@render icon()}
    {:else if tone === 'info' || tone === 'neutral'}
      <Info />
    {:else if tone === 'danger'}
      <Unplug />
    {:else}
      <TriangleAlert />
    {/if}
  </span>
  <div class="text">{@render children()}</div>
  {#if actions}<div class="actions">{@render actions()}</div>{/if}
</div>

<style>
  .banner {
    --ink: var(--info);
    --ground: var(--info-soft);
    padding: var(--space-2) var(--space-4);
    background: var(--ground);
    color: var(--text);
    font-size: var(--size-s);
  }
  .neutral {
    --ink: var(--text-muted);
    --ground: var(--bg-sunken);
  }
  .warn {
    --ink: var(--warn);
    --ground: var(--warn-soft);
  }
  .danger {
    --ink: var(--danger);
    --ground: var(--danger-soft);
  }
  .conflict {
    --ink: var(--conflict);
    --ground: var(--conflict-soft);
  }
  .icon {
    display: grid;
    color: var(--ink);
  }
  .icon :global(svg) {
    width: 1rem;
    height: 1rem;
  }
  .text {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .actions {
    display: flex;
    flex: none;
    gap: var(--space-2);
  }
</style>
