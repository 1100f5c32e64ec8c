<script lang="ts">
  /** The text of a preview, with a mark for each open decision. */
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { t } from '../messages.ts';
  import { UNDECIDED } from '../model/outcome.ts';

  let { text }: { text: string } = $props();

  const CHARS_MAX = 100_000;
  const parts = $derived(visibleText(text.slice(0, CHARS_MAX)).split(UNDECIDED));
</script>

{#each parts as part, index (index)}
  {#if index > 0}
    <mark>
      {t('undecided')}
    </mark>
  {/if}{part}
{/each}{#if text.length > CHARS_MAX}…{/if}

<style>
  mark {
    padding: 0 2px;
    border-radius: 3px;
    background: var(--conflict-soft);
    color: var(--conflict);
  }
</style>
