<script lang="ts">
  /** A picture of the QR code: chosen, or pasted anywhere on the page. */
  import { QrCode } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import { InvitePicture } from './invite-picture.svelte.ts';

  interface Props {
    onText: (text: string) => void;
    disabled: boolean;
  }
  let { onText, disabled }: Props = $props();

  const picture = new InvitePicture((text) => onText(text));
  let input = $state<HTMLInputElement>();

  function take(file: File | undefined): void {
    if (file !== undefined && !disabled) void picture.take(file);
  }

  function onpaste(event: ClipboardEvent): void {
    const file = [...(event.clipboardData?.files ?? [])].find(({ type }) => type.startsWith('image/'));
    if (file === undefined) return;
    event.preventDefault();
    take(file);
  }

  function onchange({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    take(currentTarget.files?.[0]);
    // The same file may be chosen again.
    currentTarget.value = '';
  }
</script>

<svelte:window {onpaste} />

<div class="picture">
  <input
    bind:this={input}
    type="file"
    accept="image/png,image/jpeg"
    tabindex="-1"
    aria-hidden="true"
    data-testid="invite-picture-file"
    {onchange}
  />
  <Button variant="ghost" {disabled} busy={picture.busy} data-testid="invite-picture" onclick={() => input?.click()}>
    <QrCode aria-hidden="true" />From a picture of the QR code…
  </Button>
  <span class="hint">or paste one</span>
</div>
{#if picture.error !== null}<p class="error" role="alert" data-testid="invite-picture-error">{picture.error}</p>{/if}

<style>
  .picture {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    margin: calc(-1 * var(--space-2)) 0 0 calc(-1 * var(--space-3));
  }
  input {
    display: none;
  }
  .hint {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .error {
    color: var(--danger);
    font-size: var(--size-s);
  }
</style>
