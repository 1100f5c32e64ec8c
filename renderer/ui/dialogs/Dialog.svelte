<script lang="ts">
  import { X } from '@lucide/svelte';
  import { Dialog } from 'bits-ui';
  import { untrack, type Snippet } from 'svelte';
  import { recoverFocus } from '../keyboard/focus.ts';
  import { t } from '../messages.ts';

  interface Props {
    open: boolean;
    title: string;
    description?: string;
    onClose: () => void;
    testid?: string;
    /** Identifies the step of a multi-step dialog. A change moves the focus to the new step's first control. */
    step?: string;
    /** Set to false if closing the dialog should not return the focus to the previous element. */
    returnsFocus?: boolean;
    children: Snippet;
    footer?: Snippet;
  }
  let { open, title, description, onClose, testid, step, returnsFocus = true, children, footer }: Props = $props();
  let content = $state<HTMLElement | null>(null);

  /** Focuses the first input or `data-autofocus` element, or else the footer's last button, which is the primary action. */
  function focusFirst(event?: Event): void {
    const wanted =
      content?.querySelector<HTMLElement>('input:not([type=file]), [data-autofocus]') ??
      content?.querySelector<HTMLElement>('footer > :last-child');
    if (wanted === undefined || wanted === null) return;
    event?.preventDefault();
    wanted.focus();
  }

  /** The focused element disappears with the previous step. */
  let shownStep: string | undefined = untrack(() => step);
  $effect(() => {
    if (step === shownStep) return;
    shownStep = step;
    focusFirst();
  });
</script>

<Dialog.Root bind:open={() => open, (next) => !next && onClose()}>
  <Dialog.Portal>
    <Dialog.Overlay class="dialog-scrim" />
    <Dialog.Content
      bind:ref={content}
      class="dialog"
      data-testid={testid}
      onOpenAutoFocus={focusFirst}
      onCloseAutoFocus={(event) => (returnsFocus ? recoverFocus() : event.preventDefault())}
    >
      <header>
        <Dialog.Title class="dialog-title" level={2}>{title}</Dialog.Title>
        <Dialog.Close class="dialog-close" aria-label={t('close')}><X size={16} aria-hidden="true" /></Dialog.Close>
      </header>
      {#if description !== undefined}
        <Dialog.Description class="dialog-description">{description}</Dialog.Description>
      {/if}
      {@render children()}
      {#if footer}<footer>{@render footer()}</footer>{/if}
    </Dialog.Content>
  </Dialog.Portal>
</Dialog.Root>

<style>
  :global(.dialog) {
    position: fixed;
    top: 16vh;
    left: 50%;
    z-index: 41;
    display: flex;
    flex-direction: column;
    gap: var(--space-4);
    width: min(30rem, calc(100vw - 2rem));
    max-height: 76vh;
    padding: var(--space-5);
    overflow: auto;
    /* Keeps the focused element clear of the sticky footer. */
    scroll-padding-block: var(--space-5) 5rem;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface-raised);
    box-shadow: var(--shadow-l);
    translate: -50% 0;
  }
  :global(.dialog > *) {
    flex: none;
    min-width: 0;
  }
  @media (max-height: 40rem) {
    :global(.dialog) {
      inset-block: 0;
      height: fit-content;
      max-height: calc(100vh - 2rem);
      margin-block: auto;
    }
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
  :global(.dialog-title) {
    font-size: var(--size-l);
    font-weight: var(--weight-strong);
  }
  :global(.dialog-description) {
    margin-top: calc(-1 * var(--space-2));
    color: var(--text-muted);
  }
  /* Stays visible while a long dialog scrolls. */
  footer {
    position: sticky;
    bottom: calc(-1 * var(--space-5));
    z-index: 1;
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: var(--space-2);
    margin: calc(-1 * var(--space-2)) calc(-1 * var(--space-5)) calc(-1 * var(--space-5));
    padding: var(--space-2) var(--space-5) var(--space-5);
    background: var(--surface-raised);
  }
</style>
