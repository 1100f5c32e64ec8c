<script lang="ts">
  /**
   * A record as a page: properties, body and incoming links. It appears once its folder's columns are known, so that no
   * input is replaced while the user types.
   */
  import { onDestroy, untrack } from 'svelte';
  import type { RecordField } from '../../../../main/shared/fields/record.ts';
  import { keyId } from '../../../../main/shared/same-key.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Pictures } from '../../../content/files/picture-store.ts';
  import LinkedFrom from '../../../content/outline/LinkedFrom.svelte';
  import Comments from '../comments/Comments.svelte';
  import type { Entry } from '../entry/entry.svelte.ts';
  import type { Form } from '../forms/form.svelte.ts';
  import { DeclaredRecord } from '../forms/columns/declared-record.svelte.ts';
  import MovementList from '../forms/columns/MovementList.svelte';
  import RecordForm from '../forms/RecordForm.svelte';
  import type { LiveTyping } from '../remote/live-typing.svelte.ts';
  import PageBody from './PageBody.svelte';
  import { printedRecord } from './printed-record.ts';

  interface Props {
    form: Form;
    entry: Entry;
    live: LiveTyping;
    pictures: Pictures;
    fields: readonly RecordField[];
  }
  let { form, entry, live, pictures, fields }: Props = $props();

  const app = getApp();
  const record = untrack(() => new DeclaredRecord(app, entry));
  onDestroy(() => record.close());
  $effect(() => {
    if (record.schema.isLoaded) record.entry.setSchema(record.schema);
  });
  $effect(() => form.printAs(printedRecord(record, pictures)));
</script>

{#if record.schema.isLoaded}
  <RecordForm {form} {fields} {record}>
    {#snippet below(takesTyping)}
      {#if record.body !== undefined && !(app.isReader && record.body.text === '')}
        {#key record.bodyField}<PageBody {record} {live} {pictures} {takesTyping} />{/key}
      {/if}
    {/snippet}
  </RecordForm>
  {#if !entry.isNew}
    {#key keyId(entry)}<LinkedFrom name={{ bucket: entry.bucket, key: entry.key }} />{/key}
    {#if record.columns.some(({ kind }) => kind === 'count')}<MovementList {entry} schema={record.schema} />{/if}
  {/if}
  <Comments {entry} />
{/if}
