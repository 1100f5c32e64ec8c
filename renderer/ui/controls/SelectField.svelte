<script lang="ts" generics="Value">
  /** A labelled select that matches a `Field`. */
  import type { HTMLSelectAttributes } from 'svelte/elements';

  interface Props extends Omit<HTMLSelectAttributes, 'value'> {
    label: string;
    value: Value;
  }
  let { label, value = $bindable(), children, ...rest }: Props = $props();
</script>

<label class="form-label">
  {label}
  <select {...rest} bind:value>
    {@render children?.()}
  </select>
</label>

<style>
  label {
    display: grid;
    gap: var(--space-1);
    min-width: 0;
  }
  select {
    width: 100%;
    min-width: 0;
    height: max(2.25rem, var(--control-height));
    font-size: var(--size-m);
    font-weight: 400;
  }
</style>
