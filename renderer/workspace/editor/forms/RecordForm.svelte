<script lang="ts">
  import { Plus } from '@lucide/svelte';
  import { onMount, tick, type Snippet } from 'svelte';
  import { columnAdders } from '../../../content/columns/column-adders.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import PeopleHere from '../../../ui/people/PeopleHere.svelte';
  import { colorOf } from '../../../ui/people/hue.ts';
  import { fieldPlainText, type RecordField } from '../../../../main/shared/fields/record.ts';

  import { visible, visibleText } from '../../../../main/shared/visible.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Form } from './form.svelte.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { typeInto, getTypedAhead } from '../text/typed-ahead.ts';
  import ColumnRow from './columns/ColumnRow.svelte';
  import { columnKey, type DeclaredRecord } from './columns/declared-record.svelte.ts';
  import FieldAdder from './FieldAdder.svelte';
  import FieldRow from './FieldRow.svelte';
  import { t } from './messages.ts';

  interface Props {
    form: Form;
    fields: readonly RecordField[];
    /** A heading for fields that are only part of the value. Absent for a whole record. */
    title?: string;
    /** The folder's declared columns. Absent for fields that are only part of the value. */
    record?: DeclaredRecord;
    /** The body. It receives the text that was typed before the form loaded if no input does. */
    below?: Snippet<[takesTyping: boolean]>;
  }
  let { form, fields: allFields, title, record, below }: Props = $props();

  const app = getApp();
  const typedAhead = getTypedAhead();
  let rows = $state<HTMLElement>();
  const columns = $derived(record?.properties ?? []);
  const declared = $derived(record?.takenFields ?? new Set<string>());
  const fields = $derived(allFields.filter(({ name }) => !declared.has(name)));
  const shown = $derived(form.shownFields(fields).filter(({ name }) => !declared.has(name)));
  const names = $derived([...declared, ...fields.map(({ name }) => name), ...(form.entry.disputed ?? [])]);
  /** The name of the focused field, if a teammate has removed it. */
  const removed = $derived(
    shown.length === fields.length ? undefined : shown.find(({ name }) => !names.includes(name))?.name,
  );
  /** The fields that teammates are adding. */
  const added = $derived(
    [...form.marks.fields].flatMap(([name, { field, here }]) =>
      field === undefined || names.includes(name) || name === 'items' ? [] : [{ field, people: app.othersAmong(here) }],
    ),
  );

  /**
   * The first text field. It receives the text that was typed before the form loaded, which a date or a number could
   * not hold.
   */
  const firstTextField = $derived(
    columns.find(({ kind }) => kind === 'text')?.field ?? fields.find(({ kind }) => kind === 'text')?.name,
  );
  const isBlank = $derived(allFields.length + (record?.columns.length ?? 0) === 0);
  /** A row of a table gets further fields as columns. */
  const addColumn = $derived(record && columnAdders.get(record.schema.bucket));
  const hasColumns = $derived(record?.columns.some(({ role }) => role !== 'body') ?? false);
  const startsInBody = $derived(
    firstTextField === undefined && record?.body !== undefined && record.columns.length > 0,
  );
  onMount(() => {
    const ahead = firstTextField === undefined || title !== undefined ? null : typedAhead.take(form.entry);
    if (firstTextField !== undefined && ahead !== null)
      void focusField(firstTextField).then(() => typeInto(document.activeElement, ahead));
  });

  $effect(() => {
    const inputs = [...columns.map(({ field }) => ({ name: field, key: columnKey(field) })), ...shown];
    for (const { field, typed } of form.restoreInvalid(inputs))
      notify('info', t('inputLost', { input: visibleText(typed), name: visible(field) }));
  });

  async function focusField(name: string): Promise<void> {
    await tick();
    const row = [...(rows?.children ?? [])].find(
      (child) => child instanceof HTMLElement && child.dataset['field'] === name,
    );
    const field = row?.querySelector<HTMLInputElement | HTMLTextAreaElement>(':scope > .value :is(input, textarea)');
    field?.focus();
    if (field instanceof HTMLTextAreaElement || field?.type === 'text') field.select();
  }

  /** After a removal, focuses the next field, or else the previous one, or else the control that adds one. */
  async function focusPlace(index: number): Promise<void> {
    await tick();
    const row = rows?.children[Math.min(index, (rows?.children.length ?? 0) - 1)];
    const field = row?.querySelector<HTMLElement>(':scope > .name input');
    if (field) field.focus();
    else focusAdder();
  }

  function focusAdder(): void {
    rows?.parentElement
      ?.querySelector<HTMLElement>('[data-testid="add-field-name"], [data-testid="row-add-column"]')
      ?.focus();
  }
</script>

<section aria-label={title ?? t('record')} data-testid="record">
  {#if title !== undefined}<h3 class="form-label small-print">{title}</h3>{/if}
  <div bind:this={rows}>
    {#if record !== undefined}
      {#each columns as spec (spec.field)}
        <ColumnRow {form} {record} {spec} stored={allFields.find(({ name }) => name === spec.field)} />
      {/each}
    {/if}
    {#each shown as field, index (field.key)}
      <FieldRow
        {form}
        {field}
        isRemoved={field.name === removed}
        others={names.filter((name) => name !== field.name)}
        onRemoved={() => void focusPlace(columns.length + index)}
        onKind={() => void focusField(field.name)}
      />
    {/each}
  </div>
  {#each added as { field, people } (field.name)}
    <p
      class="added form-row"
      style:--ink={people[0] === undefined ? undefined : colorOf(people[0])}
      data-testid="their-field"
    >
      <span class="field-people"><PeopleHere names={people} /></span>
      <span class="name">{visible(field.name)}</span>
      <span class="theirs">{visibleText(fieldPlainText(field))}</span>
    </p>
  {/each}
  {#if addColumn !== undefined}
    <Button variant="ghost" data-testid="row-add-column" onclick={() => addColumn(focusAdder)}>
      <Plus aria-hidden="true" />{t('addColumn')}
    </Button>
  {:else if !hasColumns && !form.entry.isLocked()}
    {#if isBlank}<p class="hint">{t('recordHint')}</p>{/if}
    <FieldAdder
      {form}
      {names}
      isFirst={isBlank}
      isNext={firstTextField === undefined && title === undefined && !startsInBody}
      onAdded={(name) => void focusField(name)}
    />
  {/if}
</section>
{@render below?.(startsInBody)}

<style>
  section :global(.form-row) {
    padding-block: 1px;
  }
  section div :global(.field-people) {
    top: 0.5rem;
  }
  h3 {
    padding: 0 0 var(--space-2) 0.625rem;
  }
  /** The same size as a field row, so that nothing shifts when the field is saved. */
  .added {
    align-items: center;
    min-height: calc(var(--control-height) + 2px);
  }
  .field-people {
    top: auto;
  }
  .name {
    padding-left: 0.4375rem;
    color: var(--text-muted);
    font-weight: var(--weight-medium);
  }
  .theirs {
    padding-left: 0.6875rem;
    overflow-wrap: anywhere;
  }
  .hint {
    padding: var(--space-2) 0.625rem var(--space-4);
    color: var(--text-muted);
  }
</style>
