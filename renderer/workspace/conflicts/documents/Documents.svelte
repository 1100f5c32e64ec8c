<script lang="ts">
  /** Compares the versions of a document by their cells or their text. Create it anew when the versions change. */
  import { untrack, type Snippet } from 'svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
  import PdfPreview from '../../../content/files/PdfPreview.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import type { MergeModel } from '../model/merge-model.ts';
  import CellDifferences from './CellDifferences.svelte';
  import TextDifferences from './TextDifferences.svelte';
  import { documentVersions, isPdf, officeKindOf, versionByteSource, withText, type VersionText } from './versions.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    model: Pick<MergeModel, 'base' | 'columns'>;
    /** The display name of each column. */
    labels: readonly string[];
    /** Lays out the versions. Its argument previews the column with the given index. */
    children: Snippet<[Snippet<[number]>]>;
  }
  let { name, model, labels, children }: Props = $props();

  const app = getApp();
  const versions = untrack(() => documentVersions(model, labels));
  const kind = untrack(() => officeKindOf(name.key, versions));
  const comparesCells = kind === 'workbook' && versions.length > 1;
  const query: LiveQuery<VersionText[]> = liveQuery(
    app,
    () => Promise.all(comparesCells ? [] : versions.map((version) => withText(app.client, name, version))),
    { when: ({ type }) => type === 'members' && failed.length > 0, throttleMs: 5_000 },
  );
  const read = $derived(query.value ?? []);
  const readable = $derived(read.filter(({ text }) => text?.trim()));
  /** The comparison does without a base that cannot be read. */
  const current = $derived(read.filter(({ number }) => number > 0));
  const failed = $derived(current.filter(({ error }) => error !== undefined));
  const textOf = (number: number): string => readable.find((one) => one.number === number)?.text ?? '';
</script>

{#snippet preview(index: number)}
  {const column = $derived(model.columns[index])}
  {const label = $derived(labels[index] ?? '')}
  {#if column !== undefined && isPdf(name.key, column)}
    <div class="paper pdf outlined" data-testid="document-preview" data-scrolls>
      <PdfPreview source={versionByteSource(app.client, name, column)} title={label} />
    </div>
  {:else if textOf(index + 1) !== ''}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
    <div
      class="paper text outlined"
      tabindex="0"
      role="group"
      aria-label={t('textOf', { label })}
      dir="auto"
      data-testid="document-preview"
      data-scrolls
    >
      {visibleText(textOf(index + 1))}
    </div>
  {/if}
{/snippet}

<div class="documents one-column" data-testid="documents">
  {#if kind === undefined}{@render children(preview)}{/if}
  {#if comparesCells}<CellDifferences {name} {versions} />{/if}
  {#if query.value === null}<p class="small-print" role="status">{t('reading')}</p>{/if}
  {#each current as { number, label, text, error } (number)}
    {#if error !== undefined}
      <ErrorText error={t('notRead', { label, reason: error })} />
    {:else if text?.trim() === ''}
      <p class="small-print">{t('noText', { label })}</p>
    {/if}
  {/each}
  {#if failed.length > 0}
    <div><Button busy={query.isLoading} onclick={() => void query.refresh()}>{t('tryAgain')}</Button></div>
  {/if}
  {#if readable.length > 1}<TextDifferences versions={readable} />{/if}
  {#if kind !== undefined}{@render children(preview)}{/if}
</div>

<style>
  .documents {
    gap: var(--space-2);
    /* The differences load above the focused question, and must stay in view. */
    overflow-anchor: none;
  }
  .paper {
    width: 100%;
    margin-bottom: var(--space-1);
    max-height: max(12rem, 35vh);
    overflow: auto;
  }
  .pdf {
    background: var(--bg-sunken);
  }
  .text {
    height: 12rem;
    padding: var(--space-4);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
