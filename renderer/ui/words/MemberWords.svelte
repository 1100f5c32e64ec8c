<script lang="ts">
  /** The six-word fingerprint of a device's key, either inline or large enough to read aloud. */
  import { Fingerprint } from '@lucide/svelte';
  import { t } from '../messages.ts';

  interface Props {
    words: readonly string[];
    large?: boolean;
    testid?: string;
  }
  let { words, large = false, testid = 'member-words' }: Props = $props();
</script>

{#if large}
  <ol data-testid={testid}>
    {#each words as word, index (index)}<li>{word}</li>{/each}
  </ol>
{:else}
  <span class="line fine-print" data-testid={testid}>
    <Fingerprint size={14} aria-hidden="true" /><span class="visually-hidden">{`${t('sixWords')} `}</span>{words.join(
      ' ',
    )}
  </span>
{/if}

<style>
  ol {
    display: grid;
    grid-template-columns: repeat(var(--words-across, 3), minmax(0, 1fr));
    gap: var(--space-1) var(--space-3);
    padding: var(--space-3) var(--space-4);
    border-radius: var(--radius-m);
    background: var(--bg-sunken);
    font-family: var(--font-mono);
    font-size: var(--words-size, var(--size-m));
    counter-reset: word;
  }
  @media (max-width: 30rem) {
    ol {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
  }
  li {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
    counter-increment: word;
  }
  li::before {
    color: var(--text-faint);
    font-size: var(--size-xs);
    content: counter(word);
  }
  .line {
    display: inline-flex;
    gap: var(--space-2);
    align-items: center;
    font-family: var(--font-mono);
  }
  .line :global(svg) {
    flex: none;
    color: var(--text-faint);
  }
</style>
