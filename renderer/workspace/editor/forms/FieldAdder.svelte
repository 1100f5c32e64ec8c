<script lang="ts">
  import { Plus } from '@lucide/svelte';
  import { onMount } from 'svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import { COLUMN_KINDS } from '../../../../main/shared/fields/kinds.ts';
  import { addField, type FieldKind } from '../../../../main/shared/fields/record.ts';
  import { fieldNameError, initialValue } from '../../../../main/shared/fields/field-input.ts';
  import type { Form } from './form.svelte.ts';
  import { typeInto, getTypedAhead } from '../text/typed-ahead.ts';
  import { today } from '../../../content/forms/today.ts';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    names: readonly string[];
    isFirst: boolean;
    /** The record has no text field, so this input receives the text that was typed before the form loaded. */
    isNext: boolean;
    onAdded: (name: string) => void;
  }
  let { form, names, isFirst, isNext, onAdded }: Props = $props();

  const typedAhead = getTypedAhead();
  const id = $props.id();
  let name = $state('');
  let kind = $state<FieldKind>('text');
  let tried = $state(false);
  let field = $state<HTMLInputElement>();
  /** A checklist reserves the name `items`. */
  const taken = $derived(form.shape?.form === 'checklist' ? [...names, 'items'] : names);
  const why = $derived(tried ? fieldNameError(name, taken) : null);

  onMount(() => {
    const ahead = isNext ? typedAhead.take(form.entry) : null;
    if (isFirst || ahead !== null) field?.focus();
    typeInto(field, ahead);
  });

  function add(event: SubmitEvent): void {
    event.preventDefault();
    tried = true;
    if (fieldNameError(name, taken) !== null) return field?.focus();
    const added = name;
    form.changeKind(added, kind, (source) => addField(source, added, initialValue(kind, today())));
    form.announcement = t('fieldAdded', { name: added });
    [name, tried] = ['', false];
    onAdded(added);
  }
</script>

<form class={['button-row', { quiet: !isFirst && name === '' }]} onsubmit={add}>
  <input
    class="text-box"
    bind:this={field}
    bind:value={name}
    type="text"
    placeholder="+ {t('newField')}"
    aria-label={t('newFieldName')}
    aria-invalid={why !== null}
    aria-describedby={why === null ? undefined : `${id}-why`}
    autocomplete="off"
    spellcheck="false"
    data-testid="add-field-name"
  />
  <select bind:value={kind} aria-label={t('newFieldKind')} data-testid="add-field-kind">
    {#each COLUMN_KINDS as option (option.name)}<option value={option.name}>{option.label()}</option>{/each}
  </select>
  <Button type="submit" data-testid="add-field"><Plus aria-hidden="true" />{t('addField')}</Button>
  <ErrorText id="{id}-why" error={why} small />
</form>

<style>
  form {
    padding: 1px 0.25rem;
  }
  .quiet:not(:hover, :focus-within) input {
    border-color: transparent;
    background: none;
  }
  .quiet:not(:hover, :focus-within) :global(:is(select, button)) {
    opacity: 0;
  }
  input {
    width: 11rem;
    padding: 0 0.375rem;
  }
  select {
    border: 1px solid var(--line);
    cursor: pointer;
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    input {
      flex: 1 1 100%;
    }
    select {
      flex: 1;
    }
    .quiet:not(:focus-within) :global(:is(select, button)) {
      display: none;
    }
  }
  form > :global(p) {
    flex-basis: 100%;
  }
</style>
