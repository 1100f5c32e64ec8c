<script lang="ts">
  /** Names the devices that need an update, and reports a device that was too old to join. */
  import { visible } from '../../../main/shared/visible.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const level = $derived(app.status?.level);
  const release = $derived(app.status?.version ?? '');
</script>

{#if level !== undefined && level.refusedAt !== null}
  <div><Banner tone="warn" testid="joiner-too-old">{t('joinerTooOld', { release })}</Banner></div>
{/if}
{#if level !== undefined && level.behind.length > 0}
  <div>
    <Banner tone="warn" testid="update-needed">
      {#each level.behind as device (device.memberId)}
        <p>{t('updateUnknownToSync', { name: visible(device.name) })}</p>
      {/each}
    </Banner>
  </div>
{/if}

<style>
  div {
    max-width: 60rem;
    margin-top: var(--space-3);
    border-radius: var(--radius-l);
    overflow: hidden;
  }
</style>
