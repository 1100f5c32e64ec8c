<script lang="ts">
  /** The icon button that opens a `DropdownMenu.Root`. */
  import { Ellipsis } from '@lucide/svelte';
  import { DropdownMenu } from 'bits-ui';

  interface Props extends DropdownMenu.TriggerProps {
    /** The tooltip and the accessible name. */
    label: string;
    icon?: typeof Ellipsis;
  }
  let { label, icon: Icon = Ellipsis, ...trigger }: Props = $props();
</script>

<DropdownMenu.Trigger class="menu-trigger" aria-label={label} title={label} {...trigger}>
  <Icon size={16} aria-hidden="true" />
</DropdownMenu.Trigger>

<style>
  :global(.menu-trigger) {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: var(--control-height);
    height: var(--control-height);
    border: 0;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    cursor: pointer;
  }
  :global(.menu-trigger:hover),
  :global(.menu-trigger[data-state='open']) {
    background: var(--surface-hover);
    color: var(--text);
  }
</style>
