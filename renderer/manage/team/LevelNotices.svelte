<script lang="ts">
  /** Names the devices that need an update, and reports a device that was too old to join. */
  import { outdatedDevices } from '../../../main/shared/outdated-devices.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const TOO_OLD = {
    files: 'devicesTooOld',
    identity: 'tooOldForIdentity',
    acts: 'actsAwaited',
    bases: 'tooOldForBases',
  } as const;
  const AWAITED = {
    files: 'updateAwaited',
    identity: 'identityAwaited',
    acts: 'actsAwaited',
    bases: 'basesAwaited',
  } as const;

  const app = getApp();
  const level = $derived(app.status?.level);
  const release = $derived(app.status?.version ?? '');
</script>

{#if level !== undefined && level.refusedAt !== null}
  <div><Banner tone="warn" testid="joiner-too-old">{t('joinerTooOld', { release })}</Banner></div>
{/if}
{#each level === undefined ? [] : outdatedDevices(level) as { devices, isTooOld, lacks } (isTooOld)}
  <div>
    <Banner tone={isTooOld ? 'warn' : 'info'} testid="update-needed">
      {t((isTooOld ? TOO_OLD : AWAITED)[lacks], { count: devices.length, release })}
    </Banner>
  </div>
{/each}

<style>
  div {
    max-width: 60rem;
    margin-top: var(--space-3);
    border-radius: var(--radius-l);
    overflow: hidden;
  }
</style>
