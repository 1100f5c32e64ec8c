<script lang="ts">
  /** A dialog with a Cancel button and a button that confirms. It is open while it is mounted. */
  import type { ComponentProps, Snippet } from 'svelte';
  import Button from '../controls/Button.svelte';
  import Dialog from './Dialog.svelte';
  import ErrorText from '../feedback/ErrorText.svelte';
  import { t } from '../messages.ts';

  interface Props extends Omit<ComponentProps<typeof Dialog>, 'open' | 'children' | 'footer'> {
    /** The text of the confirming button. */
    label: string;
    confirmTestid?: string;
    variant?: 'primary' | 'danger';
    busy?: boolean;
    disabled?: boolean;
    /** Marks the confirming button as unavailable, but lets it take the dialog's initial focus. */
    waiting?: boolean;
    canCancel?: boolean;
    cancelLabel?: string;
    /** Puts Cancel last, where it takes the initial focus. */
    prefersCancel?: boolean;
    error?: string | null;
    /** The id of the form that the confirming button submits, instead of calling `onConfirm`. */
    form?: string;
    onConfirm?: () => unknown;
    children?: Snippet;
    /** A further button, before the others. */
    alternative?: Snippet;
  }
  let {
    label,
    confirmTestid,
    variant = 'primary',
    busy = false,
    disabled,
    waiting,
    canCancel = true,
    cancelLabel = t('cancel'),
    prefersCancel = false,
    error,
    form,
    onConfirm,
    children,
    alternative,
    ...dialog
  }: Props = $props();
</script>

{#snippet cancel()}<Button disabled={!canCancel} onclick={() => dialog.onClose()}>{cancelLabel}</Button>{/snippet}

<Dialog open {...dialog}>
  {@render children?.()}
  <ErrorText {error} />
  {#snippet footer()}
    {@render alternative?.()}
    {#if !prefersCancel}{@render cancel()}{/if}
    <Button
      type={form === undefined ? 'button' : 'submit'}
      {form}
      {variant}
      {busy}
      {disabled}
      aria-disabled={waiting}
      data-testid={confirmTestid}
      onclick={() => onConfirm?.()}
    >
      {label}
    </Button>
    {#if prefersCancel}{@render cancel()}{/if}
  {/snippet}
</Dialog>
