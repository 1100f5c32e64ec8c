<script lang="ts">
  /** The record that is merged, the people involved, and the number of further conflicts. */
  import { ChevronLeft, ChevronRight } from '@lucide/svelte';
  import Avatar from '../../ui/Avatar.svelte';
  import Badge from '../../ui/Badge.svelte';
  import IconButton from '../../ui/IconButton.svelte';
  import { writerShort, writersShort, writersWords } from '../../client/writer.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getMerge } from './conflicts.svelte.ts';

  interface Props {
    /** 1-based; 0: not in the inbox. */
    place: number;
    count: number;
    onNext: (step: 1 | -1) => void;
  }
  let { place, count, onNext }: Props = $props();
  const merge = getMerge();

  const KINDS = { json: 'record', text: 'text', binary: 'file' } as const;
  const model = $derived(merge.model);
  const authors = $derived(model?.columns.flatMap((column) => column.authors) ?? []);
  const names = $derived([...new Set(authors.map(writerShort))]);
</script>

<header>
  <nav aria-label="Where you are">
    <a href="#/conflicts">To merge</a><span aria-hidden="true">›</span><span>{visible(merge.name.bucket)}</span>
  </nav>
  <div class="line">
    <h1 data-testid="merge-key">{visible(merge.name.key)}</h1>
    {#if model !== null && merge.phase !== 'calm'}
      <Badge tone="conflict" data-testid="merge-count">{merge.read?.siblings.length} versions</Badge>
      <span class="kind">{KINDS[model.kind]}</span>
    {/if}
    <span class="space"></span>
    {#if count > 1}
      <span class="place">{place > 0 ? `${place} of ${count}` : `${count} to merge`}</span>
      <IconButton label="The one before ( [ )" data-testid="merge-previous" onclick={() => onNext(-1)}>
        <ChevronLeft aria-hidden="true" />
      </IconButton>
      <IconButton label="The next one ( ] )" data-testid="merge-next" onclick={() => onNext(1)}>
        <ChevronRight aria-hidden="true" />
      </IconButton>
    {/if}
  </div>
  {#if model !== null && merge.phase !== 'calm'}
    <p class="people" data-testid="merge-people" title={writersWords(authors, 5)}>
      <span class="faces" aria-hidden="true">
        {#each names.slice(0, 5) as name (name)}<Avatar {name} size="small" />{/each}
      </span>
      {names.length === 1
        ? `${names[0] ?? ''} wrote each version without having seen the other.`
        : `${writersShort(authors, 5)} changed this without seeing each other's version.`}
      {#if model.base === undefined}<strong class="unknown">
          We cannot tell what it was before, so nothing is chosen for you.
        </strong>{/if}
    </p>
  {/if}
</header>

<style>
  header {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--space-1);
    padding: var(--space-4) var(--space-5) var(--space-3);
  }
  nav {
    display: flex;
    gap: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-xs);
    overflow-wrap: anywhere;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) var(--space-3);
    min-height: var(--control-height);
  }
  h1 {
    flex: 0 1 auto;
    min-width: 0;
    max-width: 100%;
    overflow: hidden;
    font-size: var(--size-xl);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .kind,
  .place {
    color: var(--text-muted);
    font-size: var(--size-s);
    white-space: nowrap;
  }
  .space {
    flex: 1;
  }
  .people {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    color: var(--text-muted);
    font-size: var(--size-s);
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
