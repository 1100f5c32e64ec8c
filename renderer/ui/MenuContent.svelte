<script lang="ts">
  /** The popup of a `DropdownMenu.Root`, next to its trigger. */
  import { DropdownMenu } from 'bits-ui';

  interface Props extends DropdownMenu.ContentProps {
    /** The selector of the element to render in. By default it is in place, so that screen readers find it there. */
    to?: string;
  }
  let { to, ...content }: Props = $props();
</script>

<DropdownMenu.Portal {...to === undefined ? { disabled: true } : { to }}>
  <DropdownMenu.Content class="menu" align="end" sideOffset={4} collisionPadding={12} strategy="fixed" {...content} />
</DropdownMenu.Portal>

<style>
  /* bits-ui renders these elements. Context menus use the same classes. */
  :global(.menu) {
    z-index: 30;
    min-width: 14rem;
    max-height: var(--bits-floating-available-height);
    overflow-y: auto;
    padding: var(--space-1);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface-raised);
    box-shadow: var(--shadow-l);
  }
  :global(.menu:focus-visible) {
    box-shadow: var(--shadow-l);
  }
  :global(.menu-item) {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    min-height: var(--control-height);
    padding: 0 var(--space-3);
    border-radius: var(--radius-m);
    outline: none;
    cursor: pointer;
  }
  :global(.menu-item[data-highlighted]) {
    background: var(--surface-selected);
    box-shadow: none;
  }
  :global(.menu-item svg) {
    color: var(--text-muted);
  }
  :global(.menu-line) {
    height: 1px;
    margin: var(--space-1) 0;
    background: var(--line);
  }
</style>
