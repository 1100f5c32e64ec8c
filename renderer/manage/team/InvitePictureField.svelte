<script lang="ts">
  /** Reads an invitation from an image of its QR code, chosen as a file or pasted anywhere on the page. */
  import { QrCode } from '@lucide/svelte';
  import Button from '../../ui/Button.svelte';
  import { t } from './messages.ts';

  interface Props {
    onText: (text: string) => void;
    disabled: boolean;
  }
  let { onText, disabled }: Props = $props();

  let busy = $state(false);
  let error = $state<string | null>(null);
  let input = $state<HTMLInputElement>();

  async function read(file: File | undefined): Promise<void> {
    if (file === undefined || disabled || busy) return;
    busy = true;
    error = null;
    try {
      const { readPicture } = await import('../../ui/qr/read-picture.ts');
      onText(await readPicture(file));
    } catch (thrown) {
      error = thrown instanceof Error ? thrown.message : String(thrown);
    } finally {
      busy = false;
    }
  }

  function onpaste(event: ClipboardEvent): void {
    const file = [...(event.clipboardData?.files ?? [])].find(({ type }) => type.startsWith('image/'));
    if (file === undefined) return;
    event.preventDefault();
    void read(file);
  }

  function onchange({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    void read(currentTarget.files?.[0]);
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
    tabindex="-1"
    aria-hidden="true"
    data-testid="invite-picture-file"
    {onchange}
  />
  <Button variant="ghost" {disabled} {busy} data-testid="invite-picture" onclick={() => input?.click()}>
    <QrCode aria-hidden="true" />{t('fromPicture')}
  </Button>
  <span class="hint">{t('orPaste')}</span>
</div>
{#if error !== null}<p class="error" role="alert" data-testid="invite-picture-error">{error}</p>{/if}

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
