<script lang="ts">
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    /** An explanation of one or two sentences. */
    text?: string;
    icon: Snippet;
    action?: Snippet;
  }
  let { title, text, icon, action }: Props = $props();
</script>

<div class="empty" data-testid="empty-state">
  <span class="icon" aria-hidden="true">{@render icon()}</span>
  <h2>{title}</h2>
  {#if text !== undefined}<p>{text}</p>{/if}
  {#if action}<div class="action">{@render action()}</div>{/if}
</div>

<style>
  .empty {
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: var(--space-2);
    min-height: 60%;
    padding: var(--space-7) var(--space-5);
    text-align: center;
  }
  .icon {
    display: grid;
    place-items: center;
    width: 3rem;
    height: 3rem;
    margin-bottom: var(--space-2);
    border-radius: var(--radius-l);
    background: var(--accent-soft);
    color: var(--accent);
  }
  .icon :global(svg) {
    width: 1.5rem;
    height: 1.5rem;
  }
  h2 {
    font-size: var(--size-l);
  }
  p {
    max-width: 26rem;
    color: var(--text-muted);
    text-wrap: balance;
  }
  .action {
    margin-top: var(--space-3);
  }
</style>
