<script lang="ts">
  /** One question of a merge: a heading, and a radio group of `OptionCard`s. */
  import type { Snippet } from 'svelte';
  import { getMerge } from '../merge.svelte.ts';

  interface Props {
    /** The id of the question, which also names its radio buttons. */
    id: string;
    label: string;
    /** Hides the heading from sighted users, where the surrounding text locates the question. */
    isLabelHidden?: boolean;
    /** Explains a question whose reason is not obvious. */
    hint?: string | undefined;
    /** The cards stand side by side in small or large columns, or below each other. */
    layout?: 'small' | 'large' | 'stack';
    testid?: string;
    children: Snippet;
    /** Plain options beside the heading, such as the original. */
    aside?: Snippet;
    /** Content below the radio group. */
    below?: Snippet;
  }
  let {
    id,
    label,
    isLabelHidden,
    hint,
    layout = 'small',
    testid = 'merge-row',
    children,
    aside,
    below,
  }: Props = $props();
  const merge = getMerge();
  const uid = $props.id();
  const question = $derived(merge.questionOf(id));
</script>

<div
  class={['question', { current: merge.focused === id }]}
  data-testid={testid}
  data-label={label}
  data-state={question && merge.stateOf(question)}
  data-place={id}
  onfocusin={() => (merge.focused = id)}
>
  <div
    role="radiogroup"
    tabindex="-1"
    aria-labelledby="{uid}-label"
    aria-describedby={hint === undefined ? undefined : `${uid}-hint`}
    data-decision={id}
  >
    <div class="heading">
      <h2 id="{uid}-label" class={{ 'visually-hidden': isLabelHidden }}>{label}</h2>
      {@render aside?.()}
    </div>
    {#if hint !== undefined}<p id="{uid}-hint" class="small-print">{hint}</p>{/if}
    <div class={['options', layout]}>{@render children()}</div>
  </div>
  {@render below?.()}
</div>

<style>
  .question {
    --shortcut-visibility: hidden;
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    scroll-margin-block: var(--space-3);
  }
  .current {
    --shortcut-visibility: visible;
  }
  /* A bar in the margin shows the focus, because a green ring would look like an answer. */
  [role='radiogroup']:focus-visible {
    box-shadow: none;
  }
  [role='radiogroup']:focus-visible::before {
    content: '';
    position: absolute;
    inset: 0 auto 0 -0.6875rem;
    border-left: 3px solid var(--line-strong);
    border-radius: var(--radius-round);
  }
  .heading {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-2);
  }
  h2 {
    font-size: var(--size-m);
    overflow-wrap: anywhere;
  }
  .options {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-2);
    margin-top: var(--space-2);
  }
  @container merge (min-width: 30rem) {
    /* The cards of each line share its whole width. */
    .small {
      display: flex;
      flex-wrap: wrap;
    }
    .small > :global(*) {
      flex: 1 1 14rem;
    }
    .large {
      grid-template-columns: repeat(auto-fit, minmax(20rem, 1fr));
    }
  }
</style>
