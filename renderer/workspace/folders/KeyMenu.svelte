<script lang="ts">
  /** The context menu for the entries of a list. */
  import { ContextMenu } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import type { Restricted } from '../../context/access.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Kbd from '../../ui/Kbd.svelte';

  export interface MenuItem extends Restricted {
    readonly id: string;
    readonly label: string;
    readonly key?: string;
    readonly run: () => void;
  }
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
      <div {...props} class="place" role="presentation" oncontextmenucapture={pick}>{@render children()}</div>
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
      {#each offered as { id, label, key, run } (id)}
        <ContextMenu.Item class="menu-item" data-testid="menu-{id}" onSelect={run}>
          {label}{#if key !== undefined}<span class="key"><Kbd keys={[key]} /></span>{/if}
        </ContextMenu.Item>
      {/each}
    </ContextMenu.Content>
  </ContextMenu.Portal>
</ContextMenu.Root>

<style>
  .place {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-height: 0;
  }
  .key {
    margin-left: auto;
  }
</style>
