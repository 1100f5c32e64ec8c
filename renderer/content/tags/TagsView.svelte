<script lang="ts">
  /** The Tags screen: all tags with their counts, and the notes of the chosen one. */
  import { Hash } from '@lucide/svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { indexQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Unanswered from '../../context/LoadingState.svelte';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { SCREENS } from '../../context/screens.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import TaggedNotes from './TaggedNotes.svelte';
  import UnindexedNote from '../../context/UnindexedNote.svelte';
  import { t } from './messages.ts';

  interface Props {
    tag: string | undefined;
  }
  let { tag }: Props = $props();
  const app = getApp();
  const query = indexQuery(app, () => app.client.tags({}));
</script>

<div class="screen" data-testid="tags">
  <h1 class="screen-title">{SCREENS.tags.label()}</h1>
  {#if query.value?.partial}<Banner tone="warn" testid="tags-partial">{t('partial')}</Banner>{/if}
  <UnindexedNote answer={query.value} />
  {#if query.value === null || (query.value.tags.length === 0 && !query.value.complete)}
    <Unanswered waiting={t('loading')} title={t('failed')} trouble={query.error} onRetry={() => void query.refresh()} />
  {:else if query.value.tags.length === 0 && !query.value.partial}
    <EmptyState title={t('noTags')} text={t('noTagsHint')}>
      {#snippet icon()}<Hash />{/snippet}
    </EmptyState>
  {:else}
    <ul class={{ short: tag !== undefined }}>
      {#each query.value.tags as one (one.tag)}
        {const isChosen = $derived(one.tag.toLowerCase() === tag?.toLowerCase())}
        <li>
          <a
            class="inline-s"
            href={hrefOf({ screen: 'tags', tag: one.tag })}
            aria-current={isChosen ? 'page' : undefined}
            data-testid="tag"
            {@attach (link) => void (isChosen && link.scrollIntoView({ block: 'nearest' }))}
          >
            #{visible(one.tag)} <span title={t('noteCount', { count: one.count })}>{one.count}</span>
          </a>
        </li>
      {/each}
    </ul>
    {#if tag !== undefined}
      {#key tag}<TaggedNotes {tag} />{/key}
    {/if}
  {/if}
</div>

<style>
  .screen {
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
    height: 100%;
    padding: var(--space-5);
    overflow: auto;
  }
  ul {
    display: flex;
    flex: none;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin: calc(-1 * var(--space-1));
    padding: var(--space-1);
  }
  /* Many tags must not push the notes out of view. */
  .short {
    max-height: 30%;
    overflow-y: auto;
  }
  a {
    min-height: var(--control-height);
    padding: 0 var(--space-3);
    border: 1px solid var(--line);
    border-radius: var(--radius-round);
    color: var(--text);
    font-size: var(--size-s);
    text-decoration: none;
    overflow-wrap: anywhere;
  }
  a:hover {
    background: var(--surface-hover);
  }
  a[aria-current] {
    border-color: var(--accent);
    background: var(--surface-selected);
  }
  span {
    flex: none;
    color: var(--text-muted);
  }
</style>
