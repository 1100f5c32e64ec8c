<script lang="ts">
  import { ChevronRight, Ellipsis, Folder, GitMerge, Star, Table2 } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import { withSlashes } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { movableTitleOf } from '../../context/movable.ts';
  import { hrefOf, hrefOfPlace } from '../../context/router.svelte.ts';
  import { dropInto, startDrag } from '../../workspace/folders/dragging.ts';
  import { LAYOUT_ICONS } from '../../workspace/table/views/layouts.ts';
  import { t } from './messages.ts';
  import { isFolderRow, type TreeRow } from './tree-rows.ts';
  import { placeOfRow, type FolderTreeState } from './tree.svelte.ts';

  interface Props {
    tree: FolderTreeState;
    row: TreeRow;
    onOpen: () => void;
    /** Opens the row's menu at an element. Absent if the row has no menu. */
    onMenu: ((anchor: Element) => void) | undefined;
  }
  let { tree, row, onOpen, onMenu }: Props = $props();

  const EXPAND_ON_DRAG_MS = 700;
  const ICONS = { favourite: Star, folder: Folder, table: Table2, view: Table2, more: Ellipsis };

  const app = getApp();
  // The tree keys its items by `id`, which determines the others.
  const { id, bucket, key } = untrack(() => row);
  const isFolder = untrack(() => isFolderRow(row));
  const { kind, view, isExpanded } = $derived(row);
  const Icon = $derived((view && LAYOUT_ICONS[view.layout]) ?? ICONS[kind]);
  const isCurrent = $derived(tree.current?.id === id);
  const isMovable = $derived(!app.isReader && kind !== 'view' && kind !== 'more');
  const label = $derived.by(() => {
    if (kind === 'more') return t('moreSubfolders');
    if (kind === 'favourite') return tree.favouriteTitle(row);
    return visible(view?.name ?? withSlashes(movableTitleOf(row)));
  });
  const refusal = $derived(
    key === '' ? t(kind === 'folder' ? 'folderStays' : 'tableStays', { title: label }) : undefined,
  );
  const testid = $derived(isFolder && key === '' ? 'bucket' : kind === 'favourite' ? kind : `tree-${kind}`);

  $effect(() => {
    if (kind === 'folder') untrack(() => tree.watch({ bucket, key }));
  });

  function onclick(event: MouseEvent): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey) return;
    event.preventDefault();
    const part = event.target instanceof Element ? event.target.closest('.toggle, .options') : null;
    if (part === null) onOpen();
    else if (part.matches('.toggle')) tree.setExpanded(id, isExpanded !== true);
    else onMenu?.(part);
  }

  let dragTimer: ReturnType<typeof setTimeout> | undefined;
  onDestroy(cancelExpansion);

  function expandSoon(): void {
    if (isExpanded === false) dragTimer ??= setTimeout(() => tree.setExpanded(id, true), EXPAND_ON_DRAG_MS);
  }

  function cancelExpansion(): void {
    clearTimeout(dragTimer);
    dragTimer = undefined;
  }
</script>

<a
  class={['inset-focus', { favourite: kind === 'favourite' }]}
  style:--level={row.level}
  href={kind === 'favourite' ? hrefOf({ screen: 'keys', bucket, key }) : hrefOfPlace(placeOfRow(row))}
  role="treeitem"
  tabindex={tree.tabStop?.id === id ? 0 : -1}
  title={label}
  aria-level={row.level}
  aria-posinset={row.position}
  aria-setsize={row.setSize}
  aria-expanded={isExpanded}
  aria-selected={isCurrent}
  aria-current={isCurrent ? 'page' : undefined}
  draggable={isMovable}
  data-testid={testid}
  data-drop-bucket={isFolder ? bucket : undefined}
  data-drop-folder={isFolder ? key : undefined}
  {onclick}
  onfocus={() => (tree.focusedId = id)}
  ondragstart={(event) => isMovable && startDrag(event, [{ bucket, key, isFolder: isFolder || key === '' }], refusal)}
  ondragover={expandSoon}
  ondragleave={cancelExpansion}
  ondrop={cancelExpansion}
  {@attach isFolder && dropInto(app.moves, { bucket, key })}
  {@attach (node) => void (isCurrent && node.scrollIntoView({ block: 'nearest' }))}
>
  <!-- The toggle and the options serve pointers. The keyboard has the arrow keys and Shift+F10. -->
  {#if isExpanded === undefined}
    <span class="spacer"></span>
  {:else}
    <span class="toggle" aria-hidden="true" data-testid="tree-toggle"><ChevronRight size={14} /></span>
  {/if}
  <span class="icon" aria-hidden="true"><Icon size={16} /></span>
  <span class="label truncate">{label}</span>
  {#if isFolder && !app.isReader && app.hasConflictIn(bucket, key)}
    <span class="icon conflict" role="img" aria-label={t('hasConflict')} title={t('hasConflict')}>
      <GitMerge size={14} aria-hidden="true" />
    </span>
  {/if}
  {#if onMenu !== undefined}
    <span class="options" aria-hidden="true" title={t('options')} data-testid="tree-options">
      <Ellipsis size={16} />
    </span>
  {/if}
</a>

<style>
  a {
    display: flex;
    align-items: center;
    height: calc(var(--control-height) - 0.25rem);
    padding-left: min((var(--level) - 1) * 0.75rem, 40%);
    border-radius: var(--radius-m);
    color: var(--text-muted);
    text-decoration: none;
  }
  a:hover {
    background: var(--surface-hover);
    color: var(--text);
  }
  a[aria-current] {
    background: var(--surface-selected);
    color: var(--text);
    font-weight: var(--weight-medium);
  }
  .favourite + :global(:not(.favourite)) {
    margin-top: var(--space-2);
  }
  .icon,
  .spacer,
  .toggle,
  .options {
    display: grid;
    flex: none;
    place-items: center;
  }
  .spacer,
  .toggle,
  .options,
  .conflict {
    width: calc(var(--control-height) - 0.5rem);
    height: 100%;
    border-radius: var(--radius-m);
  }
  :is(.toggle, .options):hover {
    background: var(--line);
  }
  [aria-expanded='true'] .toggle :global(svg) {
    rotate: 90deg;
  }
  .label {
    flex: 1;
    padding-left: var(--space-2);
  }
  .conflict {
    color: var(--conflict);
  }
  @media (hover: hover) {
    a:not(:hover, :focus-visible) .options {
      display: none;
    }
  }
</style>
