<script lang="ts">
  /** The title of the merged item, navigation to other conflicts, and the menu. */
  import { ChevronLeft, ChevronRight, MessageSquare } from '@lucide/svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import IconButton from '../../../ui/controls/IconButton.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import { disputantsOf } from '../model/credits.ts';
  import { mergeTitle } from '../model/merge-model.ts';
  import { t } from '../messages.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';
  import MergeMenu from './MergeMenu.svelte';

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

  const model = $derived(merge.model);
  /** The authors of the disputed changes, or of the versions if nothing is disputed. */
  const authors = $derived.by(() => {
    const disputants = disputantsOf(merge);
    return disputants.length > 0 ? disputants : (model?.columns.flatMap((column) => column.authors) ?? []);
  });
  /** The other authors who are still in the team, by their current names. */
  const others = $derived(
    people.names.filter(
      (name) => !people.isMe(name) && authors.some(({ person }) => person !== null && people.resolve(person) === name),
    ),
  );
</script>

<header>
  <nav class="fine-print" aria-label={t('breadcrumb')}>
    <a href="#/inbox">{t('title')}</a><span aria-hidden="true">›</span><span class="truncate">
      {visibleFolder(merge.name.bucket)}
    </span>
  </nav>
  <h1 class="truncate" data-testid="merge-key">{mergeTitle(merge.name.key, model, merge.read?.specs)}</h1>
  {#if count > 1}
    <div class="pager small-print">
      <IconButton label={t('previousWithKey')} data-testid="merge-previous" onclick={() => onNext(-1)}>
        <ChevronLeft aria-hidden="true" />
      </IconButton>
      {place > 0 ? t('progress', { done: place, total: count }) : t('waitingCount', { count })}
      <IconButton label={t('nextWithKey')} data-testid="merge-next" onclick={() => onNext(1)}>
        <ChevronRight aria-hidden="true" />
      </IconButton>
    </div>
  {/if}
  {#if merge.phase === 'merging'}
    {const ask = $derived(t('ask', { count: others.length, name: visible(others[0] ?? '') }))}
    <div class="actions">
      <Button
        data-testid="merge-ask"
        aria-label={ask}
        onclick={() => onAsk(others.map((name) => `@${name} `).join(''))}
      >
        <MessageSquare aria-hidden="true" /><span class="asked truncate">{ask}</span>
      </Button>
      {#if !merge.isCombining}<MergeMenu />{/if}
    </div>
  {/if}
</header>

<style>
  header {
    display: grid;
    grid-template:
      'path path path' 'title pager actions' minmax(var(--control-height), auto) / minmax(0, 1fr)
      auto auto;
    align-items: center;
    gap: 0 var(--space-2);
    padding: var(--space-5) var(--gutter) var(--space-1);
  }
  nav,
  div {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    white-space: nowrap;
  }
  nav {
    grid-area: path;
    gap: var(--space-2);
  }
  h1 {
    grid-area: title;
    font-size: var(--size-xl);
  }
  .pager {
    grid-area: pager;
    gap: 0;
  }
  .actions {
    grid-area: actions;
    white-space: normal;
  }
  .asked {
    max-width: 14rem;
  }
  @media (max-width: 52rem) {
    header {
      padding-top: var(--space-1);
      border-bottom: 1px solid var(--line);
    }
    .asked {
      display: none;
    }
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    header {
      grid-template-areas: 'path pager pager' 'title title actions';
      padding-block: 0 var(--space-2);
    }
    nav a {
      padding: 0.75rem 0;
    }
    div {
      justify-self: end;
    }
  }
</style>
