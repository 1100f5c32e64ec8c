<script lang="ts">
  /** Asks which side wins where the file and the table conflict: for all cells, or for each. */
  import type { CellConflict, SheetCell } from '../../../main/contract/exchange/sheet-report.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import PreviewTable from './PreviewTable.svelte';
  import SheetQuestion from './SheetQuestion.svelte';
  import { t } from './messages.ts';
  import type { SheetImport } from './sheet-import.svelte.ts';

  let { sheet, conflicts, count }: { sheet: SheetImport; conflicts: readonly CellConflict[]; count: number } = $props();

  const id = $props.id();
  const { onConflict, exceptCells = [] } = $derived(sheet.answers);
  const question = $derived.by(() => {
    if (conflicts.some(({ hasNoBase }) => hasNoBase)) return 'cellsWithoutBase';
    return conflicts.some(({ isUnverified }) => isUnverified) ? 'cellsUnverified' : 'cellConflicts';
  });
  const isSame = (a: SheetCell, b: SheetCell): boolean => a.row === b.row && a.column === b.column;

  function choiceFor(cell: CellConflict): typeof onConflict {
    if (!sheet.isAnswered(cell)) return undefined;
    if (!exceptCells.some((other) => isSame(cell, other))) return onConflict;
    return onConflict === 'keep' ? 'overwrite' : 'keep';
  }

  function choose({ row, column }: SheetCell, choice: NonNullable<typeof onConflict>): void {
    const forAll = onConflict ?? 'keep';
    // The other unanswered cells keep the table's values.
    const others = conflicts
      .filter((other) => !isSame({ row, column }, other) && (choiceFor(other) ?? 'keep') !== forAll)
      .map((other) => ({ row: other.row, column: other.column }));
    void sheet.answerConflicts(forAll, choice === forAll ? others : [...others, { row, column }]);
  }
</script>

{#snippet version(cell: CellConflict, at: number, choice: 'keep' | 'overwrite', value: string)}
  <td>
    <label class="inline-s">
      <input type="radio" name="{id}-{at}" checked={choiceFor(cell) === choice} onchange={() => choose(cell, choice)} />
      {value === '' ? t('emptyCell') : visible(value)}
    </label>
  </td>
{/snippet}

<SheetQuestion
  text={t(question, { count })}
  options={
    [
      ['keep', t('keepTableValues')],
      ['overwrite', t('useFileValues')],
    ] as const
  }
  chosen={exceptCells.length === 0 && !sheet.hasNewConflicts ? onConflict : undefined}
  onChoose={(choice) => void sheet.answerConflicts(choice)}
>
  {#if onConflict !== undefined && sheet.hasNewConflicts}<p role="alert">{t('newConflicts')}</p>{/if}
  <PreviewTable
    label={t('conflictingValues')}
    testid="sheet-conflicts"
    headings={[t('row'), t('column'), t('inTable'), t('inFile')]}
  >
    {#each conflicts as cell, at (`${cell.row} ${cell.column}`)}
      <tr>
        <th scope="row">{visible(cell.title)}</th>
        <td>{visible(cell.column)}</td>
        {@render version(cell, at, 'keep', cell.before)}
        {@render version(cell, at, 'overwrite', cell.after)}
      </tr>
    {/each}
  </PreviewTable>
  {#if count > conflicts.length}
    <p>{t(onConflict === 'overwrite' ? 'moreOverwritten' : 'moreKept', { count: count - conflicts.length })}</p>
  {/if}
</SheetQuestion>
