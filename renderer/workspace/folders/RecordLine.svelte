<script lang="ts">
  /** The first values of a record in one line, as its table shows them. */
  import { titleColumn } from '../../../main/shared/columns/roles.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import type { FieldLabels } from '../../content/columns/field-labels.ts';
  import { truncateValueView } from '../../content/columns/values/value-view.ts';
  import Value from '../../content/columns/values/Value.svelte';

  interface Props {
    labels: FieldLabels;
    values: Readonly<Record<string, unknown>>;
    /** A value that repeats the title is omitted. */
    title: string;
    /** The member's summary, which begins the text of a record that has only a body. */
    line: string | undefined;
  }
  let { labels, values, title, line }: Props = $props();

  const FIELDS_MAX = 5;
  const CHARS_MAX = 40;
  const fields = $derived(labels.fieldsOf(values).filter(isShown).slice(0, FIELDS_MAX));

  function isShown(field: string): boolean {
    if (labels.isBody(field) || field === titleColumn(labels.columns)?.field) return false;
    return labels.schema?.column(field)?.hidden !== true && String(values[field]).toLowerCase() !== title.toLowerCase();
  }
</script>

{#each fields as field, at (field)}
  {at > 0 ? ' · ' : ''}{visible(labels.label(field))}:
  <Value view={truncateValueView(labels.view(field, values[field]), CHARS_MAX)} />
{:else}
  {Object.keys(values).every((field) => labels.isBody(field)) ? line : ''}
{/each}
