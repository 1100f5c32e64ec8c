<script lang="ts">
  /** The version of a file that stands alone against a deletion. */
  import OpenVersion from '../../../content/files/editing/OpenVersion.svelte';
  import { getMerge } from '../merge.svelte.ts';
  import type { Column } from '../model/siblings.ts';
  import Documents from './Documents.svelte';
  import FilePreview from './FilePreview.svelte';

  let { column }: { column: Column } = $props();
  const merge = getMerge();

  const { name, model, read } = $derived(merge);
  const version = $derived(read?.siblings.find(({ dot }) => dot === column.authors[0].dot));
</script>

{#if model !== null}
  {const index = $derived(model.columns.indexOf(column))}
  {#key read?.context}
    <Documents {name} {model} labels={merge.names.slice(1)}>
      {#snippet children(preview)}
        <FilePreview {name} {column} label={merge.names[index + 1] ?? ''} />
        {@render preview(index)}
        {#if version !== undefined}
          <div><OpenVersion {name} {version} /></div>
        {/if}
      {/snippet}
    </Documents>
  {/key}
{/if}
