<script lang="ts">
  /** Previews and prints the QR labels of some records. */
  import { Portal } from 'bits-ui';
  import { flushSync, onDestroy, untrack } from 'svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import SelectField from '../../ui/controls/SelectField.svelte';
  import { formatOf, FORMATS, type LabelFormat, labelsPerPage, layOut } from './formats.ts';
  import LabelPage from './LabelPage.svelte';
  import { LABELS_MAX, LabelSource } from './label-source.svelte.ts';
  import { t } from './messages.ts';
  import { windowStorage } from '../../client/window-storage.ts';

  interface Props {
    bucket: string;
    keys: readonly string[];
  }
  let { bucket, keys }: Props = $props();

  const FORMAT_ITEM = 'ringleaf.label-format';

  const app = getApp();
  const isTooMany = untrack(() => keys.length > LABELS_MAX);
  const source = untrack(() => new LabelSource(app, bucket, isTooMany ? [] : keys));
  onDestroy(() => source.close());

  let formatId = $state(formatOf(windowStorage.getItem(FORMAT_ITEM), navigator.language).id);
  let field = $state<string | null>(null);
  let startText = $state('1');
  let isPrinting = $state(false);

  const format = $derived(formatOf(formatId, navigator.language));
  const perPage = $derived(labelsPerPage(format));
  const start = $derived(perPage === 1 ? 1 : Number(startText));
  const isStartValid = $derived(Number.isInteger(start) && start >= 1 && start <= perPage);
  const labels = $derived(source.labels(field));
  const pages = $derived(layOut(labels, format, isStartValid ? start - 1 : 0));
  const canPrint = $derived(source.isLoaded && isStartValid && labels.length > 0);

  $effect(() => app.actions.offer([{ id: 'print', label: t('print'), detail: t('title'), run: print }]));

  function print(): void {
    if (!canPrint) return;
    windowStorage.setItem(FORMAT_ITEM, format.id);
    window.print();
  }

  function nameOf(one: LabelFormat): string {
    const [width, height] = one.label.map((mm) => Math.round(mm * 10) / 10);
    const facts = { width: width ?? 0, height: height ?? 0, product: t('product', { id: one.id }) };
    if (labelsPerPage(one) === 1) return t('singleFormat', facts);
    return t('sheetFormat', { ...facts, paper: one.paper, count: labelsPerPage(one) });
  }
</script>

<svelte:window
  onbeforeprint={() => flushSync(() => (isPrinting = canPrint))}
  onafterprint={() => (isPrinting = false)}
/>

<Dialog open title={t('title')} onClose={() => app.overlays.close()} testid="labels-dialog">
  {#if isTooMany}
    <Banner tone="danger">{t('tooMany', { count: keys.length, limit: LABELS_MAX })}</Banner>
  {:else if source.error !== null}
    <Banner tone="danger">{t('failed', { reason: source.error })}</Banner>
  {:else}
    <SelectField label={t('format')} bind:value={formatId} data-testid="labels-format">
      {#each FORMATS as one (one.id)}<option value={one.id}>{nameOf(one)}</option>{/each}
    </SelectField>
    <div class="pair">
      <SelectField label={t('column')} bind:value={field} data-testid="labels-column">
        <option value={null}>{t('noColumn')}</option>
        {#each source.columns as column (column.field)}
          <option value={column.field}>{visible(column.label)}</option>
        {/each}
      </SelectField>
      {#if perPage > 1}
        <Field
          label={t('start')}
          bind:value={startText}
          inputmode="numeric"
          hint={t('startHint')}
          error={isStartValid ? null : t('startInvalid', { limit: perPage })}
          data-testid="labels-start"
        />
      {/if}
    </div>
    <div class={['preview', { sheet: perPage > 1 }]} role="img" aria-label={t('preview')} data-testid="labels-preview">
      <LabelPage {format} labels={pages[0] ?? []} />
    </div>
    <p class="small-print" role="status" data-testid="labels-count">
      {#if !source.isLoaded}
        {t('preparing', { done: source.done, count: keys.length })}
      {:else}
        {perPage > 1
          ? t('onSheets', { count: labels.length, sheets: pages.length })
          : t('count', { count: labels.length })}
        {#if labels.length < keys.length}{t('omitted', { count: keys.length - labels.length })}{/if}
        {t('scaleHint')}
      {/if}
    </p>
  {/if}
  {#snippet footer()}
    <Button variant="ghost" onclick={() => app.overlays.close()}>{t('close')}</Button>
    <Button variant="primary" disabled={!canPrint} data-testid="labels-print" onclick={print}>{t('print')}</Button>
  {/snippet}
</Dialog>

{#if isPrinting}
  <Portal>
    <div data-print-sheet data-labels>
      {#each pages as page, index (index)}<LabelPage {format} labels={page} />{/each}
    </div>
  </Portal>
{/if}

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
    gap: var(--space-3);
    align-items: start;
  }
  .preview {
    container-type: inline-size;
    align-self: center;
    width: min(100%, 18rem);
    outline: 1px solid var(--line-strong);
  }
  .sheet {
    width: min(100%, max(10rem, 22vh));
  }
  @media print {
    /* The table or record behind the dialog adds a print sheet too. */
    :global(body:has(> [data-labels]) > :not([data-labels])) {
      display: none !important;
    }
    [data-labels] > :global(*) {
      margin: 0;
    }
  }
</style>
