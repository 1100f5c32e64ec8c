<script lang="ts">
  /** Answers "Safe to close?" and shows the counts behind the answer. */
  import { getApp } from '../../context/app.svelte.ts';
  import type { Safety } from '../../../main/contract/index.ts';
  import { closingText } from '../../../main/shared/phrases.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';
  import SharedMachine from '../machine/SharedMachine.svelte';

  interface Props {
    closing: Safety;
  }
  let { closing }: Props = $props();

  const app = getApp();
  const detail = $derived(visible(closingText(closing).detail));
  const hints = $derived(Object.entries(app.status?.hints ?? {}).filter(([, count]) => count > 0));
  const owed = $derived(app.status?.transfers.owed ?? 0);
  const out = $derived((app.status?.transfers.underWay ?? []).filter(({ direction }) => direction === 'out'));

  function livenessOf(member: string): string {
    return app.members.find(({ memberId }) => memberId === member)?.liveness ?? 'down';
  }
</script>

<h2>{t('closingTitle', { verdict: closing.verdict })}</h2>
<p class="detail" data-testid="closing-detail">{detail}</p>
{#if closing.verdict === 'one-copy'}<SharedMachine isNamed />{/if}
{#if closing.verdict !== 'alone'}
  <details data-testid="closing-figures">
    <summary class="fine-print">{t('closingFigures')}</summary>
    <dl>
      <div>
        <dt>{t('inFlight')}</dt>
        <dd data-testid="closing-under-way">{closing.underWay}</dd>
      </div>
      <div>
        <dt>{t('unconfirmed')}</dt>
        <dd data-testid="closing-unconfirmed">{closing.unconfirmed}</dd>
      </div>
      <div>
        <dt>{t('localOnly')}</dt>
        <dd data-testid="closing-here-only">{closing.hereOnly}</dd>
      </div>
      {#each hints as [member, count] (member)}
        <div data-testid="closing-hint">
          <dt>{t('hintsFor', { name: app.nameOf(member), liveness: livenessOf(member) })}</dt>
          <dd>{count}</dd>
        </div>
      {/each}
      {#each out as transfer (transfer.peer)}
        <div>
          <dt>{t('handingOver', { name: app.nameOf(transfer.peer) })}</dt>
          <dd>{t('partitions', { count: transfer.partitions })}</dd>
        </div>
      {/each}
      {#if owed > 0}<div>
          <dt>{t('partitionsToFetch')}</dt>
          <dd>{owed}</dd>
        </div>{/if}
    </dl>
    <p class="foot fine-print">
      {t('closingScope')}
    </p>
  </details>
{/if}

<style>
  h2 {
    font-size: var(--size-m);
  }
  .detail {
    padding-top: var(--space-1);
    font-size: var(--size-s);
  }
  summary {
    padding-block: var(--space-1);
    cursor: pointer;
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
    font-variant-numeric: tabular-nums;
    font-weight: var(--weight-medium);
  }
  .foot {
    padding-top: var(--space-2);
    border-top: 1px solid var(--line);
  }
</style>
