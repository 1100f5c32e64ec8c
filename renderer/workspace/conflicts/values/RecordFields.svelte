<script lang="ts">
  /** A version of a record, with each value under its column's label. A checklist's items come first. */
  import { isObject, member, parseLossless } from '../../../../main/shared/merge/json-value.ts';
  import { visible } from '../../../../main/shared/visible.ts';
  import { getFieldLabels } from '../../../content/columns/field-labels.ts';
  import { shapeOf } from '../../../content/forms/shape.ts';
  import ItemList from '../checklists/ItemList.svelte';
  import ComparedValue from './ComparedValue.svelte';
  import { isWords } from './decision-view.ts';
  import { t } from '../messages.ts';
  import { UNDECIDED } from '../model/outcome.ts';
  import NoteText from '../passages/NoteText.svelte';
  import UndecidedText from './UndecidedText.svelte';

  interface Props {
    json: string;
    /** The JSON of an earlier version. Differences from it are highlighted. */
    against?: string | undefined;
    /** Texts to show in place of the formatted values of some fields. */
    literals?: ReadonlyMap<string, string>;
  }
  let { json, against, literals }: Props = $props();

  const FIELDS_MAX = 500;
  /** A longer value gets a line of its own. */
  const SHORT_CHARS_MAX = 60;
  const labels = getFieldLabels();
  const record = $derived(parseLossless(json));
  const before = $derived(against === undefined ? undefined : parseLossless(against));
  const isChecklist = $derived(record !== undefined && shapeOf(json, 'checklist').form === 'checklist');
  const fields = $derived(
    isObject(record) ? labels.fieldsOf(record).filter((field) => !isChecklist || field !== 'items') : [],
  );
</script>

{#if isChecklist}<ItemList checklist={record} against={before} />{/if}
{#if isObject(record) && (fields.length > 0 || !isChecklist)}
  <dl>
    {#each fields.slice(0, FIELDS_MAX) as field (field)}
      {const value = $derived(member(record, field))}
      {const text = $derived(literals?.get(field))}
      {const view = $derived(text === undefined ? labels.view(field, value) : { shape: 'text' as const, text })}
      {const isLong = $derived(view.text.length > SHORT_CHARS_MAX)}
      <div class={{ wide: isLong || labels.isBody(field) }}>
        <dt class="fine-print">{visible(labels.label(field))}</dt>
        <dd>
          {#if labels.isBody(field) && typeof value === 'string' && value !== ''}
            <NoteText
              text={value}
              against={isObject(before) ? labels.view(field, member(before, field)).text : undefined}
            />
          {:else if isObject(before)}
            <ComparedValue {view} against={labels.view(field, member(before, field)).text} isWords={isWords(value)} />
          {:else if view.text.includes(UNDECIDED) || (isLong && view.shape === 'text')}
            <UndecidedText text={view.text} />
          {:else}
            <ComparedValue {view} />
          {/if}
        </dd>
      </div>
    {/each}
  </dl>
  {#if fields.length > FIELDS_MAX}<p class="small-print">{t('moreRows', { count: fields.length - FIELDS_MAX })}</p>{/if}
{:else if !isChecklist}
  <p><UndecidedText text={record === undefined ? json : labels.view('', record).text} /></p>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(9rem, 100%), 1fr));
    gap: var(--space-2) var(--space-4);
    margin: 0;
  }
  .wide {
    grid-column: 1 / -1;
  }
  dt,
  dd,
  p {
    margin: 0;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
