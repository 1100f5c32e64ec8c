<script lang="ts">
  /** This computer's unlock words. The frame and the picture distinguish the sheet from the team's recovery sheet. */
  import { Laptop } from '@lucide/svelte';
  import WordsSheet from '../../../ui/words/WordsSheet.svelte';
  import { t } from './messages.ts';

  const { words, name, team }: { words: readonly string[]; name: string; team: string } = $props();
</script>

<WordsSheet {words} testid="unlock-words">
  {#snippet sheet(list)}
    <div class="frame stack">
      <Laptop size={64} aria-hidden="true" />
      <h1>{t('sheetTitle', { name })}</h1>
      <p><strong>{t('wordsScope', { name, team })}</strong></p>
      {@render list()}
      <p>{t('wordsKeep')}</p>
    </div>
    <h2>{t('sheetLocked')}</h2>
    <p>{t('sheetSteps')}</p>
    <p>{t('sheetLimits')}</p>
  {/snippet}
</WordsSheet>
<p class="small-print">{t('wordsScope', { name, team })} {t('wordsKeep')}</p>

<style>
  .frame {
    padding: var(--space-5);
    border: 4pt double;
  }
</style>
