<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';

  interface Props extends HTMLLiAttributes {
    href: string;
    label: string;
    current: boolean;
    icon: Snippet;
    /** "3" or "200+". Empty hides the count. */
    count?: string;
    /** The unit that screen readers announce after the count. */
    countUnit?: string;
    /** Uses a weaker highlight, for a link whose parent is highlighted too. */
    quiet?: boolean;
    testid?: string;
  }
  let { href, label, current, icon, count = '', countUnit = '', quiet = false, testid, ...rest }: Props = $props();
</script>

<li {...rest}>
  <a {href} class={{ quiet }} aria-current={current ? 'page' : undefined} title={label} data-testid={testid}>
    <span class="icon" aria-hidden="true">{@render icon()}</span>
    <span class="label truncate">{label}</span>
    {#if count !== ''}
      <span class="count" data-testid={testid === undefined ? undefined : `${testid}-count`}>
        {count}<span class="visually-hidden"> {countUnit}</span>
      </span>
    {/if}
  </a>
</li>

<style>
  a {
    position: relative;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    height: 2rem;
    padding: 0 var(--space-2);
    border-radius: var(--radius-m);
    color: var(--text-muted);
    font-weight: var(--weight-medium);
    text-decoration: none;
    transition: background-color var(--fast);
  }
  a:hover {
    background: var(--surface-hover);
    color: var(--text);
  }
  a[aria-current='page'] {
    background: var(--surface-selected);
    color: var(--text);
  }
  a.quiet[aria-current='page'] {
    background: var(--surface-hover);
  }
  .icon {
    display: grid;
    flex: none;
  }
  .icon :global(svg) {
    width: 1rem;
    height: 1rem;
  }
  .label {
    flex: 1;
  }
  .count {
    min-width: 1.25rem;
    padding: 0 0.375rem;
    border-radius: var(--radius-round);
    background: var(--conflict-soft);
    color: var(--conflict);
    font-size: var(--size-xs);
    font-weight: var(--weight-strong);
    font-variant-numeric: tabular-nums;
    line-height: 1.25rem;
    text-align: center;
  }
  @media (max-width: 52rem) {
    a {
      justify-content: center;
    }
    .label {
      display: none;
    }
    .count {
      position: absolute;
      top: -0.25rem;
      right: -0.25rem;
    }
  }
  @media (max-width: 40rem) and (min-height: 30rem) {
    a {
      height: 2.75rem;
    }
    .count {
      top: 0;
      right: 0.25rem;
    }
  }
</style>
