<script lang="ts">
  /** The authors of some versions, each in their colour. The tooltip gives the device and the time. */
  import { writerShort, writerText } from '../../../client/writer.ts';
  import { exactTime } from '../../../ui/format/time.ts';
  import Avatar from '../../../ui/people/Avatar.svelte';
  import { getMerge } from '../merge.svelte.ts';

  /** `columns` has the indexes of the versions. */
  let { columns }: { columns: readonly number[] } = $props();
  const merge = getMerge();
</script>

{#each columns as index (index)}
  {const authors = $derived(merge.model?.columns[index]?.authors ?? [])}
  <span
    class="author"
    title={authors.map((author) => `${writerText(author)}, ${exactTime(author.at)}`).join('\n')}
    data-testid="merge-author"
  >
    {#each [...new Set(authors.map(writerShort))].slice(0, 2) as name (name)}<Avatar {name} size="small" />{/each}
    <span>{merge.names[index + 1]}</span>
  </span>
{/each}

<style>
  .author {
    display: inline-flex;
    align-items: center;
    gap: 0.3125rem;
    overflow-wrap: anywhere;
  }
</style>
