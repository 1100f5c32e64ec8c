<script lang="ts">
  /** Chooses a value that is entered automatically. */
  import { untrack } from 'svelte';
  import type { AutoValue, ColumnSpec } from '../../../../main/contract/index.ts';
  import { fittingValue } from '../../../../main/shared/columns/auto-values.ts';
  import { columnTypeOf, isTypable, baseOf } from '../../../../main/shared/fields/column-types.ts';
  import { systemNotation } from '../../../../main/shared/fields/notation.ts';
  import { problemText, readValue, valueText } from '../../../../main/shared/meaning/values.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Field from '../../../ui/controls/Field.svelte';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import { t } from './messages.ts';

  interface Props {
    /** Its kind must not change while the component exists. */
    column: ColumnSpec;
    label: string;
    /** The text for no value. */
    none: string;
    value: AutoValue | undefined;
    onChange: (value: AutoValue | undefined) => void;
  }
  let { column, label, none, value, onChange }: Props = $props();

  const app = getApp();
  const notation = systemNotation();
  let text = $state(untrack(() => (value && 'value' in value ? valueText(value.value, column, notation) : '')));
  let error = $state<string | null>(null);
  /** By their JSON. The stored value stays selectable. */
  const options = $derived(new Map([...offered(), ...(value ? [value] : [])].map((one) => [JSON.stringify(one), one])));

  function offered(): readonly AutoValue[] {
    const { kind, choices = [] } = column;
    if (baseOf(kind) === 'date') return [{ dynamic: 'today' }];
    if (kind === 'person') return [{ dynamic: 'me' }, ...app.people.names.map((name) => ({ value: name }))];
    if (baseOf(kind) === 'boolean') return [{ value: true }, { value: false }];
    return choices.map((choice) => ({ value: kind === 'choices' ? [choice] : choice }));
  }

  function nameOf(option: AutoValue): string {
    if ('dynamic' in option) return t(option.dynamic);
    if (typeof option.value === 'boolean') return t(option.value ? 'ticked' : 'notTicked');
    return visible(columnTypeOf(column).format(option.value));
  }

  function read(input: HTMLInputElement): void {
    const reading = readValue(input.value, column, { notation });
    error = null;
    input.setCustomValidity('json' in reading ? '' : problemText(reading));
    if ('json' in reading) onChange(fittingValue(column, { value: JSON.parse(reading.json) as unknown }));
  }

  function oninvalid(event: Event & { currentTarget: HTMLInputElement }): void {
    event.preventDefault();
    error = event.currentTarget.validationMessage;
    event.currentTarget.focus();
  }
</script>

{#if columnTypeOf(column).control === 'line'}
  <Field
    {label}
    bind:value={text}
    placeholder={none}
    {error}
    oninput={({ currentTarget }) => read(currentTarget)}
    {oninvalid}
  />
{:else if isTypable(column.kind)}
  <SelectField {label} bind:value={() => (value ? JSON.stringify(value) : ''), (json) => onChange(options.get(json))}>
    <option value="">{none}</option>
    {#each options as [json, option] (json)}<option value={json}>{nameOf(option)}</option>{/each}
  </SelectField>
{/if}
