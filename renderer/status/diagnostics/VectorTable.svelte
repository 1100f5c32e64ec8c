<script lang="ts">
  /** The version vectors of a key: a row for each replica and each current version, and a column for each actor. */
  import { ArrowDown, Check, CircleOff, GitFork, Hourglass } from '@lucide/svelte';
  import type { Placement, VectorEntry } from '../../../main/contract/index.ts';
  import { formatExceptions, nameActors } from '../../../main/shared/version-vector.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Badge from '../../ui/feedback/Badge.svelte';
  import { colourOf } from './member-labels.ts';
  import { t } from './messages.ts';
  import type { ReplicaRow } from './ownership.ts';

  interface Props {
    placement: Placement;
    rows: readonly ReplicaRow[];
  }
  let { placement, rows }: Props = $props();

  const STATES = {
    kept: [Check, 'ok'],
    behind: [ArrowDown, 'warn'],
    concurrent: [GitFork, 'conflict'],
    unsynced: [Hourglass, 'warn'],
    missing: [Hourglass, 'warn'],
    unreachable: [CircleOff, 'neutral'],
  } as const;
  const LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';

  const app = getApp();
  const columns = $derived(nameActors(placement, (member) => app.nameOf(member)));
  const versions = $derived((placement.versions ?? []).map((one, at) => ({ ...one, letter: LETTERS[at] ?? at + 1 })));

  function entryOf(vector: readonly VectorEntry[] | undefined, actor: string): VectorEntry | undefined {
    return vector?.find((entry) => entry.actor === actor);
  }

  function highest(actor: string): number {
    return Math.max(...placement.holders.map(({ vector }) => entryOf(vector, actor)?.counter ?? 0));
  }
</script>

{#snippet counter(entry: VectorEntry | undefined)}
  {entry?.counter ?? 0}{#if entry?.except}
    &nbsp;<small>
      {t('without', { counters: formatExceptions(entry) })}
    </small>
  {/if}
{/snippet}

<!-- The table scrolls, so it must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroller" role="region" tabindex="0" aria-label={t('vectors')}>
  <table data-testid="ring-vectors">
    <thead>
      <tr>
        <th scope="col" rowspan="2" class="first">{t('holderColumn')}</th>
        {#if columns.length > 0}<th scope="colgroup" colspan={columns.length}>{t('vectorColumns')}</th>{/if}
      </tr>
      <tr>
        {#each columns as { actor, name, tag } (actor)}
          <th scope="col" class="actor" title={actor} data-testid="ring-actor">
            {name || t('unknownWriter')}{#if tag !== ''}<code>{tag}</code>{/if}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { member, rank, state } (member)}
        {const [Icon, tone] = $derived(STATES[state])}
        {const holder = $derived(placement.holders.find((one) => one.member === member))}
        {const stateText = $derived(t('copyState', { state }))}
        <tr data-testid="ring-keeper" data-member={member} data-state={state}>
          <th scope="row" class="first">
            <div class="label">
              <span class="rank" aria-hidden="true" style:--ink={colourOf(app.members, member)}>{rank ?? '+'}</span>
              <span class="name">
                {app.nameOf(member)}{#if rank !== null}
                  <span class="visually-hidden">
                    {t('copyRank', { rank })}
                  </span>
                {/if}
              </span>
              <span class="facts">
                <Badge {tone}><Icon aria-hidden="true" />{stateText}</Badge>
                {#if rank === null && placement.fallbacks.includes(member)}<Badge>{t('fallback')}</Badge>{/if}
                {#each versions.filter(({ dot }) => holder?.dots.includes(dot)) as { letter } (letter)}
                  <span class="letter" title={t('holdsVersion', { letter })}>{letter}</span>
                {/each}
              </span>
            </div>
          </th>
          {#each columns as { actor } (actor)}
            {const entry = $derived(entryOf(holder?.vector, actor))}
            <td>
              {#if state === 'unreachable'}
                <span class="muted">?</span>
              {:else}
                <span class={{ lower: (entry?.counter ?? 0) < highest(actor) }}>{@render counter(entry)}</span>
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
    {#if versions.length > 0}
      <tbody>
        <tr class="heading">
          <th scope="rowgroup" class="first">{t('currentVersions', { count: versions.length })}</th>
          <td colspan={columns.length}>{t('versionColumns')}</td>
        </tr>
        {#each versions as { dot, letter, writtenBy, writtenAt, deleted, seen } (dot)}
          <tr data-testid="ring-version">
            <th scope="row" class="first">
              <div class="label">
                <span class="letter">{letter}</span>
                <span class="name">{app.nameOf(writtenBy)}</span>
                <span class="facts muted">
                  {#if deleted}<Badge>{t('deletion')}</Badge>{/if}<RelativeTime at={writtenAt} />
                </span>
              </div>
            </th>
            {#each columns as { actor } (actor)}
              <td>
                <span class="muted">{@render counter(entryOf(seen, actor))}</span>
                {#if dot.startsWith(`${actor}:`)}→ <strong title={dot}>{dot.slice(actor.length + 1)}</strong>{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    {/if}
  </table>
</div>

<style>
  .scroller {
    position: relative;
    container-type: inline-size;
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-spacing: 0;
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: var(--space-1) var(--space-2);
    font-weight: inherit;
    text-align: center;
  }
  tbody tr > * {
    height: 2.125rem;
    border-top: 1px solid var(--line);
  }
  tr:not(.heading) > td {
    white-space: nowrap;
  }
  thead th,
  .heading > * {
    color: var(--text-muted);
    font-size: var(--size-xs);
    vertical-align: bottom;
  }
  thead .actor {
    padding-top: 0;
    color: var(--text);
    font-weight: var(--weight-medium);
  }
  code {
    display: block;
    color: var(--text-muted);
    font-family: var(--font-mono);
  }
  .first {
    position: sticky;
    left: 0;
    width: 50%;
    padding-left: 0;
    background: var(--surface);
    text-align: left;
  }
  .label {
    display: grid;
    grid-template-columns: auto 6.5rem minmax(9.5rem, 1fr);
    align-items: center;
    gap: 0 var(--space-2);
  }
  .name {
    font-weight: var(--weight-medium);
    overflow-wrap: anywhere;
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1);
    font-size: var(--size-xs);
  }
  .rank,
  .letter {
    display: grid;
    place-items: center;
    min-width: 1.25rem;
    height: 1.25rem;
    font-size: var(--size-xs);
    font-weight: var(--weight-strong);
    line-height: 1;
  }
  .rank {
    border: 2px solid var(--ink);
    border-radius: 50%;
  }
  .letter {
    border: 1px solid var(--line-strong);
    border-radius: 4px;
  }
  .muted {
    color: var(--text-muted);
  }
  .lower {
    padding: 0.125rem var(--space-2);
    border-radius: var(--radius-round);
    background: var(--warn-soft);
    color: var(--warn);
    font-weight: var(--weight-strong);
  }
  @container (max-width: 32rem) {
    .label {
      grid-template-columns: auto minmax(7.75rem, 1fr);
    }
    th,
    td {
      padding-inline: var(--space-1);
    }
    .facts {
      grid-column: 1 / -1;
      padding-top: var(--space-1);
    }
  }
</style>
