<script lang="ts">
  /** Lists the sittings, newest first. Each shows its newest version, and expands to the earlier ones. */
  import { ChevronDown, ChevronRight, FolderInput, GitMerge, Trash2 } from '@lucide/svelte';
  import type { Sibling } from '../../../main/contract/index.ts';
  import { dateFormat } from '../../ui/format/date-format.ts';
  import { sittingSave, type Sitting } from './sittings.ts';
  import Avatar from '../../ui/people/Avatar.svelte';
  import { formatTimestamp } from '../../client/timestamps.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { KeyHistory } from './key-history.svelte.ts';
  import ChangedFields from './ChangedFields.svelte';
  import { authorName, writerOfSibling, writerShort, writerText } from '../../client/writer.ts';
  import { t as deletionText } from './deletion/messages.ts';
  import { t } from './messages.ts';

  interface Props {
    history: KeyHistory;
  }
  let { history }: Props = $props();
  const app = getApp();
  const siblings = $derived(history.loaded?.current.siblings);
  const saveNow = $derived(history.currentSaves.own.get(history.current?.dot ?? ''));
  const formatSeconds = (at: string): string => dateFormat({ timeStyle: 'medium' }).format(new Date(at));

  function onclick({ target }: MouseEvent, version: Sibling, isExpanded: boolean): void {
    history.choose(history.versions.indexOf(version));
    if (target instanceof Element && target.closest('.toggle') !== null) history.setExpanded(!isExpanded);
  }
</script>

{#snippet move(dot: string)}
  {const label = $derived(history.moves.get(dot))}
  {#if label !== undefined}
    <span class="moved fine-print" data-testid="history-moved">
      <FolderInput size={13} aria-hidden="true" />{label}
    </span>
  {/if}
{/snippet}

{#snippet row(sitting: Sitting, version: Sibling)}
  {const isFirst = $derived(version === sitting[0])}
  {const isExpanded = $derived(history.isExpanded(sitting))}
  {const canExpand = $derived(isFirst && sitting.length > 1)}
  {const isChosen = $derived(version.dot === history.chosen?.dot)}
  {const save = $derived(isExpanded ? history.saves.get(version.dot) : sittingSave(sitting, history.saves))}
  {const writer = $derived(writerOfSibling(version))}
  <!-- The drawer handles the keyboard for this list. -->
  <!-- svelte-ignore a11y_click_events_have_key_events -->
  <div
    class={['version', { chosen: isChosen, earlier: !isFirst }]}
    id={`version-${history.versions.indexOf(version)}`}
    role="treeitem"
    tabindex="-1"
    aria-level={isFirst ? 1 : 2}
    aria-expanded={canExpand ? isExpanded : undefined}
    aria-selected={isChosen}
    data-testid="history-version"
    onclick={(event) => onclick(event, version, isExpanded)}
    {@attach (node) => {
      if (isChosen) node.scrollIntoView({ block: 'nearest' });
    }}
  >
    {#if isFirst}<Avatar name={writerShort(writer)} size="small" />{/if}
    <span class="when" title={writerText(writer)}>
      {isFirst ? formatTimestamp(version.writtenAt, app.clock.nowMs) : formatSeconds(version.writtenAt)}
    </span>
    {#if isFirst || sitting.some(({ writtenBy }) => writtenBy !== version.writtenBy)}
      <span class="who truncate fine-print" title={writerText(writer)}>
        {authorName(version, isExpanded ? sitting : [])}
      </span>
      {#if version.origin === 'merged'}
        <span class="merged fine-print"><GitMerge size={13} aria-hidden="true" />{t('mergedByItself')}</span>
      {/if}
    {/if}
    {@render move(version.dot)}
    {#if version.deleted}
      <span class="deleted fine-print"><Trash2 size={13} aria-hidden="true" />{t('deletion')}</span>
    {/if}
    {#if save !== undefined}<ChangedFields {save} />{/if}
    {#if canExpand}
      <span class="toggle fine-print" data-testid="history-expand">
        {#if isExpanded}
          <ChevronDown size={14} aria-hidden="true" />
        {:else}
          <ChevronRight size={14} aria-hidden="true" />
        {/if}{t('earlierInSitting', { count: sitting.length - 1 })}
      </span>
    {/if}
  </div>
{/snippet}

<div class="versions">
  {#if history.current !== null}
    {const name = $derived(authorName(history.current, siblings))}
    <div class="now small-print" data-testid="history-now">
      <strong>{t('now')}</strong>
      <span title={writerText(writerOfSibling(history.current))}>
        {history.current.expired === true
          ? deletionText('deletedByRule')
          : history.isDeleted
            ? t('currentDeletedBy', { name })
            : name}, {formatTimestamp(history.current.writtenAt, app.clock.nowMs)}
      </span>
      {@render move(history.current.dot)}
      {#if saveNow !== undefined}<ChangedFields save={saveNow} />{/if}
      {#each history.currentSaves.later as { version, save } (version.dot)}
        <span class="later" title={writerText(writerOfSibling(version))}>
          {authorName(version, siblings)}, {formatTimestamp(version.writtenAt, app.clock.nowMs)}
        </span>
        <ChangedFields {save} />
      {/each}
    </div>
  {/if}
  <div
    class="list"
    role="tree"
    tabindex="0"
    aria-label={t('earlierVersions')}
    aria-activedescendant={`version-${history.index}`}
    data-testid="history-versions"
    {@attach (node) => node.focus({ preventScroll: true })}
  >
    {#each history.sittings as sitting (sitting[0].dot)}
      {#each history.isExpanded(sitting) ? sitting : [sitting[0]] as version (version.dot)}
        {@render row(sitting, version)}
      {/each}
    {/each}
  </div>
</div>

<style>
  .versions {
    min-height: 0;
    padding: var(--space-3) var(--space-2);
    overflow-y: auto;
    border-right: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .list {
    border-radius: var(--radius-m);
  }
  .list:focus-visible {
    box-shadow: none;
  }
  .now {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: 0 var(--space-2);
    margin: 0 var(--space-3) var(--space-2);
    padding-bottom: var(--space-3);
    border-bottom: 1px solid var(--line);
  }
  .now strong {
    color: var(--text);
  }
  .later {
    grid-column: 2;
    margin-top: var(--space-2);
  }
  .version {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    column-gap: var(--space-2);
    align-items: center;
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    cursor: pointer;
  }
  .version:hover {
    background: var(--surface-hover);
  }
  .chosen,
  .chosen:hover {
    background: var(--surface-selected);
    box-shadow: inset 3px 0 0 var(--accent);
  }
  .list:focus-visible .chosen {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .when {
    font-weight: var(--weight-medium);
    font-variant-numeric: tabular-nums;
  }
  .earlier {
    grid-template-columns: 1.25rem minmax(0, 1fr);
    padding-left: var(--space-6);
  }
  .earlier .when {
    grid-column: 2;
    font-weight: inherit;
  }
  .who {
    grid-column: 2;
  }
  .toggle {
    min-height: 1.75rem;
  }
  .toggle:hover {
    color: var(--text);
    text-decoration: underline;
  }
  .toggle,
  .merged,
  .moved,
  .deleted {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    grid-column: 2;
  }
  .moved {
    overflow-wrap: anywhere;
  }
  .moved :global(svg) {
    flex: none;
  }
  .deleted {
    color: var(--danger);
  }
</style>
