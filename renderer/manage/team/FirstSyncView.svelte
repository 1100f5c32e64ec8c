<script lang="ts">
  /** Shows the progress of the first sync, or connection help if no device is reachable. */
  import { onDestroy, untrack, type Snippet } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { Doctor } from '../../status/diagnostics/doctor.svelte.ts';
  import { firstSyncText } from './first-sync-text.ts';
  import { getFirstSync } from './first-sync.svelte.ts';
  import AddressForm from '../../status/diagnostics/AddressForm.svelte';
  import FindingList from '../../status/diagnostics/FindingList.svelte';
  import AwaitedDevices from './AwaitedDevices.svelte';
  import WelcomePage from './WelcomePage.svelte';
  import { getIsolation } from '../../status/copies/isolated.svelte.ts';
  import { joinedText } from './joined-text.ts';
  import { t } from './messages.ts';
  import { pausableInterval } from '../../ui/pause.ts';

  const LOOK_EVERY_MS = 1_000;

  let { banners }: { banners: Snippet } = $props();
  const app = getApp();
  const isolation = getIsolation();
  const firstSync = getFirstSync();
  onDestroy(pausableInterval(() => void app.refreshTeam(), LOOK_EVERY_MS));
  let doctor = $state.raw<Doctor | null>(null);

  // Run the doctor only while this device is isolated.
  const isIsolated = $derived(isolation.isIsolated);
  $effect(() => {
    const running = isIsolated ? untrack(() => new Doctor(app)) : null;
    doctor = running;
    return () => running?.query.close();
  });
</script>

<WelcomePage {banners} title={joinedText(app.status)} testid="first-sync" width="34rem">
  {#snippet intro()}
    {#if doctor === null}
      <p>{t('syncIntro')}</p>
    {:else}
      <p>{t('syncIsolated')}</p>
    {/if}
  {/snippet}
  {#if doctor === null}
    <div class="progress small-print stack-s">
      <Progress label={t('firstSync')} done={firstSync.done} of={firstSync.total} />
      <p role="status" data-testid="first-sync-words">
        {firstSyncText(firstSync)}
      </p>
    </div>
    <AwaitedDevices />
  {:else}
    <div class="doctor outlined">
      <h2 class="visually-hidden">{t('connectionHelp')}</h2>
      {#if doctor.canDial}
        <div class="address"><AddressForm {doctor} /></div>
      {/if}
      <FindingList {doctor} />
    </div>
  {/if}
  <p class="skip">
    <Button data-testid="first-sync-skip" onclick={() => firstSync.skip()}>{t('skipSync')}</Button>
  </p>
</WelcomePage>

<style>
  .progress {
    font-variant-numeric: tabular-nums;
    text-align: center;
  }
  .doctor {
    padding: 0 var(--space-5);
  }
  .address {
    padding: var(--space-4) 0 var(--space-3);
    border-bottom: 1px solid var(--line);
  }
  .skip {
    text-align: center;
  }
</style>
