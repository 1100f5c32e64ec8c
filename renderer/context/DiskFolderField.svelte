<script lang="ts">
  /** A folder on this computer. A browser cannot tell a folder's path, so there the user types it. */
  import Button from '../ui/controls/Button.svelte';
  import Field from '../ui/controls/Field.svelte';
  import { getApp } from './app.svelte.ts';
  import { t } from './messages.ts';

  let { label, value = $bindable(), error = null }: { label: string; value: string; error?: string | null } = $props();

  const { desktop } = getApp();
  /** The page may show several such fields. The answer belongs to the one that asked last. */
  let isAsking = false;

  function ask(): void {
    isAsking = true;
    desktop.send({ type: 'choose-folder' });
  }

  function take({ source, data }: MessageEvent<{ type?: unknown; detail?: unknown } | null>): void {
    if (source !== window || !isAsking || data?.type !== 'ringleaf-desktop-folder') return;
    isAsking = false;
    if (typeof data.detail === 'string') value = data.detail;
  }
</script>

<svelte:window onmessage={take} onclickcapture={() => (isAsking = false)} />

{#snippet choose()}
  <Button onclick={ask}>{t('chooseDiskFolder')}</Button>
{/snippet}

<Field
  {label}
  {error}
  bind:value
  hint={desktop.isAvailable ? undefined : t('diskFolderHint')}
  action={desktop.isAvailable ? choose : undefined}
  data-testid="disk-folder"
/>
