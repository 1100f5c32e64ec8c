<script lang="ts">
  /** An open decision in one line, as in `Room: Hall or Lab`. */
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { t } from './messages.ts';
  import { variantsOf } from '../model/variants.ts';
  import type { NamedDecision } from '../model/merge-model.ts';
  import { phraseOf, plainTextOf } from '../passages/excerpt.ts';
  import ValueText from '../ValueText.svelte';

  let { decision }: { decision: NamedDecision } = $props();

  /** Values are shortened, so that a long one cannot hide the others. */
  const CHARS_MAX = 60;
  const SOURCE_CHARS_MAX = 2_000;
  const variants = $derived(variantsOf(decision).filter(({ unchanged }) => !unchanged));

  function quoted(passage: string): string {
    const words =
      decision.enclosure === undefined ? passage : plainTextOf(phraseOf(passage.slice(0, SOURCE_CHARS_MAX), true));
    const line = words.trim().replace(/\s+/g, ' ');
    if (line === '') return t('empty');
    return t('quoted', { text: visibleText(line.length > CHARS_MAX ? `${line.slice(0, CHARS_MAX)}…` : line) });
  }
</script>

<span>
  {#if decision.kind === 'existence'}
    {t('askExistence')}
  {:else if decision.kind === 'whole'}
    {t('askFile')}
  {:else}
    {decision.label}:
    {#each variants as { cell }, at (at)}
      {at > 0 ? ` ${t('or')} ` : ''}{#if decision.kind === 'text' && cell.is === 'value'}
        {quoted(String(cell.value))}
      {:else}
        <ValueText {decision} {cell} absentWords={t('leftOut')} charsMax={CHARS_MAX} />
      {/if}
    {/each}
  {/if}
</span>

<style>
  span :global(span.value) {
    white-space: normal;
  }
</style>
