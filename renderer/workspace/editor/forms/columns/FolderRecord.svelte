<script lang="ts">
  /** A whole record, shown once its folder's columns are known, so that no input is replaced while the user types. */
  import { onDestroy, untrack } from 'svelte';
  import { declaredFields } from '../../../../../main/shared/fields/column-types.ts';
  import type { RecordField } from '../../../../../main/shared/fields/record.ts';
  import { getApp } from '../../../../context/app.svelte.ts';
  import type { Entry } from '../../entry.svelte.ts';
  import type { Form } from '../../form.svelte.ts';
  import RecordForm from '../RecordForm.svelte';
  import { DeclaredRecord } from './declared-record.svelte.ts';
  import MovementList from './MovementList.svelte';

  interface Props {
    form: Form;
    entry: Entry;
    fields: readonly RecordField[];
  }
  let { form, entry, fields }: Props = $props();

  const app = getApp();
  const record = untrack(() => new DeclaredRecord(app, entry));
  onDestroy(() => record.close());
  $effect(() => void (record.entry.declared = declaredFields(record.columns)));
</script>

{#if record.schema.isLoaded}
  <RecordForm {form} {fields} {record} />
  {#if !entry.isNew && record.columns.some(({ kind }) => kind === 'count')}
    <MovementList {entry} schema={record.schema} />
  {/if}
{/if}
