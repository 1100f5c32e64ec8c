<script lang="ts">
  /** The reminder of a date column, as part of the column's dialog. */
  import type { ColumnSpec, Reminder } from '../../../../main/contract/index.ts';
  import { canHoldInterval, intervalColumn } from '../../../../main/shared/columns/reminder-rules.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import ConditionFields from './ConditionFields.svelte';
  import { t } from './messages.ts';

  interface Props {
    /** The folder's columns, which may give the person, the interval and the condition. */
    columns: readonly ColumnSpec[];
    reminder: Reminder | undefined;
  }
  let { columns, reminder = $bindable() }: Props = $props();

  type Unit = NonNullable<Reminder['repeat']>['unit'];
  const UNITS: readonly Unit[] = ['day', 'week', 'month', 'year'];
  const DAYS_BEFORE_MAX = 365;
  const EVERY_MAX = 999;

  const id = $props.id();
  const people = $derived(columns.filter(({ kind, deleted }) => kind === 'person' && deleted !== true));
  const numbers = $derived(columns.filter(canHoldInterval));
  const interval = $derived(intervalColumn(columns, reminder));
  /** Switching the reminder off and on again restores its settings. */
  let switchedOff: Reminder = {};

  function toggle(isOn: boolean): void {
    if (!isOn) switchedOff = reminder ?? {};
    reminder = isOn ? switchedOff : undefined;
  }

  /** Omits the properties that have their default. */
  function change(changes: { readonly [Name in keyof Reminder]?: Reminder[Name] | undefined }): void {
    const { person, daysBefore, repeat, when, fromDone, ...others } = { ...reminder, ...changes };
    reminder = {
      ...others,
      ...(person !== undefined && person !== '' && { person }),
      ...(daysBefore !== undefined && daysBefore > 0 && { daysBefore }),
      ...(repeat !== undefined && { repeat }),
      ...(repeat !== undefined && fromDone === true && { fromDone }),
      ...(when !== undefined && { when }),
    };
  }

  /** Passes on each valid number as it is typed. Leaving the field shows the last valid one. */
  function wholeNumber(current: number, apply: (value: number) => void) {
    return {
      value: current,
      oninput: ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
        if (currentTarget.value !== '' && currentTarget.validity.valid) apply(currentTarget.valueAsNumber);
      },
      onblur: ({ currentTarget }: { currentTarget: HTMLInputElement }) => {
        currentTarget.value = String(current);
      },
    };
  }
</script>

<div class="reminder stack-s" data-testid="reminder-fields">
  <label class="tick inline-s form-label">
    <input type="checkbox" bind:checked={() => reminder !== undefined, toggle} data-testid="reminder-on" />
    {t('remind')}
  </label>
  {#if reminder !== undefined}
    {const { person, daysBefore = 0, repeat } = $derived(reminder)}
    <div class="row">
      <div class="field">
        <label class="form-label" for="{id}-person">{t('who')}</label>
        <select
          id="{id}-person"
          bind:value={
            () => people.find(({ field }) => field === person)?.field ?? '', (field) => change({ person: field })
          }
          data-testid="reminder-person"
        >
          <option value="">{t('everybody')}</option>
          {#each people as { field, label } (field)}<option value={field}>{t('personIn', { label })}</option>{/each}
        </select>
      </div>
      <div class="field">
        <label class="form-label" for="{id}-before">{t('daysBefore')}</label>
        <input
          class="text-box"
          id="{id}-before"
          type="number"
          min="0"
          max={DAYS_BEFORE_MAX}
          {...wholeNumber(daysBefore, (days) => change({ daysBefore: days }))}
          data-testid="reminder-days-before"
        />
      </div>
    </div>
    {#if people.length === 0}<p class="fine-print">{t('noPersonColumn')}</p>{/if}
    <ConditionFields {columns} when={reminder.when} onChange={(when) => change({ when })} />
    <label class="tick inline-s form-label">
      <input
        type="checkbox"
        bind:checked={
          () => repeat !== undefined, (isOn) => change({ repeat: isOn ? { every: 1, unit: 'year' } : undefined })
        }
        data-testid="reminder-repeats"
      />
      {t('repeat')}
    </label>
    {#if repeat !== undefined}
      {#if numbers.length > 0}
        <SelectField
          label={t('interval')}
          bind:value={
            () => interval?.field ?? '',
            (field) => change({ repeat: { every: repeat.every, unit: repeat.unit, ...(field !== '' && { field }) } })
          }
          data-testid="reminder-interval"
        >
          <option value="">{t('sameInterval')}</option>
          {#each numbers as { field, label } (field)}
            <option value={field}>{t('numberIn', { label: visible(label) })}</option>
          {/each}
        </SelectField>
      {/if}
      <div class="row">
        <div class="field">
          <label class="form-label" for="{id}-every">{t(interval === undefined ? 'every' : 'everyIfEmpty')}</label>
          <input
            class="text-box"
            id="{id}-every"
            type="number"
            min="1"
            max={EVERY_MAX}
            {...wholeNumber(repeat.every, (every) => change({ repeat: { ...repeat, every } }))}
            data-testid="reminder-every"
          />
        </div>
        <div class="field">
          <label class="form-label" for="{id}-unit">{t('unit')}</label>
          <select
            id="{id}-unit"
            bind:value={() => repeat.unit, (unit) => change({ repeat: { ...repeat, unit } })}
            data-testid="reminder-unit"
          >
            {#each UNITS as unit (unit)}<option value={unit}>{t(unit, { count: repeat.every })}</option>{/each}
          </select>
        </div>
      </div>
      <label class="tick inline-s form-label">
        <input type="checkbox" bind:checked={() => reminder?.fromDone === true, (fromDone) => change({ fromDone })} />
        {t('fromDone')}
      </label>
      {#if numbers.length === 0}<p class="fine-print">{t('noNumberColumn')}</p>{/if}
    {/if}
    <p class="fine-print">{repeat === undefined ? t('singleHint') : t('repeatHint')}</p>
  {/if}
</div>

<style>
  .reminder {
    text-align: left;
  }
  .tick {
    min-height: 1.5rem;
    justify-self: start;
  }
  .tick input {
    width: 1rem;
    height: 1rem;
  }
  .row {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(9rem, 100%), 1fr));
    gap: var(--space-2) var(--space-3);
  }
  .field {
    display: grid;
    gap: var(--space-1);
  }
  .field :is(input, select) {
    width: 100%;
    min-width: 0;
    height: max(2.25rem, var(--control-height));
    padding: 0 var(--space-3);
  }
</style>
