<script lang="ts">
  import FileVersions from '../../content/files/editing/FileVersions.svelte';
  import { getMerge } from './merge.svelte.ts';
  import { passagesOf } from './model/merge-model.ts';
  import ColumnLegend from './ColumnLegend.svelte';
  import FieldMatrix from './FieldMatrix.svelte';
  import KeepOrDelete from './KeepOrDelete.svelte';
  import { setNoteName } from './passages/note-context.ts';
  import TextCards from './TextCards.svelte';
  import { t } from './messages.ts';

  const merge = getMerge();
  setNoteName(merge.name);
  const model = $derived(merge.model);
  const inGrid = $derived(model?.decisions.filter(({ kind }) => kind !== 'text' && kind !== 'existence') ?? []);
  const passages = $derived(model === null ? [] : passagesOf(model));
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
  {#if passages.length > 0 && merge.onlyEdit === undefined}
    {#if inGrid.length === 0}<ColumnLegend />{/if}
    <div class={{ below: inGrid.length > 0 }}><TextCards {passages} /></div>
  {/if}
{/if}

<style>
  .below {
    margin-top: var(--space-4);
  }
  .alike {
    padding: var(--space-4);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    color: var(--text-muted);
  }
</style>
