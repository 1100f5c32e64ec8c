<script lang="ts">
  /** One field of a record: its name, value, kind and remove button. */
  import { X } from '@lucide/svelte';
  import PeopleHere from '../../../ui/people/PeopleHere.svelte';
  import { colorOf } from '../../../ui/people/hue.ts';
  import type { ShownField } from '../../../content/forms/field-memory.ts';
  import { KINDS } from '../../../../main/shared/fields/kinds.ts';
  import { removeField, setField, type FieldKind } from '../../../../main/shared/fields/record.ts';
  import { convert, fieldNameError } from '../../../../main/shared/fields/field-input.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { markTracked } from '../../../ui/keyboard/undo-command.ts';
  import type { Form } from './form.svelte.ts';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import DisputedLink from './DisputedLink.svelte';
  import FieldValue from './FieldValue.svelte';
  import { today } from '../../../content/forms/today.ts';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    field: ShownField;
    /** A teammate removed this field while it had the focus. */
    isRemoved: boolean;
    others: readonly string[];
    onRemoved: () => void;
    onKind: () => void;
  }
  let { form, field, isRemoved, others, onRemoved, onKind }: Props = $props();

  const app = getApp();
  const id = $props.id();
  const mark = $derived(form.marks.fields.get(field.name));
  const people = $derived(app.othersAmong(mark?.here ?? []));
  const readOnly = $derived(form.entry.isLocked(field.name) || isRemoved);
  // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
  const namePlace = $derived(`name of ${field.key}`);
  // eslint-disable-next-line ringleaf/no-bare-text -- an id that is never shown
  const valuePlace = $derived(`value of ${field.key}`);
  const heldName = $derived(form.invalidAt(namePlace));
  const heldValue = $derived(form.invalidAt(valuePlace));
  const why = $derived(heldName?.why ?? heldValue?.why);

  function rename(typed: string): void {
    const fault = typed === field.name ? null : fieldNameError(typed, others);
    if (fault !== null) return form.setInvalid(namePlace, typed, fault, field.name);
    form.clearInvalid(namePlace);
    form.renameField(namePlace, field.name, typed);
  }

  function remove(): void {
    form.clearInvalid(namePlace, valuePlace);
    form.edit('fields', (source) => removeField(source, field.name));
    form.announcement = t('fieldRemoved', { name: visible(field.name) });
    onRemoved();
  }

  function turnInto(kind: FieldKind): void {
    const written = convert(field, kind, today());
    if (written === undefined || isRemoved) return;
    form.clearInvalid(valuePlace);
    const { name } = field;
    form.changeKind(name, kind, (source) => setField(source, name, written));
    onKind();
  }
</script>

<div
  class={['row form-row', { wrong: why !== undefined, gone: isRemoved || mark?.isRemoved, others: people.length > 0 }]}
  style:--ink={people[0] === undefined ? undefined : colorOf(people[0])}
  role="group"
  aria-label={visible(field.name)}
  data-field={field.name}
  data-kind={field.shown}
  data-testid="field"
>
  <span class="field-people"><PeopleHere names={people} /></span>
  <div class="name">
    <input
      {@attach markTracked}
      type="text"
      value={heldName?.typed ?? field.name}
      readonly={readOnly}
      aria-label={t('fieldName')}
      aria-invalid={heldName !== undefined}
      aria-describedby={heldName === undefined ? undefined : `${id}-why`}
      autocomplete="off"
      spellcheck="false"
      data-testid="field-name"
      oninput={(event) => rename(event.currentTarget.value)}
    />
  </div>
  <div class="value">
    <FieldValue {form} {field} {isRemoved} place={valuePlace} whyId={`${id}-why`} />
    <DisputedLink entry={form.entry} field={field.name} label={visible(field.name)} />
    <ErrorText id="{id}-why" error={why} />
  </div>
  {#if !app.isReader}
    <select
      class="small-print"
      bind:value={() => field.shown, turnInto}
      disabled={form.entry.isLocked(field.name)}
      aria-label={t('fieldKind', { name: visible(field.name) })}
      data-testid="field-kind"
    >
      {#each KINDS as { name: kind, label } (kind)}
        <option value={kind} disabled={kind !== field.shown && convert(field, kind, '2000-01-01') === undefined}>
          {label()}
        </option>
      {/each}
    </select>
    <button
      class="quiet-button remove-button"
      type="button"
      disabled={readOnly}
      aria-label={t('removeField', { name: visible(field.name) })}
      title={t('removeFieldTitle')}
      data-testid="field-remove"
      onclick={remove}
    >
      <X size={14} aria-hidden="true" />
    </button>
  {/if}
</div>

<style>
  .row {
    grid-template-columns: clamp(7.75rem, 30%, 11rem) minmax(0, 1fr) 5.5rem 1.5rem;
  }
  .row:not(:hover, :focus-within) select {
    opacity: 0;
  }
  @container (max-width: 28rem) {
    .row {
      grid-template-columns: minmax(0, 1fr) 6.75rem 1.5rem;
    }
    .value {
      grid-row: 2;
      grid-column: 1 / -1;
      padding: 0 1.75rem 0 0.375rem;
    }
  }
  .others .value > :global(:is(textarea, input, .date)) {
    border-radius: var(--radius-m);
    box-shadow: 0 0 0 2px var(--ink);
  }
  .gone {
    opacity: 0.5;
    text-decoration: line-through;
  }
  .name input {
    width: 100%;
    height: var(--control-height);
    padding: 0 0.375rem;
    border: 1px solid transparent;
    border-radius: var(--radius-m);
    background: none;
    color: var(--text-muted);
    text-overflow: ellipsis;
  }
  .name input:hover:not(:read-only),
  .name input:focus {
    border-color: var(--line-strong);
    background: var(--surface);
    color: var(--text);
  }
  .name input[aria-invalid='true'] {
    border-color: var(--danger);
  }
  select {
    padding: 0 var(--space-1);
    border: 1px solid transparent;
    background: none;
    cursor: pointer;
  }
  select:hover:not(:disabled),
  select:focus-visible {
    border-color: var(--line);
    background: var(--surface);
    color: var(--text);
  }
  select:disabled {
    opacity: 1;
    appearance: none;
    cursor: default;
  }
  button {
    width: 1.5rem;
    height: var(--control-height);
  }
  .row:hover button:not(:disabled),
  .row:focus-within button:not(:disabled) {
    opacity: 1;
  }
  /*
   * On a phone, the name is above the value. The kind and the remove button appear only while the row has the focus.
   */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .row {
      grid-template-columns: minmax(0, 1fr) 7.5rem 2.75rem;
      gap: 0 var(--space-1);
    }
    .name {
      grid-column: 1 / -1;
    }
    .value {
      grid-row: 2;
      grid-column: 1 / -1;
      padding: 0;
    }
    select,
    button {
      display: none;
    }
    .row:focus-within {
      .name {
        grid-column: 1;
      }
      select {
        display: block;
      }
      button {
        display: grid;
        width: 2.75rem;
      }
    }
  }
</style>
