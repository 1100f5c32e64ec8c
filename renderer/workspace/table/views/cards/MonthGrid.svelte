<script lang="ts">
  /** The weeks of a month, with the first records of each day. */
  import { Plus } from '@lucide/svelte';
  import type { Snippet } from 'svelte';
  import type { Booking } from './bookings.ts';
  import { barsOf, type CardBox } from './card-boxes.ts';
  import { formatDay, monthOf, WEEK_DAYS } from './days.ts';
  import MoreButton from './MoreButton.svelte';
  import { t } from './messages.ts';

  interface Props {
    month: string;
    today: string;
    weeks: readonly (readonly string[])[];
    bookings: readonly Booking[];
    keptKey: string | null;
    /** The day under a dragged card. */
    overPlace: string | undefined;
    /** Whether a drag can select places or resize a card. */
    hasRanges: boolean;
    /** Whether such a drag covers a place. */
    isMarked: (place: string) => boolean;
    cards: Snippet<[day: string, boxes: readonly CardBox[]]>;
    /** Lists all records of a day. */
    onMore: (day: string) => void;
    onAdd: ((day: string) => void) | undefined;
  }
  let { month, today, weeks, bookings, keptKey, overPlace, hasRanges, isMarked, cards, onMore, onAdd }: Props =
    $props();

  /** The lines of a day, including the button for more. */
  const LINES = 3;
  const STEPS: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -WEEK_DAYS,
    ArrowDown: WEEK_DAYS,
  };
  /** The days' buttons are one tab stop, and the arrow keys move among them. */
  let tabStop = $derived(monthOf(today) === month ? today : `${month}-01`);

  function onkeydown(event: KeyboardEvent & { readonly currentTarget: HTMLElement }): void {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    const buttons = [...(event.currentTarget.closest('table')?.querySelectorAll<HTMLElement>('.add') ?? [])];
    buttons[buttons.indexOf(event.currentTarget) + step]?.focus();
  }
</script>

<table data-testid="calendar" style:--weeks={weeks.length}>
  <thead>
    <tr>
      {#each weeks[0] ?? [] as day (day)}
        <th class="form-label small-print" scope="col" abbr={formatDay(day, { weekday: 'long' })}>
          {formatDay(day, { weekday: 'short' })}
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each weeks as week (week[0])}
      <tr>
        {#each barsOf(bookings, week, LINES, keptKey) as { day, boxes, hidden } (day)}
          <td
            class={{ outside: monthOf(day) !== month }}
            aria-current={day === today ? 'date' : undefined}
            data-place={day}
            data-drop={overPlace === day ? '' : undefined}
            data-range={hasRanges ? 'days' : undefined}
            data-marked={isMarked(day) ? '' : undefined}
          >
            {#if onAdd !== undefined}
              <button
                class="add quiet-button inset-focus"
                type="button"
                tabindex={day === tabStop ? 0 : -1}
                aria-label={t('addOn', { day: formatDay(day, { dateStyle: 'full' }) })}
                data-testid="day-add"
                onclick={() => onAdd(day)}
                onfocus={() => (tabStop = day)}
                {onkeydown}
              >
                <Plus size={14} aria-hidden="true" />
              </button>
            {/if}
            <time datetime={day}>{t('number', { count: Number(day.slice(-2)) })}</time>
            <div class="bars" style:--lines={LINES}>
              {@render cards(day, boxes)}
              <MoreButton {day} count={hidden} {onMore} />
            </div>
          </td>
        {/each}
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    width: 100%;
    height: 100%;
    border-spacing: 0;
    table-layout: fixed;
  }
  th {
    height: 1.75rem;
    padding: 0 var(--space-3);
    text-align: left;
  }
  tbody tr {
    height: calc(100% / var(--weeks));
  }
  td {
    height: 6rem;
    padding: 2px var(--space-1) 0;
    border-top: 1px solid var(--line);
    vertical-align: top;
  }
  td + td {
    border-left: 1px solid var(--line);
  }
  .outside {
    background: var(--bg-sunken);
    color: var(--text-faint);
  }
  time {
    display: grid;
    place-items: center;
    width: 1.5rem;
    height: 1.5rem;
    margin-bottom: 2px;
    border-radius: var(--radius-round);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
  [aria-current] time {
    background: var(--accent);
    color: var(--on-accent);
    font-weight: var(--weight-strong);
  }
  .bars {
    position: relative;
    height: calc(var(--lines) * var(--card-line));
    margin: 0 calc(-1 * var(--space-1));
  }
  .add {
    display: grid;
    place-items: center;
    float: right;
    width: 1.5rem;
    height: 1.5rem;
    padding: 0;
  }
  @media (hover: hover) {
    td:not(:hover) .add:not(:focus) {
      opacity: 0;
    }
  }
</style>
