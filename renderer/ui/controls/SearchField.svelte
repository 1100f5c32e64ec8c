<script lang="ts">
  /** A search input that fills its container. */
  import { Search } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import type { HTMLInputAttributes } from 'svelte/elements';

  interface Props extends Omit<HTMLInputAttributes, 'value'> {
    label: string;
    value: string;
    field?: HTMLInputElement | undefined;
    /** Content after the input, such as its keyboard shortcut. */
    children?: Snippet;
  }
  let { label, value = $bindable(), field = $bindable(), children, ...rest }: Props = $props();
</script>

<label class="inline-s">
  <Search size={15} aria-hidden="true" />
  <input {...rest} bind:this={field} bind:value type="text" aria-label={label} autocomplete="off" spellcheck="false" />
  {@render children?.()}
</label>

<style>
  label {
    height: var(--control-height);
    padding: 0 var(--space-2);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius-m);
    background: var(--surface);
    color: var(--text-muted);
  }
  label:focus-within {
    box-shadow: var(--focus-ring);
  }
  input {
    flex: 1;
    min-width: 0;
    border: 0;
    outline: none;
    background: none;
    box-shadow: none;
    color: var(--text);
  }
  input::placeholder {
    color: var(--text-faint);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    input {
      height: 100%;
    }
  }
</style>
