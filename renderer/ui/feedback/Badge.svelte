<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLAttributes } from 'svelte/elements';

  interface Props extends HTMLAttributes<HTMLSpanElement> {
    tone?: 'neutral' | 'ok' | 'warn' | 'danger' | 'conflict' | 'info';
    children: Snippet;
  }
  let { tone = 'neutral', children, ...rest }: Props = $props();
</script>

<span {...rest} class={['badge', tone]}>{@render children()}</span>

<style>
  .badge {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    padding: 0.125rem var(--space-2);
    border-radius: var(--radius-round);
    background: var(--surface-hover);
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
    font-variant-numeric: tabular-nums;
    line-height: 1.35;
    white-space: nowrap;
  }
  .badge :global(svg) {
    flex: none;
    width: 0.8125rem;
    height: 0.8125rem;
  }
  .ok {
    background: var(--ok-soft);
    color: var(--ok);
  }
  .warn {
    background: var(--warn-soft);
    color: var(--warn);
  }
  .danger {
    background: var(--danger-soft);
    color: var(--danger);
  }
  .conflict {
    background: var(--conflict-soft);
    color: var(--conflict);
  }
  .info {
    background: var(--info-soft);
    color: var(--info);
  }
</style>
