<script lang="ts">
  import { ChevronRight, Circle, CircleCheck, GitMerge, MapPin } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { fileKindLabel } from '../../content/files/kinds.ts';
  import { titleOfRow, withSlashes } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { writerText } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { recordKindOf } from '../../../main/shared/content-type.ts';
  import type { BucketBrowser } from './bucket-browser.svelte.ts';
  import { isFolder, type ListEntry } from '../../client/key-tree.ts';
  import type { ListCopies } from '../../status/copies/list-copies.svelte.ts';
  import type { RowSummaries } from './row-summaries.svelte.ts';
  import { dropInto } from './dragging.ts';
  import CopiesMark from './CopiesMark.svelte';
  import ThingIcon from './KindIcon.svelte';
  import { localParts } from '../../status/local/lazy.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    entry: ListEntry;
    browser: BucketBrowser;
    id: string;
    /** The list's cursor is on this row. */
    selected: boolean;
    /** `undefined` unless the user is choosing several rows. */
    chosen: boolean | undefined;
    open: boolean;
    onclick: (event: MouseEvent) => void;
    ondragstart: (event: DragEvent) => void;
    onCopies: () => void;
    copies: ListCopies;
    lines: RowSummaries;
  }
  let { entry, browser, id, selected, chosen, open, onclick, ondragstart, onCopies, copies, lines }: Props = $props();

  const app = getApp();
  const folder = $derived(isFolder(entry) ? entry : null);
  const row = $derived(isFolder(entry) ? null : entry);
  const thing = $derived(row === null ? null : recordKindOf(row.contentType, lines.isChecklist(row)));
  const kind = $derived(thing ?? 'Folder'); // eslint-disable-line ringleaf/no-bare-text -- an identifier
  const kindLabel = $derived(t(`kind${kind}`));
  const values = $derived(row === null ? undefined : lines.valuesOf(row));
  const columns = $derived(lines.columns);
  const name = $derived(
    isFolder(entry)
      ? withSlashes(entry.name)
      : titleOfRow(browser.nameOf(entry.key), columns?.labels.columns ?? [], values ?? {}),
  );
  /** A file has no text to summarize, so its row shows its kind and size. */
  const line = $derived(
    row === null
      ? undefined
      : thing === 'Picture' || thing === 'File'
        ? `${fileKindLabel(row.contentType) ?? kindLabel}, ${formatSize(row.size)}`
        : lines.of(row),
  );
  const count = $derived(folder === null ? undefined : browser.subfolderCounts.of(folder));
  const local = $derived(localParts());
  const sum = $derived(row === null ? undefined : copies.of(row.key));
  const inConflict = $derived(
    folder === null
      ? (row?.siblings ?? 0) > 1
      : folder.conflicts > 0 || (folder.isSkipped && app.hasConflictIn(browser.bucket, folder.path)),
  );

  /** Prefetches on mouse presses only, because a touch may be the start of a scroll. */
  function readAhead({ button, pointerType }: PointerEvent): void {
    if (row !== null && !open && button === 0 && pointerType === 'mouse')
      app.readAhead.prefetch(app.client, { bucket: browser.bucket, key: row.key }, performance.now());
  }

  $effect(() => {
    if (values !== undefined) void lines.loadColumns(app);
  });

  $effect(() => {
    if (folder !== null) browser.subfolderCounts.update(folder, browser.rows);
  });

  /** While the row is rendered, fetch its copy count and its summary line. */
  $effect(() => {
    const watched = row;
    if (watched === null) return undefined;
    const stops = untrack(() => [copies.watch(watched), lines.watch(watched)]);
    return () => stops.forEach((stop) => stop());
  });
</script>

<!-- The list has the focus and handles Enter for the selected row. -->
<!-- svelte-ignore a11y_click_events_have_key_events -->
<div
  {id}
  class={['row', { selected, chosen, open }]}
  role="option"
  tabindex="-1"
  aria-selected={chosen ?? selected}
  aria-current={open ? 'true' : undefined}
  data-testid={row === null ? 'folder-row' : 'key-row'}
  data-key={folder?.path ?? row?.key}
  onpointerdown={readAhead}
  {onclick}
  draggable={!app.isPhone && !app.isReader}
  {ondragstart}
  {@attach folder && dropInto(app.moves, { bucket: browser.bucket, key: folder.path })}
>
  <span class="icon" title={kindLabel}>
    {#if chosen === undefined || (!chosen && folder !== null)}
      <ThingIcon thing={kind} />
    {:else if chosen}
      <CircleCheck size={16} aria-hidden="true" />
    {:else}
      <Circle size={16} aria-hidden="true" />
    {/if}<span class="visually-hidden">{kindLabel}</span>
  </span>
  <span class="name truncate">{visible(name)}</span>
  {#if inConflict}
    <span class="conflict" title={t('conflictTitle')} data-testid="conflict-dot">
      <GitMerge size={14} aria-hidden="true" /><span class="visually-hidden">{t('conflictLabel')}</span>
    </span>
  {/if}
  {#if folder !== null}
    <span class="end fine-print">
      {#if local !== undefined}<local.LocalMark bucket={browser.bucket} {entry} />{/if}
      {#if count !== undefined}
        {count}{folder.isSkipped ? '+' : ''}<span class="visually-hidden">{t('notesUnit')}</span>
      {/if}
      <ChevronRight size={14} aria-hidden="true" />
    </span>
  {:else if row !== null}
    <span class="end fine-print"><RelativeTime at={row.writtenAt} /></span>
    <span class="detail">
      <span
        class="line"
        title={t('writtenBy', { name: writerText(app.writerOf(row.writtenBy)) })}
        data-testid="key-line"
      >
        {#if values === undefined}
          {line ?? ''}
        {:else if columns?.labels.schema?.isLoaded}
          <columns.Line labels={columns.labels} {values} title={name} {line} />
        {/if}
      </span>
      {#if local !== undefined}<local.LocalMark bucket={browser.bucket} {entry} />{/if}
    </span>
    <!-- Pointer only; the keyboard shortcut is c. Screen readers would read a button as part of the option's name. -->
    <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
    <span
      class={['copies', { unknown: sum === undefined }]}
      title={t('copiesTitle')}
      aria-hidden={sum === undefined}
      data-testid="key-copies"
      onclick={(event) => {
        event.stopPropagation();
        onCopies();
      }}
    >
      {#if sum === undefined}<MapPin size={14} aria-hidden="true" />{:else}<CopiesMark {sum} />{/if}
    </span>
  {/if}
</div>

<style>
  .row {
    display: grid;
    grid-template-columns: 1.25rem minmax(0, 1fr) auto auto;
    column-gap: var(--space-2);
    align-items: center;
    margin: 0 var(--space-2);
    padding: var(--space-2);
    border-radius: var(--radius-m);
    cursor: pointer;
    user-select: none;
  }
  .row:hover {
    background: var(--surface-hover);
  }
  .open,
  .open:hover,
  .chosen,
  .chosen:hover {
    background: var(--surface-selected);
  }
  .selected {
    box-shadow: inset 0 0 0 1.5px var(--accent);
  }
  .icon {
    display: grid;
    color: var(--text-muted);
  }
  .chosen .icon {
    color: var(--accent);
  }
  .name {
    font-weight: var(--weight-medium);
  }
  .copies {
    display: grid;
    grid-column: 4;
    justify-self: end;
    padding: 0 0.125rem;
    border-radius: var(--radius-s);
    color: var(--text-muted);
  }
  .unknown {
    padding: 0.125rem;
    opacity: 0;
  }
  .row:hover .unknown,
  .selected .unknown {
    opacity: 1;
  }
  .copies:hover {
    background: var(--bg-sunken);
    color: var(--text);
  }
  /* On phones, the copies indicator is not tappable; the long-press menu shows the copies instead. */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .copies {
      pointer-events: none;
    }
    .row:hover .unknown,
    .selected .unknown {
      opacity: 0;
    }
  }
  .conflict {
    display: grid;
    color: var(--conflict);
  }
  .end {
    display: flex;
    align-items: center;
    gap: var(--space-1);
    grid-column: 4;
    font-variant-numeric: tabular-nums;
  }
  .detail {
    display: flex;
    grid-column: 2 / 4;
    gap: var(--space-2);
    overflow: hidden;
  }
  .line {
    /* Reserves space for the summary, which loads later. */
    min-height: 1lh;
    overflow: hidden;
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-variant-numeric: tabular-nums;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
