<script lang="ts">
  import { CircleCheck, CircleHelp, CircleOff } from '@lucide/svelte';
  import type { MemberInfo, RingInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { sharesOf } from './ownership.ts';
  import type { RingScreen } from './ring.svelte.ts';
  import { colourOf, memberLabel, memberState } from './member-labels.ts';
  import { t } from './messages.ts';

  interface Props {
    screen: RingScreen;
    ring: RingInfo;
    members: readonly MemberInfo[];
  }
  let { screen, ring, members }: Props = $props();

  const app = getApp();
  const shares = $derived(sharesOf(ring.owners));
  const ICONS = { alive: CircleCheck, suspect: CircleHelp, down: CircleOff };
</script>

<section aria-labelledby="ring-members">
  <h2 id="ring-members">{t('members')}</h2>
  <ul>
    {#each members as member (member.memberId)}
      {const Icon = $derived(ICONS[member.liveness])}
      {const share = $derived(shares.get(member.memberId))}
      <li>
        <button
          type="button"
          aria-pressed={screen.selected === member.memberId}
          title={t('selectMember')}
          style:--ink={colourOf(app.members, member.memberId)}
          data-testid="ring-member"
          data-member={member.memberId}
          data-liveness={member.liveness}
          onclick={() => screen.select(member.memberId)}
        >
          <span class={['swatch', member.liveness]} aria-hidden="true"></span>
          <span class="name truncate">{memberLabel(member)}</span>
          <span class={['liveness', member.liveness]}><Icon size={13} aria-hidden="true" />{memberState(member)}</span>
          <span class="share fine-print">
            {t('share', { percent: Math.round(((share?.first ?? 0) / ring.partitions) * 100), count: share?.any ?? 0 })}
          </span>
        </button>
      </li>
    {/each}
  </ul>
</section>

<style>
  h2 {
    padding-bottom: var(--space-2);
    font-size: var(--size-s);
  }
  button {
    display: grid;
    grid-template-columns: 0.875rem minmax(0, 1fr) auto;
    gap: 0 var(--space-2);
    align-items: center;
    width: 100%;
    padding: var(--space-2);
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    background: none;
    text-align: left;
    cursor: pointer;
  }
  button:hover {
    background: var(--surface-hover);
  }
  button[aria-pressed='true'] {
    border-color: var(--line-strong);
    background: var(--surface-selected);
  }
  .swatch {
    width: 0.875rem;
    height: 0.875rem;
    border: 2px solid var(--ink);
    border-radius: 4px;
    background: var(--ink);
  }
  .swatch.down {
    background: repeating-linear-gradient(45deg, var(--ink) 0 2px, transparent 2px 4px);
  }
  .swatch.suspect {
    background: radial-gradient(circle, var(--bg) 0 2px, var(--ink) 2.5px);
  }
  .name {
    font-weight: var(--weight-medium);
  }
  .liveness {
    display: inline-flex;
    align-items: center;
    gap: var(--space-1);
    font-size: var(--size-xs);
  }
  .liveness.alive {
    color: var(--ok);
  }
  .liveness.suspect {
    color: var(--warn);
  }
  .liveness.down {
    color: var(--text-muted);
  }
  .share {
    grid-column: 2 / -1;
    font-variant-numeric: tabular-nums;
  }
</style>
