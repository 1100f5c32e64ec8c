<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import Spinner from '../feedback/Spinner.svelte';

  interface Props extends HTMLButtonAttributes {
    variant?: 'primary' | 'secondary' | 'ghost' | 'danger';
    busy?: boolean;
    children: Snippet;
  }
  let { variant = 'secondary', busy = false, type = 'button', disabled, children, ...rest }: Props = $props();
</script>

<button {...rest} {type} class={['button', variant]} disabled={disabled === true || busy} aria-busy={busy}>
  {#if busy}<Spinner />{/if}
  {@render children()}
</button>

<style>
  .button {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: var(--space-2);
    min-height: var(--control-height);
    padding: 0 var(--space-3);
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    font-weight: var(--weight-medium);
    white-space: nowrap;
    cursor: pointer;
    transition: background-color var(--fast);
  }
  .button :global(svg) {
    flex: none;
    width: 1rem;
    height: 1rem;
  }
  .button:disabled,
  .danger[aria-disabled='true'] {
    opacity: 0.55;
    cursor: default;
  }
  .primary {
    background: var(--accent);
    color: var(--on-accent);
  }
  .primary:hover:not(:disabled) {
    background: var(--accent-hover);
  }
  .secondary {
    background: var(--surface);
    border-color: var(--line);
    box-shadow: var(--shadow-s);
    color: var(--text);
  }
  .ghost {
    background: none;
    color: var(--text-muted);
  }
  .secondary:hover:not(:disabled),
  .ghost:hover:not(:disabled) {
    background: var(--surface-hover);
    color: var(--text);
  }
  .danger {
    background: var(--danger);
    color: var(--on-danger);
  }
  .danger:hover:not(:disabled) {
    background: var(--danger-hover);
  }
</style>
