<script lang="ts">
  /** The questions that a spreadsheet's preview raises. An answered question stays, so that the answer can be changed. */
  import { withoutKeyMarks } from '../../../main/shared/meaning/rows.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import AmbiguousCells from './AmbiguousCells.svelte';
  import CellConflicts from './CellConflicts.svelte';
  import CurrencyQuestions from './CurrencyQuestions.svelte';
  import KeptCells from './KeptCells.svelte';
  import ReplacedValues from './ReplacedValues.svelte';
  import SheetQuestion from './SheetQuestion.svelte';
  import { t } from './messages.ts';
  import type { SheetImport } from './sheet-import.svelte.ts';

  let { sheet }: { sheet: SheetImport } = $props();

  const { answers, preview } = $derived(sheet);
  const changed = $derived(preview?.changed ?? 0);
  const later = $derived(preview?.later ?? 0);
  const totalRow = $derived(preview?.keptTotalRow ?? preview?.leftOut?.totalRow);
  const totalRows = $derived([...(preview?.subtotalRows ?? []), totalRow]);

  function needsDecimalMark(name: string): boolean {
    const { warnings = [], failures = [] } = preview ?? {};
    return (
      sheet.columnAnswers.get(name)?.decimalMark !== undefined ||
      warnings.some(({ code, column }) => code === 'AMBIGUOUS_NUMBER' && column === name) ||
      failures.some(({ phrase }) => phrase?.id === 'ambiguousNumber' && phrase.values['column'] === name)
    );
  }
</script>

{#if preview?.quotedRows !== undefined}
  <SheetQuestion
    text={t('quotedQuestion', { count: preview.quotedRows.length, row: String(preview.quotedRows[0]) })}
    options={
      [
        ['keep', t('keepQuoted')],
        ['split', t('splitQuoted')],
      ] as const
    }
    chosen={answers.quotedRows ?? 'keep'}
    onChoose={(quotedRows) => void sheet.answer({ quotedRows })}
  />
{/if}
{#if totalRow !== undefined}
  <SheetQuestion
    text={t('totalQuestion', { count: totalRows.length, rows: totalRows.join(', ') })}
    options={
      [
        ['skip', t('skipTotal', { count: totalRows.length })],
        ['keep', t('keepTotal', { count: totalRows.length })],
      ] as const
    }
    chosen={answers.totalRow ?? (preview?.keptTotalRow === undefined ? 'skip' : 'keep')}
    onChoose={(choice) => void sheet.answer({ totalRow: choice })}
  />
{/if}
{#each sheet.columns.filter(({ name }) => needsDecimalMark(name)) as { name } (name)}
  <SheetQuestion
    text={t('numbersQuestion', { name: visible(name) })}
    options={
      [
        ['.', t('decimalPoint')],
        [',', t('decimalComma')],
      ] as const
    }
    chosen={sheet.columnAnswers.get(name)?.decimalMark}
    onChoose={(decimalMark) => void sheet.answerForColumn(name, { decimalMark })}
  />
{/each}
<CurrencyQuestions {sheet} />
{#each preview?.ambiguous ?? [] as ambiguous (`${ambiguous.kind} ${ambiguous.column}`)}
  <AmbiguousCells {sheet} {ambiguous} />
{/each}
{#if preview?.conflicts !== undefined}
  <CellConflicts {sheet} conflicts={preview.conflicts} count={preview.conflicted ?? 0} />
{/if}
{#if preview?.keptCells !== undefined}
  <KeptCells {sheet} cells={preview.keptCells} count={preview.kept ?? 0} />
{/if}
{#if changed > 0 || preview?.conflicts !== undefined || sheet.hasAmbiguousRows || answers.asNew !== undefined}
  <SheetQuestion
    text={t('existingRows')}
    options={[
      [false, t('updateRows')],
      [true, t('addAsNew')],
    ]}
    chosen={answers.asNew === true}
    onChoose={(asNew) => void sheet.answer({ asNew })}
  >
    {#if answers.asNew === true}
      <p>{t('asNewHint')}</p>
    {:else if preview?.replaced !== undefined}
      <ReplacedValues rows={preview.replaced} />
      {#if changed > preview.replaced.length}
        <p>
          {t('moreChanged', { count: changed - preview.replaced.length })}
        </p>
      {/if}
    {/if}
  </SheetQuestion>
{/if}
{#if answers.asNew !== true}
  {#if preview?.respelled !== undefined}
    {const [first] = $derived(preview.respelled)}
    <div data-testid="sheet-respelled">
      <SheetQuestion
        text={t('namesNormalized', {
          name: visible(withoutKeyMarks(first?.name ?? '')),
          key: visible(withoutKeyMarks(first?.keys[0] ?? '')),
        })}
        options={[
          [true, t('matchNormalized')],
          [false, t('addNormalized')],
        ]}
        chosen={answers.respelled}
        onChoose={(respelled) => void sheet.answer({ respelled })}
      />
    </div>
  {/if}
  {#if later > 0 || answers.overwrites !== undefined}
    <div data-testid="sheet-later">
      {#if later > 0}<p>{t('changedSince', { count: later })}</p>{/if}
      <label>
        <input
          type="checkbox"
          checked={answers.overwrites === true}
          onchange={({ currentTarget }) => void sheet.answer({ overwrites: currentTarget.checked })}
        />
        {t('overwrite')}
      </label>
    </div>
  {/if}
{/if}

<style>
  div {
    font-size: var(--size-s);
  }
</style>
