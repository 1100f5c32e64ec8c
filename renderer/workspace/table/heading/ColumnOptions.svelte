<script lang="ts">
  /** The options of the kind that a column's dialog has chosen. */
  import type { ColumnSpec } from '../../../../main/contract/index.ts';
  import { hasChoices } from '../../../../main/shared/columns/choices.ts';
  import { mayBeMultiple } from '../../../../main/shared/fields/column-types.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import AutoValueField from '../../../content/columns/defaults/AutoValueField.svelte';
  import DoneFields from '../../../content/columns/defaults/DoneFields.svelte';
  import { t as autoText } from '../../../content/columns/defaults/messages.ts';
  import FormulaEditor from '../../../content/columns/formula/FormulaEditor.svelte';
  import ReminderFields from '../../../content/columns/reminder/ReminderFields.svelte';
  import type { TableRow } from '../../../../main/shared/table/rows.ts';
  import CurrencyField from '../../../ui/controls/CurrencyField.svelte';
  import SelectField from '../../../ui/controls/SelectField.svelte';
  import ChoiceList from './ChoiceList.svelte';
  import { CHOICES_PROPOSED_MAX, type ColumnDraft } from './column-draft.svelte.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../../client/folder-names.ts';

  interface Props {
    draft: ColumnDraft;
    /** The folder's columns, with the draft among them. */
    columns: readonly ColumnSpec[];
    /** The record for which a formula's result is previewed. */
    sample: TableRow | undefined;
    bucket: string;
    showsErrors: boolean;
  }
  let { draft, columns, sample, bucket, showsErrors }: Props = $props();

  const app = getApp();
  const DECIMALS = [0, 1, 2, 3, 4, 5, 6];

  /** A stored value stays selectable, even if the list does not offer it. */
  function withValue<T>(offered: readonly T[], value: T | undefined): readonly T[] {
    return value === undefined || offered.includes(value) ? offered : [...offered, value];
  }
</script>

{#if hasChoices(draft)}
  <ChoiceList
    bind:choices={draft.choices}
    bind:typed={draft.typedChoice}
    error={showsErrors ? draft.choiceError : undefined}
  />
  {#if draft.renames.length > 0}
    <p class="small-print" data-testid="rename-hint">{t('renameHint', { count: draft.renamedRows })}</p>
  {/if}
  {#if draft.valueChoices.length > CHOICES_PROPOSED_MAX}
    <p class="small-print">{t('tooManyValues', { count: draft.valueChoices.length, max: CHOICES_PROPOSED_MAX })}</p>
  {/if}
{:else if mayBeMultiple(draft.kind)}
  <label class="multiple inline-s form-label">
    <input type="checkbox" bind:checked={draft.multiple} data-testid="column-multiple" />
    {t(draft.kind === 'file' ? 'multipleFiles' : 'multiplePeople')}
  </label>
{:else if draft.kind === 'link'}
  <SelectField label={t('linkedFolder')} bind:value={draft.folder} data-testid="column-folder">
    {#each withValue(app.buckets ?? [], draft.folder) as folder (folder)}
      <option value={folder}>{visibleFolder(folder)}</option>
    {/each}
  </SelectField>
{:else if draft.kind === 'formula'}
  <FormulaEditor {bucket} {columns} field={draft.field} bind:formula={draft.formula} {sample} />
{/if}
{#if draft.hasDecimals}
  <div class="numbers stack">
    {#if draft.kind === 'money'}
      <CurrencyField bind:value={draft.currency} data-testid="column-currency" />
    {/if}
    <SelectField label={t('decimals')} bind:value={draft.decimals} data-testid="column-decimals">
      <option value={null}>{t('automatic')}</option>
      {#each withValue(DECIMALS, draft.decimals ?? undefined) as count (count)}
        <option value={count}>{count}</option>
      {/each}
    </SelectField>
  </div>
{/if}
{#key draft.kind}
  <AutoValueField
    column={draft.spec}
    label={autoText('default')}
    none={autoText('empty')}
    value={draft.spec.default}
    onChange={(value) => (draft.default = value)}
  />
{/key}
{#if draft.kind === 'date'}
  <ReminderFields {columns} bind:reminder={draft.reminder} />
  {#if draft.reminder !== undefined}
    <DoneFields date={draft.spec} {columns} onChange={(onDone) => (draft.onDone = onDone)} />
  {/if}
{/if}

<style>
  .multiple {
    min-height: 1.5rem;
    width: fit-content;
  }
  .multiple input {
    width: 1rem;
    height: 1rem;
  }
  .numbers {
    grid-template-columns: repeat(auto-fill, minmax(11rem, 1fr));
  }
</style>
