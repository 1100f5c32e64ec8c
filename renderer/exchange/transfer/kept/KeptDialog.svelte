<script lang="ts">
  /** Lists the kept changes, and saves them as a file or discards them. */
  import type { KeptChanges } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import RelativeTime from '../../../context/RelativeTime.svelte';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import ErrorText from '../../../ui/feedback/ErrorText.svelte';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { saveFile } from '../../../ui/platform/save-file.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { FileExport } from '../file-export.svelte.ts';
  import { t } from './messages.ts';
  import { visiblePlace } from '../../../client/folder-names.ts';

  interface Props {
    onClose: () => void;
  }
  let { onClose }: Props = $props();

  const app = getApp();
  const file = new FileExport({ api: app.client, save: saveFile, now: () => new Date().toISOString() });
  let kept = $state.raw<KeptChanges | null>(null);
  let isDiscarding = $state(false);

  const load = action(async () => (kept = await app.client.keptChanges({})));
  void load.run();

  const discard = action(async () => {
    await app.client.discardKept({});
    notify('success', t('discarded'));
    await app.refreshTeam();
  });
  const error = $derived(discard.error ?? load.error);
</script>

<Dialog open title={t('title')} description={t('text')} step={String(isDiscarding)} testid="kept-dialog" {onClose}>
  {#if kept !== null}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (scrolls by keyboard) -->
    <ul tabindex="0" aria-label={t('title')}>
      {#each kept.changes as { bucket, key, deleted, writtenAt }, index (index)}
        <li data-testid="kept-change">
          <strong>{visiblePlace(bucket, key)}</strong>
          <span>
            {#if deleted}{t('deleted')} ·{/if}
            <RelativeTime at={writtenAt} />
          </span>
        </li>
      {/each}
      {#if kept.count > kept.changes.length}<li>{t('more', { count: kept.count - kept.changes.length })}</li>{/if}
    </ul>
  {:else if error === null}
    <p><Spinner /> {t('loading')}</p>
  {/if}
  <ErrorText {error} />
  <ErrorText error={file.trouble && `${file.trouble.title}. ${file.trouble.text}`} />
  {#if isDiscarding}
    <p role="alert"><strong>{t('discardText')}</strong></p>
  {:else if file.stage === 'done'}
    <p role="status" data-testid="kept-saved">{t('saved', { name: file.path || file.name })}</p>
  {/if}
  {#snippet footer()}
    {#if isDiscarding}
      <Button variant="danger" data-testid="confirm-discard-kept" onclick={() => void discard.run()}>
        {t('discardForGood')}
      </Button>
      <Button onclick={() => (isDiscarding = false)}>{t('keep')}</Button>
    {:else}
      <Button variant="ghost" data-testid="discard-kept" onclick={() => (isDiscarding = true)}>{t('discard')}</Button>
      <Button variant="primary" busy={file.isRunning} data-testid="save-kept" onclick={() => void file.runKept()}>
        {t('save')}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  ul {
    max-height: 14rem;
    overflow: auto;
    border: 1px solid var(--line);
    border-radius: var(--radius-m);
  }

  li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    gap: 0 var(--space-3);
    padding: var(--space-2) var(--space-3);
  }

  li + li {
    border-top: 1px solid var(--line);
  }

  li,
  p {
    overflow-wrap: anywhere;
  }

  span {
    color: var(--text-muted);
  }
</style>
