<script lang="ts">
  /** One passage of a text: its variants side by side, with the editable result below. */
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { getMerge } from './merge.svelte.ts';
  import DecisionTools from './DecisionTools.svelte';
  import PhraseChooser from './passages/PhraseChooser.svelte';
  import ResultEdit from './questions/ResultEdit.svelte';
  import StateMark from './StateMark.svelte';
  import ValueText from './ValueText.svelte';
  import VariantList from './VariantList.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
  }
  let { decision }: Props = $props();
  const merge = getMerge();

  const mark = $derived(merge.markOf(decision));
  const result = $derived(merge.cellOf(decision));
  /** An automatically merged passage hides its variants until it is expanded. */
  let unfolded = $state(false);
  const expanded = $derived(mark !== 'auto' || unfolded);
  const focused = $derived(merge.focused === decision.id);
</script>

<!-- svelte-ignore a11y_no_noninteractive_element_interactions (Enter does what its button does) -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex (the card is a stop for the arrow keys and for Tab) -->
<section
  class={['card outlined', mark, { focused }]}
  role="group"
  tabindex="0"
  aria-label={t('passage', { label: decision.label })}
  data-testid="merge-card"
  data-decision={decision.id}
  data-place={decision.id}
  onkeydown={(event) => {
    if (event.key === 'Enter' && event.target === event.currentTarget && !event.ctrlKey && !event.metaKey)
      unfolded = !unfolded;
  }}
  onfocusin={() => (merge.focused = decision.id)}
>
  <header class="inline">
    <h2>{decision.label}</h2>
    <StateMark {mark} />
    <DecisionTools {decision} />
    {#if mark === 'auto'}
      <button
        type="button"
        class="unfold link-button"
        aria-expanded={expanded}
        data-testid="card-versions"
        onclick={() => (unfolded = !unfolded)}
      >
        {unfolded ? t('hideVersions') : t('showVersions')}
      </button>
    {/if}
  </header>
  {#if expanded}
    <VariantList {decision} />
    <PhraseChooser {decision} />
  {/if}
  <div class="result" data-testid="merge-result-cell">
    <span class="caption fine-print">{t('result')}</span>
    {#if merge.phase === 'merging'}
      <ResultEdit {decision} large />
    {:else if result !== undefined}
      <span class="saved">
        <ValueText {decision} cell={result} absentWords={t('leftOut')} />
      </span>
    {/if}
  </div>
</section>

<style>
  .card {
    --chooser-inset: var(--space-4);
    display: grid;
    overflow: hidden;
  }
  /* A passage is never clipped, because its change may be in the last line. */
  .card :global(.merge-choice .shown) {
    min-width: 0;
    max-height: none;
  }
  .card > :global(.chooser) {
    border-top: 1px solid var(--line);
  }
  .open {
    border-color: color-mix(in oklab, var(--conflict) 55%, var(--line));
  }
  .focused {
    box-shadow: 0 0 0 2px color-mix(in oklab, var(--accent) 55%, transparent);
  }
  .card:focus-visible {
    box-shadow: 0 0 0 2px var(--accent);
  }
  header {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  h2 {
    font-size: var(--size-s);
  }
  .unfold {
    margin-left: auto;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .result {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  .result {
    display: grid;
    grid-template-columns: minmax(4rem, auto) minmax(0, 1fr);
    align-items: start;
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
    background: color-mix(in oklab, var(--accent-soft) 40%, var(--surface));
  }
  header + .result {
    border-top: 0;
  }
  .saved {
    padding: 0.375rem var(--space-2);
  }
  .caption {
    padding-top: 0.375rem;
    font-weight: var(--weight-strong);
  }
</style>
