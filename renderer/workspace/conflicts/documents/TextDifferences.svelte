<script lang="ts">
  /** The places where the texts of a document's versions differ. */
  import { visibleText } from '../../../../main/shared/visible.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import { formatSize } from '../../../ui/format/size.ts';
  import { markedParts } from './aligned-texts.ts';
  import { placedDifferences } from './placed-differences.ts';
  import type { VersionText } from './versions.ts';
  import { t } from './messages.ts';

  let { versions }: { versions: readonly VersionText[] } = $props();

  const PAGE = 20;
  let limit = $state(PAGE);
  const differences = $derived(placedDifferences(versions));
  const cutAtBytes = $derived(versions.find((version) => version.cutAtBytes !== undefined)?.cutAtBytes);
  let list = $state<HTMLElement>();

  /** The button may disappear, so the last difference that was shown takes the focus. */
  function showMore(): void {
    list?.querySelector<HTMLElement>('li:last-child')?.focus();
    limit += PAGE;
  }
</script>

<h2>{t('differences', { count: differences.length })}</h2>
<p class="small-print">
  {t('onlyText')}
  {#if cutAtBytes !== undefined}{t('cut', { size: formatSize(cutAtBytes) })}{/if}
</p>
<ol class="stack one-column" bind:this={list}>
  {#each differences.slice(0, limit) as { path, texts }, place (place)}
    {const parts = $derived(markedParts(texts))}
    <li class="outlined" tabindex="-1" data-testid="document-difference">
      {#if path.length > 0}<p class="context fine-print truncate">{visibleText(path.join(' › '))}</p>{/if}
      <div class="sides">
        {#each versions as version, index (version.number)}
          <div class={['side', { original: version.number === 0 }]}>
            <p class="fine-print">{version.label}</p>
            {#if texts[index] === ''}
              <p class="small-print"><i>{t('nothing')}</i></p>
            {:else}
              <p class="text" dir="auto">
                {#each parts[index] ?? [] as { text, changed }, at (at)}
                  {#if changed}
                    <mark>
                      {visibleText(text)}
                    </mark>
                  {:else}
                    {visibleText(text)}
                  {/if}
                {/each}
              </p>
            {/if}
          </div>
        {/each}
      </div>
    </li>
  {/each}
</ol>
{#if differences.length > limit}
  <div><Button onclick={showMore}>{t('more')}</Button></div>
{/if}

<style>
  h2 {
    font-size: var(--size-m);
  }
  h2:not(:first-child) {
    margin-top: var(--space-3);
  }
  li {
    overflow: hidden;
  }
  .context {
    padding: var(--space-1) var(--space-3);
    border-bottom: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(12rem, 100%), 1fr));
  }
  .side {
    padding: var(--space-2) var(--space-3);
    box-shadow:
      1px 0 var(--line),
      0 1px var(--line);
  }
  .side > p + p {
    margin-top: var(--space-1);
  }
  .text {
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
  mark {
    border-radius: 3px;
    background: var(--added-soft);
    color: inherit;
    text-decoration: underline dotted;
    text-underline-offset: 3px;
  }
  .original mark {
    background: var(--removed-soft);
  }
</style>
