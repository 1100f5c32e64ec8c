<script lang="ts">
  /** The context menu of every link to a record or a folder: cards, Home, the Inbox and backlinks. */
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../context/app.svelte.ts';
  import { parseRoute } from '../context/router.svelte.ts';
  import { loadLocal } from '../status/local/lazy.svelte.ts';
  import { itemMenu } from '../workspace/menus/item-menu.ts';
  import MenuItems from '../workspace/menus/MenuItems.svelte';
  import { getFolderTables } from './folder-tables.svelte.ts';
  import { contentTypeAt, linkedItem } from './linked-item.ts';
  import type { Movable } from '../context/movable.ts';

  const app = getApp();
  const tables = getFolderTables();
  const menuOf = itemMenu();
  let isOpen = $state(false);
  let picked = $state.raw<{ link: HTMLElement; point: DOMRect; item: Movable; contentType: string | undefined }>();

  // All menus offer to keep an item on this device.
  if (!app.isPhone) void loadLocal(app);

  async function open(event: MouseEvent | KeyboardEvent): Promise<void> {
    const link = event.target instanceof Element ? event.target.closest<HTMLAnchorElement>('main a[href^="#/"]') : null;
    if (link === null || event.defaultPrevented) return;
    const route = parseRoute(link.hash);
    if ((route.screen !== 'keys' && route.screen !== 'merge') || route.bucket === undefined) return;
    // A link to a view or a subfolder does not stand for the whole folder.
    if (route.key === undefined && link.hash.includes('?')) return;
    const item = linkedItem(tables, { bucket: route.bucket, key: route.key ?? '' });
    if (!menuOf([item]).some((one) => app.allows(one))) return;
    event.preventDefault();
    const point =
      event instanceof MouseEvent ? new DOMRect(event.clientX, event.clientY) : link.getBoundingClientRect();
    picked = { link, point, item, contentType: item.isFolder ? undefined : await contentTypeAt(app.client, item) };
    isOpen = link.isConnected;
  }
</script>

<svelte:window oncontextmenu={open} onkeydown={(event) => event.key === 'F10' && event.shiftKey && open(event)} />

{#if picked !== undefined}
  {const { link, point, item, contentType } = $derived(picked)}
  <DropdownMenu.Root bind:open={isOpen}>
    <DropdownMenu.Content
      class="menu"
      align="start"
      collisionPadding={12}
      strategy="fixed"
      customAnchor={{ getBoundingClientRect: () => point }}
      data-testid="key-menu"
    >
      <MenuItems
        items={menuOf([item], { contentType, isTable: tables.isTable(item.bucket), open: () => link.click() })}
      />
    </DropdownMenu.Content>
  </DropdownMenu.Root>
{/if}
