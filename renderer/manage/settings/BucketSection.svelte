<script lang="ts">
  /** The settings of a table or folder, and their consequences. Copies and quorums are folded away. */
  import { Info, TriangleAlert } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { whomToAsk } from '../../status/access/access-text.ts';
  import { BucketSettingsForm } from './bucket-settings.svelte.ts';
  import { explainSettings, type BucketSettings } from './bucket-text.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import BucketFields from './BucketFields.svelte';
  import FolderFiles from './FolderFiles.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import ErrorText from '../../ui/feedback/ErrorText.svelte';
  import { preventDefault } from '../../ui/prevent-default.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';

  interface Props {
    bucket: string;
  }
  let { bucket }: Props = $props();

  const app = getApp();
  const form = new BucketSettingsForm({
    api: app.client,
    onSaved: (saved) => {
      app.undo.pushFinal('settings');
      notify('success', t('folderSettingsSaved', { folder: visibleFolder(saved) }));
    },
  });
  onDestroy(app.onReconnect(() => void form.refresh()));
  // The route selects the bucket.
  $effect(() => {
    const shown = bucket;
    untrack(() => void form.show(shown));
  });

  /** The number of machines that store records. */
  const machines = $derived(
    new Set(
      app.members
        .filter(
          ({ status, weight, access }) =>
            (status === 'up' || status === 'joining') && weight > 0 && access !== 'reader',
        )
        .map(({ machine }) => machine),
    ).size,
  );
  const words = $derived(form.draft === null ? null : explainSettings(form.draft, Math.max(1, machines)));
  const names = $derived([...new Set([...(app.buckets ?? []), bucket])]);

  let isUnfolded = $state(false);
  $effect(() => {
    if (app.overlays.showsQuorums) [isUnfolded, app.overlays.showsQuorums] = [true, false];
  });
</script>

{#snippet group(part: 'editing' | 'replication', draft: BucketSettings, sentences: readonly string[])}
  <div class={['group', { fixed: !app.isAdmin }]}>
    {#if app.isAdmin}<BucketFields {form} {draft} {part} />{/if}
    <div class="meaning" aria-live="polite" data-testid="settings-{part}">
      <h3 class="inline-s"><Info size={15} aria-hidden="true" />{t('meaning')}</h3>
      <ul class="stack-s">
        {#each sentences as sentence, index (index)}<li>{sentence}</li>{/each}
      </ul>
    </div>
  </div>
{/snippet}

<section aria-labelledby="settings-bucket" data-testid="settings-bucket">
  <header>
    <h2 id="settings-bucket">{t('folderSettings')}</h2>
    <label class="small-print inline-s">
      {t('settingsFor')}
      <select
        bind:value={() => bucket, (name) => app.router.go({ screen: 'folder', bucket: name })}
        data-testid="settings-bucket-select"
      >
        {#each names as name (name)}<option value={name}>{visibleFolder(name)}</option>{/each}
      </select>
    </label>
  </header>

  {#if form.draft === null || words === null}
    <Unanswered
      waiting={t('folderSettingsLoading')}
      title={t('folderSettingsFailed')}
      trouble={form.error}
      onRetry={() => void form.refresh()}
      testid="settings-retry"
    />
  {:else}
    <form onsubmit={preventDefault(() => form.save())} aria-labelledby="settings-bucket">
      {@render group('editing', form.draft, words.editing)}
      <details bind:open={isUnfolded}>
        <summary data-testid="settings-quorums">{t('replication')}</summary>
        {@render group('replication', form.draft, words.replication)}
      </details>
      <div aria-live="polite">
        {#each words.warnings as warning (warning)}
          <p class="warning" data-testid="settings-warning">
            <TriangleAlert size={15} aria-hidden="true" /><span>{warning}</span>
          </p>
        {/each}
      </div>
      {#if app.isAdmin}
        <footer class="inline-s">
          <ErrorText error={form.error} small />
          {#if app.connection !== 'open'}<p class="small-print">{t('changesWait')}</p>{/if}
          <Button
            disabled={!form.isChanged || form.saving}
            data-testid="settings-discard"
            onclick={() => form.discard()}
          >
            {t('discardChanges')}
          </Button>
          <Button
            type="submit"
            variant="primary"
            busy={form.saving}
            disabled={!form.canSave || app.connection !== 'open'}
            data-testid="settings-save"
          >
            {t('saveForTeam')}
          </Button>
        </footer>
      {:else}
        <footer class="inline-s">
          <p class="small-print" data-testid="ask-admin">{whomToAsk('askAboutSettings', app.members)}</p>
        </footer>
      {/if}
    </form>
    {#key bucket}<FolderFiles {bucket} />{/key}
  {/if}
</section>

<style>
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--space-2) var(--space-4);
    padding-bottom: var(--space-3);
  }
  select {
    max-width: 16rem;
    color: var(--text);
  }
  .group {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(16rem, 22rem);
  }
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    padding: var(--space-3) var(--space-4);
    font-weight: var(--weight-medium);
    cursor: pointer;
  }
  summary:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  details[open] summary {
    border-bottom: 1px solid var(--line);
  }
  form {
    overflow: hidden;
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .meaning {
    padding: var(--space-4);
    border-left: 1px solid var(--line);
    background: var(--bg-sunken);
  }
  h3 {
    font-size: var(--size-s);
  }
  ul {
    padding: var(--space-3) 0;
    font-size: var(--size-s);
  }
  .warning {
    display: flex;
    gap: var(--space-2);
    margin: 0 var(--space-4) var(--space-3);
    padding: var(--space-2) var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
    color: var(--warn);
    font-size: var(--size-s);
  }
  .warning :global(svg) {
    flex: none;
    margin-top: 0.1875rem;
  }
  footer {
    flex-wrap: wrap;
    justify-content: flex-end;
    padding: var(--space-3) var(--space-4);
    border-top: 1px solid var(--line);
  }
  footer > :global([role='alert']) {
    flex: 1;
  }
  @media (max-width: 64rem) {
    .group {
      grid-template-columns: minmax(0, 1fr);
    }
    .meaning {
      border-top: 1px solid var(--line);
      border-left: 0;
    }
  }

  .fixed {
    display: block;
  }
  .fixed .meaning {
    border: 0;
  }
</style>
