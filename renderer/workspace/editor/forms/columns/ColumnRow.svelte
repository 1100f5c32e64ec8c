<script lang="ts">
  /** A declared column in the record's form. A missing field is shown as empty, and only an edit adds it. */
  import { TriangleAlert } from '@lucide/svelte';
  import { untrack } from 'svelte';
  import type { ColumnSpec } from '../../../../../main/contract/index.ts';
  import { columnTypeOf } from '../../../../../main/shared/fields/column-types.ts';
  import { systemNotation } from '../../../../../main/shared/fields/notation.ts';
  import { problemText, readValue } from '../../../../../main/shared/meaning/values.ts';
  import { fieldPlainText, type FieldKind, type RecordField } from '../../../../../main/shared/fields/record.ts';
  import type { ParsedInput } from '../../../../../main/shared/fields/field-input.ts';
  import { visible, visibleText } from '../../../../../main/shared/visible.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import { colorOf } from '../../../../ui/people/hue.ts';
  import PeopleHere from '../../../../ui/people/PeopleHere.svelte';
  import type { Form } from '../form.svelte.ts';
  import DisputedLink from '../DisputedLink.svelte';
  import FieldValue from '../FieldValue.svelte';
  import { t } from '../messages.ts';
  import ErrorText from '../../../../ui/feedback/ErrorText.svelte';
  import CountValue from './CountValue.svelte';
  import { columnKey, type DeclaredRecord } from './declared-record.svelte.ts';
  import FormulaResult from './FormulaResult.svelte';
  import PickedValue from './PickedValue.svelte';
  import ReminderState from './ReminderState.svelte';
  import { isRecordId } from '../../../../../main/shared/record-id.ts';

  interface Props {
    form: Form;
    record: DeclaredRecord;
    spec: ColumnSpec;
    stored: RecordField | undefined;
  }
  let { form, record, spec, stored }: Props = $props();

  const app = getApp();
  const id = $props.id();
  const type = $derived(columnTypeOf(spec));
  const field = $derived<RecordField>(stored ?? { name: spec.field, written: 'null', kind: 'empty', text: '' });
  const written = $derived(field.written);
  const value = $derived<unknown>(JSON.parse(written));
  const people = $derived(app.othersAmong(form.marks.fields.get(spec.field)?.here ?? []));
  // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
  const place = $derived(`value of ${columnKey(spec.field)}`);
  const held = $derived(form.invalidAt(place));
  const fits = $derived(
    spec.kind === 'formula' ||
      (spec.kind === 'link' && typeof value === 'string' && value !== '' ? isRecordId(value) : type.fits(value)),
  );

  /** The kind whose control edits the value. An input would alter a list, an object or control characters. */
  const shown = $derived.by((): FieldKind => {
    if (type.control === 'switch') return 'boolean';
    if (type.control === 'calendar') return 'date';
    if (type.filter === 'numbers') return 'number';
    return field.kind === 'json' ? 'json' : 'text';
  });
  const view = $derived(fits && (shown === 'date' || shown === 'number') ? record.viewOf(spec) : undefined);

  /** A number keeps its stored digits, which a double may not hold. */
  function toInput(of: RecordField): string {
    if (of.kind === 'empty') return '';
    return of.kind === 'number' && shown === 'number'
      ? type.toInput(Number(of.written), systemNotation(), of.written)
      : fieldPlainText(of);
  }

  function parse(typed: string): ParsedInput {
    const read = readValue(typed, spec, { notation: systemNotation() });
    return 'json' in read ? { written: read.json } : { fault: problemText(read) };
  }

  /** A column of another kind has another input, which could not correct the held text. */
  const kind = $derived(spec.kind);
  let kindBefore: string | undefined;
  $effect(() => {
    if (kindBefore !== undefined && kind !== kindBefore) untrack(() => form.clearInvalid(place));
    kindBefore = kind;
  });
</script>

<div
  class={['row form-row', { others: people.length > 0 }]}
  style:--ink={people[0] === undefined ? undefined : colorOf(people[0])}
  role="group"
  aria-labelledby={`${id}-label`}
  data-field={spec.field}
  data-kind={spec.kind}
  data-testid="column-field"
>
  <span class="field-people"><PeopleHere names={people} /></span>
  <span id={`${id}-label`} class="label" data-testid="column-label">{visible(spec.label)}</span>
  <div class="value">
    {#if spec.kind === 'formula'}
      <FormulaResult {record} {spec} />
    {:else if spec.kind === 'count'}
      <CountValue {form} {record} {spec} {place} {fits} text={toInput(field)} {parse} whyId={`${id}-why`} />
    {:else if type.control === 'picker'}
      <PickedValue {form} {record} {spec} {value} {place} {fits} whyId={`${id}-why`} />
    {:else}
      <FieldValue
        {form}
        field={{ ...field, key: columnKey(spec.field), shown }}
        isRemoved={false}
        {place}
        whyId={`${id}-why`}
        column={{ spec, view, parse, toInput }}
      />
    {/if}
    <DisputedLink entry={form.entry} field={spec.field} label={visible(spec.label)} />
    {#if spec.kind === 'date' && spec.reminder !== undefined && typeof value === 'string'}
      <ReminderState entry={record.entry} field={spec.field} date={value} />
    {/if}
    <div id={`${id}-why`} class="why">
      {#if held !== undefined}
        <ErrorText error={held.why} />
      {:else if !fits}
        <p class="misfit field-note" data-testid="column-misfit">
          <TriangleAlert size={14} aria-hidden="true" />
          {type.control === 'switch'
            ? t('misfitValue', { reason: type.misfit(), value: visibleText(fieldPlainText(field)) })
            : t('misfit', { reason: type.misfit() })}
        </p>
      {/if}
    </div>
  </div>
</div>

<style>
  .row {
    grid-template-columns: clamp(7.75rem, 30%, 11rem) minmax(0, 1fr);
  }
  .label {
    display: flex;
    align-items: center;
    min-height: var(--control-height);
    padding-left: 0.4375rem;
    color: var(--text-muted);
    font-size: min(1em, 0.875rem);
    overflow-wrap: anywhere;
  }
  .value {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    align-self: center;
    column-gap: var(--space-3);
  }
  .value > :global(:is(p, [data-testid='field-picture'])),
  .why {
    flex-basis: 100%;
  }
  .others .value :global([data-testid='field-value']) {
    box-shadow: 0 0 0 2px var(--ink);
  }
  p :global(svg) {
    vertical-align: -0.125rem;
  }
  .misfit {
    color: var(--warn);
    overflow-wrap: anywhere;
  }
  @container (max-width: 20rem) {
    .row {
      grid-template-columns: minmax(0, 1fr);
      gap: 0;
    }
    .label {
      min-height: 1.75rem;
    }
  }
</style>
