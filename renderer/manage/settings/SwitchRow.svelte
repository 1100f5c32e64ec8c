<script lang="ts">
  /** A switch with its label, hint and error. */
  import type { HTMLInputAttributes } from 'svelte/elements';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';

  interface Props extends HTMLInputAttributes {
    label: string;
    hint: string;
    error: string | null;
  }
  const { label, hint, error, checked, ...input }: Props = $props();
  const id = $props.id();
</script>

<div class="switch">
  <label class="inline">
    <input type="checkbox" role="switch" aria-describedby={id} {checked} {...input} />
    <span>{label}</span>
  </label>
  <p class="hint fine-print" {id}>{hint}</p>
  <ErrorText {error} small />
</div>

<style>
  .switch {
    display: grid;
    gap: var(--space-1);
  }
  label {
    font-weight: var(--weight-medium);
  }
  input {
    flex: none;
    width: 1rem;
    height: 1rem;
  }
  .hint {
    padding-left: calc(1rem + var(--space-3));
  }
</style>
