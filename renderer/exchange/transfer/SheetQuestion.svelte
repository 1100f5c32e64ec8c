<script lang="ts" generics="Value">
  /** A question of the import preview, with its answers as radio buttons. */
  import type { Snippet } from 'svelte';

  interface Props {
    text: string;
    options: readonly (readonly [value: Value, label: string])[];
    chosen: Value | undefined;
    onChoose: (value: Value) => void;
    children?: Snippet;
  }
  let { text, options, chosen, onChoose, children }: Props = $props();
  const id = $props.id();
</script>

<div class="question stack-s" data-testid="sheet-question">
  <p {id}>{text}</p>
  <div class="options" role="radiogroup" aria-labelledby={id}>
    {#each options as [value, label] (value)}
      <label class="inline-s">
        <input type="radio" name={id} checked={value === chosen} onchange={() => onChoose(value)} />
        {label}
      </label>
    {/each}
  </div>
  {@render children?.()}
</div>

<style>
  .question {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--info-soft);
    font-size: var(--size-s);
  }
  .options {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
  }
  label {
    min-height: 1.5rem;
    font-weight: var(--weight-medium);
  }
</style>
