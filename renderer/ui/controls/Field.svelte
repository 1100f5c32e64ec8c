<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLInputAttributes } from 'svelte/elements';

  interface Props extends Omit<HTMLInputAttributes, 'value' | 'id'> {
    label: string;
    value: string;
    hint?: string | undefined;
    error?: string | null;
    /** A button beside the input. */
    action?: Snippet | undefined;
  }
  let { label, value = $bindable(), hint, error = null, action, ...rest }: Props = $props();

  const id = $props.id();
  const below = $derived(error ?? hint);
</script>

<div class={['field', { beside: action !== undefined }]}>
  <label class="form-label" for={id}>{label}</label>
  <input
    class="text-box"
    {...rest}
    {id}
    bind:value
    autocomplete="off"
    spellcheck="false"
    aria-invalid={error !== null}
    aria-describedby={below === undefined ? undefined : `${id}-below`}
  />
  {@render action?.()}
  {#if below !== undefined}
    <p id={`${id}-below`} class={{ error: error !== null }} role={error === null ? undefined : 'alert'}>{below}</p>
  {/if}
</div>

<style>
  .field {
    display: grid;
    gap: var(--space-1);
    text-align: left;
  }
  .beside {
    grid-template-columns: minmax(0, 1fr) auto;
  }
  label,
  p {
    grid-column: 1 / -1;
  }
  input {
    width: 100%;
    height: max(2.25rem, var(--control-height));
    padding: 0 var(--space-3);
    color: var(--text);
  }
  input::placeholder {
    color: var(--text-faint);
  }
  input[aria-invalid='true'] {
    border-color: var(--danger);
  }
  p {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
