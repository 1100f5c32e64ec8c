<script lang="ts">
  /** Names the offline devices without which this device cannot finish syncing. */
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { awaitedText } from './first-sync-text.ts';

  const app = getApp();
  const text = $derived(
    app.status === null || app.members.length === 0
      ? ''
      : awaitedText(
          { ...app.status.transfers, level: app.status.level },
          (member) => app.nameOf(member),
          app.isAdmin && !app.isPhone,
        ),
  );
</script>

{#if text !== ''}<Banner tone="neutral" testid="awaited-devices">{text}</Banner>{/if}
