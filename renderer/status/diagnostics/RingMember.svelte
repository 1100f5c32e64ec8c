<script lang="ts">
  /** A member's node inside the ring. */
  import type { MemberInfo } from '../../../main/contract/index.ts';
  import type { Point } from './drawing.ts';
  import { initialsOf, shortName } from './member-labels.ts';

  interface Props {
    member: MemberInfo;
    at: Point;
    colour: string;
    /** Position in the preference list of the selected partition, starting at 1, or 0 if the member is not in it. */
    rank: number;
    dim: boolean;
    small: boolean;
    onclick: () => void;
  }
  let { member, at, colour, rank, dim, small, onclick }: Props = $props();
  const radius = $derived(small ? 13 : 19);
</script>

<!-- A shortcut for pointer users. Keyboard users select members in the legend. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<g
  class={['seat', member.liveness, { dim }]}
  style:--ink={colour}
  {onclick}
  data-testid="ring-seat"
  data-member={member.memberId}
  data-rank={rank}
>
  <circle class="disc" cx={at.x} cy={at.y} r={radius} />
  <text x={at.x} y={at.y}>{initialsOf(member.name)}</text>
  {#if member.liveness !== 'alive'}
    <g class="state" transform="translate({at.x - radius * 0.75} {at.y - radius * 0.75})">
      <circle r="7.5" /><text>{member.liveness === 'down' ? '×' : '?'}</text>
    </g>
  {/if}
  {#if rank > 0}
    <g class="rank" transform="translate({at.x + radius * 0.75} {at.y - radius * 0.75})">
      <circle r="8" /><text>{rank}</text>
    </g>
  {/if}
  {#if !small}<text class="name" x={at.x} y={at.y + radius + 11}>{shortName(member.name)}</text>{/if}
</g>

<style>
  .seat {
    cursor: pointer;
    transition: opacity var(--fast);
  }
  .dim {
    opacity: 0.35;
  }
  .disc {
    fill: color-mix(in oklab, var(--ink) 16%, var(--bg));
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .down .disc,
  .suspect .disc {
    fill: var(--bg);
    stroke-dasharray: 4 3;
  }
  text {
    fill: var(--ink);
    font-size: var(--label-size);
    font-weight: 600;
    text-anchor: middle;
    dominant-baseline: central;
    user-select: none;
  }
  .name {
    fill: var(--text);
    font-weight: 500;
    paint-order: stroke;
    stroke: var(--bg);
    stroke-width: 3px;
  }
  .rank circle {
    fill: var(--text);
  }
  .rank text {
    fill: var(--bg);
  }
  .state circle {
    fill: var(--warn-soft);
    stroke: var(--warn);
  }
  .state text {
    fill: var(--warn);
  }
  .down .state circle {
    fill: var(--bg-sunken);
    stroke: var(--text-muted);
  }
  .down .state text {
    fill: var(--text-muted);
  }
</style>
