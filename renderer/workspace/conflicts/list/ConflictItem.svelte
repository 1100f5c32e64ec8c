<script lang="ts">
  /** A conflict in one line: its title, its questions, its authors and its age. */
  import type { ConflictRow } from '../../../../main/contract/index.ts';
  import { writersShort, writersText } from '../../../client/writer-lists.ts';
  import { writerShort } from '../../../client/writer.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import RelativeTime from '../../../context/RelativeTime.svelte';
  import { hrefOf } from '../../../context/router.svelte.ts';
  import { compareNames } from '../../../ui/format/name-order.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { getMergePresence } from '../merge-presence.svelte.ts';
  import { isAutoMergeable } from './conflict-summary.ts';
  import { t } from './messages.ts';
  import OpenQuestion from './OpenQuestion.svelte';
  import { getConflictQueue } from './queue.svelte.ts';
  import type { ConflictSummaries } from './summaries.svelte.ts';

  interface Props {
    row: ConflictRow;
    summaries: ConflictSummaries;
    tabindex: number;
    onclick: (event: MouseEvent) => void;
  }
  let { row, summaries, tabindex, onclick }: Props = $props();
  const app = getApp();
  const queue = getConflictQueue();
  const presence = getMergePresence();

  /** More than these never fit into the line. */
  const QUESTIONS_MAX = 6;
  const AVATARS_MAX = 3;
  const summary = $derived(summaries.get(row));
  const known = $derived(typeof summary === 'object' ? summary : undefined);
  const authors = $derived(known?.authors ?? [app.writerOf(row.writtenBy)]);
  const people = $derived([...new Set(authors.map(writerShort))].toSorted(compareNames));
  const avatars = $derived(people.length > AVATARS_MAX ? people.slice(0, AVATARS_MAX - 1) : people);
  const merging = $derived(presence.membersMerging(row).map((member) => app.writerOf(member)));

  $effect(() => summaries.watch([row]));
</script>

<a
  class="inset-focus"
  href={hrefOf({ screen: 'merge', bucket: row.bucket, key: row.key })}
  {tabindex}
  data-testid="conflict-row"
  {onclick}
>
  <span class="name truncate" title={queue.titleOf(row)} data-testid="conflict-title">{queue.titleOf(row)}</span>
  <span class="summary inline-s small-print">
    {#if known === undefined}
      {t(summary === undefined ? 'checking' : 'unavailable')}
    {:else if isAutoMergeable(known)}
      <span class="ready truncate" data-testid="conflict-safe">{t('autoMergeable')}</span>
    {:else if known.questions.length === 0}
      {t('justMerged')}
    {:else}
      <span class="truncate" data-testid="conflict-asked">
        {#each known.questions.slice(0, QUESTIONS_MAX) as question, at (question.id)}
          {at > 0 ? ' · ' : ''}<OpenQuestion model={known.model} {question} />
        {/each}
      </span>
      {#if known.questions.length > 1}
        <span class="count fine-print">{t('questionCount', { count: known.questions.length })}</span>
      {/if}
    {/if}
    {#if merging.length > 0}
      <span class="merging truncate" data-testid="conflict-merging">
        {t('beingMergedBy', { names: writersShort(merging, 2) })}
      </span>
    {/if}
  </span>
  <span class="people fine-print" title={writersText(authors)}>
    {#each avatars as name (name)}<Avatar {name} size="small" />{/each}
    {#if people.length > avatars.length}<span aria-hidden="true">+{people.length - avatars.length}</span>{/if}
    <span class="visually-hidden">{writersShort(authors)}</span>
  </span>
  <span class="age fine-print truncate"><RelativeTime at={row.writtenAt} /></span>
</a>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 5fr) 4rem 5rem;
    align-items: center;
    gap: 0 var(--space-3);
    color: inherit;
    text-decoration: none;
  }
  .name {
    font-weight: var(--weight-medium);
  }
  .ready {
    color: var(--ok);
  }
  .count {
    flex: none;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-round);
  }
  .merging {
    flex: none;
    max-width: 60%;
    color: var(--info);
  }
  .people {
    display: flex;
    align-items: center;
    justify-content: end;
    gap: 2px;
  }
  .age {
    text-align: right;
  }
  @container (width < 34rem) {
    a {
      grid-template-columns: minmax(0, 1fr) auto;
      align-content: center;
      min-height: 3.375rem;
    }
    .summary {
      grid-area: 2 / 1 / auto / -1;
    }
    .age {
      display: none;
    }
  }
</style>
