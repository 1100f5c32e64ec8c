<script lang="ts">
  /** A folder's replication settings and their consequences. */
  import { Info, TriangleAlert } from '@lucide/svelte';
  import { onDestroy, untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { whomToAsk } from '../../status/access/access-text.ts';
  import { BucketSettingsForm } from './bucket-settings.svelte.ts';
  import { explainSettings } from './bucket-text.ts';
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
</script>

<section aria-labelledby="settings-bucket" data-testid="settings-bucket">
  <header>
    <h2 id="settings-bucket">{t('folderSettings')}</h2>
    <label class="small-print inline-s">
      {t('folder')}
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
    <form
      class={{ fixed: !app.isAdmin }}
      onsubmit={preventDefault(() => form.save())}
      aria-labelledby="settings-bucket"
    >
      {#if app.isAdmin}
        <BucketFields {form} draft={form.draft} />
      {/if}
      <div class="meaning" aria-live="polite" data-testid="settings-meaning">
        <h3 class="inline-s"><Info size={15} aria-hidden="true" />{t('meaning')}</h3>
        <ul class="stack-s">
          {#each words.meaning as sentence, index (index)}<li>{sentence}</li>{/each}
        </ul>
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
    align-items: center;
    justify-content: space-between;
    gap: var(--space-4);
    padding-bottom: var(--space-3);
  }
  select {
    max-width: 16rem;
    color: var(--text);
  }
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) minmax(16rem, 22rem);
    border: 1px solid var(--line);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  .meaning {
    padding: var(--space-4);
    border-left: 1px solid var(--line);
    background: var(--bg-sunken);
    border-radius: 0 var(--radius-l) 0 0;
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
    margin-top: var(--space-2);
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
    grid-column: 1 / -1;
    justify-content: flex-end;
    padding: var(--space-3) var(--space-4);
    border-top: 1px solid var(--line);
  }
  footer > :global([role='alert']) {
    flex: 1;
  }
  @media (max-width: 64rem) {
    form {
      grid-template-columns: minmax(0, 1fr);
    }
    .meaning {
      border-top: 1px solid var(--line);
      border-left: 0;
      border-radius: 0;
    }
  }

  .fixed {
    display: block;
  }
</style>
