<script lang="ts" module>
  /** The sheet that was chosen last. A new version of a file remounts the preview, which returns to that sheet. */
  let lastChoice: { readonly file: string; readonly title: string | undefined } | undefined;
</script>

<script lang="ts">
  /** The read-only preview of a workbook or a CSV file: its grid, its sheets and the state of loading. */
  import { Table2, TriangleAlert } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import type { KeyName } from '../../../main/contract/index.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { systemLocale } from '../../../main/shared/table/natural-order.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { pausableInterval } from '../../ui/pause.ts';
  import Choices from './Choices.svelte';
  import { SheetLoader } from './sheet-loader.svelte.ts';
  import SheetGrid from './SheetGrid.svelte';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    dot: string;
    /** Called if no row can be shown. */
    onFailed?: () => void;
  }
  let { name, dot, onFailed }: Props = $props();

  const RETRY_MS = 10_000;
  const loader = new SheetLoader(getApp().client);
  onDestroy(() => loader.close());
  let sheet = $state<number>();
  const file = $derived(JSON.stringify([name.bucket, name.key]));
  /** A derived string changes only with its value, so a new read of the same version loads nothing. */
  const wanted = $derived(JSON.stringify([file, dot, sheet]));
  const choices = $derived(
    loader.sheets.map(({ name: title, isHidden }, value) => ({
      value,
      label: isHidden ? t('hiddenSheet', { name: visible(title) }) : visible(title),
    })),
  );
  const rowCount = $derived((loader.layout?.rows.at(-1) ?? -1) + 1);

  function load({ keepsError = false } = {}): void {
    const { bucket, key } = name;
    void loader.load(
      { bucket, key, dot, locale: systemLocale(), ...(sheet !== undefined && { sheet }) },
      { keepsError },
    );
  }

  function choose(index: number): void {
    sheet = index;
    lastChoice = { file, title: loader.sheets[index]?.name };
  }

  $effect(() => void (wanted && untrack(load)));
  $effect(() => {
    const index = loader.sheets.findIndex(({ name: title }) => file === lastChoice?.file && title === lastChoice.title);
    if (sheet === undefined && index >= 0 && index !== loader.sheet) sheet = index;
  });
  $effect(() => {
    if (loader.layout !== null || loader.isLoading || !loader.canRetry) return;
    return pausableInterval(() => load({ keepsError: true }), RETRY_MS);
  });
  $effect(() => {
    if (loader.error !== '' && loader.layout === null) untrack(() => onFailed?.());
  });
</script>

{#snippet retry()}
  {#if loader.canRetry}<Button onclick={() => load()}>{t('retry')}</Button>{/if}
{/snippet}

<div class="sheet pane-column" data-testid="sheet-preview">
  {#if loader.layout === null && loader.error !== ''}
    <div class="instead" role="alert">
      <EmptyState title={t('failed')} text={loader.error} action={retry}>
        {#snippet icon()}<TriangleAlert />{/snippet}
      </EmptyState>
    </div>
  {:else if loader.layout === null}
    <div class="instead"><Spinner label={t('loading')} /></div>
  {:else}
    {#if loader.error !== ''}
      <div class="notice inline" role="alert">
        <p>{t('firstRows', { count: rowCount })} {loader.error}</p>
        {@render retry()}
      </div>
    {:else if loader.cutAfterRows !== undefined}
      <p class="notice" role="status">{t('firstRows', { count: loader.cutAfterRows })} {t('tooLong')}</p>
    {/if}
    {#if rowCount > 0}
      {#if loader.hasDrawings}<p class="notice">{t('noDrawings')} {t('openForDrawings')}</p>{/if}
      <SheetGrid sheet={loader.layout} title={visibleTitle(name.key)} isLoading={loader.isLoading} />
    {:else if loader.cutAfterRows === undefined}
      <div class="instead">
        <EmptyState
          {...loader.hasDrawings ? { title: t('onlyDrawings'), text: t('openForDrawings') } : { title: t('empty') }}
        >
          {#snippet icon()}<Table2 />{/snippet}
        </EmptyState>
      </div>
    {/if}
  {/if}
  {#if choices.length > 0}
    <div class="foot">
      <Choices legend={t('sheets')} {choices} chosen={loader.sheet} onChoose={choose} />
    </div>
  {/if}
</div>

<style>
  .sheet {
    flex: 1;
    place-self: stretch;
    min-width: 0;
    min-height: 12rem;
    background: var(--bg);
  }
  .instead {
    display: grid;
    flex: 1;
    place-items: center;
  }
  .notice {
    justify-content: space-between;
    padding: var(--space-2) var(--space-4);
    background: var(--info-soft);
    font-size: var(--size-s);
  }
  .foot {
    flex: none;
    padding: 0 var(--space-3);
    border-top: 1px solid var(--line);
  }
</style>
