<script lang="ts">
  /** A row of the conflict list. Its summary is fetched when the row scrolls into view. */
  import { CircleHelp, CloudOff, Sparkles } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import type { ConflictRow } from '../../../../main/contract/index.ts';
  import Badge from '../../../ui/feedback/Badge.svelte';
  import RelativeTime from '../../../context/RelativeTime.svelte';
  import { visibleTitle } from '../../../../main/shared/meaning/rows.ts';
  import { writerShort, writerText } from '../../../client/writer.ts';
  import { writersShort } from '../../../client/writer-lists.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { isAutoMergeable, type ConflictInbox } from './inbox.svelte.ts';
  import OpenQuestion from './OpenQuestion.svelte';
  import { hrefOf } from '../../../context/router.svelte.ts';
  import { getMergePresence } from '../merge-presence.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';

  interface Props {
    row: ConflictRow;
    index: number;
    inbox: ConflictInbox;
  }
  let { row, index, inbox }: Props = $props();
  const app = getApp();
  const mergingNow = getMergePresence();

  /** More than these never fit into the two lines. */
  const QUESTIONS_MAX = 12;
  const look = $derived(inbox.cachedSummary(row));
  const known = $derived(typeof look === 'object' ? look : null);
  const safe = $derived(isAutoMergeable(look));
  const merging = $derived(mergingNow.membersMerging(row).map((member) => app.writerOf(member)));

  $effect(() => {
    const seen = row;
    untrack(() => void inbox.fetchSummary(seen));
  });
</script>

<a
  class="inset-focus"
  href={hrefOf({ screen: 'merge', bucket: row.bucket, key: row.key })}
  data-index={index}
  data-testid="conflict-row"
  onfocus={() => (inbox.selected = index)}
>
  <span class="name">
    <span class="key truncate">{known?.title ?? visibleTitle(row.key)}</span><span class="small-print truncate">
      {visibleFolder(row.bucket)}{#if merging.length > 0}
        · <span class="merging" data-testid="conflict-merging">
          {t('beingMergedBy', { names: writersShort(merging, 2) })}
        </span>{/if}
    </span>
  </span>
  <span class="what">
    {#if known !== null && known.questions.length > 0}<span class="line-clamp" data-testid="conflict-asked">
        {#each known.questions.slice(0, QUESTIONS_MAX) as decision, at (decision.id)}{at > 0 ? ' · ' : ''}<OpenQuestion
            {decision}
          />{/each}
      </span>{/if}
    <span class="small-print truncate" title={known?.authorsFull ?? writerText(app.writerOf(row.writtenBy))}>
      {known?.authors ?? writerShort(app.writerOf(row.writtenBy))}{#if row.siblings > 2}, {t('versionCount', {
          count: row.siblings,
        })}{/if}
    </span>
  </span>
  <span class="verdict">
    {#if look === 'unknown'}
      <Badge tone="warn"><CloudOff aria-hidden="true" />{t('unreadable')}</Badge>
    {:else if known === null}
      <Badge>{t('checking')}</Badge>
    {:else if safe}
      <Badge tone="ok" data-testid="conflict-safe"><Sparkles aria-hidden="true" />{t('autoMergeable')}</Badge>
    {:else if known.questions.length === 0}
      <Badge>{t('justMerged')}</Badge>
    {:else}
      <Badge tone="conflict">
        <CircleHelp aria-hidden="true" />{t('questionCount', { count: known.questions.length })}
      </Badge>
      {#if known.settled > 0}<span class="small-print" data-testid="conflict-settled">
          {t('autoCount', { count: known.settled })}
        </span>{/if}
    {/if}
  </span>
  <span class="age small-print truncate"><RelativeTime at={known?.newestAt ?? row.writtenAt} /></span>
</a>

<style>
  a {
    display: grid;
    grid-template-columns: minmax(9rem, 1fr) minmax(12rem, 2fr) minmax(9rem, min-content) 5rem;
    align-items: center;
    gap: var(--space-4);
    padding: var(--space-3) var(--space-5);
    border-bottom: 1px solid var(--line);
    color: inherit;
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
  }
  .name,
  .what {
    display: grid;
    min-width: 0;
  }
  .key {
    font-weight: var(--weight-medium);
  }
  .verdict {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-2);
  }
  .merging {
    color: var(--info);
  }
  .age {
    text-align: right;
  }
  @media (max-width: 64rem) {
    a {
      grid-template-columns: minmax(0, 1fr) auto;
      gap: var(--space-1) var(--space-4);
    }
    .what,
    .verdict {
      grid-column: 1;
    }
    .age {
      grid-column: 2;
      grid-row: 1;
    }
  }
</style>
