<script lang="ts">
  /** Shows the progress of a request to join a nearby team, and the verification words. */
  import type { AskedNeighbour } from '../../../main/contract/index.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import MemberWords from '../../ui/words/MemberWords.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import type { Neighbours } from './neighbours.svelte.ts';
  import type { Welcome } from './welcome.svelte.ts';
  import { translated } from '../../../main/shared/phrases.ts';
  import Message from '../../ui/Message.svelte';
  import WordsMatchButton from './WordsMatchButton.svelte';
  import { t } from './messages.ts';

  interface Props {
    neighbours: Neighbours;
    asked: AskedNeighbour;
    welcome: Welcome;
  }
  let { neighbours, asked, welcome }: Props = $props();
  const person = $derived(asked.person ?? t('yourTeammate'));
</script>

{#snippet name(text: string)}<bdi>{text}</bdi>{/snippet}

<section class="stack-l" aria-label={t('askingToJoin')} data-testid="asked-neighbour" data-state={asked.state}>
  <div class="text" role="status">
    {#if asked.state === 'reaching'}
      <p><Spinner /> <Message parts={t.rich('askingHost', { person })} {name} /></p>
    {:else if asked.toConfirm}
      <p class="lead"><Message parts={t.rich('compareWithHost', { person })} {name} /></p>
    {:else if asked.state === 'comparing'}
      <p class="lead"><Spinner /> <Message parts={t.rich('waitingForHost', { person })} {name} /></p>
    {:else if asked.state === 'joining'}
      <p><Spinner /> <Message parts={t.rich('admitted', { person })} {name} /></p>
    {:else}
      <ErrorText error={translated(asked.phrase ?? asked.message ?? '')} />
    {/if}
  </div>
  {#if asked.words.length > 0 && asked.state !== 'failed'}
    <div class="words"><MemberWords words={asked.words} large testid="asked-words" /></div>
  {/if}
  {#if asked.toConfirm}
    <p class="hint">
      {t('compareHint')}
    </p>
  {/if}
  <div class="actions">
    {#if asked.state === 'failed'}
      <Button data-testid="asked-back" onclick={() => void neighbours.stop()}>{t('back')}</Button>
      <Button variant="primary" data-testid="ask-again" onclick={() => void neighbours.ask(asked, welcome.who)}>
        {t('askAgain')}
      </Button>
    {:else if asked.toConfirm}
      <Button data-testid="stop-asking" onclick={() => void neighbours.stop()}>{t('no')}</Button>
      <WordsMatchButton words={asked.words} data-testid="same-words" onclick={() => void neighbours.confirm()}>
        {t('sameWordsJoin')}
      </WordsMatchButton>
    {:else if asked.state !== 'joining'}
      <Button data-testid="stop-asking" onclick={() => void neighbours.stop()}>{t('stop')}</Button>
    {/if}
  </div>
</section>

<style>
  section {
    text-align: center;
  }
  .lead {
    font-size: var(--size-l);
  }
  .words {
    /* Both devices use the same layout. The size leaves room for the longest word on a phone. */
    --words-across: 2;
    --words-size: clamp(1.25rem, 6vw, var(--size-2xl));
  }
  .hint {
    color: var(--text-muted);
    text-wrap: pretty;
  }
  .actions {
    display: flex;
    gap: var(--space-2);
    justify-content: center;
  }
</style>
