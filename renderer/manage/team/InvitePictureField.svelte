<script lang="ts">
  /** Reads an invitation from an image of its QR code, chosen as a file or pasted anywhere on the page. */
  import { QrCode } from '@lucide/svelte';
  import { action } from '../../client/action.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props {
    onText: (text: string) => void;
    disabled: boolean;
  }
  let { onText, disabled }: Props = $props();

  let input = $state<HTMLInputElement>();
  const reading = action(async (file: File) => {
    const { readPicture } = await import('../../ui/qr/read-picture.ts');
    onText(await readPicture(file));
  });

  function read(file: File | undefined): void {
    if (file !== undefined && !disabled) void reading.run(file);
  }

  function onpaste(event: ClipboardEvent): void {
    const file = [...(event.clipboardData?.files ?? [])].find(({ type }) => type.startsWith('image/'));
    if (file === undefined) return;
    event.preventDefault();
    read(file);
  }

  function onchange({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    read(currentTarget.files?.[0]);
    // Reset the input, so that choosing the same file again fires `change`.
    currentTarget.value = '';
  }
</script>

<svelte:window {onpaste} />

<div class="picture">
  <input
    bind:this={input}
    type="file"
    accept="image/png,image/jpeg"
    hidden
    data-testid="invite-picture-file"
    {onchange}
  />
  <Button variant="ghost" {disabled} busy={reading.isBusy} data-testid="invite-picture" onclick={() => input?.click()}>
    <QrCode aria-hidden="true" />{t('fromPicture')}
  </Button>
  <span class="small-print">{t('orPaste')}</span>
</div>
<ErrorText error={reading.error} small testid="invite-picture-error" />

<style>
  .picture {
    display: flex;
    gap: var(--space-1);
    align-items: center;
    margin: calc(-1 * var(--space-2)) 0 0 calc(-1 * var(--space-3));
  }
</style>
