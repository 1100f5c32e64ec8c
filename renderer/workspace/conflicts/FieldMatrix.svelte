<script lang="ts">
  /**
   * A grid with a row per decision, and columns for the base, each version and the result. The first and last columns
   * are sticky. On narrow screens each row becomes a card.
   */
  import type { Decision } from '../../../main/shared/merge/decision.ts';
  import { getMerge } from './merge.svelte.ts';
  import ColumnHead from './ColumnHead.svelte';
  import ColumnLegend from './ColumnLegend.svelte';
  import MatrixRow from './MatrixRow.svelte';
  import { t } from './messages.ts';

  interface Props {
    decisions: readonly Decision[];
  }
  let { decisions }: Props = $props();
  const merge = getMerge();
  const FEW = 3;
  /** With more versions, the author names need the avatars' space. */
  const FACES_MAX = 2;
  const model = $derived(merge.model);
  const roomy = $derived((model?.columns.length ?? 0) <= FACES_MAX);
  const crowded = $derived((model?.columns.length ?? 0) > Math.min(FEW, merge.fittingColumns));
</script>

{#if model !== null}
  {#if merge.layout === 'variants'}<ColumnLegend />{/if}
  {#if crowded}
    <button
      type="button"
      class="layout link-button"
      data-testid="merge-layout"
      title={t('layoutTitle')}
      onclick={() => merge.switchLayout()}
    >
      {merge.layout === 'variants' ? t('layoutColumns') : t('layoutVariants')}
    </button>
  {/if}
  <!-- svelte-ignore a11y_no_redundant_roles (a table that is laid out as cards has no roles of its own) -->
  <div
    class={['scroller outlined', { narrow: model.columns.length > FEW }]}
    style:--versions={model.columns.length + (model.base === undefined ? 0 : 1)}
  >
    <table class={merge.layout} role="grid" aria-label={t('differences')} data-testid="merge-grid">
      <thead role="rowgroup">
        <tr role="row">
          <th role="columnheader" scope="col" class="field">{t('field')}</th>
          {#if merge.layout === 'variants'}
            <th role="columnheader" scope="col">{t('versions')}</th>
          {:else}
            {#if model.base !== undefined}
              <th role="columnheader" scope="col"><ColumnHead column={model.base} number={0} {roomy} /></th>
            {/if}
            {#each model.columns as column, index (index)}
              <th role="columnheader" scope="col"><ColumnHead {column} number={index + 1} {roomy} /></th>
            {/each}
          {/if}
          <th role="columnheader" scope="col" class="result">{t('result')}</th>
        </tr>
      </thead>
      <tbody role="rowgroup">
        {#each decisions as decision (decision.id)}<MatrixRow {decision} />{/each}
      </tbody>
    </table>
  </div>
{/if}

<style>
  .scroller {
    position: relative;
    overflow-x: auto;
  }
  /*
   * Equal column widths keep cells from sliding under the sticky result. If the columns do not fit, the table scrolls.
   */
  table {
    width: 100%;
    border-collapse: separate;
    border-spacing: 0;
    table-layout: fixed;
  }
  .columns {
    min-width: calc(20rem + var(--versions) * 6.75rem);
  }
  th {
    padding: var(--space-2) var(--space-3);
    border-bottom: 1px solid var(--line);
    background: var(--bg-sunken);
    font-size: var(--size-s);
    font-weight: var(--weight-strong);
    text-align: left;
    vertical-align: top;
  }
  .field,
  .result {
    position: sticky;
    z-index: 2;
  }
  .field {
    left: 0;
    width: 10rem;
  }
  .result {
    right: 0;
    width: 10rem;
    border-left: 1px solid var(--line);
    box-shadow: -8px 0 12px -10px rgb(0 0 0 / 25%);
  }
  .narrow th {
    padding: var(--space-2);
  }
  @container merge (min-width: 60rem) {
    .field,
    .result {
      width: 13rem;
    }
    .narrow .field,
    .narrow .result {
      width: 10rem;
    }
  }
  @container merge (max-width: 40rem) {
    .variants,
    .variants tbody {
      display: block;
    }
    .variants thead {
      position: absolute;
      clip-path: inset(50%);
    }
  }
  .layout {
    margin-bottom: var(--space-2);
  }
</style>
