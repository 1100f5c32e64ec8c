<script lang="ts">
  /** Runs a repair with every online member, and shows its result for a while. Otherwise shows the last round. */
  import { Wrench } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { action } from '../../client/action.svelte.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import RelativeTime from '../../context/RelativeTime.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';
  import { isOutdated, type RepairRow, reportRows, roundRows } from './repair-text.ts';

  interface Props {
    members: readonly MemberInfo[];
    onRepaired: () => Promise<void>;
  }
  let { members, onRepaired }: Props = $props();

  const app = getApp();
  const rounds = $derived(app.status?.antiEntropy);
  let requested = $state.raw<{ at: string; before: readonly MemberInfo[]; rows: readonly RepairRow[] } | null>(null);
  const repair = action(async () => {
    requested = null;
    const before = members;
    const rows = reportRows(await app.client.repair({}), before);
    requested = { at: new Date().toISOString(), before, rows };
    await Promise.all([app.refreshTeam(), onRepaired()]);
  });
  $effect(() => {
    if (requested !== null && isOutdated(app.clock.nowMs - Date.parse(requested.at), requested.before, members))
      requested = null;
  });
</script>

{#snippet result(at: string, rows: readonly RepairRow[])}
  <dl data-testid="ring-last-repair">
    <dt>{t('lastRepair')}</dt>
    <dd aria-live="off"><RelativeTime {at} /></dd>
    {#each rows as [label, value] (label)}
      <dt>{label}</dt>
      <dd>{value}</dd>
    {/each}
  </dl>
{/snippet}

<section class="stack-s" aria-labelledby="ring-repair" tabindex="-1" data-section="repair">
  <h2 id="ring-repair">{t('repairTitle')}</h2>
  <div>
    <Button busy={repair.isBusy} data-testid="ring-repair" onclick={() => void repair.run()}>
      {#if !repair.isBusy}<Wrench aria-hidden="true" />{/if}{t('repairNow')}
    </Button>
  </div>
  <div>
    <div role="status" data-testid="ring-repair-result">
      {#if requested !== null}
        {@render result(requested.at, requested.rows)}
      {:else if repair.isBusy}
        <p class="small-print">{t('comparing')}</p>
      {/if}
    </div>
    <ErrorText error={repair.error} small />
    {#if requested === null && !repair.isBusy && !repair.error}
      {#if app.isReader}
        <p class="small-print">{t('readerRepair')}</p>
      {:else if rounds?.last && rounds.lastRound !== null}
        {@render result(rounds.lastRound, roundRows(rounds.last, app.nameOf(rounds.last.member)))}
      {:else}
        <p class="small-print">{t('noRepairYet')}</p>
      {/if}
    {/if}
  </div>
</section>

<style>
  section,
  h2 {
    font-size: var(--size-s);
  }
  dl {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--space-1) var(--space-3);
    margin: 0;
  }
  dt {
    color: var(--text-muted);
  }
  dd {
    margin: 0;
    overflow-wrap: anywhere;
  }
</style>
