<script lang="ts">
  /** A dialog with a Cancel button and a button that confirms. It is open while it is mounted. */
  import type { ComponentProps, Snippet } from 'svelte';
  import Button from './Button.svelte';
  import Dialog from './Dialog.svelte';
  import ErrorText from './ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props extends Omit<ComponentProps<typeof Dialog>, 'open' | 'children' | 'footer'> {
    /** The text of the confirming button. */
    label: string;
    confirmTestid?: string;
    variant?: 'primary' | 'danger';
    busy?: boolean;
    disabled?: boolean;
    error?: string | null;
    /** The id of the form that the confirming button submits, instead of calling `onConfirm`. */
    form?: string;
    onConfirm?: () => unknown;
    children?: Snippet;
  }
  let {
    label,
    confirmTestid,
    variant = 'primary',
    busy = false,
    disabled,
    error,
    form,
    onConfirm,
    children,
    ...dialog
  }: Props = $props();
</script>

<Dialog open {...dialog}>
  {@render children?.()}
  <ErrorText {error} />
  {#snippet footer()}
    <Button onclick={() => dialog.onClose()}>{t('cancel')}</Button>
    <Button
      type={form === undefined ? 'button' : 'submit'}
      {form}
      {variant}
      {busy}
      {disabled}
      data-testid={confirmTestid}
      onclick={() => onConfirm?.()}
    >
      {label}
    </Button>
  {/snippet}
</Dialog>
