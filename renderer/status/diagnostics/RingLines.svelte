<script lang="ts">
  /** Draws lines for queued hints and partition transfers, and from a key to its replicas. */
  import type { MemberInfo, Placement } from '../../../main/contract/index.ts';
  import { bentMiddle, bentPath, pointAt, type Point } from './drawing.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { colourOf } from './member-labels.ts';

  interface Props {
    members: readonly MemberInfo[];
    seats: ReadonlyMap<string, Point>;
    spot: { readonly turn: number; readonly owners: readonly string[] } | null;
    placement: Placement | null;
  }
  let { members, seats, spot, placement }: Props = $props();

  const app = getApp();
  const self = $derived(seats.get(app.status?.memberId ?? ''));
  const waiting = $derived(members.filter(({ hintsFor }) => hintsFor > 0));
  const underWay = $derived(app.status?.transfers.underWay ?? []);
  /** Fallback replicas are known only for a looked-up key. */
  const standIns = $derived(
    spot === null || placement === null || spot.owners !== placement.primaries
      ? []
      : placement.holders
          .filter(({ member, dots }) => dots.length > 0 && !placement.primaries.includes(member))
          .map(({ member }) => member),
  );
</script>

{#if self !== undefined}
  {#each waiting as { memberId, hintsFor } (memberId)}
    {const to = $derived(seats.get(memberId))}
    {#if to !== undefined}
      {const middle = $derived(bentMiddle(self, to))}
      <g class="hints" data-testid="ring-hints" data-member={memberId}>
        <path d={bentPath(self, to)} />
        <rect x={middle.x - 20} y={middle.y - 9} width="40" height="18" rx="9" />
        <text x={middle.x} y={middle.y}>{hintsFor > 999 ? '999+' : hintsFor}</text>
      </g>
    {/if}
  {/each}
  {#each underWay as { peer, direction, partitions } (`${peer} ${direction}`)}
    {const there = $derived(seats.get(peer))}
    {#if there !== undefined}
      {const middle = $derived(bentMiddle(self, there))}
      <g class="transfer" data-testid="ring-transfer" data-member={peer} data-direction={direction}>
        <path d={direction === 'in' ? bentPath(there, self) : bentPath(self, there)} />
        <rect x={middle.x - 24} y={middle.y - 9} width="48" height="18" rx="9" />
        <text x={middle.x} y={middle.y}>{direction === 'in' ? '↓' : '↑'} {partitions}</text>
      </g>
    {/if}
  {/each}
{/if}
{#if spot !== null}
  {const from = $derived(pointAt(spot.turn, 147))}
  {#each spot.owners as member (member)}
    {const to = $derived(seats.get(member))}
    {#if to !== undefined}
      <path class="copy" d="M{from.x} {from.y}L{to.x} {to.y}" stroke={colourOf(app.members, member)} />
    {/if}
  {/each}
  {#each standIns as member (member)}
    {const to = $derived(seats.get(member))}
    {#if to !== undefined}
      <path class="copy stand-in" d="M{from.x} {from.y}L{to.x} {to.y}" stroke={colourOf(app.members, member)} />
    {/if}
  {/each}
{/if}

<style>
  path {
    fill: none;
    stroke-width: 2;
  }
  .copy {
    stroke-width: 2.5;
  }
  .stand-in {
    stroke-dasharray: 2 5;
  }
  .hints path {
    stroke: var(--warn);
    stroke-dasharray: 5 4;
  }
  .transfer path {
    stroke: var(--info);
    stroke-dasharray: 7 5;
    animation: flow 0.9s linear infinite;
  }
  rect {
    fill: var(--warn-soft);
    stroke: var(--warn);
  }
  .transfer rect {
    fill: var(--info-soft);
    stroke: var(--info);
  }
  text {
    fill: var(--warn);
    font-size: var(--label-size);
    font-weight: 600;
    text-anchor: middle;
    dominant-baseline: central;
  }
  .transfer text {
    fill: var(--info);
  }
  @keyframes flow {
    to {
      stroke-dashoffset: -12;
    }
  }
  @media (prefers-reduced-motion: reduce) {
    .transfer path {
      animation: none;
    }
  }
</style>
