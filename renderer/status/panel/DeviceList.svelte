<script lang="ts">
  /** The team's other devices in the status panel, the offline ones first. */
  import { describeCopies } from '../../../main/shared/copies-text.ts';
  import { translated } from '../../../main/shared/phrases.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import { formatDuration } from '../../ui/format/durations.ts';
  import { getIsolation } from '../copies/isolated.svelte.ts';
  import { getOfflineDevices } from '../copies/offline-devices.svelte.ts';
  import { offlineNotice } from '../copies/offline-notice.ts';
  import EncryptionIcon from '../encryption/EncryptionIcon.svelte';
  import { t } from './messages.ts';

  const SHOWN_AT_FIRST = 5;

  const { close }: { close: () => void } = $props();
  const app = getApp();
  const isolation = getIsolation();
  const offlineDevices = getOfflineDevices();
  const others = $derived(
    app.members
      .filter(({ self, status }) => !self && status !== 'left' && status !== 'removed')
      .sort((a, b) => Number(a.liveness === 'alive') - Number(b.liveness === 'alive')),
  );
  const indirectIds = $derived(others.filter(({ indirect }) => indirect).map(({ memberId }) => memberId));
  const offline = $derived(offlineDevices.mayHaveNewer.filter((member) => !indirectIds.includes(member)));
  const notice = $derived(offlineNotice(offline.map((member) => app.nameOf(member))));
  let showsAll = $state(false);

  function showTeam(): void {
    close();
    app.router.go({ screen: 'team' });
  }

  function showHelp(): void {
    close();
    app.overlays.show('doctor');
  }
</script>

<section data-testid="status-devices">
  <h3>{t('devices')}</h3>
  <ul>
    {#each
      showsAll ? others : others.slice(0, SHOWN_AT_FIRST) as {
        memberId,
        liveness,
        indirect,
        lastHeardMs,
        encryption,
      } (memberId)
    }
      <li class="status-row">
        <span class={['name', { online: liveness === 'alive' }]}>{app.nameOf(memberId)}</span>
        <span class="fine-print">
          {liveness === 'down' && lastHeardMs !== null
            ? t('awayFor', { span: formatDuration(lastHeardMs) })
            : t(liveness === 'alive' ? 'here' : indirect ? 'indirect' : 'away')}
        </span>
        <EncryptionIcon {encryption} />
      </li>
    {/each}
  </ul>
  {#if others.length > SHOWN_AT_FIRST}
    <Button variant="ghost" onclick={() => (showsAll = !showsAll)}>
      {showsAll ? t('showFewer') : t('showAll', { count: others.length })}
    </Button>
  {/if}
  {#if notice !== ''}<p class="status-row fine-print" data-testid="may-have-newer">{notice}</p>{/if}
  {#if !app.isPhone && app.status?.copies && app.status.team}
    <div class="status-row" data-testid="missing-copies">
      <p class="fine-print">
        {describeCopies(app.status.copies, app.status.team.partitions).map(translated).join(' ')}
      </p>
      <Button variant="ghost" onclick={showTeam}>{t('reviewDevices')}</Button>
    </div>
  {/if}
  {#if (isolation.isIsolated || indirectIds.length > 0) && !app.isPhone}
    <div class="status-row" data-testid="nobody-reached">
      <p class="fine-print">{t('shouldBeHere')}</p>
      <Button variant="ghost" data-testid="find-out-why" onclick={showHelp}>{t('findOutWhy')}</Button>
    </div>
  {/if}
</section>

<style>
  .name::before {
    display: inline-block;
    width: 0.5rem;
    height: 0.5rem;
    margin-inline-end: var(--space-2);
    border: 1px solid var(--text-muted);
    border-radius: var(--radius-round);
    content: '';
  }
  .online::before {
    border-color: var(--ok);
    background: var(--ok);
  }
</style>
