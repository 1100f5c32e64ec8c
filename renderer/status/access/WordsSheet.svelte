<script lang="ts">
  /** Shows recovery words, and provides the sheet that is printed instead of the page. */
  import { Portal } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import { exactTime } from '../../ui/time.ts';
  import { t } from './messages.ts';

  const { words }: { words: readonly string[] } = $props();
  const app = getApp();
  const createdAt = new Date().toISOString();
</script>

{#snippet list()}
  <ol lang="en" translate="no">
    {#each words as word, index (index)}<li>{word}</li>{/each}
  </ol>
{/snippet}

<div data-testid="recovery-words">{@render list()}</div>
<Portal>
  <article data-print-sheet="words">
    <header>{exactTime(createdAt)}</header>
    <h1>{t('sheetTitle', { team: app.status?.team?.name ?? '' })}</h1>
    <p>{t('wordsKeep')}</p>
    {@render list()}
    <h2>{t('sheetLost')}</h2>
    <p>{t('sheetSteps')}</p>
    <p>{t('sheetLimits')}</p>
  </article>
</Portal>

<style>
  ol {
    padding: var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    columns: 12ch 3;
    column-gap: 1ch;
    font-family: var(--font-mono);
    line-height: 2;
    list-style: decimal;
  }
  li {
    margin-left: 4ch;
  }
  div li::marker {
    color: var(--text-muted);
  }
  article ol {
    font-size: 15pt;
  }
  /* A note that is open behind the dialog adds a sheet of its own. */
  :global(body:has(> [data-print-sheet='words']) > [data-print-sheet='']) {
    display: none !important;
  }
</style>
