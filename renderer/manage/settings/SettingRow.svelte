<script lang="ts">
  /** A setting's label, and for an advanced one its name in the command line and the HTTP API. */
  import type { Snippet } from 'svelte';

  interface Ids {
    readonly id: string;
    readonly 'aria-invalid': boolean;
    readonly 'aria-describedby': string | undefined;
  }
  interface Props {
    label: string;
    short?: string;
    error?: string | undefined;
    control: Snippet<[Ids]>;
  }
  let { label, short, error, control }: Props = $props();

  const id = $props.id();
  const ids = $derived({
    id,
    'aria-invalid': error !== undefined,
    'aria-describedby': error === undefined ? undefined : `${id}-error`,
  });
</script>

<div class="row">
  <label for={id}>
    {label}
    {#if short !== undefined}<code class="fine-print">{short}</code>{/if}
  </label>
  <div>
    {@render control(ids)}
    {#if error !== undefined}<p id="{id}-error" role="alert">{error}</p>{/if}
  </div>
</div>

<style>
  .row {
    display: grid;
    grid-template-columns: minmax(9rem, 1fr) minmax(11rem, 1.2fr);
    gap: var(--space-3);
    align-items: center;
    min-height: 2.75rem;
  }
  @media (max-width: 30rem) {
    .row {
      grid-template-columns: minmax(0, 1fr);
      gap: var(--space-1);
      padding-bottom: var(--space-2);
    }
  }
  label {
    font-weight: var(--weight-medium);
  }
  code {
    font-family: var(--font-mono);
    font-weight: 400;
  }
  p {
    padding-top: var(--space-1);
    color: var(--danger);
    font-size: var(--size-xs);
  }
</style>
