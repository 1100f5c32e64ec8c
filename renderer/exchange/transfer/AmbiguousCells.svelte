<script lang="ts">
  /** Asks once for a column how its edited numbers are read, or whether its changed texts are edits. */
  import type { AmbiguousColumn } from '../../../main/contract/exchange/sheet-report.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import PreviewTable from './PreviewTable.svelte';
  import SheetQuestion from './SheetQuestion.svelte';
  import { t } from './messages.ts';
  import type { SheetImport } from './sheet-import.svelte.ts';

  let { sheet, ambiguous }: { sheet: SheetImport; ambiguous: AmbiguousColumn } = $props();

  const { column, kind, count, cells } = $derived(ambiguous);
  const name = $derived(visible(column));
  const answers = $derived(sheet.columnAnswers.get(column));
</script>

{#snippet values()}
  <PreviewTable label={name} testid="sheet-ambiguous" headings={[t('row'), t('inTable'), t('inFile')]}>
    {#each cells as { row, before, after } (row)}
      <tr>
        <th scope="row">{row}</th>
        <td>{before === '' ? t('emptyCell') : visible(before)}</td>
        <td>{visible(after)}</td>
      </tr>
    {/each}
  </PreviewTable>
  {#if count > cells.length}<p>{t('andMore', { count: count - cells.length })}</p>{/if}
{/snippet}

{#if kind === 'number'}
  <SheetQuestion
    text={t('editedNumbersQuestion', { name })}
    options={
      [
        ['point', t('decimalPoint')],
        ['comma', t('decimalComma')],
      ] as const
    }
    chosen={answers?.editedNumbers}
    onChoose={(editedNumbers) => void sheet.answerForColumn(column, { editedNumbers })}
  >
    {@render values()}
  </SheetQuestion>
{:else}
  <SheetQuestion
    text={t('editedTextsQuestion', { name, count })}
    options={
      [
        ['keep', t('keepTableValues')],
        ['overwrite', t('useFileValues')],
      ] as const
    }
    chosen={answers?.editedTexts}
    onChoose={(editedTexts) => void sheet.answerForColumn(column, { editedTexts })}
  >
    {@render values()}
  </SheetQuestion>
{/if}
