<script lang="ts">
  import { GitMerge, Unplug } from '@lucide/svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import PeopleHere from '../../ui/people/PeopleHere.svelte';
  import { colorOf } from '../../ui/people/hue.ts';
  import type { FormMarks } from '../../content/text/form-marks.ts';
  import type { CellEditing } from './saving/cell-editing.svelte.ts';
  import type { RecordTable } from './record-table.svelte.ts';
  import type { TableRow } from '../../../main/shared/table/rows.ts';
  import Value from '../../content/columns/values/Value.svelte';
  import CellEditor from './CellEditor.svelte';
  import CellValue from './CellValue.svelte';
  import { cellView } from './cells/cell-view.ts';
  import CellPicker from './cells/CellPicker.svelte';
  import RuleMark from './colours/RuleMark.svelte';
  import { tintOf } from './colours/tints.ts';
  import { t } from './messages.ts';
  import { t as orderText } from './order/messages.ts';
  import { indexesOf } from './model/viewport.ts';

  interface Props {
    table: RecordTable;
    row: TableRow;
    index: number;
    /** The position in the grid, which also counts the headings of groups. */
    line: number;
    /** The span of the columns in sight. The first and the active column are rendered too. */
    fromColumn: number;
    toColumn: number;
    /** The index of the active column, or -1 if another row is active. */
    active: number;
    /** The first and last selected column, or `null` if the row is not part of a multi-cell selection. */
    chosen: readonly [left: number, right: number] | null;
    isOpen: boolean;
    /** Teammates' carets and unsaved input in this row. */
    marks: FormMarks;
    idOf: (index: number, column: number) => string;
    /** The last press that selected a cell. */
    lastPress: () => MouseEvent | undefined;
    editing: CellEditing;
    /** Called when the cell editor closes. */
    onLeave: (event?: KeyboardEvent) => void;
    /** Writes the editor's input to all selected cells. */
    onFill: () => void;
    /** Called when a picker closes, with the key that closed it. */
    onPicked: (event?: KeyboardEvent) => void;
  }
  let {
    table,
    row,
    index,
    line,
    fromColumn,
    toColumn,
    active,
    chosen,
    isOpen,
    marks,
    idOf,
    lastPress,
    editing,
    onLeave,
    onFill,
    onPicked,
  }: Props = $props();

  const app = getApp();
  const bucket = $derived(table.bucket);
  const record = $derived({ bucket, key: row.key });
  const title = $derived(table.titleOf(row));
  const rule = $derived(table.colourOf(row));
  const cells = $derived(
    [0, ...indexesOf({ from: fromColumn, to: toColumn }, active > 0 ? active : -1)].flatMap((at) => {
      const column = table.columns[at];
      return column === undefined ? [] : [{ at, column }];
    }),
  );
  const isChosen = (at: number): boolean => chosen !== null && at >= chosen[0] && at <= chosen[1];
</script>

{#snippet editor(heading: string, isDeclared: boolean)}
  <CellEditor
    {editing}
    label={t('cellLabel', { column: visible(heading), record: title })}
    {isDeclared}
    {onLeave}
    {onFill}
  />
{/snippet}

<div
  class={['row table-line', { open: isOpen, conflict: row.inConflict }]}
  style:background={rule && !isOpen ? `color-mix(in srgb, ${tintOf(rule.colour).fill} 60%, var(--bg))` : undefined}
  role="row"
  aria-rowindex={line + 2}
  data-testid="record"
  data-key={row.key}
>
  {#each cells as { at, column } (column.name)}
    {#if at === 0}
      {const isEdited = $derived(active === 0 && editing.isTitle)}
      <div
        id={idOf(index, 0)}
        class={['cell inline-s', 'name', { active: active === 0, chosen: isChosen(0), edited: isEdited }]}
        role="rowheader"
        aria-colindex="1"
        aria-selected={isChosen(0) || undefined}
        data-row={index}
        data-column="0"
      >
        {#if isEdited}
          {@render editor(column.label, true)}
        {:else}
          {#if table.isManual && !app.isReader}
            <!-- The handle is for pointers only. The grid has a shortcut and menu items that move a row. -->
            <span
              class="handle"
              title={orderText('drag')}
              aria-hidden="true"
              data-handle={row.key}
              data-testid="row-handle"
            ></span>
          {/if}
          <a href={hrefOf({ screen: 'keys', bucket, key: row.key })} tabindex="-1" {title} data-testid="record-name">
            {title}
          </a>
          {#if rule !== undefined}<RuleMark {rule} />{/if}
        {/if}
        {#if row.inConflict}
          <a
            class="mark"
            href={hrefOf({ screen: 'merge', bucket, key: row.key })}
            tabindex="-1"
            data-testid="record-conflict"
          >
            <GitMerge size={13} aria-hidden="true" />{t('conflict')}
          </a>
        {:else if row.text === undefined}
          <span class="away" title={t('offlineTitle')} data-testid="record-away">
            <Unplug size={13} aria-hidden="true" />{t('offline')}
          </span>
        {/if}
      </div>
    {:else}
      {const mark = $derived(marks.fields.get(column.name))}
      {const field = $derived(mark?.isRemoved ? undefined : (mark?.field ?? row.fields.get(column.name)))}
      {const view = $derived(cellView(column, row, field, table.links))}
      {const isEdited = $derived(active === at && editing.typed !== null)}
      {const isDisputed = $derived(row.disputed?.includes(column.name) === true)}
      {const people = $derived(mark === undefined ? [] : app.othersAmong(mark.here))}
      <div
        id={idOf(index, at)}
        class={[
          'cell',
          {
            json: field?.kind === 'json' && column.spec === undefined,
            explained: active === at && view.shape === 'marked',
            active: active === at,
            chosen: isChosen(at),
            edited: isEdited && editing.control !== 'picker',
            last: at === table.columns.length - 1,
            numeric: column.isNumeric,
            theirs: mark?.by !== undefined,
            others: people.length > 0,
            disputed: isDisputed,
          },
        ]}
        style:--ink={people[0] === undefined ? undefined : colorOf(people[0])}
        style:grid-column={at + 1}
        role="gridcell"
        aria-colindex={at + 1}
        aria-selected={isChosen(at) || undefined}
        data-row={index}
        data-column={at}
        data-testid="cell"
      >
        {#if isEdited && editing.control !== 'picker'}
          {@render editor(column.label, column.spec !== undefined)}
        {:else if isDisputed}
          <span class="dispute" role="img" title={t('conflict')} aria-label={t('conflict')} data-testid="cell-conflict">
            <GitMerge size={13} aria-hidden="true" />
          </span>
          <span class="words truncate"><Value {view} /></span>
        {:else if people.length > 0}
          <span class="words truncate">
            <CellValue {view} {record} isActive={active === at} {lastPress} />
          </span><PeopleHere names={people} />
        {:else}
          <CellValue {view} {record} isActive={active === at} {lastPress} />
        {/if}
        {#if isEdited && editing.control === 'picker' && column.spec !== undefined}
          <CellPicker {table} {editing} spec={column.spec} {row} onClose={onPicked} />
        {/if}
      </div>
    {/if}
  {/each}
</div>

<style>
  .row {
    background: var(--bg);
  }
  .row:hover {
    background: var(--surface-hover);
  }
  .open {
    background: var(--surface-selected);
  }
  .cell {
    overflow: hidden;
    padding: 0 var(--space-3);
    border-right: 1px solid var(--line);
    line-height: calc(var(--row-height) - 1px);
    text-overflow: ellipsis;
    white-space: nowrap;
    cursor: default;
    unicode-bidi: plaintext;
  }
  /* The browser can then reuse a cell's painting while the table scrolls. Only the active cell may overflow. */
  .cell:not(.active) {
    contain: paint;
  }
  .active {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .explained {
    position: relative;
    z-index: 1;
    overflow: visible;
  }
  .edited {
    position: relative;
    z-index: 1;
    overflow: visible;
    padding: 0;
  }
  .others {
    --count-bleed: 0px;
    display: flex;
    align-items: center;
    gap: var(--space-1);
    padding-right: var(--space-1);
    box-shadow: inset 0 0 0 2px var(--ink);
  }
  .disputed {
    display: flex;
    padding-left: 0;
    background: var(--conflict-soft);
    cursor: pointer;
  }
  .dispute {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.5rem;
    color: var(--conflict);
  }
  .words {
    flex: 1;
    min-width: 0;
    unicode-bidi: plaintext;
  }
  .chosen.chosen {
    background: var(--surface-selected);
  }
  .numeric {
    text-align: right;
    font-variant-numeric: tabular-nums;
  }
  /* In the last column, the editor's hint extends to the left, where there is room. */
  .last > :global(.cell-note) {
    right: 0;
    left: auto;
  }
  .json {
    color: var(--text-muted);
    font-family: var(--font-mono);
    font-size: var(--size-xs);
  }
  .name {
    background: inherit;
    font-weight: var(--weight-medium);
  }
  /* The handle lies in the cell's padding. */
  .handle {
    flex: none;
    align-self: stretch;
    width: var(--space-3);
    margin-inline: calc(-1 * var(--space-3)) calc(-1 * var(--space-2));
    cursor: grab;
  }
  /* Without an active style, Chromium redirects a touch to the link beside the handle. */
  .handle:active {
    cursor: grabbing;
  }
  .row:hover .handle,
  .active .handle {
    padding: calc((var(--row-height) - 13px) / 2) 1px calc((var(--row-height) - 13px) / 2) 3px;
    background: radial-gradient(circle, var(--text-muted) 1px, transparent 1.4px) 0 0 / 4px 4px content-box;
  }
  .name a:not(.mark) {
    overflow: hidden;
    color: var(--text);
    text-decoration: none;
    text-overflow: ellipsis;
    unicode-bidi: plaintext;
  }
  .name a:not(.mark):hover {
    color: var(--accent);
    text-decoration: underline;
  }
  .name :global(.rule-mark) {
    max-width: 55%;
    margin-left: auto;
  }
  .mark,
  .away {
    display: inline-flex;
    flex: none;
    align-items: center;
    gap: var(--space-1);
    margin-left: auto;
    padding: 0 var(--space-2);
    border-radius: var(--radius-round);
    background: var(--conflict-soft);
    color: var(--conflict);
    font-size: var(--size-xs);
    line-height: 1.25rem;
    text-decoration: none;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    /* On a phone, only the icon is shown, to leave room for the name. */
    .mark {
      position: relative;
      gap: 0;
      font-size: 0;
    }
    .mark::before {
      position: absolute;
      inset: -0.75rem 0;
      content: '';
    }
  }
  .away {
    background: var(--bg-sunken);
    color: var(--text-muted);
  }
</style>
