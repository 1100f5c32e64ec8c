<script lang="ts">
  /** Lists the cells that another import of the same export has filled differently. A tick writes the file's value. */
  import type { CellConflict } from '../../../main/contract/exchange/sheet-report.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import PreviewTable from './PreviewTable.svelte';
  import { t } from './messages.ts';
  import type { SheetImport } from './sheet-import.svelte.ts';

  let { sheet, cells, count }: { sheet: SheetImport; cells: readonly CellConflict[]; count: number } = $props();

  const textOf = (value: string): string => (value === '' ? t('emptyCell') : visible(value));
</script>

<div class="kept stack-s">
  <p>{t('keptCells', { count })}</p>
  <PreviewTable
    label={t('keptValues')}
    testid="sheet-kept"
    headings={[t('row'), t('column'), t('inTable'), t('inFile')]}
  >
    {#each cells as cell (`${cell.row} ${cell.column}`)}
      <tr>
        <th scope="row">{visible(cell.title)}</th>
        <td>{visible(cell.column)}</td>
        <td>{textOf(cell.before)}</td>
        <td>
          <label class="inline-s">
            <input
              type="checkbox"
              checked={sheet.isTicked(cell)}
              onchange={({ currentTarget }) => void sheet.tick(cell, currentTarget.checked)}
            />
            {textOf(cell.after)}
          </label>
        </td>
      </tr>
    {/each}
  </PreviewTable>
  {#if count > cells.length}<p>{t('moreKept', { count: count - cells.length })}</p>{/if}
</div>

<style>
  .kept {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--info-soft);
    font-size: var(--size-s);
  }
</style>
