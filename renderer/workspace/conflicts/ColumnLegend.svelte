<script lang="ts">
  /** Lists the author of each version, for layouts without column headers. */
  import { getMerge } from './merge.svelte.ts';
  import ColumnHead from './ColumnHead.svelte';
  import { t } from './messages.ts';

  const merge = getMerge();
  const OPEN_MAX = 6;
  /** In a smaller window, the open legend would push the decisions out of view. */
  const OPEN_HEIGHT_PX_MIN = 640;
  const OPEN_WIDTH_PX_MIN = 600;
  const hasRoom = window.innerHeight >= OPEN_HEIGHT_PX_MIN && window.innerWidth >= OPEN_WIDTH_PX_MIN;
  const columns = $derived(merge.model?.columns ?? []);
  const base = $derived(merge.model?.base);
</script>

<details open={hasRoom && columns.length <= OPEN_MAX} data-testid="merge-legend">
  <summary class="fine-print">{t('legend', { count: columns.length })}</summary>
  <ul>
    {#if base !== undefined}<li><ColumnHead column={base} number={0} /></li>{/if}
    {#each columns as column, index (index)}<li><ColumnHead {column} number={index + 1} /></li>{/each}
  </ul>
</details>

<style>
  details {
    margin-bottom: var(--space-3);
  }
  summary {
    width: fit-content;
    padding: var(--space-1) 0;
    cursor: pointer;
  }
  summary:focus-visible {
    border-radius: var(--radius-s);
  }
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(10rem, 1fr));
    gap: var(--space-2) var(--space-4);
    padding: var(--space-1) 0;
    font-size: var(--size-s);
  }
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    summary {
      padding: 0.75rem 0;
    }
  }
</style>
