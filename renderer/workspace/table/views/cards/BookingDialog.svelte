<script lang="ts">
  /** Adds a row with a start and an end. It warns of an overlap, but accepts it. */
  import { untrack } from 'svelte';
  import { defaultsOf } from '../../../../../main/shared/columns/auto-values.ts';
  import { hasChoices } from '../../../../../main/shared/columns/choices.ts';
  import { NAME_COLUMN, toTableRow } from '../../../../../main/shared/table/rows.ts';
  import { dayPart, HOUR_MS, timePart } from '../../../../../main/shared/time-of-day.ts';
  import { visible } from '../../../../../main/shared/visible.ts';
  import { action } from '../../../../client/action.svelte.ts';
  import Banner from '../../../../ui/feedback/Banner.svelte';
  import ConfirmDialog from '../../../../ui/dialogs/ConfirmDialog.svelte';
  import Field from '../../../../ui/controls/Field.svelte';
  import SelectField from '../../../../ui/controls/SelectField.svelte';
  import { filterPreset, type Preset } from '../../adding/presets.ts';
  import type { Column } from '../../columns.ts';
  import { t as tableText } from '../../messages.ts';
  import type { RecordTable } from '../../record-table.svelte.ts';
  import { rowFieldJson } from '../../../editor/saving/field-change.ts';
  import type { SelectionCommands } from '../../selection-commands.svelte.ts';
  import { intersects, resourcesOf, shiftDateTime, spanOf, type Booking } from './bookings.ts';
  import { t } from './messages.ts';

  interface Props {
    table: RecordTable;
    records: SelectionCommands;
    /** The day or the time that the user chose. */
    date: string;
    /** The end of the range that the user selected. */
    until: string | undefined;
    start: Column;
    end: Column;
    resource: Column | undefined;
    bookings: ReadonlyMap<string, Booking>;
    overlapText: (other: Booking) => string;
    onClose: (addedKey?: string) => void;
  }
  let { table, records, date, until, start, end, resource, bookings, overlapText, onClose }: Props = $props();

  const uid = $props.id();
  const partsOf = (one: string) => ({ day: dayPart(one), time: timePart(one).slice(1) });
  const joined = ({ day, time }: ReturnType<typeof partsOf>): string => (time === '' ? day : `${day}T${time}`);
  let title = $state('');
  const from = $state(untrack(() => partsOf(date)));
  const to = $state(untrack(() => partsOf(until ?? (timePart(date) === '' ? date : shiftDateTime(date, HOUR_MS)))));
  const options = untrack(() => (resource === undefined ? [] : [...optionsOf(resource)]));
  const initial = untrack(() => {
    const defaults = defaultsOf(table.schema.columns, { today: from.day, me: null });
    return [...filterPreset(table), ...defaults].find(([field]) => field === resource?.name)?.[1] ?? '';
  });
  /** The JSON of the chosen resource, or `''`. */
  let chosen = $state(initial);
  const span = $derived(spanOf(joined(from), joined(to)));
  const isValid = $derived(title.trim() !== '' && span?.isReversed === false);
  const overlap = $derived.by(() => {
    if (resource === undefined || span === undefined) return undefined;
    const text = `{${JSON.stringify(resource.name)}:${chosen || 'null'}}`;
    const row = toTableRow({ key: title, text, context: '', siblings: 1 });
    const wanted = row === undefined ? [] : resourcesOf(resource, row);
    return [...bookings.values()].find(
      (other) => intersects(other, span) && resourcesOf(resource, other.row).some((one) => wanted.includes(one)),
    );
  });

  /** The labels of the column's choices, or else of the values in use, by their JSON. */
  function optionsOf({ name, spec, textOf }: Column): ReadonlyMap<string, string> {
    if (name === NAME_COLUMN || spec?.kind === 'formula') return new Map();
    if (spec !== undefined && hasChoices(spec))
      return new Map(spec.choices?.map((one) => [JSON.stringify(spec.kind === 'choice' ? one : [one]), one]));
    const samples = new Map(table.rows.map((row) => [JSON.stringify(row.values[name]), row]));
    const filled = [...samples.values()].filter((row) => textOf(row) !== '');
    return new Map(filled.map((row) => [rowFieldJson(row, name) ?? 'null', textOf(row)]));
  }

  const add = action(async () => {
    const preset: Preset = [
      [start.name, JSON.stringify(joined(from))],
      [end.name, JSON.stringify(joined(to))],
      ...(resource === undefined || chosen === '' ? [] : [[resource.name, chosen] as const]),
    ];
    const { first, fault } = await records.add([[title]], preset);
    if (fault !== null) throw new Error(fault);
    onClose(first?.key);
  });

  function onsubmit(event: SubmitEvent): void {
    event.preventDefault();
    if (isValid && !add.isBusy) void add.run();
  }
</script>

<ConfirmDialog
  title={tableText('newRow')}
  label={tableText('add')}
  form={uid}
  busy={add.isBusy}
  disabled={!isValid}
  onClose={() => onClose()}
  testid="booking-dialog"
>
  <form id={uid} class="one-column" {onsubmit}>
    <Field
      label={visible(table.columns[0]?.label ?? table.nameTitle)}
      bind:value={title}
      error={add.error}
      data-testid="new-row-title"
    />
    {#if resource !== undefined && options.length > 0}
      <SelectField label={visible(resource.label)} bind:value={chosen}>
        {#if initial === ''}<option value="">{t('noValue')}</option>{/if}
        {#each options as [json, label] (json)}<option value={json}>{visible(label)}</option>{/each}
      </SelectField>
    {/if}
    <div class="dates">
      <Field label={visible(start.label)} type="date" max="9999-12-31" required bind:value={from.day} />
      <Field label={t('startTime')} type="time" bind:value={from.time} />
      <Field label={visible(end.label)} type="date" max="9999-12-31" required bind:value={to.day} />
      <Field label={t('endTime')} type="time" bind:value={to.time} />
    </div>
    <p class="small-print">{t('wholeDays')}</p>
    {#if span?.isReversed === true}
      <Banner tone="warn">{t('reversed')}</Banner>
    {:else if overlap !== undefined && !add.isBusy}
      <Banner tone="warn">{overlapText(overlap)}</Banner>
    {/if}
  </form>
</ConfirmDialog>

<style>
  form,
  .dates {
    gap: var(--space-3);
  }
  .dates {
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
  }
</style>
