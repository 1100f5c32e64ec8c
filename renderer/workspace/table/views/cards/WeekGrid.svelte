<script lang="ts">
  /** A week: bars for bookings of whole days, and below them the hours. */
  import { Plus } from '@lucide/svelte';
  import { untrack, type Snippet } from 'svelte';
  import { DAY_MS, formatTime, timePart } from '../../../../../main/shared/time-of-day.ts';
  import IconButton from '../../../../ui/controls/IconButton.svelte';
  import { isHourly, SLOT_MS, type Booking } from './bookings.ts';
  import { barsOf, hoursOf, type CardBox } from './card-boxes.ts';
  import { formatDay } from './days.ts';
  import { t } from './messages.ts';
  import MoreButton from './MoreButton.svelte';

  interface Props {
    week: readonly string[];
    today: string;
    bookings: readonly Booking[];
    keptKey: string | null;
    /** The day or the time under a dragged card. */
    overPlace: string | undefined;
    /** Whether a drag can select places or resize a card. */
    hasRanges: boolean;
    /** Whether such a drag covers a place. */
    isMarked: (place: string) => boolean;
    cards: Snippet<[day: string, boxes: readonly CardBox[]]>;
    onMore: (day: string) => void;
    onAdd: ((date: string) => void) | undefined;
  }
  let { week, today, bookings, keptKey, overPlace, hasRanges, isMarked, cards, onMore, onAdd }: Props = $props();

  const LINES_MAX = 6;
  /** The slot of 8:00. */
  const MORNING = 16;
  const SLOTS = Array.from({ length: DAY_MS / SLOT_MS }, (_, at) =>
    timePart(new Date(at * SLOT_MS).toISOString().slice(0, 16)),
  );
  const hours = $derived(week.map((day) => hoursOf(bookings.filter(isHourly), day, keptKey)));
  const bars = $derived(
    barsOf(
      bookings.filter((one) => !isHourly(one)),
      week,
      LINES_MAX,
      keptKey,
    ),
  );
  const hidden = $derived(bars.map((day, at) => day.hidden + (hours[at]?.hidden ?? 0)));
  const lines = $derived(
    Math.max(0, ...bars.flatMap(({ boxes }) => boxes.map(({ top }) => top + 1))) + Number(hidden.some(Boolean)),
  );
  const firstDay = $derived(week[0]);

  /** Each week opens at the morning, or at an earlier booking. */
  function scrollToFirst(scroller: HTMLElement): void {
    void firstDay;
    const first = Math.min(MORNING, ...untrack(() => hours).flatMap(({ boxes }) => boxes.map(({ top }) => top)));
    scroller.scrollTop = (scroller.scrollHeight * (first - 0.5)) / SLOTS.length;
  }
</script>

<div class="week" data-testid="calendar-week">
  <div class="head">
    <span></span>
    {#each bars as { day, boxes }, at (day)}
      <div
        class="day"
        data-place={day}
        data-drop={overPlace === day ? '' : undefined}
        data-range={hasRanges ? 'days' : undefined}
        data-marked={isMarked(day) ? '' : undefined}
      >
        <div class="heading">
          <h4 class="small-print truncate" aria-current={day === today ? 'date' : undefined}>
            {formatDay(day, { weekday: 'short' })}
            {t('number', { count: Number(day.slice(-2)) })}
          </h4>
          {#if onAdd !== undefined}
            <IconButton
              label={t('addOn', { day: formatDay(day, { dateStyle: 'full' }) })}
              data-testid="day-add"
              onclick={() => onAdd(day)}
            >
              <Plus />
            </IconButton>
          {/if}
        </div>
        <div class="bars" style:--lines={lines}>
          {@render cards(day, boxes)}
          <MoreButton {day} count={hidden[at] ?? 0} {onMore} />
        </div>
      </div>
    {/each}
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="hours inset-focus"
    role="group"
    tabindex="0"
    aria-label={t('hours')}
    data-drag-scrolls
    {@attach scrollToFirst}
  >
    <div aria-hidden="true">
      {#each SLOTS as time (time)}
        <div class="time fine-print">{time.endsWith(':00') ? formatTime(time) : ''}</div>
      {/each}
    </div>
    {#each hours as { day, boxes } (day)}
      <div class="day timed">
        <!-- Keyboard users add a row with the day's button. -->
        {#each SLOTS as time (time)}
          <div
            class={['slot', { free: onAdd !== undefined }]}
            role="presentation"
            data-place={day + time}
            data-drop={overPlace === day + time ? '' : undefined}
            data-range={hasRanges ? 'hours' : undefined}
            data-marked={isMarked(day + time) ? '' : undefined}
            onclick={() => onAdd?.(day + time)}
          ></div>
        {/each}
        {@render cards(day, boxes)}
      </div>
    {/each}
  </div>
</div>

<style>
  .week {
    display: grid;
    grid-template-rows: max-content minmax(8rem, 1fr);
    height: 100%;
  }
  .head,
  .hours {
    display: grid;
    grid-template-columns: 4.75rem repeat(7, minmax(0, 1fr));
    overflow: hidden auto;
    scrollbar-gutter: stable;
  }
  .head {
    border-bottom: 1px solid var(--line-strong);
  }
  .day {
    box-shadow: -1px 0 var(--line);
  }
  .heading {
    display: flex;
    align-items: center;
    justify-content: space-between;
    min-height: var(--control-height);
    padding: 2px;
  }
  h4 {
    padding: 0 var(--space-2);
    border-radius: var(--radius-round);
    font-weight: var(--weight-medium);
  }
  h4[aria-current] {
    background: var(--accent);
    color: var(--on-accent);
  }
  .bars,
  .timed {
    position: relative;
  }
  .bars {
    height: calc(var(--lines) * var(--card-line));
  }
  .time,
  .slot {
    height: var(--card-line);
  }
  .time {
    padding-right: var(--space-2);
    text-align: right;
    white-space: nowrap;
  }
  .slot:nth-child(even) {
    border-bottom: 1px solid var(--line);
  }
  .free:hover {
    background: var(--surface-hover);
    cursor: pointer;
  }
</style>
