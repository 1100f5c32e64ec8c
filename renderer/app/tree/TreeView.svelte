<script lang="ts">
  /** The rows of the tree, with the keys of the ARIA tree pattern and a menu. Letters remain the screen's shortcuts. */
  import { SvelteMap } from 'svelte/reactivity';
  import { getApp } from '../../context/app.svelte.ts';
  import KeyMenu from '../../workspace/folders/KeyMenu.svelte';
  import { itemMenu } from '../../workspace/menus/item-menu.ts';
  import type { MenuItem } from '../../workspace/menus/menu-item.ts';
  import { getFolderTables } from '../folder-tables.svelte.ts';
  import { contentTypeAt, linkedItem } from '../linked-item.ts';
  import { t } from './messages.ts';
  import { isFolderRow, type TreeRow } from './tree-rows.ts';
  import type { FolderTreeState } from './tree.svelte.ts';
  import TreeItem from './TreeItem.svelte';

  interface Props {
    tree: FolderTreeState;
    /** Called after a row has opened its place. */
    onOpened?: () => void;
  }
  let { tree, onOpened }: Props = $props();

  const app = getApp();
  const tables = getFolderTables();
  const menuOfItems = itemMenu();
  let list = $state<HTMLElement>();
  /** The row whose menu is open. */
  let picked = $state.raw<TreeRow>();
  /** The content types of the favourites that were picked, by row id. */
  const contentTypes = new SvelteMap<string, string | undefined>();

  $effect(() => {
    const row = picked;
    if (row?.kind === 'favourite') void contentTypeAt(app.client, row).then((type) => contentTypes.set(row.id, type));
  });

  function menuOf(row: TreeRow): readonly MenuItem[] {
    const { id, kind, bucket, key } = row;
    if (kind === 'view' || kind === 'more') return [];
    const item = isFolderRow(row) ? { bucket, key, isFolder: true } : linkedItem(tables, row);
    const place = { contentType: contentTypes.get(id), isTable: tables.isTable(bucket), open: () => open(row) };
    return menuOfItems([item], place).filter((one) => app.allows(one));
  }

  function pick(target: EventTarget | null): boolean {
    picked = tree.rows.find((_row, index) => target instanceof Node && list?.children[index]?.contains(target));
    return picked !== undefined;
  }

  function openMenu(anchor: Element): void {
    const { left: clientX, bottom: clientY } = anchor.getBoundingClientRect();
    anchor.dispatchEvent(new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX, clientY }));
  }

  function open(row: TreeRow): void {
    tree.open(row);
    if (row.kind !== 'more') onOpened?.();
    // The row disappears once the listing is complete.
    else focus(tree.rows.indexOf(row) - 1);
  }

  function focus(index: number): void {
    const item = list?.children[index];
    if (item instanceof HTMLElement) item.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = tree.tabStop;
    if (row === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'F10' && event.shiftKey && event.target instanceof Element) openMenu(event.target);
    else if (event.key === 'Enter' || event.key === ' ') open(row);
    else if (!move(event.key, row)) return;
    event.preventDefault();
  }

  /** Returns true if the key was handled. */
  function move(key: string, row: TreeRow): boolean {
    const { rows } = tree;
    const index = rows.indexOf(row);
    if (key === 'ArrowDown') focus(index + 1);
    else if (key === 'ArrowUp') focus(index - 1);
    else if (key === 'Home') focus(0);
    else if (key === 'End') focus(rows.length - 1);
    else if (key === 'ArrowRight' && row.isExpanded === false) tree.setExpanded(row.id, true);
    else if (key === 'ArrowRight') focus(rows.findIndex(({ parentId }) => parentId === row.id));
    else if (key === 'ArrowLeft' && row.isExpanded === true) tree.setExpanded(row.id, false);
    else if (key === 'ArrowLeft') focus(rows.findIndex(({ id }) => id === row.parentId));
    else return false;
    return true;
  }

  /** If the focused row is removed, the focus stays in the tree. */
  let hadFocus = false;
  $effect.pre(() => {
    hadFocus = tree.rows.length > 0 && list?.contains(document.activeElement) === true;
  });
  $effect(() => {
    const index = tree.rows.findIndex((row) => row === tree.tabStop);
    if (hadFocus && document.activeElement === document.body) focus(index);
  });
</script>

{#if tree.rows.length > 0}
  <KeyMenu items={picked === undefined ? [] : menuOf(picked)} onPick={pick}>
    <!-- A long touch opens the menu without a `contextmenu` event, so `pointerdown` picks the row too. -->
    <!-- svelte-ignore a11y_interactive_supports_focus (one of the items is the tab stop) -->
    <div
      bind:this={list}
      role="tree"
      aria-label={t('tree')}
      data-testid="buckets"
      {onkeydown}
      onpointerdown={({ target }) => pick(target)}
    >
      {#each tree.rows as row (row.id)}
        <TreeItem {tree} {row} onOpen={() => open(row)} onMenu={menuOf(row).length > 0 ? openMenu : undefined} />
      {/each}
    </div>
  </KeyMenu>
{:else if app.buckets !== null}
  <p class="small-print">{t('noFolders')}</p>
{/if}

<style>
  div {
    min-height: 0;
    overflow-y: auto;
  }
  p {
    padding: 0 var(--space-2);
  }
</style>
