<script lang="ts">
  /** The content of the status indicator's popover. */
  import { closingText } from '../../../main/shared/phrases.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import BackupStatus from '../../exchange/backups/BackupStatus.svelte';
  import ClosingCard from '../../status/panel/ClosingCard.svelte';
  import EncryptionStatus from '../../status/encryption/EncryptionStatus.svelte';
  import DeviceList from '../../status/panel/DeviceList.svelte';
  import RecentJobs from '../../status/panel/RecentJobs.svelte';
  import { t } from '../messages.ts';
  import type { Safety } from './indicator-state.ts';
  import Suggestions from './Suggestions.svelte';
  import UnsyncedChanges from './UnsyncedChanges.svelte';

  const { safety, close }: { safety: Safety; close: () => void } = $props();
  const app = getApp();
</script>

<div class="panel stack-l one-column">
  <section>
    {#if app.isPhone}
      <h2>{safety.text}</h2>
    {:else if safety.verdict === 'lost'}
      <p data-testid="closing-lost">{t('stoppedHint')}</p>
    {:else if safety.closing === undefined}
      <p data-testid="closing-unsaved">{safety.hint}</p>
    {:else if safety.inTeam !== undefined}
      <h2>{safety.inTeam}</h2>
      <p>{visible(closingText(safety.closing).detail)}</p>
    {:else}
      <ClosingCard closing={safety.closing} />
      {#if safety.verdict === 'here-only'}<UnsyncedChanges {close} />{/if}
    {/if}
  </section>
  {#if safety.verdict !== 'lost'}
    <RecentJobs {close} />
    {#if !app.isAlone}<DeviceList {close} />{/if}
    {#if !app.isPhone}
      <BackupStatus {close} />
      <EncryptionStatus />
      <Suggestions />
    {/if}
  {/if}
</div>

<style>
  .panel {
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--size-m);
  }
  .panel :global(h3) {
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  .panel :global(.status-row) {
    display: flex;
    align-items: center;
    gap: var(--space-3);
    padding-top: var(--space-1);
  }
  .panel :global(.status-row > *) {
    flex: none;
  }
  .panel :global(.status-row > :first-child) {
    flex: 1;
    min-width: 0;
  }
  .panel :global(.button) {
    padding-inline: var(--space-2);
    font-size: var(--size-s);
  }
  .panel :global(.button.ghost) {
    color: var(--accent);
    font-weight: var(--weight-medium);
  }
  .panel :global(.status-row > .ghost:last-child),
  .panel :global(section > .ghost) {
    margin-inline: calc(-1 * var(--space-2));
  }
</style>
