<script lang="ts">
  /** The context menu for the entries of a list. */
  import { ContextMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import type { MenuItem } from '../menus/menu-item.ts';
  import MenuItems from '../menus/MenuItems.svelte';

  interface Props {
    items: readonly MenuItem[];
    /** Selects the entry under the pointer. Returns false if there is none. */
    onPick: (target: Element) => boolean;
    /** Called on close instead of the default focus handling, for lists that manage the focus themselves. */
    onLeave?: () => void;
    children: Snippet;
  }
  let { items, onPick, onLeave, children }: Props = $props();

  const app = getApp();

  const offered = $derived(items.filter((item) => app.allows(item)));

  function leave(event: Event): void {
    if (onLeave === undefined) return;
    event.preventDefault();
    onLeave();
  }

  function pick(event: MouseEvent): void {
    if (event.target instanceof Element && !(onPick(event.target) && offered.length > 0)) event.stopPropagation();
  }
</script>

<ContextMenu.Root>
  <ContextMenu.Trigger>
    {#snippet child({ props })}
      <div {...props} class="place pane-column" role="presentation" oncontextmenucapture={pick}>
        {@render children()}
      </div>
    {/snippet}
  </ContextMenu.Trigger>
  <ContextMenu.Portal disabled>
    <ContextMenu.Content
      class="menu"
      collisionPadding={12}
      strategy="fixed"
      data-testid="key-menu"
      onCloseAutoFocus={leave}
    >
      <MenuItems {items} />
    </ContextMenu.Content>
  </ContextMenu.Portal>
</ContextMenu.Root>

<style>
  .place {
    flex: 1;
  }
</style>
