<script lang="ts">
  /** Hints that wait here, and partitions that are being moved. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';

  interface Props {
    members: readonly MemberInfo[];
  }
  let { members }: Props = $props();

  const app = getApp();
  const waiting = $derived(members.filter(({ hintsFor }) => hintsFor > 0));
  const transfers = $derived(app.status?.transfers ?? { owed: 0, underWay: [] });
  const isCalm = $derived(waiting.length === 0 && transfers.owed === 0 && transfers.underWay.length === 0);
  const partitions = (count: number): string => (count === 1 ? '1 partition' : `${count.toLocaleString()} partitions`);
</script>

<section aria-labelledby="ring-traffic" data-testid="ring-traffic">
  <h2 id="ring-traffic">Between this device and others</h2>
  <ul>
    {#each waiting as { memberId, name, hintsFor } (memberId)}
      <li>{hintsFor === 1 ? '1 write waits' : `${hintsFor.toLocaleString()} writes wait`} here for {name}</li>
    {/each}
    {#each transfers.underWay as { peer, direction, partitions: count } (`${peer} ${direction}`)}
      <li>
        {direction === 'in' ? `Fetching ${partitions(count)} from` : `Handing ${partitions(count)} to`}
        {app.nameOf(peer)}
      </li>
    {/each}
    {#if transfers.owed > 0}<li>{partitions(transfers.owed)} still to be fetched whole</li>{/if}
    {#if isCalm}<li class="calm">Nothing waits and nothing is under way.</li>{/if}
  </ul>
</section>

<style>
  h2 {
    padding-bottom: var(--space-2);
    font-size: var(--size-s);
  }
  ul {
    display: grid;
    gap: var(--space-1);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  .calm {
    color: var(--text-muted);
  }
</style>
