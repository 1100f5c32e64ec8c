<script lang="ts">
  /** A radio button styled as a card, with a label and an explanation. */
  import type { Snippet } from 'svelte';

  interface Props {
    /** The name of the radio group. */
    name: string;
    value: string;
    checked: boolean;
    disabled?: boolean;
    words: string;
    detail: string | undefined;
    testid: string;
    onChoose: () => void;
    icon?: Snippet;
  }
  let { name, value, checked, disabled = false, words, detail, testid, onChoose, icon }: Props = $props();
</script>

<label class={{ chosen: checked, disabled }}>
  <input type="radio" {name} {value} {checked} {disabled} data-testid={testid} onchange={onChoose} />
  {@render icon?.()}
  <span class="text">
    <span class="words">{words}</span>{#if detail !== undefined}<span class="fine-print">{detail}</span>{/if}
  </span>
</label>

<style>
  label {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    height: 100%;
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
    cursor: pointer;
  }
  .chosen {
    border-color: var(--accent);
    background: var(--surface-selected);
  }
  .disabled {
    color: var(--text-muted);
    cursor: default;
  }
  label :global(svg) {
    flex: none;
  }
  .text {
    min-width: 0;
  }
  .text > span {
    display: block;
    line-height: 1.35;
  }
  .words {
    font-weight: var(--weight-medium);
    overflow-wrap: anywhere;
  }
</style>
