<script lang="ts">
  /**
   * A saved view as a live, read-only table. Notes show clones of its DOM, so it uses plain links and measures nothing.
   * The props must not change.
   */
  import { onDestroy, untrack } from 'svelte';
  import {
    arrangementOf,
    columnFilters,
    sortOrderOf,
    DEFAULT_ARRANGEMENT,
    suspendedFilters,
  } from '../../../../main/shared/table/arrangement.ts';
  import { ALL_VIEW, viewsWithTabs } from '../../../../main/shared/table/colour-rules.ts';
  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import type { TableRow } from '../../../../main/shared/table/rows.ts';
  import { linkedConflictsText } from '../../../content/columns/linked-conflicts.ts';
  import type { Column } from '../columns.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';
  import Value from '../../../content/columns/values/Value.svelte';
  import LinkedText from '../../../ui/LinkedText.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import { hrefOf, hrefOfPlace } from '../../../context/router.svelte.ts';
  import { cellView } from '../cells/cell-view.ts';
  import RuleMark from '../colours/RuleMark.svelte';
  import { t } from '../messages.ts';
  import { RecordTable, LOADED_ROWS_MAX } from '../record-table.svelte.ts';
  import { isGroup, buildGridLines } from '../views/groups/grid-lines.ts';
  import { LAYOUT_ICONS } from '../views/layouts.ts';
  import { t as viewText } from '../views/messages.ts';

  interface Props {
    bucket: string;
    /** The id or the name of a saved view. `''` shows all rows. */
    view: string;
  }
  let { bucket, view }: Props = $props();

  const SHOWN_MAX = 25;
  const app = getApp();
  const table = untrack(() => new RecordTable(app, bucket));
  onDestroy(() => table.close());

  const { schema } = table;
  const saved = $derived(
    schema.views.find(({ id }) => id === view) ?? viewsWithTabs(schema.views).find(({ name }) => name === view),
  );
  const arrangement = $derived(saved === undefined ? DEFAULT_ARRANGEMENT : arrangementOf(saved, table.allColumns));
  const suspended = $derived(saved === undefined ? [] : suspendedFilters(saved, table.allColumns));
  const isViewGone = $derived(view !== '' && saved === undefined);
  const { rows: lines, groups, versions } = $derived(table.withVersions());
  const keys = $derived([...new Set(lines.map(({ key }) => key))]);
  const rows = $derived.by(() => {
    const first = new Set(keys.slice(0, SHOWN_MAX));
    // Groups refer to the lines by position, so the table ends at the first line that is left out.
    const end = lines.findIndex(({ key }) => !first.has(key));
    return isViewGone ? [] : lines.slice(0, end < 0 ? undefined : end);
  });
  const Icon = $derived(LAYOUT_ICONS[arrangement.layout]);
  const title = $derived(visibleFolder(bucket) + (saved === undefined ? '' : ` · ${visible(saved.name)}`));

  /** A board is grouped by its lanes, and a calendar is sorted by its days. */
  $effect.pre(() => {
    const { layout, by, search, filters, groupBy, fields } = arrangement;
    // Unlike the grid, this table moves a changed row to its sorted position.
    void table.revision;
    untrack(() => {
      table.filter = search ?? '';
      table.columnFilters = columnFilters(filters);
      table.order = layout === 'calendar' && by !== null ? { column: by, isDown: false } : sortOrderOf(arrangement);
      table.groupBy = layout === 'board' ? by : groupBy;
      table.fields = fields;
    });
  });

  $effect.pre(() => {
    table.colours.view = saved?.id ?? ALL_VIEW;
  });

  /** Resolves when the linked records of the loaded rows have arrived. */
  export function linksLoaded(): Promise<void> {
    return table.links.settled(() => table.columns.forEach(({ valueOf }) => rows.forEach((row) => valueOf(row))));
  }

  function differs(line: TableRow, column: Column | undefined): '' | undefined {
    return column !== undefined && versions.differs(line, column) ? '' : undefined;
  }

  function summary(): string {
    if (table.error !== null) return rows.length === 0 ? t('loadFailed') : t('stale', { reason: table.error });
    if (table.loading) return t('loading');
    if (table.rows.length === 0 && app.buckets !== null && !app.allBuckets.includes(bucket)) return t('tableGone');
    if (isViewGone) return t('viewGone');
    const count = keys.length;
    const labels = suspended.map(({ field }) => visible(schema.column(field)?.label ?? field));
    return [
      count > SHOWN_MAX ? t('firstRows', { shown: SHOWN_MAX, count }) : t('rows', { count }),
      table.isLoose && count > 0 && t('similarShown'),
      table.isTruncated && t('truncated', { count: LOADED_ROWS_MAX }),
      table.partial.length > 0 && t('partial'),
      labels.length > 0 && viewText('filtersSuspended', { count: labels.length, columns: labels.join(', ') }),
      linkedConflictsText(table.links),
    ]
      .filter(Boolean)
      .join(' · ');
  }
</script>

<div class="embedded" aria-busy={table.loading} data-testid="embedded-view">
  <a class="title inline-s" href={hrefOfPlace({ bucket, view: saved?.id ?? '' })}>
    <Icon size={14} aria-hidden="true" /><span class="truncate">{title}</span>
  </a>
  {#if rows.length > 0}
    <div class="scroller">
      <table aria-label={title}>
        <thead>
          <tr>
            {#each table.columns as { name, label, isNumeric } (name)}
              <th scope="col" class={{ numeric: isNumeric }}>{visible(label)}</th>
            {/each}
          </tr>
        </thead>
        <tbody>
          {#each buildGridLines(rows, groups) as line, at (at)}
            {#if isGroup(line)}
              <tr>
                <td class="group" colspan={table.columns.length}>{visibleText(line.label) || t('emptyChoice')}</td>
              </tr>
            {:else}
              {const rule = $derived(table.colourOf(line))}
              <tr class="row" data-testid="embedded-row">
                <th scope="row" data-differs={differs(line, table.columns[0])}>
                  <a href={hrefOf({ screen: 'keys', bucket, key: line.key })}>{table.titleOf(line)}</a>
                  {#if rule !== undefined}<RuleMark {rule} />{/if}
                  {#if line.inConflict}
                    <span class="conflict">{versions.markOf(line)}</span>
                  {:else if line.text === undefined}
                    <span class="small-print">{t('offline')}</span>
                  {/if}
                </th>
                {#each table.columns.slice(1) as column (column.name)}
                  {const shown = $derived(cellView(column, line, line.fields.get(column.name), table.links))}
                  <td class={{ numeric: column.isNumeric }} data-differs={differs(line, column)}>
                    {#if shown.shape === 'text'}<LinkedText text={shown.text} />{:else}<Value view={shown} />{/if}
                  </td>
                {/each}
              </tr>
            {/if}
          {/each}
        </tbody>
      </table>
    </div>
  {/if}
  <p class="small-print" data-testid="embedded-summary">{summary()}</p>
</div>

<style>
  .embedded {
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    font-size: var(--size-s);
    line-height: 1.25rem;
    white-space: normal;
    contain: inline-size;
  }
  a {
    color: var(--text);
    text-decoration: none;
  }
  .title,
  p,
  th,
  td {
    margin: 0;
    padding: 0.375rem var(--space-3);
  }
  .title,
  .group {
    font-weight: var(--weight-strong);
  }
  .title:hover {
    color: var(--accent);
  }
  .scroller {
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-spacing: 0;
  }
  th,
  td {
    border-bottom: 1px solid var(--line);
    text-align: left;
  }
  @media screen {
    th,
    td {
      max-width: 18rem;
      overflow: hidden;
      text-overflow: ellipsis;
      white-space: nowrap;
    }
  }
  th {
    font-weight: var(--weight-medium);
  }
  thead th {
    color: var(--text-muted);
  }
  .group {
    background: var(--bg-sunken);
  }
  .numeric {
    text-align: right;
    font-variant-numeric: tabular-nums;
  }
  .row {
    position: relative;
  }
  .row:hover {
    background: var(--surface-hover);
  }
  /* The link covers its row. */
  .row a::after {
    position: absolute;
    inset: 0;
    content: '';
  }
  .conflict {
    color: var(--conflict);
  }
</style>
