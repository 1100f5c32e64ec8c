<script lang="ts">
  import { FileX } from '@lucide/svelte';
  import { onDestroy, onMount, untrack } from 'svelte';
  import { isFile, languageOf } from '../../../main/shared/content-type.ts';
  import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import { Entry } from './entry/entry.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import WithSidePanel from '../../content/outline/WithSidePanel.svelte';
  import Comments from './comments/Comments.svelte';
  import EditorBanners from './EditorBanners.svelte';
  import EditorHeader from './EditorHeader.svelte';
  import EntryBody from './EntryBody.svelte';
  import InvalidJsonDialog from './InvalidJsonDialog.svelte';
  import PrintedFileVersions from './PrintedFileVersions.svelte';
  import TitleField from './title/TitleField.svelte';
  import Later from '../../ui/Lazy.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import { getClosedEntries } from './saving/closed-entries.ts';
  import { leavePage } from './leave-page.ts';
  import { focusFirstOf, recoverFocus } from '../../ui/keyboard/focus.ts';
  import { getPanes } from '../../context/panes.svelte.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';
  import { t } from './messages.ts';

  interface Props {
    bucket: string;
    entryKey: string;
    deletion: Deletion;
  }
  let { bucket, entryKey, deletion }: Props = $props();

  const app = getApp();
  const closedEntries = getClosedEntries();
  const panes = getPanes();
  const entry = untrack(() => new Entry(app, closedEntries, bucket, entryKey));
  onDestroy(() => entry.close());
  // In a narrow window, the page hides the list or table that has the focus.
  onMount(() => {
    if (document.activeElement?.getClientRects().length === 0) focusFirstOf('[data-open-page]');
  });
  // The focused element may disappear with the page.
  onDestroy(() => recoverFocus());
  $effect(() => app.unsavedTyping.add({ isUnsaved: () => entry.dirty, save: () => entry.flush() }));
  /** Saves the edits that were left by a demotion, once the device may write again. */
  $effect(() => void (app.isReader || untrack(() => entry.autosaveNow())));

  const isMissing = $derived(app.isReader && entry.isNew && !entry.dirty);
  const isNote = $derived(!isMissing && !entry.binary && languageOf(entry.contentType) === 'markdown');
  /** The typed title stays in place while the note opens. */
  const isNewNote = app.overlays.isNewNote(entry);

  /** Plain text without an extension is a program's value, and has Save as only in its menu. */
  const isTextFile = (type: string): boolean =>
    isFile(type) || (languageOf(type) === 'text' && /\.[a-z]\w*$/i.test(entryKey));

  let showHistory = $state(false);
  const fileArea = () => import('../../content/files/FileArea.svelte');
  const textFileBar = () => import('../../content/files/editing/TextFileBar.svelte').catch(() => null);
  let body = $state<EntryBody>();

  function togglePanel(): void {
    panes.side.toggle();
    panes.focusesSide = panes.side.isOn;
    // The focus may be in the panel, so give it back to the text.
    if (!panes.side.isOn) body?.focus();
  }

  /** Enter on the page itself goes to its first field, or else to its text. */
  function enter(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.target !== event.currentTarget) return;
    event.preventDefault();
    if (
      focusFirstOf(
        '[data-open-page] :is([data-field], [data-item]) :is(textarea, input), [data-open-page] [role="grid"][aria-readonly]',
      ) === undefined
    )
      body?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === 'Escape' && !event.defaultPrevented && !event.isComposing && !app.layers.wasCovered(event))
      return leavePage(app, entry);
    if (event.defaultPrevented || !(event.ctrlKey || event.metaKey)) return;
    const key = shortcutKey(event);
    // ⌘H hides the window on a Mac, so history is Ctrl+H there too.
    const isHistory = key === 'h' && event.ctrlKey;
    const isWide = key === 'f' && event.shiftKey;
    const isPanel = key === 'o' && event.shiftKey;
    if (key !== 's' && !isHistory && !isWide && !isPanel) return;
    event.preventDefault();
    if (app.layers.wasCovered(event)) return;
    if (isHistory) showHistory = !entry.isNew || entry.tombstone !== null;
    else if (isWide) panes.wide.toggle();
    else if (isPanel) togglePanel();
    else void entry.save();
  }

  const historyDrawer = () =>
    import('../history/HistoryDrawer.svelte').catch(() => {
      notify('error', t('historyNotLoaded'));
      showHistory = false;
      return null;
    });

  $effect(() =>
    app.actions.offerGroup(t('commandGroup'), [
      {
        id: 'history',
        label: t('history'),
        can: () => !entry.isNew || entry.tombstone !== null,
        run: () => (showHistory = true),
      },
      { id: 'wide', label: t(panes.wide.isOn ? 'showListAndMenu' : 'hideListAndMenu'), run: () => panes.wide.toggle() },
      { id: 'side-panel', label: t('sidePanel'), run: togglePanel },
      {
        id: 'delete',
        needs: 'editor',
        label: t('deleteNote'),
        can: () => entry.current !== null,
        run: () => deletion.ask({ bucket, key: entryKey }),
      },
      {
        id: 'label',
        needs: 'editor',
        label: t('printLabel'),
        can: () => entry.current !== null,
        run: () => app.overlays.showLabels(entry.bucket, [entry.key]),
      },
      {
        id: 'key-on-ring',
        label: t('copiesInDetail'),
        run: () => app.router.go({ screen: 'ring', bucket, key: entryKey }),
      },
      {
        id: 'merge-key',
        needs: 'editor',
        label: t('mergeNote'),
        can: () => entry.inConflict,
        run: () => app.router.go({ screen: 'merge', bucket, key: entryKey }),
      },
    ]),
  );

  $effect(() => {
    const { bucket: home, key } = entry;
    untrack(() => app.recent.visit(app.status?.team?.teamId ?? '', { bucket: home, key }));
  });

  /** Retries a failed or stale read whenever the team's membership changes. */
  $effect(() => {
    if (entry.loadError === null && entry.read?.maybeStale !== true) return undefined;
    return app.onEvent(({ type }) => {
      if (type === 'members') void entry.refresh();
    });
  });
</script>

<svelte:window {onkeydown} onbeforeunload={() => entry.flush()} />
<svelte:document onvisibilitychange={() => document.hidden && entry.flush()} />

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<section
  class="editor pane-column"
  aria-label={visibleTitle(entryKey)}
  data-open-page
  data-testid="editor"
  onkeydown={enter}
>
  <EditorHeader
    {entry}
    {deletion}
    showsTitle={entry.read === null ? entry.loadError !== null : !isNote}
    onHistory={() => (showHistory = true)}
    onPanel={togglePanel}
    onPrint={() => void body?.print()}
  />
  <EditorBanners {entry} />
  {#if entry.read === null && entry.loadError === null && isNewNote}
    <div class="note-bar"></div>
    <div class="note-heading"><TitleField {entry} /></div>
  {:else if entry.read === null}
    <Unanswered
      waiting={t('reading', { title: visibleTitle(entryKey) })}
      title={entry.offline?.title ?? t('readFailed')}
      trouble={entry.loadError}
      isCalm={entry.offline !== null}
      onRetry={() => void entry.load()}
    />
  {:else if isMissing}
    <EmptyState title={t(entry.tombstone === null ? 'noSuchNote' : 'noteDeleted')}>
      {#snippet icon()}<FileX />{/snippet}
    </EmptyState>
  {:else}
    {#if !entry.binary && entry.current !== null && isTextFile(entry.current.contentType)}
      {#key JSON.stringify([bucket, entryKey])}
        {#await textFileBar() then bar}
          {#if bar !== null}
            <bar.default
              name={{ bucket, key: entryKey }}
              version={entry.current}
              canOpen={!entry.dirty && !entry.inConflict}
            />
          {/if}
        {/await}
      {/key}
    {/if}
    <div class="body">
      {#if entry.binary}
        {const { current: version, read } = $derived(entry)}
        <WithSidePanel {entry}>
          {#if version !== null && read !== null}
            {#key version.dot}
              <Later load={fileArea}>
                {#snippet children(FileArea)}<FileArea name={{ bucket, key: entryKey }} {version} {read} />{/snippet}
              </Later>
            {/key}
          {/if}
        </WithSidePanel>
      {:else}
        <EntryBody bind:this={body} {entry} />
      {/if}
    </div>
    {#if entry.binary}<Comments {entry} isDocked /><PrintedFileVersions {entry} />{/if}
  {/if}
</section>
<InvalidJsonDialog {entry} />
{#if showHistory}
  {#await historyDrawer() then drawer}
    {#if drawer !== null}
      {#key JSON.stringify([bucket, entryKey])}
        <drawer.default
          {bucket}
          {entryKey}
          onWritten={() => void entry.showRestored()}
          onClose={() => (showHistory = false)}
        />
      {/key}
    {/if}
  {/await}
{/if}

<style>
  .editor:focus-visible {
    position: relative;
    box-shadow: none;
  }
  /* The text's background would cover an outline. */
  .editor:focus-visible::after {
    content: '';
    position: absolute;
    inset: 0;
    border: 2px solid var(--accent);
    pointer-events: none;
  }
  .editor {
    min-width: 0;
  }
  .body {
    display: flex;
    flex: 1;
    min-height: 0;
  }
</style>
