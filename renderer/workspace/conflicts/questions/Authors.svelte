<script lang="ts">
  /** The authors of some versions or changes, each in their colour. The tooltip gives the device and the time. */
  import { writerShort, writerText } from '../../../client/writer.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { exactTime } from '../../../ui/format/time.ts';
  import { formatTimestamp } from '../../../client/timestamps.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import type { Question } from '../model/questions.ts';

  interface Props {
    /** The indexes of the versions. */
    columns: readonly number[];
    /** Names who made this question's changes in those versions. */
    question?: Question | undefined;
    showsTime?: boolean;
  }
  let { columns, question, showsTime = false }: Props = $props();
  const app = getApp();
  const merge = getMerge();
</script>

{#each merge.creditsOf(columns, question?.decisions) as { name: label, authors, at } (label)}
  <span class="credit">
    <span
      class="author"
      title={authors.map((author) => `${writerText(author)}, ${exactTime(author.at)}`).join('\n')}
      data-testid="merge-author"
    >
      {#each [...new Set(authors.map(writerShort))].slice(0, 2) as name (name)}<Avatar {name} size="small" />{/each}
      <span>{label}</span>
    </span>
    {#if showsTime && at !== undefined}
      <time class="fine-print" datetime={at}>
        {formatTimestamp(at, app.clock.nowMs)}
      </time>
    {/if}
  </span>
{/each}

<style>
  .credit {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--space-2);
  }
  .author {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    overflow-wrap: anywhere;
  }
</style>
