<script lang="ts">
  /** Compares the versions of a document by their text, and previews each. Create it anew when the versions change. */
  import { untrack } from 'svelte';
  import type { KeyName } from '../../../../main/contract/index.ts';
  import { visibleText } from '../../../../main/shared/visible.ts';
  import { liveQuery, type LiveQuery } from '../../../client/live-query.svelte.ts';
  import PdfPreview from '../../../content/files/PdfPreview.svelte';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import type { MergeModel } from '../model/merge-model.ts';
  import TextDifferences from './TextDifferences.svelte';
  import VersionName from './VersionName.svelte';
  import { isPdf, versionByteSource, withText, type VersionText } from './versions.ts';
  import { t } from './messages.ts';

  interface Props {
    name: KeyName;
    model: Pick<MergeModel, 'base' | 'columns'>;
    /** The display name of each column. */
    labels: readonly string[];
  }
  let { name, model, labels }: Props = $props();

  const app = getApp();
  const versions = untrack(() =>
    [model.base, ...model.columns].flatMap((column, number) =>
      column === undefined || column.deleted ? [] : [{ number, column, label: labels[number - 1] ?? '' }],
    ),
  );
  const query: LiveQuery<VersionText[]> = liveQuery(
    app,
    () => Promise.all(versions.map((version) => withText(app.client, name, version))),
    { when: ({ type }) => type === 'members' && failed.length > 0, throttleMs: 5_000 },
  );
  const read = $derived(query.value ?? []);
  const readable = $derived(read.filter(({ text }) => text?.trim()));
  /** The comparison does without a base that cannot be read. */
  const current = $derived(read.filter(({ number }) => number > 0));
  const failed = $derived(current.filter(({ error }) => error !== undefined));
  const textOf = (number: number): string => readable.find((one) => one.number === number)?.text ?? '';
  const previews = $derived(
    versions.filter(({ number, column }) => number > 0 && (isPdf(name.key, column) || textOf(number) !== '')),
  );
</script>

<div class="documents one-column" data-testid="documents">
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
  {#if previews.length > 0}
    <h2>{t('previews')}</h2>
    <div class="previews">
      {#each previews as version (version.number)}
        {const { number, label, column } = $derived(version)}
        <div class="preview one-column" data-testid="document-preview">
          <VersionName {version} />
          {#if isPdf(name.key, column)}
            <div class="paper pdf outlined" data-scrolls>
              <PdfPreview source={versionByteSource(app.client, name, column)} title={label} />
            </div>
          {:else}
            <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
            <div
              class="paper text outlined"
              tabindex="0"
              role="group"
              aria-label={t('textOf', { label })}
              dir="auto"
              data-scrolls
            >
              {visibleText(textOf(number))}
            </div>
          {/if}
        </div>
      {/each}
    </div>
  {/if}
</div>

<style>
  .documents {
    gap: var(--space-2);
    margin-top: var(--space-2);
  }
  .documents :global(h2) {
    margin-top: var(--space-3);
    font-size: var(--size-m);
  }
  .previews {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(16rem, 100%), 1fr));
    gap: var(--space-3);
  }
  .preview {
    grid-template-rows: auto 1fr;
    gap: var(--space-2);
  }
  .paper {
    max-height: 60vh;
    overflow: auto;
  }
  .pdf {
    background: var(--bg-sunken);
  }
  .text {
    padding: var(--space-4);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
