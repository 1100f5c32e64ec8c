<script lang="ts">
  /** The record's name, the authors of its versions, and navigation to other conflicts. */
  import { ChevronLeft, ChevronRight, MessageSquare } from '@lucide/svelte';
  import Avatar from '../../ui/people/Avatar.svelte';
  import Badge from '../../ui/feedback/Badge.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import { writerShort } from '../../client/writer.ts';
  import { writersShort, writersText } from '../../client/writer-lists.ts';
  import { getMerge } from './merge.svelte.ts';
  import { mergeTitle } from './model/merge-model.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    /** Position in the conflict list, from 1; 0 if the key is not listed. */
    place: number;
    count: number;
    onNext: (step: 1 | -1) => void;
    /** Begins a comment with these mentions. */
    onAsk: (mentions: string) => void;
  }
  let { place, count, onNext, onAsk }: Props = $props();
  const { people } = getApp();
  const merge = getMerge();

  const KINDS = { json: 'kindRecord', text: 'kindText', binary: 'kindFile' } as const;
  const model = $derived(merge.model);
  const authors = $derived(model?.columns.flatMap((column) => column.authors) ?? []);
  const names = $derived([...new Set(authors.map(writerShort))]);
  /** The other authors who are still in the team, by their current names. */
  const others = $derived(
    people.names.filter(
      (name) => !people.isMe(name) && authors.some(({ person }) => person !== null && people.resolve(person) === name),
    ),
  );
</script>

<header class="one-column">
  <nav class="fine-print" aria-label={t('breadcrumb')}>
    <a href="#/inbox">{t('title')}</a><span aria-hidden="true">›</span><span>
      {visibleFolder(merge.name.bucket)}
    </span>
  </nav>
  <div class="line inline">
    <h1 class="truncate" data-testid="merge-key">{mergeTitle(merge.name.key, model, merge.read?.specs)}</h1>
    {#if model !== null && merge.phase !== 'calm'}
      <Badge tone="conflict" data-testid="merge-count">
        {t('versionCount', { count: merge.read?.siblings.length ?? 0 })}
      </Badge>
      <span class="kind small-print">{t(KINDS[model.kind])}</span>
    {/if}
    <span class="space"></span>
    {#if count > 1}
      <span class="place small-print">
        {place > 0 ? t('progress', { done: place, total: count }) : t('waitingCount', { count })}
      </span>
      <IconButton label={t('previousWithKey')} data-testid="merge-previous" onclick={() => onNext(-1)}>
        <ChevronLeft aria-hidden="true" />
      </IconButton>
      <IconButton label={t('nextWithKey')} data-testid="merge-next" onclick={() => onNext(1)}>
        <ChevronRight aria-hidden="true" />
      </IconButton>
    {/if}
    {#if merge.phase === 'merging'}
      <Button data-testid="merge-ask" onclick={() => onAsk(others.map((name) => `@${name} `).join(''))}>
        <MessageSquare aria-hidden="true" /><span class="asked truncate">
          {t('ask', { count: others.length, name: visible(others[0] ?? '') })}
        </span>
      </Button>
    {/if}
  </div>
  {#if model !== null && merge.phase !== 'calm'}
    <p class="people inline-s small-print" data-testid="merge-people" title={writersText(authors, 5)}>
      <span class="faces" aria-hidden="true">
        {#each names.slice(0, 5) as name (name)}<Avatar {name} size="small" />{/each}
      </span>
      {names.length === 1
        ? t('oneAuthor', { name: names[0] ?? '' })
        : t('severalAuthors', { names: writersShort(authors, 5) })}
      {#if model.base === undefined}<strong class="unknown">
          {t('noBaseNothingChosen')}
        </strong>{/if}
    </p>
  {/if}
</header>

<style>
  header {
    gap: var(--space-1);
    padding: var(--space-4) var(--space-5) var(--space-3);
  }
  nav {
    display: flex;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  .line {
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    min-height: var(--control-height);
  }
  h1 {
    min-width: 0;
    max-width: 100%;
    font-size: var(--size-xl);
  }
  .kind,
  .place {
    white-space: nowrap;
  }
  .asked {
    max-width: 14rem;
  }
  .space {
    flex: 1;
  }
  .people {
    flex-wrap: wrap;
  }
  .faces {
    display: flex;
    gap: 2px;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header {
      padding: 0 var(--space-4) var(--space-2);
    }
    nav {
      align-items: center;
    }
    nav a {
      padding: 0.75rem 0;
    }
    h1 {
      flex: 1 1 100%;
    }
    .faces {
      display: none;
    }
  }
  .unknown {
    color: var(--warn);
    font-weight: var(--weight-medium);
  }
</style>
