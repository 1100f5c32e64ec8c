<script lang="ts">
  /** Asks which currency a symbol such as `kr` means. */
  import { SvelteMap } from 'svelte/reactivity';
  import { possibleCurrencies } from '../../../main/shared/fields/currencies.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import SheetQuestion from './SheetQuestion.svelte';
  import { t } from './messages.ts';
  import type { SheetImport } from './sheet-import.svelte.ts';

  let { sheet }: { sheet: SheetImport } = $props();

  /** By column, the symbol of an answered question, which no warning names any more. */
  const answered = new SvelteMap<string, string>();

  function signOf(name: string): string | undefined {
    if (sheet.columnAnswers.get(name)?.currency !== undefined) return answered.get(name);
    const warning = sheet.preview?.warnings.find(
      ({ code, column }) => code === 'AMBIGUOUS_CURRENCY' && column === name,
    );
    const sign = warning?.phrase?.values['sign'];
    return typeof sign === 'string' ? sign : undefined;
  }

  function answer(name: string, sign: string, currency: string): void {
    answered.set(name, sign);
    void sheet.answerForColumn(name, { currency });
  }
</script>

{#each sheet.columns as { name } (name)}
  {const sign = $derived(signOf(name))}
  {#if sign !== undefined}
    <SheetQuestion
      text={t('currencyQuestion', { sign, name: visible(name) })}
      options={[...possibleCurrencies(sign).map((code) => [code, code] as const), ['', t('noCurrency')] as const]}
      chosen={sheet.columnAnswers.get(name)?.currency}
      onChoose={(currency) => answer(name, sign, currency)}
    />
  {/if}
{/each}
