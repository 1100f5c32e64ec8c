<script lang="ts">
  /** The empty state of one section of a screen. `EmptyState` fills a whole pane. */
  import type { Component } from 'svelte';

  interface Props {
    icon: Component<{ size?: number }>;
    title: string;
    text: string;
  }
  let { icon: Icon, title, text }: Props = $props();
</script>

<div class="empty inline" data-testid="empty-state">
  <span aria-hidden="true"><Icon size={20} /></span>
  <div>
    <h3>{title}</h3>
    <p class="small-print">{text}</p>
  </div>
</div>

<style>
  .empty {
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius-l);
    background: var(--bg-sunken);
  }
  span {
    display: grid;
    flex: none;
    color: var(--accent);
  }
  h3 {
    font-size: var(--size-m);
    font-weight: var(--weight-medium);
  }
</style>
