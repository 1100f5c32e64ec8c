<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { LiveQuery } from '../../client/live-query.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { followPlace } from '../../context/follow-place.svelte.ts';
  import { BucketBrowser } from './bucket-browser.svelte.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import type { ViewChoice } from './view-choice.ts';
  import { isFolder, type ListEntry } from '../../client/key-tree.ts';
  import { focusFirstOf, LIST } from '../../ui/keyboard/focus.ts';
  import { ListCopies } from '../../status/copies/list-copies.svelte.ts';
  import { isChange } from '../../client/client.ts';
  import { RowSummaries } from './row-summaries.svelte.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import { prefetchEditors } from '../editor/chunks.ts';
  import KeyListHeader from './KeyListHeader.svelte';
  import CopiesPopover from '../../status/copies/CopiesPopover.svelte';
  import KeyMenu from './KeyMenu.svelte';
  import KeyRows from './KeyRows.svelte';
  import { itemMenu } from '../menus/item-menu.ts';
  import { t as menuText } from '../menus/messages.ts';
  import { ListCommands } from './list-commands.svelte.ts';
  import { LIST_ORDERS, readListOrder, saveListOrder, type ListOrder } from './list-order.ts';
  import { ListSelection } from './list-selection.svelte.ts';
  import { getUploads } from '../../content/files/uploads.svelte.ts';
  import { loadLocal } from '../../status/local/lazy.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { windowStorage } from '../../client/window-storage.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

  interface Props {
    bucket: string;
    openKey: string | undefined;
    folder: ViewChoice;
    deletion: Deletion;
  }
  let { bucket, openKey, folder, deletion }: Props = $props();

  const app = getApp();
  const selectionBar = import('./SelectionBar.svelte').catch(() => null);
  const uploads = getUploads();
  const browser = untrack(() => new BucketBrowser(app, bucket, readListOrder(windowStorage)));
  onDestroy(() => browser.close());
  const emptyPaths = $derived(JSON.stringify(app.emptySubfolders.pathsIn({ bucket, key: browser.folder })));
  $effect(() => {
    void emptyPaths;
    untrack(() => browser.showEmptySubfolders());
  });
  untrack(() =>
    followPlace(
      app.router,
      bucket,
      'path',
      () => browser.folder,
      (path) => browser.enter(path),
    ),
  );
  const selection = new ListSelection(browser);
  const commands = untrack(() => new ListCommands({ app, bucket, selection, deletion }));
  const lines = untrack(() => new RowSummaries(app.client, bucket));
  onDestroy(() => lines.close());
  onDestroy(
    app.onEvent((event) => {
      if (isChange(event) && event.bucket === bucket) lines.invalidate(event.key);
    }),
  );
  const copies = untrack(() => new ListCopies({ api: app.client, onEvent: (handler) => app.onEvent(handler) }, bucket));
  onDestroy(() => copies.close());
  let section = $state<HTMLElement>();
  let searchField = $state<HTMLInputElement>();
  /** The key whose copies popover is open. */
  let copiesOf = $state<string | null>(null);

  function open(entry: ListEntry): void {
    if (isFolder(entry)) browser.enter(entry.path);
    else app.router.go({ screen: 'keys', bucket, key: entry.key });
  }

  function onkeydown(event: KeyboardEvent): void {
    if (choose(event) || (isForScreen(app, event) && act(event))) event.preventDefault();
  }

  /** Whether the focus is in the list but not in one of its fields, or the list is alone on the screen. */
  function isInList(target: Element): boolean {
    if (target === document.body) return openKey === undefined;
    return section?.contains(target) === true && !target.matches('input, select');
  }

  /** Handles the keys that choose several entries. Returns true if the key was handled. */
  function choose(event: KeyboardEvent): boolean {
    const { target } = event;
    if (!(target instanceof Element) || !isInList(target)) return false;
    if (event.defaultPrevented || event.altKey || app.layers.wasCovered(event)) return false;
    const hasModifier = event.ctrlKey || event.metaKey;
    const key = shortcutKey(event);
    const by = STEPS[key];
    if (hasModifier && key === 'a') void selection.chooseAll();
    else if (event.shiftKey && by !== undefined) selection.extendTo(browser.selectedIndex + by);
    else if (key === ' ' && target.closest('button, a') === null) selection.toggle(browser.selectedIndex);
    else if (key === 'Escape' && selection.isActive) selection.clear();
    else return false;
    return true;
  }

  /** `null` if nothing or a folder is selected. */
  const selectedKey = $derived(browser.selected === null || isFolder(browser.selected) ? null : browser.selected.key);

  const STEPS: Readonly<Record<string, number>> = { j: 1, ArrowDown: 1, k: -1, ArrowUp: -1 };

  /** Returns true if the key was handled. */
  function act(event: KeyboardEvent): boolean {
    const elsewhere = event.target instanceof Element && event.target.closest('button, a') !== null;
    const { selected } = browser;
    const key = shortcutKey(event);
    const by = STEPS[key];
    // Enter must then open the entry, rather than enter the open page.
    if (by !== undefined && document.activeElement?.matches('[data-open-page]') === true) focusFirstOf(LIST);
    if (by !== undefined) browser.select(browser.selectedIndex + by);
    else if (key === 'Home') browser.select(0);
    else if (key === 'End') void browser.selectLast();
    else if (key === '/') searchField?.focus();
    else if (key === 'd') app.router.go({ screen: 'trash', bucket });
    else if (key === 'c' && selectedKey !== null) copiesOf = selectedKey;
    else if (key === 'Backspace' && browser.folder !== '') browser.leave();
    else if (key === 'Enter' && selected !== null && !elsewhere) open(selected);
    else return !app.isReader && change(key);
    return true;
  }

  /** Handles the keys that write. Returns true if the key was handled. */
  function change(key: string): boolean {
    if (key === 'n') app.overlays.showNewKey(bucket, null, browser.folder);
    else if (key === 'F2' && openKey === undefined) commands.move();
    else if (key === 'Delete' && commands.items.length > 0) commands.delete();
    else return false;
    return true;
  }

  const SHORTCUTS: Readonly<Record<string, { key: string }>> = {
    open: { key: 'Enter' },
    rename: { key: 'F2' },
    copies: { key: 'c' },
    delete: { key: 'Del' },
  };
  const menuOf = itemMenu();
  const menu = $derived.by(() => {
    const [first, other] = selection.targets;
    if (first === undefined) return [];
    const note = other !== undefined || isFolder(first) ? undefined : first;
    return menuOf(commands.items, {
      contentType: note?.contentType,
      open: () => open(first),
      duplicate: () => void commands.duplicate(),
      remove: () => commands.delete(),
      extras: [
        note && { id: 'copies', label: t('menuCopies'), run: () => (copiesOf = note.key) },
        !selection.isActive && { id: 'choose', label: t('chooseSeveral'), run: beginChoosing },
      ],
    }).map((item) => ({ ...item, ...SHORTCUTS[item.id] }));
  });

  function toTeam(): void {
    const isOpenOne = !selection.isActive && commands.items.length === 0 && openKey !== undefined;
    app.moves.askFor('team', isOpenOne ? [{ bucket, key: openKey, isFolder: false }] : commands.items);
  }

  function sortBy(order: ListOrder): void {
    browser.order = order;
    saveListOrder(windowStorage, order);
  }

  function beginChoosing(): void {
    selection.togglesOnClick = true;
    selection.toggle(browser.selectedIndex);
  }

  function pick(target: Element): boolean {
    // A menu that is opened with the keyboard targets the list itself.
    if (target.matches('[role=listbox]:focus-visible')) return browser.selected !== null;
    const row = target.closest<HTMLElement>('[role=option]');
    const index = browser.entries.findIndex(
      (entry) => (isFolder(entry) ? entry.path : entry.key) === row?.dataset['key'],
    );
    const entry = browser.entries[index];
    if (entry === undefined) return false;
    if (!selection.has(entry)) {
      if (selection.togglesOnClick) selection.toggle(index);
      else selection.clear();
    }
    browser.select(index);
    return true;
  }

  /** Files dropped anywhere in the window go to the open folder. */
  $effect(() => uploads.setDropTarget({ bucket, folder: browser.folder }));
  $effect(() => {
    void browser.folder;
    untrack(() => selection.clear());
  });

  /** Load the remaining rows after the first page, so that an open record's request is not delayed by them. */
  $effect(() => {
    if (!browser.loading) untrack(() => void browser.readWhole());
  });
  /** Preload the editor once the rows are shown. */
  $effect(() => {
    if (!browser.loading) prefetchEditors();
    if (!browser.loading && !app.isPhone) void loadLocal(app);
  });
  $effect(() => {
    if (!browser.loading && openKey === undefined) folder.chooseDefault(browser.entries);
  });
  $effect(() => {
    if (openKey !== undefined || folder.settings.view !== undefined) return;
    // A teammate's new table can be listed before its columns arrive.
    const schema = untrack(
      () =>
        new LiveQuery(app, () => app.client.schema({ bucket }), {
          when: (event) => event.type === 'schema' && event.bucket === bucket,
        }),
    );
    $effect(() => {
      if (schema.value !== null) folder.followSchema(schema.value);
    });
    return () => schema.close();
  });
  $effect(() =>
    app.actions.offer([
      {
        id: 'copies',
        label: t('commandCopies'),
        detail: t('commandGroup'),
        can: () => selectedKey !== null,
        run: () => (copiesOf = selectedKey),
      },
      {
        id: 'move',
        needs: 'editor',
        label: t('commandMove'),
        detail: t('commandGroup'),
        can: () => commands.items.length > 0,
        run: () => commands.move(),
      },
      {
        id: 'to-team',
        label: menuText('toTeam'),
        detail: t('commandGroup'),
        can: () => app.copyTargets.length > 0 && (commands.items.length > 0 || openKey !== undefined),
        run: toTeam,
      },
      {
        id: 'delete-chosen',
        needs: 'editor',
        label: t('commandDelete'),
        detail: t('commandGroup'),
        can: () => commands.items.length > 0 && (selection.isActive || selectedKey !== openKey),
        run: () => commands.delete(),
      },
      {
        id: 'duplicate-chosen',
        needs: 'editor',
        label: menuText('commandDuplicate'),
        detail: t('commandGroup'),
        can: () => commands.areOnlyNotes && (selection.isActive || openKey === undefined),
        run: () => void commands.duplicate(),
      },
      {
        id: 'choose-all',
        label: t('chooseAll'),
        detail: t('commandGroup'),
        can: () => browser.entries.length > 0,
        run: () => void selection.chooseAll(),
      },
      ...LIST_ORDERS.map((order) => ({
        id: `sort-${order}`,
        label: t('sortBy', { order }),
        detail: t('commandGroup'),
        can: () => browser.order !== order,
        run: () => sortBy(order),
      })),
      {
        id: 'folder-above',
        label: t('parentFolder'),
        detail: t('commandGroup'),
        can: () => browser.folder !== '',
        run: () => browser.leave(),
      },
    ]),
  );
</script>

<svelte:window {onkeydown} />

<section
  bind:this={section}
  class="key-list pane-column"
  aria-label={t('itemsIn', { folder: visibleFolder(bucket) })}
  data-testid="key-list"
>
  <KeyListHeader {browser} {selection} {folder} onSort={sortBy} bind:searchField />
  <KeyMenu items={menu} onPick={pick}>
    <KeyRows {browser} {selection} {copies} {lines} {openKey} onOpen={open} onCopies={(key) => (copiesOf = key)} />
  </KeyMenu>
  {#await selectionBar then bar}
    {#if bar !== null && selection.isActive}<bar.default {selection} {commands} />{/if}
  {/await}
  {#if copiesOf !== null}
    {const key = $derived(copiesOf)}
    <CopiesPopover
      {bucket}
      entryKey={key}
      anchor={`[data-testid=key-row][data-key=${CSS.escape(key)}]`}
      onClose={() => (copiesOf = null)}
    />
  {/if}
</section>

<style>
  .key-list {
    border-right: 1px solid var(--line);
  }
</style>
