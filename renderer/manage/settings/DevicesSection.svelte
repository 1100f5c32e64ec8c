<script lang="ts">
  /** The team's devices with their partitions, round-trip times and clock offsets. */
  import { ClockAlert } from '@lucide/svelte';
  import { clockWarning, formatClockOffset, formatRoundTrip } from '../../client/doctor-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const devices = $derived(app.members.filter(({ status }) => status !== 'left' && status !== 'removed'));
</script>

<section aria-labelledby="settings-devices" data-testid="settings-devices">
  <h2 class="card-title" id="settings-devices">{t('devices')}</h2>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex (it scrolls, so it takes the focus) -->
  <div class="scroller outlined" tabindex="0" role="region" aria-label={t('allDevices')}>
    <table>
      <thead>
        <tr>
          <th scope="col">{t('device')}</th>
          <th scope="col">{t('machine')}</th>
          <th scope="col">{t('partitions')}</th>
          <th scope="col">
            {t('roundTrip')}
          </th>
          <th scope="col">{t('clock')}</th>
          <th scope="col">{t('version')}</th>
          <th scope="col">{t('address')}</th>
        </tr>
      </thead>
      <tbody>
        {#each devices as device (device.memberId)}
          {const isOff = $derived(!device.self && clockWarning(device) !== null)}
          <tr data-testid="device" data-member={device.memberId}>
            <th scope="row">
              {device.name}{#if device.self}<span class="self fine-print">{t('ownDevice')}</span>{/if}
            </th>
            <td>{device.machine}{device.zone === null ? '' : `, ${device.zone}`}</td>
            <td>{device.partitionsOwned.toLocaleString()}</td>
            <td data-testid="round-trip">{device.self ? '–' : formatRoundTrip(device.roundTripMs)}</td>
            <td class={{ off: isOff }} data-testid="clock">
              {#if isOff}<ClockAlert size={14} aria-hidden="true" />{/if}{device.self
                ? '–'
                : formatClockOffset(device.clockOffsetMs)}
            </td>
            <td data-testid="release">{device.release ?? '–'}</td>
            <td class="address">{device.address ?? t(device.self ? 'ownAddress' : 'unknownAddress')}</td>
          </tr>
        {/each}
      </tbody>
    </table>
  </div>
</section>

<style>
  .scroller {
    overflow-x: auto;
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  th,
  td {
    padding: var(--space-2) var(--space-3);
    text-align: left;
    vertical-align: top;
    white-space: nowrap;
  }
  thead th {
    color: var(--text-muted);
    font-size: var(--size-xs);
    font-weight: var(--weight-medium);
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  .self {
    display: block;
    font-weight: 400;
  }
  .address {
    font-family: var(--font-mono);
    font-size: var(--size-xs);
  }
  .off {
    color: var(--warn);
    font-weight: var(--weight-medium);
  }
</style>
