<script lang="ts">
  import {
    ArrowRightLeft,
    CircleCheck,
    CircleOff,
    Columns3,
    Eraser,
    FolderInput,
    GitFork,
    GitMerge,
    HandHelping,
    KeyRound,
    PenLine,
    Trash2,
    TriangleAlert,
    UserRound,
    Wrench,
  } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import { keyId } from '../../../main/shared/same-key.ts';
  import type { KeyLink, Line, Saves } from './activity-lines.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    line: Line;
    /** Shows what the saves changed. */
    changes: Snippet<[KeyLink, Saves]>;
  }
  let { line, changes }: Props = $props();

  const KEYS_SHOWN = 4;
  /** Each key's changes cost a read of its history. */
  const DETAILED_KEYS_MAX = 20;
  const icons = {
    put: PenLine,
    delete: Trash2,
    moved: FolderInput,
    conflict: GitFork,
    resolved: GitMerge,
    away: CircleOff,
    back: CircleCheck,
    status: UserRound,
    columns: Columns3,
    access: KeyRound,
    hints: HandHelping,
    repair: Wrench,
    transfer: ArrowRightLeft,
    dropped: Eraser,
    damaged: TriangleAlert,
    mended: Wrench,
    reaped: Eraser,
    trouble: TriangleAlert,
  };
  const Icon = $derived(icons[line.kind]);
  let showsAll = $state(false);
  const shown = $derived(showsAll ? line.keys : line.keys.slice(0, KEYS_SHOWN));
  const single = $derived(line.keys.length === 1 ? line.keys[0] : undefined);

  let isSeen = $state(false);

  function observe(element: Element): () => void {
    const observer = new IntersectionObserver((entries) => (isSeen ||= entries.some((one) => one.isIntersecting)));
    observer.observe(element);
    return () => observer.disconnect();
  }

  function linkOf({ bucket, key, merges }: Line['keys'][number]): string {
    return hrefOf({ screen: merges ? 'merge' : 'keys', bucket, key });
  }
</script>

{#snippet changesOf(link: KeyLink)}
  {#if isSeen && link.saves !== undefined}
    {#key keyId(link)}{@render changes(link, link.saves)}{/key}
  {/if}
{/snippet}

<li data-testid="activity-line" data-kind={line.kind} {@attach observe}>
  <span class={['icon', line.topic, line.kind]}><Icon size={15} aria-hidden="true" /></span>
  <div class="text">
    <p class="words">
      {#if single === undefined}{line.words}{:else}<a href={linkOf(single)}>{line.words}</a>{/if}
    </p>
    {#if single !== undefined}{@render changesOf(single)}{/if}
    {#if line.detail !== ''}<p class="fine-print">{line.detail}</p>{/if}
    {#if single === undefined && line.keys.length > 0}
      <div class="keys">
        {#each shown as link, index (index)}
          <div class="key">
            <a href={linkOf(link)}>{link.title ?? visibleTitle(link.key)}</a>
            {#if index < DETAILED_KEYS_MAX}{@render changesOf(link)}{/if}
          </div>
        {/each}
        {#if shown.length < line.keys.length}
          <button type="button" data-testid="activity-more" onclick={() => (showsAll = true)}>
            {t('moreKeys', { count: line.keys.length - shown.length })}
          </button>
        {/if}
      </div>
    {/if}
  </div>
  <span class="at fine-print"><RelativeTime at={line.at} /></span>
</li>

<style>
  li {
    display: grid;
    grid-template-columns: 1.75rem minmax(0, 1fr) auto;
    gap: var(--space-3);
    padding: var(--space-2) 0;
  }
  .icon {
    display: grid;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    border-radius: 50%;
    background: var(--surface-hover);
    color: var(--text-muted);
  }
  .conflict.conflicts {
    background: var(--conflict-soft);
    color: var(--conflict);
  }
  .back,
  .resolved {
    background: var(--ok-soft);
    color: var(--ok);
  }
  .trouble {
    background: var(--danger-soft);
    color: var(--danger);
  }
  .text {
    min-width: 0;
    padding-top: 0.1875rem;
  }
  .words {
    overflow-wrap: anywhere;
  }
  .words a {
    color: var(--text);
    text-decoration: none;
  }
  .words a:hover {
    text-decoration: underline;
  }
  .at {
    padding-top: 0.3125rem;
  }
  .keys {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-3);
    padding-top: 0.125rem;
    font-size: var(--size-xs);
    overflow-wrap: anywhere;
  }
  .key:has(:global(ul)) {
    flex-basis: 100%;
  }
  .key a {
    display: inline-block;
    min-height: 1.5rem;
    line-height: 1.5rem;
  }
  button {
    padding: 0;
    border: 0;
    background: none;
    color: var(--text-muted);
    text-decoration: underline;
    cursor: pointer;
  }
</style>
