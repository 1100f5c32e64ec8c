<script lang="ts">
  /** One answer to a question: a radio button in a card, with the authors of its value. */
  import type { Snippet } from 'svelte';
  import Kbd from '../../../ui/keyboard/Kbd.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import Authors from './Authors.svelte';

  interface Props {
    /** The id of the question. */
    name: string;
    checked: boolean;
    onChoose: () => void;
    /** The key that chooses this option while its question has the focus. */
    shortcut?: string | number | undefined;
    /** Indexes of the versions that have this value. */
    columns?: readonly number[];
    /** The card's title, such as "Keep both". */
    caption?: string | undefined;
    /** Draws one quiet line instead of a card. */
    isPlain?: boolean;
    testid?: string;
    children: Snippet;
    /** Controls that do not choose the option, such as Download. */
    actions?: Snippet;
  }
  let {
    name,
    checked,
    onChoose,
    shortcut,
    columns = [],
    caption,
    isPlain = false,
    testid = 'merge-take',
    children,
    actions,
  }: Props = $props();
  const merge = getMerge();
  const disabled = $derived(merge.phase !== 'merging');
</script>

<div class={['option', isPlain ? 'plain' : 'card', { checked, disabled }]}>
  <label data-testid={testid} data-number={shortcut}>
    <input class="merge-radio" type="radio" {name} {checked} {disabled} data-shortcut={shortcut} onclick={onChoose} />
    <span class="content">
      <span class="shown">{@render children()}</span>
      {#if caption !== undefined}<strong>{caption}</strong>{/if}
      {#if columns.length > 0}
        <span class="by small-print"><Authors {columns} question={merge.questionOf(name)} showsTime /></span>
      {/if}
    </span>
    {#if shortcut !== undefined}
      <span class="shortcut" aria-hidden="true"><Kbd keys={[String(shortcut)]} /></span>
    {/if}
  </label>
  {#if actions}<div class="actions button-row">{@render actions()}</div>{/if}
</div>

<style>
  .option {
    display: flex;
    flex-direction: column;
    min-width: 0;
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    transition:
      border-color var(--fast),
      background-color var(--fast);
  }
  .card {
    border-color: color-mix(in oklab, var(--line-strong) 30%, var(--line));
    background: var(--surface);
  }
  .option:hover:not(.checked, .disabled) {
    border-color: var(--line-strong);
  }
  .checked {
    border-color: var(--accent);
    background: color-mix(in oklab, var(--accent-soft) 55%, var(--surface));
  }
  /* A stronger tint would hide the green marks. */
  .card.checked {
    background: color-mix(in oklab, var(--accent-soft) 20%, var(--surface));
    box-shadow: inset 0 0 0 1px var(--accent);
  }
  label {
    position: relative;
    display: flex;
    flex: 1;
    align-items: flex-start;
    gap: 0.625rem;
    padding: var(--space-3);
    cursor: pointer;
  }
  .disabled label {
    --shortcut-visibility: hidden;
    cursor: default;
  }
  .content {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    min-width: 0;
  }
  .by {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
  }
  strong {
    order: -1;
    font-weight: var(--weight-medium);
  }
  .shortcut {
    display: flex;
    visibility: var(--shortcut-visibility);
  }
  /* Below the radio button, the key takes no room from the value. */
  .card .shortcut {
    position: absolute;
    top: 2.5625rem;
    left: 0.625rem;
  }
  .actions {
    padding: 0 var(--space-3) var(--space-3) 2.375rem;
  }
  .plain {
    justify-self: start;
    max-width: 100%;
  }
  .plain label {
    gap: 0.375rem;
    padding: 0.125rem var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .plain .content {
    align-self: baseline;
  }
  .plain input {
    width: 0.875rem;
    height: 0.875rem;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .plain label {
      min-height: 2.5rem;
      padding-block: 0.625rem;
    }
    .shortcut {
      display: none;
    }
  }
</style>
