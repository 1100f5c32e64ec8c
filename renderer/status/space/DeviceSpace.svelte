<script lang="ts">
  /** The use of this device's disk. */
  import type { DeviceSpace } from '../../../main/contract/index.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import { t } from './messages.ts';

  interface Props {
    device: DeviceSpace;
  }
  let { device }: Props = $props();

  const KINDS = ['records', 'fileParts', 'localCopies', 'searchIndex', 'archives'] as const;
  const id = $props.id();
  const used = $derived(KINDS.reduce((sum, kind) => sum + device[kind], 0));
</script>

<section class="stack" aria-labelledby={id} data-testid="device-space">
  <h2 {id}>{t('thisDevice')}</h2>
  <p>
    {device.free === null
      ? t('used', { used: formatSize(used) })
      : t('usedAndFree', { used: formatSize(used), free: formatSize(device.free) })}
  </p>
  <div class="bar" aria-hidden="true">
    {#each KINDS as kind, index (kind)}
      <span style:flex-grow={device[kind] / Math.max(1, used)} style:background="var(--member-{index + 1})"></span>
    {/each}
  </div>
  <dl>
    {#each KINDS as kind, index (kind)}
      <div>
        <dt><span class="swatch" style:background="var(--member-{index + 1})"></span>{t(kind)}</dt>
        <dd data-testid="space-{kind}">{formatSize(device[kind])}</dd>
      </div>
    {/each}
  </dl>
</section>

<style>
  p {
    color: var(--text-muted);
  }
  .bar {
    display: flex;
    height: 0.75rem;
    overflow: hidden;
    border-radius: var(--radius-m);
    background: var(--line);
  }
  dl > div {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    padding: var(--space-2) 0;
    border-bottom: 1px solid var(--line);
  }
  .swatch {
    display: inline-block;
    width: 0.625rem;
    height: 0.625rem;
    margin-inline-end: var(--space-2);
    border-radius: 50%;
  }
  dd {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
</style>
