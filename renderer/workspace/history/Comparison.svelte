<script lang="ts">
  /** Shows the changes since the selected version. */
  import type { KeyHistory } from './key-history.svelte.ts';
  import { authorName } from '../../client/writer.ts';
  import { formatTimestamp } from '../../client/timestamps.ts';
  import { pageThen } from './page-then.ts';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import OpenVersion from '../../content/files/editing/OpenVersion.svelte';
  import BytesCompared from './BytesCompared.svelte';
  import FieldsCompared from './FieldsCompared.svelte';
  import LinesCompared from './LinesCompared.svelte';
  import PageCompared from './PageCompared.svelte';
  import { t } from './messages.ts';

  interface Props {
    history: KeyHistory;
  }
  let { history }: Props = $props();
  const app = getApp();
  const difference = $derived(history.comparison?.difference);
  const page = $derived(history.chosen === null ? null : pageThen(history.chosen, history.current));
  const then = $derived(
    history.chosen === null
      ? ''
      : `${authorName(history.chosen)}, ${formatTimestamp(history.chosen.writtenAt, app.clock.nowMs)}`,
  );

  const heading = $derived.by(() => {
    const { comparison } = history;
    if (comparison === null || difference === undefined) return '';
    if (comparison.thenDeleted && comparison.nowDeleted) return t('deletedBoth');
    if (comparison.thenDeleted) return t('deletedThen');
    if (comparison.nowDeleted) return t('deletedNow');
    switch (difference.kind) {
      case 'same':
        return comparison.type === null ? t('sameAsNow') : t('onlyTypeChanged');
      case 'text':
        return t('linesChanged', { removed: difference.removed, added: difference.added });
      case 'fields':
        return t(difference.fields.some(({ item }) => item !== undefined) ? 'changeCount' : 'fieldsChanged', {
          count: difference.fields.length + difference.cut,
        });
      case 'bytes':
        return t('contentsChanged');
    }
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
<div
  class="comparison scroll-region"
  role="region"
  tabindex="0"
  aria-label={t('comparisonLabel')}
  data-scrolls
  data-testid="history-comparison"
  data-kind={difference?.kind}
>
  <div class="head">
    <div class="title">
      <h3 aria-live="polite">{heading}</h3>
      {#if page !== null}
        <button
          type="button"
          class="look small-print"
          aria-pressed={!history.isPage}
          data-testid="history-source"
          onclick={() => (history.isPage = !history.isPage)}
        >
          {t('source')}
          <Kbd keys={['e']} />
        </button>
      {/if}
    </div>
    <p class="legend fine-print">
      <span><span class="mark then" aria-hidden="true">−</span> {t('legendThen', { version: then })}</span>
      <span><span class="mark now" aria-hidden="true">+</span> {t('legendNow')}</span>
    </p>
  </div>
  {#if history.comparison !== null && history.comparison.type !== null}
    <p class="type small-print">
      {t('typeLabel')} <del>{history.comparison.type.then}</del> → <ins>{history.comparison.type.now}</ins>
    </p>
  {/if}
  {#if page !== null && history.isPage}
    {#key history.chosen?.dot}<PageCompared name={history.name} {page} />{/key}
  {:else if difference?.kind === 'text'}
    <LinesCompared diff={difference} />
  {:else if difference?.kind === 'fields'}
    <FieldsCompared diff={difference} />
  {:else if difference?.kind === 'bytes'}
    <BytesCompared then={difference.then} now={difference.now} />
    {#if history.chosen?.deleted === false}
      <div><OpenVersion name={history.name} version={history.chosen} /></div>
    {/if}
  {/if}
</div>

<style>
  .comparison {
    min-height: 0;
    padding: var(--space-4) var(--space-5) var(--space-6);
    overflow: auto;
  }
  .head {
    display: grid;
    gap: var(--space-1);
    padding-bottom: var(--space-3);
  }
  .title {
    display: flex;
    gap: var(--space-3);
    align-items: start;
    justify-content: space-between;
  }
  h3 {
    font-size: var(--size-m);
  }
  .look {
    display: inline-flex;
    flex: none;
    gap: var(--space-2);
    align-items: center;
    min-height: 1.75rem;
    padding: 0 var(--space-2);
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
    background: none;
    cursor: pointer;
  }
  .look[aria-pressed='true'] {
    background: var(--surface-selected);
    color: var(--text);
  }
  .legend {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1) var(--space-4);
  }
  .mark {
    display: inline-grid;
    place-items: center;
    width: 1rem;
    height: 1rem;
    border-radius: var(--radius-s);
    color: var(--text);
    font-family: var(--font-mono);
  }
  .then,
  del {
    background: var(--removed-soft);
  }
  .now,
  ins {
    background: var(--added-soft);
  }
  .type {
    padding-bottom: var(--space-3);
  }
  del,
  ins {
    padding: 0 var(--space-1);
    border-radius: var(--radius-s);
    color: var(--text);
    text-decoration: none;
  }
</style>
