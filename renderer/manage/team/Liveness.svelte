<script lang="ts">
  import { CircleCheck, CircleDashed, CircleHelp, CircleOff } from '@lucide/svelte';
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import { formatLastSeen } from '../../ui/format/durations.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { t } from './messages.ts';

  interface Props {
    member: MemberInfo;
  }
  let { member }: Props = $props();

  const ICONS = { alive: CircleCheck, suspect: CircleHelp, down: CircleOff };
  /** A new member restarts its network after joining, so a brief silence is normal. */
  const isConnecting = $derived(member.status === 'joining' && member.liveness === 'suspect');
  const Icon = $derived(isConnecting ? CircleDashed : ICONS[member.liveness]);
  const app = getApp();
  const heard = $derived.by(() => {
    if (member.self || isConnecting || member.indirect || member.liveness === 'alive') return '';
    return member.lastHeardMs === null
      ? t('neverSeen')
      : t('lastSeen', { when: formatLastSeen(app.clock.nowMs - member.lastHeardMs, app.clock.nowMs) });
  });
</script>

<div class={['liveness', !isConnecting && member.liveness]}>
  <Icon size={16} aria-hidden="true" />
  <span>
    <span class="word" data-testid="liveness">
      {member.indirect ? t('indirect') : isConnecting ? t('connecting') : t('liveness', { liveness: member.liveness })}
    </span>
    <span class="heard fine-print" data-testid="last-heard">{heard}</span>
    {#if member.joinProgress !== undefined}
      {const { received, total } = $derived(member.joinProgress)}
      <span class="heard fine-print" data-testid="join-percent">
        {t('syncPercent', { percent: Math.floor((100 * received) / Math.max(1, total)) })}
      </span>
    {/if}
    {#if member.hintsFor > 0}
      <span class="heard fine-print" data-testid="hints-for">{t('hintsQueued')}</span>
    {/if}
  </span>
</div>

<style>
  .liveness {
    display: flex;
    gap: var(--space-2);
    align-items: flex-start;
    line-height: 1.35;
  }
  .liveness :global(svg) {
    flex: none;
    margin-top: 0.125rem;
  }
  .word {
    display: block;
    font-weight: var(--weight-medium);
  }
  .alive {
    color: var(--ok);
  }
  .suspect {
    color: var(--warn);
  }
  .down {
    color: var(--text-muted);
  }
  .heard {
    display: block;
    font-variant-numeric: tabular-nums;
  }
</style>
