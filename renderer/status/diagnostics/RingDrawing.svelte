<script lang="ts">
  /**
   * The ring diagram. Screen readers get a slider over the partitions that announces the owners. Members are selected
   * in the legend.
   */
  import type { MemberInfo, RingInfo } from '../../../main/contract/index.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import type { RingScreen } from './ring.svelte.ts';
  import {
    CENTRE,
    outlinePath,
    pointAt,
    memberPosition,
    trackPaths,
    TRACKS,
    turnAt,
    ringFractionOf,
  } from './drawing.ts';
  import { colourOf, ownersText } from './member-labels.ts';
  import RingLines from './RingLines.svelte';
  import RingSeat from './RingMember.svelte';
  import { t } from './messages.ts';

  interface Props {
    screen: RingScreen;
    ring: RingInfo;
    /** In drawing order. */
    members: readonly MemberInfo[];
  }
  let { screen, ring, members }: Props = $props();

  const app = getApp();
  const paths = $derived(trackPaths(ring.owners));
  const livenessOf = $derived(new Map(members.map(({ memberId, liveness }) => [memberId, liveness])));
  const seats = $derived(
    new Map(members.map(({ memberId }, index) => [memberId, memberPosition(index, members.length)])),
  );
  const placement = $derived(screen.lookup?.placement ?? null);
  /** The partition under the pointer or keyboard cursor takes precedence over the looked-up key. */
  const spot = $derived.by(() => {
    if (screen.probed !== null)
      return {
        partition: screen.probed,
        turn: (screen.probed + 0.5) / ring.partitions,
        owners: ring.owners[screen.probed] ?? [],
      };
    if (placement === null) return null;
    return { partition: placement.partition, turn: ringFractionOf(placement.position), owners: placement.primaries };
  });
  const words = $derived(
    spot === null
      ? t('ringHint', { count: ring.partitions })
      : t('partitionOwners', {
          partition: String(spot.partition),
          count: ring.partitions,
          owners: ownersText(spot.owners, (member) => app.nameOf(member)),
        }),
  );
  let drawing = $state<SVGSVGElement>();

  const steps: Readonly<Record<string, (at: number) => number>> = {
    ArrowRight: (at) => at + 1,
    ArrowUp: (at) => at + 1,
    ArrowLeft: (at) => at - 1,
    ArrowDown: (at) => at - 1,
    PageUp: (at) => at + Math.max(1, ring.partitions / 16),
    PageDown: (at) => at - Math.max(1, ring.partitions / 16),
    Home: () => 0,
    End: () => -1,
  };

  function onkeydown(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key === 'Escape' && screen.probed !== null) screen.probed = null;
    else {
      const step = steps[event.key];
      if (step === undefined) return;
      screen.probe(step(spot?.partition ?? -1));
    }
    event.preventDefault();
  }

  function onpointermove(event: PointerEvent): void {
    const matrix = drawing?.getScreenCTM();
    if (matrix === null || matrix === undefined) return;
    const { x, y } = new DOMPoint(event.clientX, event.clientY).matrixTransform(matrix.inverse());
    const distance = Math.hypot(x - CENTRE, y - CENTRE);
    if (distance > 140 && distance < 214) screen.probe(turnAt({ x, y }) * ring.partitions);
    else screen.probed = null;
  }
</script>

<div class="drawing stack-s">
  <div
    class="dial"
    role="slider"
    tabindex="0"
    aria-label={t('ringSlider')}
    aria-valuemin={0}
    aria-valuemax={ring.partitions - 1}
    aria-valuenow={spot?.partition ?? 0}
    aria-valuetext={words}
    data-testid="ring-dial"
    {onkeydown}
    {onpointermove}
    onpointerleave={() => (screen.probed = null)}
    onblur={() => (screen.probed = null)}
  >
    <svg bind:this={drawing} viewBox="0 0 {CENTRE * 2} {CENTRE * 2}" aria-hidden="true" data-testid="ring-drawing">
      <defs>
        <pattern id="ring-down" width="6" height="6" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">
          <rect width="6" height="6" fill="var(--bg)" fill-opacity="0.55" />
          <rect width="3" height="6" fill="var(--bg)" />
        </pattern>
        <pattern id="ring-suspect" width="7" height="7" patternUnits="userSpaceOnUse">
          <circle cx="3.5" cy="3.5" r="1.6" fill="var(--bg)" />
        </pattern>
      </defs>
      {#each paths as { member, track, d } (`${track} ${member}`)}
        {const liveness = $derived(livenessOf.get(member))}
        {const dim = $derived(screen.selected !== null && screen.selected !== member)}
        <g
          class={['arcs', { dim }]}
          data-testid="ring-arcs"
          data-member={member}
          data-track={track}
          data-liveness={liveness}
        >
          <path
            {d}
            class={`track-${track}`}
            stroke={colourOf(app.members, member)}
            stroke-width={TRACKS[track]?.width}
          />
          {#if liveness === 'down' || liveness === 'suspect'}
            <path {d} stroke="url(#ring-{liveness})" stroke-width={TRACKS[track]?.width} />
          {/if}
        </g>
      {/each}
      <RingLines {members} {seats} {spot} {placement} />
      {#if spot !== null}
        <path class="at" d={outlinePath(spot.partition / ring.partitions, (spot.partition + 1) / ring.partitions)} />
        {const tip = $derived(pointAt(spot.turn, 202))}
        {const end = $derived(pointAt(spot.turn, 213))}
        <path class="needle" d="M{tip.x} {tip.y}L{end.x} {end.y}" />
        <circle class="pin" cx={end.x} cy={end.y} r="5" data-testid="ring-pin" />
      {/if}
      {#each members as member (member.memberId)}
        <RingSeat
          {member}
          at={seats.get(member.memberId) ?? memberPosition(0, 1)}
          colour={colourOf(app.members, member.memberId)}
          rank={spot === null ? 0 : spot.owners.indexOf(member.memberId) + 1}
          dim={screen.selected !== null && screen.selected !== member.memberId}
          small={members.length > 8}
          onclick={() => screen.select(member.memberId)}
        />
      {/each}
    </svg>
  </div>
  <p class="words" data-testid="ring-words">{words}</p>
  <p class="fine fine-print">{t('ringKey')}</p>
</div>

<style>
  .drawing {
    flex: 1 1 27.5rem;
    min-width: 0;
    justify-items: center;
  }
  .dial {
    width: min(100%, 38rem, max(27.5rem, 100vh - 20rem));
    container-type: inline-size;
    border-radius: var(--radius-l);
    touch-action: pan-y;
  }
  svg {
    --label-size: 11px;
    display: block;
    width: 100%;
    overflow: visible;
  }
  /* Labels scale with the drawing, so a narrow drawing needs larger ones. */
  @container (width < 27.5rem) {
    svg {
      --label-size: 13.5px;
    }
  }
  path {
    fill: none;
  }
  .arcs {
    transition: opacity var(--fast);
  }
  .arcs.dim {
    opacity: 0.12;
  }
  .track-1 {
    stroke-opacity: 0.75;
  }
  .track-2 {
    stroke-opacity: 0.5;
  }
  .at {
    stroke: var(--text);
    stroke-width: 2.5;
    stroke-linejoin: round;
  }
  .needle {
    stroke: var(--text);
    stroke-width: 2;
  }
  .pin {
    fill: var(--text);
  }
  .words {
    min-height: 1.5rem;
    text-align: center;
    font-variant-numeric: tabular-nums;
  }
  .fine {
    text-align: center;
  }
</style>
