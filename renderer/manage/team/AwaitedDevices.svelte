<script lang="ts">
  /** Names the offline devices without which this device cannot finish syncing. */
  import { t } from '../../../main/shared/messages/redundancy.ts';
  import { nameList, translated } from '../../../main/shared/phrases.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';

  const app = getApp();
  const names = $derived((app.status?.transfers.waitingFor ?? []).map((member) => app.nameOf(member)));
</script>

{#if names.length > 0}
  <Banner tone="neutral" testid="awaited-devices">
    {t('waitingFor', { names: translated(nameList(names)), count: names.length })}
  </Banner>
{/if}
