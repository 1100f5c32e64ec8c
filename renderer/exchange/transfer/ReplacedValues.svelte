<script lang="ts">
  /** Lists the values that an import will overwrite. */
  import type { ReplacedRow } from '../../../main/contract/sheet-report.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { t } from './messages.ts';

  let { rows }: { rows: readonly ReplacedRow[] } = $props();
</script>

<!-- A scrollable region must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div role="group" tabindex="0" aria-label={t('replacedValues')} data-testid="sheet-replaced">
  <table>
    <thead>
      <tr><th scope="col">{t('row')}</th><th scope="col">{t('column')}</th><th scope="col">{t('beforeAfter')}</th></tr>
    </thead>
    <tbody>
      {#each rows as { row, title, cells } (row)}
        {#each cells as { column, before, after }, at (at)}
          <tr>
            {#if at === 0}<th scope="row" rowspan={cells.length}>{visible(title)}</th>{/if}
            <td>{visible(column)}</td>
            <td><del>{visible(before)}</del> → <ins>{after === '' ? t('emptyCell') : visible(after)}</ins></td>
          </tr>
        {/each}
      {/each}
    </tbody>
  </table>
</div>

<style>
  div {
    max-height: 10rem;
    overflow-y: auto;
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    table-layout: fixed;
  }
  th,
  td {
    padding: var(--space-1) var(--space-2);
    font-weight: inherit;
    overflow-wrap: anywhere;
    text-align: start;
    vertical-align: top;
  }
  thead {
    color: var(--text-muted);
    font-size: var(--size-xs);
  }
  thead th:last-child {
    width: 46%;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
  del {
    color: var(--text-muted);
    text-decoration: none;
  }
  ins {
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
</style>
