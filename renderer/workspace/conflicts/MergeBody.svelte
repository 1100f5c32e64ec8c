<script lang="ts">
  import FileVersions from '../../content/files/editing/FileVersions.svelte';
  import { getMerge } from './merge.svelte.ts';
  import ColumnLegend from './ColumnLegend.svelte';
  import FieldMatrix from './FieldMatrix.svelte';
  import KeepOrDelete from './KeepOrDelete.svelte';
  import TextCards from './TextCards.svelte';
  import { t } from './messages.ts';

  const merge = getMerge();
  const model = $derived(merge.model);
  const inGrid = $derived(model?.decisions.filter(({ kind }) => kind !== 'text' && kind !== 'existence') ?? []);
</script>

{#if model !== null}
  {#if model.kind === 'binary' && merge.read !== null && merge.phase === 'merging'}
    <FileVersions name={merge.name} read={merge.read} canResolve={false} />
  {/if}
  {#if model.existence?.verdict.state === 'auto'}
    <p class="alike">{t('staysDeleted')}</p>
  {:else if model.existence !== undefined}
    <KeepOrDelete {model} decision={model.existence} />
  {:else if model.decisions.length === 0}
    <p class="alike" data-testid="merge-alike">{t('nothingDiffers')}</p>
  {/if}
  {#if inGrid.length > 0}<FieldMatrix decisions={inGrid} />{/if}
  {#if model.body.kind === 'text' && merge.onlyEdit === undefined}
    {#if inGrid.length === 0}<ColumnLegend />{/if}
    <TextCards passages={model.body.passages} />
  {/if}
{/if}

<style>
  .alike {
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    color: var(--text-muted);
  }
</style>
