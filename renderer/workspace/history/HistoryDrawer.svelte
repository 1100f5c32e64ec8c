<script lang="ts">
  /** Lists the earlier versions of a key, compares them with the current one, and restores one. */
  import { onDestroy, untrack } from 'svelte';
  import { GitMerge, History, RotateCcw, TriangleAlert } from '@lucide/svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Drawer from '../../ui/dialogs/Drawer.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import Kbd from '../../ui/keyboard/Kbd.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { formatNames } from '../../client/format-names.ts';
  import { emptyHistoryText, historyNotes } from '../../client/history-text.ts';
  import { writerOfSibling, writerShort } from '../../client/writer.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { provideFieldLabels } from '../../content/columns/field-labels.ts';
  import { t as inboxText } from '../../content/comments/messages.ts';
  import { KeyHistory } from './key-history.svelte.ts';
  import { historyPorts } from './ports.ts';
  import Comparison from './Comparison.svelte';
  import VersionList from './VersionList.svelte';
  import { t } from './messages.ts';
  import Message from '../../ui/Message.svelte';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

  interface Props {
    bucket: string;
    entryKey: string;
    /** The `version` of a replaced record in the Trash, whose history is shown instead. */
    replaced?: string | undefined;
    /** The dot of the user's overruled version, which is selected at first. */
    wanted?: string | undefined;
    onClose: () => void;
    /** Called after a restore or its undo has written the key. */
    onWritten?: () => void;
  }
  let { bucket, entryKey, replaced, wanted, onClose, onWritten = () => undefined }: Props = $props();

  const app = getApp();
  const labels = provideFieldLabels(
    app,
    untrack(() => bucket),
  );
  const history = untrack(
    () =>
      new KeyHistory(
        { ...historyPorts(app), columns: () => labels.columns, onWritten: () => onWritten() },
        { bucket, key: entryKey },
        replaced,
        wanted,
      ),
  );
  onDestroy(() => history.close());

  const { loaded } = $derived(history);
  const notes = $derived(
    loaded === null ? [] : historyNotes(loaded.history, loaded.kept, (member) => app.nameOf(member)),
  );
  const empty = $derived(loaded === null ? null : emptyHistoryText(loaded.history, loaded.kept, history.isDeleted));
  const count = $derived(history.versions.length);
  const description = $derived(
    loaded === null || count === 0
      ? t('inFolder', { folder: visibleFolder(bucket) })
      : t('versionCount', { count, folder: visibleFolder(bucket) }),
  );

  async function restore(): Promise<void> {
    if (await history.restore()) onClose();
  }

  const STEPS: Readonly<Record<string, number>> = {
    j: 1,
    ArrowDown: 1,
    k: -1,
    ArrowUp: -1,
    Home: -Infinity,
    End: Infinity,
  };

  function onkeydown(event: KeyboardEvent): void {
    const key = shortcutKey(event);
    // E toggles the source view with or without Ctrl, as in the editor.
    const isTurn = key === 'e' && !event.altKey && !event.defaultPrevented;
    if (!isTurn && (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented)) return;
    const by = STEPS[key];
    const isInText = event.target instanceof Element && event.target.closest('[data-scrolls]') !== null;
    if (isTurn) history.isPage = !history.isPage;
    else if (by !== undefined && !(isInText && key.length > 1)) history.step(by);
    else if ((key === 'ArrowRight' || key === 'ArrowLeft') && !isInText) history.setExpanded(key === 'ArrowRight');
    else if (key === 'r' && !app.isReader) void restore();
    else return;
    event.preventDefault();
  }
</script>

<Drawer title={t('historyTitle', { name: history.title })} {description} {onkeydown} testid="history" {onClose}>
  {#if history.query.error !== null && loaded !== null}
    <Banner tone="warn" testid="history-stale"><strong>{t('maybeOld')}</strong> {history.query.error}</Banner>
  {/if}
  {#if wanted !== undefined && loaded !== null && !history.versions.some(({ dot }) => dot === wanted)}
    <Banner tone="info" testid="history-missing">{inboxText('versionGone')}</Banner>
  {/if}
  {#each notes as note (note.kind)}
    <Banner tone={note.mayLackNewest === true ? 'warn' : 'info'} testid={`history-${note.kind}`}>{note.text}</Banner>
  {/each}
  {#if history.unfinished !== null}
    <Banner tone="warn" testid="history-unfinished">
      <strong>{t('notAllBack')}</strong>
      {t('notAllBackDetail')}
      {#snippet actions()}
        {#if !app.isReader}
          <Button busy={history.restoring} data-testid="history-go-on" onclick={() => void history.resume()}>
            {t('resume')}
          </Button>
        {/if}
      {/snippet}
    </Banner>
  {:else if loaded?.history.merge !== undefined}
    {const writers = $derived(
      new Set(loaded.history.merge.versions.map((version) => writerShort(writerOfSibling(version)))),
    )}
    <Banner tone="info" testid="history-merged">
      {#snippet icon()}<GitMerge />{/snippet}
      <Message parts={t.rich('autoMerged', { names: formatNames([...writers]) })} />
      {#snippet actions()}
        {#if !app.isReader}
          <Button busy={history.restoring} data-testid="history-apart" onclick={() => void history.undoMerge()}>
            {t('takeApart')}
          </Button>
        {/if}
      {/snippet}
    </Banner>
  {/if}
  {#if history.currentCount > 1 && !app.isReader}
    <Banner tone="conflict" testid="history-conflict">
      {t('siblingsNow', { count: history.currentCount })}
    </Banner>
  {/if}
  {#if loaded === null && history.query.error !== null}
    <EmptyState title={t('historyUnreadable')} text={history.query.error}>
      {#snippet icon()}<TriangleAlert />{/snippet}
      {#snippet action()}
        <Button busy={history.query.isLoading} data-testid="history-retry" onclick={() => void history.query.refresh()}>
          {t('tryAgain')}
        </Button>
      {/snippet}
    </EmptyState>
  {:else if loaded === null}
    <div class="loading"><Spinner label={t('loadingHistory')} /></div>
  {:else if count === 0}
    <EmptyState title={empty?.title ?? ''} text={empty?.text ?? ''}>
      {#snippet icon()}<History />{/snippet}
    </EmptyState>
  {:else}
    <div class={['body', { record: history.saves.size > 0 }]}>
      <VersionList {history} />
      <Comparison {history} />
    </div>
    {#if !app.isReader}
      <footer class="inline">
        <p class="keys small-print">
          <Message parts={t.rich('historyKeys')}>
            {#snippet move()}<Kbd keys={['j']} /> <Kbd keys={['k']} />{/snippet}
            {#snippet restore()}<Kbd keys={['r']} />{/snippet}
          </Message>
        </p>
        <Button
          variant="primary"
          busy={history.restoring}
          disabled={!history.canRestore}
          data-testid="history-restore"
          onclick={() => void restore()}
        >
          <RotateCcw aria-hidden="true" />{t('restoreThis')}
        </Button>
      </footer>
    {/if}
  {/if}
</Drawer>

<style>
  .loading {
    display: grid;
    flex: 1;
    place-items: center;
    color: var(--text-muted);
  }
  .body {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(13rem, 18rem) minmax(0, 1fr);
    min-height: 0;
  }
  /* For a record, the list of saves is the main content and gets the wider column. */
  .record {
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
  }
  footer {
    justify-content: space-between;
    padding: var(--space-3) var(--space-5);
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  /* On narrow screens the version list is stacked above the comparison. */
  @media (max-width: 37.4375rem) and (min-height: 30rem) {
    .body {
      grid-template-rows: minmax(6rem, 2fr) minmax(0, 3fr);
      grid-template-columns: minmax(0, 1fr);
    }
    .record {
      grid-template-rows: minmax(6rem, 3fr) minmax(0, 2fr);
    }
    .keys {
      display: none;
    }
  }
</style>
