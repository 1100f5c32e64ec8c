<script lang="ts">
  /** Offers a new recovery key, and shows it once. Only this component's state holds it. */
  import { untrack } from 'svelte';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import WordsSheet from '../../ui/words/WordsSheet.svelte';
  import { t } from './messages.ts';

  interface Props {
    replaces?: boolean;
    onClose: (isCreated: boolean) => void;
  }
  const { replaces = false, onClose }: Props = $props();

  const app = getApp();
  const hadWords = untrack(() => replaces);
  let words = $state.raw<readonly string[] | null>(null);
  let isWarned = $state(false);
  const create = action(async () => (words = (await app.client.createRecovery({})).words.split(' ')));

  /** A stray click or Escape would leave the team with words that nobody has. */
  function dismiss(): void {
    if (create.isBusy) return;
    if (words === null || isWarned) onClose(words !== null);
    else isWarned = true;
  }
</script>

<Dialog
  open
  title={t('words')}
  description={t(words === null ? 'wordsOffer' : 'wordsOnce')}
  step={words === null ? 'offer' : 'words'}
  testid="new-words-dialog"
  onClose={dismiss}
>
  {#if words !== null}
    <WordsSheet {words} testid="recovery-words">
      {#snippet sheet(list)}
        <h1>{t('sheetTitle', { team: app.teamTitle })}</h1>
        <p>{t('wordsKeep')}</p>
        {@render list()}
        <h2>{t('sheetLost')}</h2>
        <p>{t('sheetSteps')}</p>
        <p>{t('sheetLimits')}</p>
      {/snippet}
    </WordsSheet>
    <p class="small-print">{t('wordsKeep')}</p>
  {:else if hadWords}
    <p>{t('wordsReplace')}</p>
  {/if}
  <ErrorText error={isWarned ? t('wordsUnsaved') : create.error} />
  {#snippet footer()}
    {#if words === null}
      <Button onclick={dismiss}>{t('notNow')}</Button>
      <Button variant="primary" busy={create.isBusy} data-testid="confirm-words" onclick={() => void create.run()}>
        {t('create')}
      </Button>
    {:else}
      <Button data-testid="words-done" onclick={() => onClose(true)}>{t('wordsDone')}</Button>
      <Button variant="primary" data-testid="print-words" onclick={() => window.print()}>{t('print')}</Button>
    {/if}
  {/snippet}
</Dialog>
