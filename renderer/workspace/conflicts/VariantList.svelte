<script lang="ts">
  /** The distinct variants of a decision, each labelled with the versions that contain it. */
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { joinNames } from './model/column-names.ts';
  import { variantsOf, type Variant } from './model/variants.ts';
  import { getMerge } from './merge.svelte.ts';
  import ColumnLabel from './ColumnLabel.svelte';
  import TakeButton from './TakeButton.svelte';
  import VersionKey from './VersionKey.svelte';
  import { t } from './messages.ts';

  interface Props {
    decision: Decision;
    tabindex?: 0 | -1;
    /** Compact layout, for a grid cell. */
    dense?: boolean;
  }
  let { decision, tabindex = 0, dense = false }: Props = $props();
  const merge = getMerge();

  const variants = $derived(variantsOf(decision));

  function whoOf({ columns, unchanged }: Variant): string {
    if (unchanged && columns.length === 0) return t(decision.cells.length === 2 ? 'bothChanged' : 'allChanged');
    const names = joinNames(columns.map((column) => merge.names[column + 1] ?? ''));
    return unchanged ? t('unchangedBy', { names }) : names;
  }

  /** A variant takes the number of its first column, or 0 if it equals the base. */
  function numberOf({ columns, unchanged }: Variant): number {
    return unchanged ? 0 : (columns[0] ?? 0) + 1;
  }
</script>

<div class={['variants', { dense }]}>
  {#each variants as variant (numberOf(variant))}
    <div class="variant" data-testid="merge-variant">
      <div class="by inline-s">
        {#if variant.unchanged}
          <ColumnLabel number={0} /><span class="who fine-print">{whoOf(variant)}</span>
        {:else}
          <ColumnLabel number={numberOf(variant)} name={whoOf(variant)} />
          {#if merge.phase === 'merging'}<VersionKey number={numberOf(variant)} />{/if}
        {/if}
      </div>
      <TakeButton {decision} cell={variant.cell} number={numberOf(variant)} {tabindex} />
    </div>
  {/each}
</div>

<style>
  .variants {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(12rem, 100%), 1fr));
    overflow: hidden;
  }
  .variant {
    display: grid;
    grid-template-rows: auto 1fr;
    gap: var(--space-1);
    min-width: 0;
    padding: var(--space-2) var(--space-3) var(--space-3);
    margin: 0 0 -1px -1px;
    border: solid var(--line);
    border-width: 0 0 1px 1px;
    font-size: var(--size-s);
  }
  .dense {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
  }
  .dense .variant {
    max-width: 20rem;
    padding: var(--space-1);
    margin: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  .by {
    flex-wrap: wrap;
    gap: var(--space-1);
    min-width: 0;
  }
  .who {
    margin-left: var(--space-1);
  }
  .dense .who {
    max-width: 8rem;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
