<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLButtonAttributes } from 'svelte/elements';

  interface Props extends HTMLButtonAttributes {
    /** The tooltip and the accessible name. */
    label: string;
    children: Snippet;
  }
  let { label, type = 'button', children, ...rest }: Props = $props();
</script>

<button {...rest} {type} aria-label={label} title={rest.title ?? label}>
  {@render children()}
</button>

<style>
  button {
    display: inline-grid;
    place-items: center;
    flex: none;
    width: var(--control-height);
    height: var(--control-height);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    cursor: pointer;
    transition: background-color var(--fast);
  }
  button:hover:not(:disabled),
  button[aria-expanded='true'],
  button[aria-pressed='true'] {
    background: var(--surface-hover);
    color: var(--text);
  }
  button:disabled {
    opacity: 0.5;
    cursor: default;
  }
  button :global(svg) {
    width: 1rem;
    height: 1rem;
  }
</style>
