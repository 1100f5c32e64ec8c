<script lang="ts">
  /** Lists joins, departures, queued hints and partition transfers. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import JoinBar from './JoinBar.svelte';
  import { t } from './messages.ts';

  interface Props {
    members: readonly MemberInfo[];
  }
  let { members }: Props = $props();

  const app = getApp();
  const waiting = $derived(members.filter(({ hintsFor }) => hintsFor > 0));
  const transfers = $derived(app.status?.transfers ?? { owed: 0, underWay: [] });
  const moving = $derived(members.filter(({ status }) => status === 'joining' || status === 'leaving'));
  const hasOwnBar = $derived(moving.some(({ self, joinProgress }) => self && joinProgress !== undefined));
  const isCalm = $derived(
    moving.length === 0 && waiting.length === 0 && transfers.owed === 0 && transfers.underWay.length === 0,
  );
</script>

<section aria-labelledby="ring-traffic" tabindex="-1" data-section="hints" data-testid="ring-traffic">
  <h2 id="ring-traffic">{t('traffic')}</h2>
  <ul>
    {#each moving as member (member.memberId)}
      <li>
        {#if member.status === 'joining'}<JoinBar {member} />{:else}{t('isLeaving', { name: member.name })}{/if}
      </li>
    {/each}
    {#each waiting as { memberId, name, hintsFor } (memberId)}
      <li>{t('hintsQueued', { count: hintsFor, name })}</li>
    {/each}
    {#each transfers.underWay as { peer, direction, partitions: count } (`${peer} ${direction}`)}
      <li>
        {t(direction === 'in' ? 'fetchingFrom' : 'handingTo', { count, name: app.nameOf(peer) })}
      </li>
    {/each}
    {#if transfers.owed > 0 && !hasOwnBar}<li>{t('toFetch', { count: transfers.owed })}</li>{/if}
    {#if isCalm}<li class="calm">{t('noTraffic')}</li>{/if}
  </ul>
  <p class="fine-print">{t('hintsMeaning')}</p>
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
  p {
    padding-top: var(--space-1);
  }
  .calm {
    color: var(--text-muted);
  }
</style>
