<script lang="ts">
  /** A modal panel at the right edge of the window, or with the width `sidebar` at the left edge. */
  import { X } from '@lucide/svelte';
  import { Dialog } from 'bits-ui';
  import type { Snippet } from 'svelte';
  import { t } from '../messages.ts';

  interface Props {
    title: string;
    description: string;
    onClose: () => void;
    onkeydown?: (event: KeyboardEvent) => void;
    width?: 'wide' | 'narrow' | 'sidebar';
    testid?: string;
    children: Snippet;
  }
  let { title, description, onClose, onkeydown = () => undefined, width = 'wide', testid, children }: Props = $props();
</script>

<Dialog.Root bind:open={() => true, (next) => !next && onClose()}>
  <Dialog.Portal>
    <Dialog.Overlay class="dialog-scrim" />
    <Dialog.Content class={`drawer ${width}`} data-testid={testid} {onkeydown}>
      <header>
        <div class="words">
          <Dialog.Title class="drawer-title" level={2}>{title}</Dialog.Title>
          <Dialog.Description class="drawer-description">{description}</Dialog.Description>
        </div>
        <Dialog.Close class="dialog-close" aria-label={t('close')}><X size={16} aria-hidden="true" /></Dialog.Close>
      </header>
      {@render children()}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  :global(.drawer) {
    position: fixed;
    inset: 0 0 0 auto;
    z-index: 41;
    display: flex;
    flex-direction: column;
    width: min(60rem, calc(100vw - 3rem));
    border-left: 1px solid var(--line);
    background: var(--bg);
    box-shadow: var(--shadow-l);
  }
  :global(.drawer.narrow) {
    width: min(36rem, calc(100vw - 3rem));
  }
  :global(.drawer.sidebar) {
    inset: 0 auto 0 0;
    width: min(22rem, calc(100vw - 3rem));
  }
  header {
    display: flex;
    align-items: flex-start;
    gap: var(--space-3);
    padding: var(--space-4) var(--space-4) var(--space-4) var(--space-5);
    border-bottom: 1px solid var(--line);
  }
  .words {
    display: grid;
    flex: 1;
    gap: var(--space-1);
    min-width: 0;
  }
  :global(.drawer-title) {
    overflow: hidden;
    font-size: var(--size-l);
    font-weight: var(--weight-strong);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  :global(.drawer-description) {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
</style>
