<script lang="ts">
  /** "Safe to close this device?", with the numbers that the answer comes from. */
  import { getApp } from '../../context/app.svelte.ts';
  import { hrefOf } from '../../context/router.svelte.ts';
  import type { Closing } from '../../../main/contract/index.ts';

  interface Props {
    closing: Closing;
  }
  let { closing }: Props = $props();

  const app = getApp();
  const titles = {
    safe: 'Yes, this device can be closed',
    covered: 'Yes, this device can be closed',
    saving: 'In a moment',
    waiting: 'Better leave this device on',
    'here-only': 'No: some records are only here',
    alone: 'Closing changes nothing',
    'read-only': 'This device cannot save anything',
  } as const;
  const hints = $derived(Object.entries(app.status?.hints ?? {}).filter(([, count]) => count > 0));
  const owed = $derived(app.status?.transfers.owed ?? 0);
  const out = $derived((app.status?.transfers.underWay ?? []).filter(({ direction }) => direction === 'out'));

  function liveness(member: string): string {
    const found = app.members.find(({ memberId }) => memberId === member)?.liveness;
    return found === 'alive' ? 'here now' : found === 'suspect' ? 'in doubt' : 'away';
  }
</script>

<h2>{titles[closing.verdict]}</h2>
<p class="detail" data-testid="closing-detail">{closing.detail}</p>
{#if closing.verdict !== 'alone'}
  <dl>
    <div>
      <dt>Being copied now</dt>
      <dd data-testid="closing-under-way">{closing.underWay}</dd>
    </div>
    <div>
      <dt>Records on too few other devices</dt>
      <dd data-testid="closing-unconfirmed">{closing.unconfirmed}</dd>
    </div>
    <div>
      <dt>Records on no other device</dt>
      <dd data-testid="closing-here-only">{closing.hereOnly}</dd>
    </div>
    {#if closing.inherited > 0}<div>
        <dt>Copies from before the last start, at most</dt>
        <dd>{closing.inherited}</dd>
      </div>{/if}
    {#each hints as [member, count] (member)}
      <div data-testid="closing-hint">
        <dt>Waiting here for {app.nameOf(member)}, {liveness(member)}</dt>
        <dd>{count}</dd>
      </div>
    {/each}
    {#each out as transfer (transfer.peer)}
      <div>
        <dt>Being handed over to {app.nameOf(transfer.peer)}</dt>
        <dd>{transfer.partitions} {transfer.partitions === 1 ? 'part' : 'parts'} of the records</dd>
      </div>
    {/each}
    {#if owed > 0}<div>
        <dt>Parts of the records that this device still fetches</dt>
        <dd>{owed}</dd>
      </div>{/if}
  </dl>
  <p class="fine">
    This counts what was written on this device since it started. <a href={hrefOf({ screen: 'activity' })}>
      What happened lately
    </a>
  </p>
{/if}

<style>
  h2 {
    font-size: var(--size-m);
  }
  .detail {
    padding: var(--space-2) 0 var(--space-3);
    font-size: var(--size-s);
  }
  dl div {
    display: flex;
    justify-content: space-between;
    gap: var(--space-3);
    padding: var(--space-1) 0;
    border-top: 1px solid var(--line);
    font-size: var(--size-s);
  }
  dt {
    color: var(--text-muted);
  }
  dd {
    flex: none;
    margin: 0;
    font-variant-numeric: tabular-nums;
    font-weight: var(--weight-medium);
  }
  .fine {
    padding-top: var(--space-2);
    border-top: 1px solid var(--line);
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
</style>
