<script lang="ts">
  /** A passage that is the same in all versions. A long passage collapses to its first and last lines. */
  import { splitLinesWithEndings } from '../../../main/shared/merge/text-diff.ts';
  import { normalized, type Enclosure } from './passages/note-structure.ts';
  import NoteText from './passages/NoteText.svelte';
  import { t } from './messages.ts';

  interface Props {
    text: string;
    /** Returns `undefined` for plain text. */
    enclosureAt: (offset: number) => Enclosure | undefined;
  }
  let { text, enclosureAt }: Props = $props();

  const LINES_MAX = 9;
  const lines = $derived(splitLinesWithEndings(normalized(text)));
  const folds = $derived(lines.length > LINES_MAX);
  let unfolded = $state(false);
</script>

{#snippet excerpt(from: number, to?: number)}
  {const enclosure = $derived(enclosureAt(lines.slice(0, from).join('').length))}
  <NoteText text={lines.slice(from, to).join('')} isMarkdown={enclosure !== undefined} {enclosure} />
{/snippet}

<div class="settled">
  {#if folds && !unfolded}
    {@render excerpt(0, 3)}
    <button class="link-button" type="button" onclick={() => (unfolded = true)}>
      {t('sharedLines', { count: lines.length - 6 })}
    </button>
    {@render excerpt(-3)}
  {:else}
    {@render excerpt(0)}
  {/if}
</div>

<style>
  .settled {
    padding: 0 var(--space-4);
    color: var(--text-muted);
  }
  button {
    padding: var(--space-1) 0;
  }
</style>
