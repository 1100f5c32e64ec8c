<script lang="ts">
  /** Lists the values that an import will overwrite. */
  import type { ReplacedRow } from '../../../main/contract/exchange/sheet-report.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import PreviewTable from './PreviewTable.svelte';
  import { t } from './messages.ts';

  let { rows }: { rows: readonly ReplacedRow[] } = $props();
</script>

<PreviewTable label={t('replacedValues')} testid="sheet-replaced" headings={[t('row'), t('column'), t('beforeAfter')]}>
  {#each rows as { row, title, cells } (row)}
    {#each cells as { column, before, after }, at (at)}
      <tr>
        {#if at === 0}<th scope="row" rowspan={cells.length}>{visible(title)}</th>{/if}
        <td>{visible(column)}</td>
        <td><del>{visible(before)}</del> → <ins>{after === '' ? t('emptyCell') : visible(after)}</ins></td>
      </tr>
    {/each}
  {/each}
</PreviewTable>

<style>
  del {
    color: var(--text-muted);
    text-decoration: none;
  }
  ins {
    font-weight: var(--weight-medium);
    text-decoration: none;
  }
</style>
