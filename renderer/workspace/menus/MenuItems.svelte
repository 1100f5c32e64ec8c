<script lang="ts">
  /** The content of a dropdown or context menu, without the items that this device may not use. */
  import { DropdownMenu } from 'bits-ui';
  import { getApp } from '../../context/app.svelte.ts';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import type { MenuItem } from './menu-item.ts';

  interface Props {
    items: readonly MenuItem[];
    testidOf?: (id: string) => string | undefined;
  }
  let { items, testidOf }: Props = $props();

  const app = getApp();
</script>

{#each items.filter((item) => app.allows(item)) as { id, label, icon: Icon, key, startsGroup, run }, at (id)}
  {#if startsGroup === true && at > 0}<DropdownMenu.Separator class="menu-line" />{/if}
  <DropdownMenu.Item class="menu-item" data-testid={testidOf?.(id) ?? `menu-${id}`} onSelect={run}>
    <span class="icon">
      {#if Icon !== undefined}<Icon size={16} aria-hidden="true" />{/if}
    </span>{label}{#if key !== undefined}
      <span class="key"><Kbd keys={[key]} /></span>
    {/if}
  </DropdownMenu.Item>
{/each}

<style>
  .icon {
    display: flex;
    flex: 0 0 16px;
  }
  .key {
    margin-left: auto;
  }
</style>
