<script lang="ts">
  /** The shown records on the days of a date column: a month or a week, as an agenda where seven days do not fit. */
  import { ChevronLeft, ChevronRight, Plus, TriangleAlert, X } from '@lucide/svelte';
  import { onMount, tick, untrack } from 'svelte';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import Button from '../../../../ui/controls/Button.svelte';
  import IconButton from '../../../../ui/controls/IconButton.svelte';
  import { today as localToday } from '../../../../content/forms/today.ts';
  import type { Column } from '../../columns.ts';
  import { NAME_COLUMN, type TableRow } from '../../../../../main/shared/table/rows.ts';
  import type { StepNotice } from '../../saving/cell-editing.svelte.ts';
  import type { TableSession } from '../../saving/table-session.svelte.ts';
  import type { SelectionCommands } from '../../selection-commands.svelte.ts';
  import { dateMs, DAY_MS, formatTime } from '../../../../../main/shared/time-of-day.ts';
  import { addDays } from '../../../../../main/shared/days.ts';
  import { dateFormat } from '../../../../ui/format/date-format.ts';
  import { bookingColumns } from '../layout-columns.ts';
  import type { TableViews } from '../table-views.svelte.ts';
  import BookingDialog from './BookingDialog.svelte';
  import {
    bookingsOf,
    byStart,
    datesBetween,
    during,
    endAt,
    formatSpan,
    intersects,
    isHourly,
    overlapsOf,
    resizedEnd,
    shiftDateTime,
    shiftedEnd,
    SLOT_MS,
    spanOf,
    type Booking,
    type Span,
  } from './bookings.ts';
  import type { CardBox } from './card-boxes.ts';
  import type { Dragged } from './card-drag.svelte.ts';
  import { CardMoves } from './card-moves.svelte.ts';
  import CardList from './CardList.svelte';
  import CardSurface from './CardSurface.svelte';
  import {
    addMonths,
    dayOf,
    firstWeekday,
    formatDay,
    monthOf,
    nearestMonths,
    UNDATED_DAY,
    timePartOrEmpty,
    WEEK_DAYS,
    weeksOf,
  } from './days.ts';
  import { t } from './messages.ts';
  import MonthGrid from './MonthGrid.svelte';
  import WeekGrid from './WeekGrid.svelte';

  interface Props {
    session: TableSession;
    records: SelectionCommands;
    views: TableViews;
    column: Column;
    openKey: string | undefined;
  }
  let { session, records, views, column, openKey }: Props = $props();

  const GRID_MIN_PX = 600;
  const OVERLAPS = 'overlaps';
  const FIRST_WEEKDAY = firstWeekday(new Intl.DateTimeFormat().resolvedOptions().locale);
  const app = getApp();
  const { table } = untrack(() => session);
  const moves = untrack(() => new CardMoves(session));
  const today = $derived.by(() => {
    void app.clock.nowMs;
    return localToday();
  });
  /** A day of the month or week on the screen. */
  let anchor = $state(localToday());
  /** The dates of the booking that is being added. */
  let adding = $state.raw<readonly [start: string, end?: string] | null>(null);
  /** The panel's subject: a day, `UNDATED_DAY` or `OVERLAPS`. */
  let listed = $state<string | null>(null);
  let panel = $state<HTMLElement>();
  let opener: Element | null = null;
  let widthPx = $state(window.innerWidth);
  let scroller = $state<HTMLElement>();
  const isAgenda = $derived(widthPx < GRID_MIN_PX);
  const isWeek = $derived(views.period === 'week');
  const month = $derived(monthOf(anchor));
  const weeks = $derived(weeksOf(month, FIRST_WEEKDAY).filter((week) => !isWeek || week.includes(anchor)));
  const days = $derived(weeks.flat().filter((day) => isWeek || monthOf(day) === month));
  const { end, resource } = $derived(bookingColumns(table, views));
  /** Includes the rows that filters hide, because they still occupy their resource. */
  const all = $derived(bookingsOf(table.rows, column, end));
  const overlaps = $derived(resource && overlapsOf(all.values(), resource));
  const shownKeys = $derived(new Set(table.shown.map(({ key }) => key)));
  const shown = $derived(table.shown.flatMap(({ key }) => all.get(key) ?? []));
  const bookings = $derived(during(shown, weeks.flat()).toSorted(byStart));
  const undated = $derived(table.shown.filter(({ key }) => !all.has(key)));
  /** Past overlaps need no action, so they count only while they are on the screen. */
  const overlapping = $derived(
    [...new Set([...bookings, ...shown.filter(({ lastDay }) => lastDay >= today)])]
      .filter(({ row }) => overlaps?.has(row.key) === true)
      .toSorted(byStart),
  );
  const agendaDays = $derived(days.filter((day) => isWeek || during(bookings, [day]).length > 0));
  const previousLabel = $derived(t(isWeek ? 'previousWeek' : 'previousMonth'));
  const nextLabel = $derived(t(isWeek ? 'nextWeek' : 'nextMonth'));

  const monthLabel = (one: string): string => formatDay(`${one}-01`, { month: 'long', year: 'numeric' });

  function weekLabel(): string {
    const format = dateFormat({ day: 'numeric', month: 'short', year: 'numeric', timeZone: 'UTC' });
    return format.formatRange(Date.parse(days[0] ?? anchor), Date.parse(days.at(-1) ?? anchor));
  }

  function placeLabel(place: string, dateStyle: 'full' | 'long' = 'full'): string {
    if (place === OVERLAPS) return t('overlaps');
    if (place === UNDATED_DAY) return t('noDate');
    const time = timePartOrEmpty(place);
    return formatDay(dayOf(place) || place, { dateStyle }) + (time && `, ${formatTime(time)}`);
  }

  function rowsAt(place: string): readonly TableRow[] {
    if (place === UNDATED_DAY) return undated;
    return (place === OVERLAPS ? overlapping : during(shown, [place]).toSorted(byStart)).map(({ row }) => row);
  }

  function overlapText(other: Booking): string {
    const time = formatSpan(other) || placeLabel(other.firstDay, 'long');
    return t(shownKeys.has(other.row.key) ? 'overlap' : 'hiddenOverlap', { record: table.titleOf(other.row), time });
  }

  function describe(row: TableRow): { time: string; resource: string; warning: string } {
    const [booking, other] = [all.get(row.key), overlaps?.get(row.key)];
    return {
      time: booking === undefined ? '' : formatSpan(booking),
      resource: resource === undefined || resource.name === NAME_COLUMN ? '' : visible(resource.textOf(row)),
      warning: booking?.isReversed === true ? t('reversed') : other === undefined ? '' : overlapText(other),
    };
  }

  function turn(by: number): void {
    anchor = isWeek ? addDays(anchor, by * WEEK_DAYS) : `${addMonths(month, by)}-01`;
  }

  /** Moves the start and the end alike. A formula's end follows by itself. */
  function shift(row: TableRow, byMs: number): void {
    const value = shiftDateTime(String(column.valueOf(row)), byMs);
    const oldEnd = end?.spec?.kind === 'formula' ? undefined : end?.valueOf(row);
    const newEnd = typeof oldEnd === 'string' && dayOf(oldEnd) !== UNDATED_DAY ? shiftedEnd(oldEnd, byMs) : undefined;
    // Days after the year 9999 are no valid values.
    if (dayOf(value) === UNDATED_DAY || dayOf(newEnd ?? value) === UNDATED_DAY) return;
    const cell = end && newEnd !== undefined ? { column: end.name, written: JSON.stringify(newEnd) } : undefined;
    moves.move(row, column, { label: placeLabel(value), value }, cell);
  }

  function drop(row: TableRow, place: string, from = UNDATED_DAY): void {
    const booking = all.get(row.key);
    if (place === from) return;
    if (place === UNDATED_DAY) moves.move(row, column, { label: placeLabel(place), value: undefined });
    else if (dayOf(place) === UNDATED_DAY) return;
    else if (booking === undefined) moves.move(row, column, { label: placeLabel(place), value: place });
    else if (timePartOrEmpty(place) !== '' && timePartOrEmpty(from) !== '') shift(row, dateMs(place) - dateMs(from));
    else shift(row, Date.parse(dayOf(place)) - Date.parse(dayOf(from) || booking.firstDay));
  }

  /** A record without a date starts at today, or at the first day of another month or week. */
  function step(row: TableRow, across: number, down: number): void {
    const booking = all.get(row.key);
    if (booking === undefined) return drop(row, days.includes(today) ? today : (days[0] ?? anchor));
    shift(row, stepMs(booking, across, down));
    reveal(row.key);
  }

  function stepMs(booking: Booking, across: number, down: number): number {
    return across * DAY_MS + down * (isWeek && isHourly(booking) ? SLOT_MS : WEEK_DAYS * DAY_MS);
  }

  function reveal(key: string): void {
    const booking = all.get(key);
    moves.lastKey = key;
    if (booking !== undefined && during([booking], days).length === 0) anchor = booking.firstDay;
  }

  const canAdd = $derived(!app.isReader && column.spec?.kind !== 'formula');

  function addOn(date: string): void {
    if (end !== undefined && end.spec?.kind !== 'formula') adding = [date];
    else
      records.newRow = {
        place: placeLabel(date),
        preset: [[column.name, JSON.stringify(date)]],
        onAdded: ({ key }) => (moves.lastKey = key),
      };
  }

  const hasRanges = $derived(canAdd && end !== undefined && end.spec?.kind !== 'formula');

  /** The start and the end that a drag selects, or gives to its booking. */
  function datesOf({ kind, key, from, place }: Dragged): readonly [start: string, end: string] | undefined {
    if (from === undefined || place === undefined) return undefined;
    if (kind === 'select') return datesBetween(from, place);
    const booking = all.get(key);
    const until = booking && endAt(booking, end?.valueOf(booking.row), place);
    return booking && until !== undefined ? [booking.firstDay + booking.startTime, until] : undefined;
  }

  function spanOfDrag(dragged: Dragged | undefined): Span | undefined {
    const dates = dragged && datesOf(dragged);
    return dates && spanOf(...dates);
  }

  function spanLabel(span: Span | undefined): string {
    return span === undefined ? '' : formatSpan(span) || placeLabel(span.firstDay, 'long');
  }

  /** A drag among hours marks slots, and a drag among days marks days. */
  function markerOf(dragged: Dragged | undefined): (place: string) => boolean {
    const span = spanOfDrag(dragged);
    const isTimed = timePartOrEmpty(dragged?.from) !== '';
    return (place) =>
      span !== undefined &&
      isTimed === (timePartOrEmpty(place) !== '') &&
      intersects(span, { startMs: dateMs(place), endMs: dateMs(place) + (isTimed ? SLOT_MS : DAY_MS) });
  }

  async function resize(booking: Booking | undefined, value: string | undefined): Promise<StepNotice | null> {
    if (booking === undefined || value === undefined || end === undefined) return null;
    const label = spanLabel(spanOf(booking.firstDay + booking.startTime, value));
    return moves.resize(booking.row, end, { label, value });
  }

  const ranges = {
    label: (dragged: Dragged): string => spanLabel(spanOfDrag(dragged)) || t('reversed'),
    onDrop(dragged: Dragged): void {
      const dates = datesOf(dragged);
      if (dragged.kind === 'select') adding = dates ?? null;
      else if (dragged.place !== dragged.from) void records.report(resize(all.get(dragged.key), dates?.[1]));
    },
    /** A notice for each keystroke would cover the calendar, so success is only announced. */
    async onStep(row: TableRow, across: number, down: number): Promise<void> {
      const booking = all.get(row.key);
      const notice = await resize(
        booking,
        booking && resizedEnd(booking, end?.valueOf(row), stepMs(booking, across, down)),
      );
      if (notice?.tone === 'success') moves.announcement = notice.text;
      else await records.report(Promise.resolve(notice));
    },
  };

  /** If a booking has several cards, only its last card can be resized. */
  function endEdge(day: string, { booking, width }: CardBox): 'bottom' | 'right' | undefined {
    if (!hasRanges) return undefined;
    if (isWeek && isHourly(booking)) return day === booking.lastDay ? 'bottom' : undefined;
    return addDays(day, width - 1) === booking.lastDay ? 'right' : undefined;
  }

  function closeDialog(addedKey?: string): void {
    adding = null;
    if (addedKey !== undefined) reveal(addedKey);
  }

  async function list(day: string): Promise<void> {
    [listed, opener] = [day, document.activeElement];
    await tick();
    panel?.querySelector('a')?.focus();
  }

  /** Scrolls the agenda to today, or to the next day that has records. */
  async function showToday(): Promise<void> {
    anchor = today;
    await tick();
    // Derived state must not be read after the calendar has closed.
    if (scroller?.isConnected !== true || !isAgenda) return;
    const next = agendaDays.findIndex((day) => day >= today);
    scroller.children[next]?.scrollIntoView({ block: 'start' });
  }

  onMount(() => void showToday());

  function closePanel(): void {
    listed = null;
    if (opener instanceof HTMLElement) opener.focus();
  }

  $effect(() => {
    const detail = t('calendarOf', { column: visible(column.label) });
    return app.actions.offer([
      { id: 'view:previous-month', label: previousLabel, detail, run: () => turn(-1) },
      { id: 'view:next-month', label: nextLabel, detail, run: () => turn(1) },
      { id: 'view:today', label: t('today'), detail, run: () => void showToday() },
    ]);
  });
</script>

{#snippet cards(place: string, boxes?: readonly CardBox[])}
  <CardList
    {table}
    label={placeLabel(place)}
    rows={boxes?.map(({ booking }) => booking.row) ?? rowsAt(place)}
    columns={place === UNDATED_DAY || place === OVERLAPS ? [column] : []}
    {describe}
    {openKey}
    keptKey={moves.lastKey}
    {boxes}
    endEdge={(box) => endEdge(place, box)}
  />
{/snippet}

{#snippet panelButton(place: string, count: number, testid: string)}
  {#if count > 0}
    <Button
      variant="ghost"
      aria-expanded={listed === place}
      data-testid={testid}
      onclick={() => (listed === place ? closePanel() : void list(place))}
    >
      {#if place === OVERLAPS}
        <span class="warning"><TriangleAlert /></span>
      {/if}
      {placeLabel(place)} <span class="count">{t('number', { count })}</span>
    </Button>
  {/if}
{/snippet}

{#if adding !== null && end !== undefined}
  <BookingDialog
    {table}
    {records}
    date={adding[0]}
    until={adding[1]}
    start={column}
    {end}
    {resource}
    bookings={all}
    {overlapText}
    onClose={closeDialog}
  />
{/if}

<CardSurface
  label={t('calendarOf', { column: visible(column.label) })}
  keysHint={[t(isWeek ? 'weekKeys' : 'calendarKeys'), ...(hasRanges ? [t('resizeKeys')] : [])].join(' ')}
  {table}
  {moves}
  onDrop={drop}
  onStep={step}
  ranges={hasRanges ? ranges : undefined}
>
  {#snippet children(overPlace, rangeDrag)}
    <div class={['toolbar', { narrow: isAgenda }]} bind:clientWidth={widthPx}>
      <h3 aria-live="polite" data-testid="calendar-month">{isWeek ? weekLabel() : monthLabel(month)}</h3>
      <div class="tools">
        {@render panelButton(OVERLAPS, overlapping.length, 'calendar-overlaps')}
        {@render panelButton(UNDATED_DAY, undated.length, 'calendar-undated')}
        <select
          aria-label={t('period')}
          bind:value={() => (isWeek ? 'week' : null), (period) => (views.period = period)}
        >
          <option value={null}>{t('month')}</option>
          <option value="week">{t('week')}</option>
        </select>
      </div>
      <div class="months">
        <IconButton label={previousLabel} onclick={() => turn(-1)}><ChevronLeft /></IconButton>
        <Button data-testid="calendar-today" onclick={() => void showToday()}>{t('today')}</Button>
        <IconButton label={nextLabel} onclick={() => turn(1)}><ChevronRight /></IconButton>
      </div>
    </div>
    {#if agendaDays.length === 0}
      <div class="empty" data-testid="calendar-empty">
        <p>{t('emptyMonth')}</p>
        {#each
          nearestMonths(
            shown.flatMap(({ firstDay, lastDay }) => [firstDay, lastDay]),
            month,
          ) as other, at (at)
        }
          <Button variant="ghost" onclick={() => (anchor = `${other}-01`)}>
            {t('goToMonth', { month: monthLabel(other) })}
          </Button>
        {/each}
      </div>
    {/if}
    <div class={['body', { narrow: isAgenda }]}>
      <div bind:this={scroller} class="days" data-drag-scrolls>
        {#if isAgenda}
          {#each agendaDays as day (day)}
            <div
              class="day one-column"
              data-place={day}
              data-drop={overPlace === day ? '' : undefined}
              data-testid="agenda-day"
            >
              <div class="heading">
                <h4 class="small-print" aria-current={day === today ? 'date' : undefined}>
                  {formatDay(day, { weekday: 'long', day: 'numeric', month: 'long' })}
                </h4>
                {#if canAdd}
                  <IconButton
                    label={t('addOn', { day: placeLabel(day) })}
                    data-testid="day-add"
                    onclick={() => addOn(day)}
                  >
                    <Plus />
                  </IconButton>
                {/if}
              </div>
              {@render cards(day)}
            </div>
          {/each}
        {:else}
          {const onMore = $derived((day: string) => void list(day))}
          {const onAdd = $derived(canAdd ? addOn : undefined)}
          {const isMarked = $derived(markerOf(rangeDrag))}
          {#if isWeek}
            <WeekGrid
              week={days}
              {today}
              {bookings}
              keptKey={moves.lastKey}
              {overPlace}
              {hasRanges}
              {isMarked}
              {cards}
              {onAdd}
              {onMore}
            />
          {:else}
            <MonthGrid
              {month}
              {weeks}
              {today}
              {bookings}
              keptKey={moves.lastKey}
              {overPlace}
              {hasRanges}
              {isMarked}
              {cards}
              {onAdd}
              {onMore}
            />
          {/if}
        {/if}
      </div>
      {#if listed !== null}
        <!-- svelte-ignore a11y_no_static_element_interactions -->
        <div
          bind:this={panel}
          class="day panel one-column"
          data-place={listed === OVERLAPS ? undefined : listed}
          data-drop={overPlace === listed ? '' : undefined}
          data-testid="calendar-panel"
          onkeydown={(event) => event.key === 'Escape' && closePanel()}
        >
          <div class="heading">
            <h4 class="small-print">{placeLabel(listed, 'long')}</h4>
            <IconButton label={t('close')} onclick={closePanel}><X /></IconButton>
          </div>
          {#key listed}{@render cards(listed)}{/key}
        </div>
      {/if}
    </div>
  {/snippet}
</CardSurface>

<style>
  .toolbar,
  .tools,
  .months,
  .empty,
  .heading {
    display: flex;
    align-items: center;
    gap: var(--space-1);
  }
  .toolbar,
  .empty {
    flex-wrap: wrap;
    padding: var(--space-2) var(--space-3) var(--space-2) var(--space-4);
  }
  .tools {
    gap: var(--space-2);
    flex-wrap: wrap;
    margin-right: var(--space-2);
  }
  .narrow .tools {
    order: 1;
  }
  h3 {
    margin-right: auto;
    font-size: var(--size-l);
  }
  .warning {
    display: flex;
    color: var(--warn);
  }
  .count {
    font-weight: normal;
  }
  .empty {
    padding-top: 0;
    color: var(--text-muted);
  }
  .body {
    display: flex;
    flex: 1;
    min-height: 0;
    border-top: 1px solid var(--line);
  }
  .days {
    --card-line: calc(1.5rem + 2px);
    isolation: isolate;
    flex: 1;
    min-width: 0;
    overflow: auto;
  }
  .day {
    align-content: start;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-3);
  }
  h4 {
    font-weight: var(--weight-strong);
  }
  h4[aria-current] {
    color: var(--accent);
  }
  .heading {
    justify-content: space-between;
  }
  .panel {
    flex: 0 0 15rem;
    overflow: auto;
    border-left: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .body.narrow {
    flex-direction: column;
  }
  .narrow .panel {
    flex: 0 1 auto;
    max-height: 60%;
    border-top: 1px solid var(--line);
    border-left: 0;
  }
</style>
