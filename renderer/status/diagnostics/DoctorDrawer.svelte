<script lang="ts">
  /** Connection help. It refreshes the doctor's report while it is open. */
  import { onDestroy } from 'svelte';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { Doctor, doctorSummaryText } from './doctor.svelte.ts';
  import AddressForm from './AddressForm.svelte';
  import FindingList from './FindingList.svelte';
  import { t } from './messages.ts';

  const app = getApp();
  const doctor = new Doctor(app);
  onDestroy(() => doctor.query.close());
  const description = $derived(doctor.report === null ? t('doctorIntro') : doctorSummaryText(doctor.report));
</script>

<Drawer title={t('connectionHelp')} {description} width="narrow" testid="doctor" onClose={() => app.overlays.close()}>
  <div class="all pane-column">
    <!-- Focusable, so that the keyboard can scroll it. -->
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="body" role="region" aria-label={t('findingsRegion')} tabindex="0"><FindingList {doctor} /></div>
    {#if doctor.canDial}
      <footer><AddressForm {doctor} /></footer>
    {/if}
  </div>
</Drawer>

<style>
  .all {
    flex: 1;
  }
  .body {
    flex: 1;
    min-height: 0;
    padding: var(--space-2) var(--space-5) var(--space-4);
    overflow: auto;
  }
  .body:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
    box-shadow: none;
  }
  footer {
    max-height: 50%;
    padding: var(--space-4) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
    overflow: auto;
  }
  /* In a short window, two separate scroll areas would be too small. */
  @media (max-height: 40rem) {
    .all {
      display: block;
      overflow: auto;
    }
    .body,
    footer {
      max-height: none;
      overflow: visible;
    }
  }
</style>
