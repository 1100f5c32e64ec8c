<script lang="ts">
  /** A folder of records as a table. */
  import { QrCode, Table2 } from '@lucide/svelte';
  import { onDestroy, tick, untrack } from 'svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Button from '../../ui/controls/Button.svelte';
  import { writeBlock } from '../../ui/platform/clipboard-blocks.ts';
  import IconButton from '../../ui/controls/IconButton.svelte';
  import EmptyState from '../../ui/feedback/EmptyState.svelte';
  import { getApp } from '../../context/app.svelte.ts';
  import { ColumnCommands, setColumnCommands } from './heading/column-commands.svelte.ts';
  import ColumnDialogs from './heading/ColumnDialogs.svelte';
  import { t as headingText } from './heading/messages.ts';
  import { SelectionCommands } from './selection-commands.svelte.ts';
  import type { Deletion } from '../history/deletion/deletion.svelte.ts';
  import type { FolderView } from './folder-view.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { isForScreen } from '../../context/shortcuts.ts';
  import { TableSession } from './saving/table-session.svelte.ts';
  import { TableTyping } from './saving/table-typing.svelte.ts';
  import { NAME_COLUMN } from '../../../main/shared/table/rows.ts';
  import RemoveFolder from '../folders/RemoveFolder.svelte';
  import Unanswered from '../../context/LoadingState.svelte';
  import BulkEditDialog from './BulkEditDialog.svelte';
  import PrintedTable from './PrintedTable.svelte';
  import RecordGrid from './RecordGrid.svelte';
  import TableBar from './TableBar.svelte';
  import TableFoot from './TableFoot.svelte';
  import TableHeader from './TableHeader.svelte';
  import CardLayout from './views/CardLayout.svelte';
  import { TableViews } from './views/table-views.svelte.ts';
  import { viewActions } from './views/view-actions.ts';
  import ViewBar from './views/ViewBar.svelte';
  import ViewNameDialog from './views/ViewNameDialog.svelte';
  import { shownNameFields } from '../../content/columns/shown-name-fields.ts';
  import { getUploads } from '../../content/files/uploads.svelte.ts';
  import { t } from './messages.ts';
  import { folderName, visibleFolder } from '../../client/folder-names.ts';
  import { followPlace } from '../../context/follow-place.svelte.ts';
  import FirstPaste from './adding/FirstPaste.svelte';
  import NewRowDialog from './adding/NewRowDialog.svelte';
  import PasteOfferDialog from './pasting/PasteOfferDialog.svelte';
  import { windowStorage } from '../../client/window-storage.ts';
  import { shortcutKey } from '../../ui/keyboard/shortcut-key.ts';

  interface Props {
    bucket: string;
    openKey: string | undefined;
    folder: FolderView;
    deletion: Deletion;
  }
  let { bucket, openKey, folder, deletion }: Props = $props();

  const app = getApp();
  const uploads = getUploads();
  const session = untrack(() =>
    TableSession.open(app, bucket, {
      look: folder.settings,
      onUnsaved: (words, saveAgain) => notify('error', words, { label: t('saveAgain'), onClick: saveAgain }),
      onLateResult: ({ tone, text }, undo) =>
        notify(tone, text, undo === null ? undefined : { label: t('undo'), onClick: undo }),
      page: window,
      storage: windowStorage,
    }),
  );
  onDestroy(() => session.leave(app));
  const { table, selection: mark, saving, editing } = session;
  $effect(() => {
    const [name, field] = [table.bucket, table.importedNameField];
    if (field === undefined) return;
    untrack(() => shownNameFields.set(name, field));
    return () => shownNameFields.delete(name);
  });
  const typing = untrack(() => new TableTyping(app, bucket));
  onDestroy(() => typing.close());
  const columns = setColumnCommands(new ColumnCommands(session, (notice) => records.report(notice)));
  let scroller = $state<HTMLDivElement>();
  let filterField = $state<HTMLInputElement>();
  const records = untrack(() => new SelectionCommands(app, session, deletion, () => scroller?.focus()));
  onDestroy(() => records.pasteOffer.close());
  const views = untrack(() => new TableViews(table, folder, notify, app.undo));
  onDestroy(() => views.close());
  untrack(() =>
    followPlace(
      app.router,
      bucket,
      'view',
      () => views.openId ?? '',
      (id) => views.show(id || null),
    ),
  );
  let section = $state<HTMLElement>();
  /** Stays true during a reload, so that an empty table keeps the input of its new row. */
  let hasLoaded = $state(false);
  const hasContent = $derived(
    table.rows.length > 0 || (hasLoaded && table.schema.columns.some(({ deleted }) => deleted !== true)),
  );
  const hasSelection = $derived(views.layout === 'table' && records.count > 1);

  $effect.pre(() => {
    void [views.saved, views.isLoading];
    untrack(() => views.sync());
  });
  $effect.pre(() => {
    if (!table.loading) hasLoaded = table.error === null && table.schema.isLoaded;
  });
  $effect(() => app.actions.offer(viewActions(views)));

  function focusRecords(): void {
    (scroller ?? section?.querySelector<HTMLElement>('[data-card]'))?.focus();
  }

  function closeColours(): void {
    views.areColoursOpen = false;
    // The dialog traps the focus until it is removed.
    void tick().then(focusRecords);
  }

  function onWindowKey(event: KeyboardEvent): void {
    const hasModifier =
      (event.ctrlKey || event.metaKey) &&
      !event.defaultPrevented &&
      !app.layers.wasCovered(event) &&
      openKey === undefined;
    const key = shortcutKey(event);
    const isFind = hasModifier && key === 'f';
    if (!isFind && !isForScreen(app, event)) return;
    if (isFind || key === '/') filterField?.focus();
    else if (key === 'n') records.create();
    else return;
    event.preventDefault();
  }

  /** Publishes the cell editor's input to teammates. */
  $effect(() => {
    const cell = editing.editedCell;
    if (cell !== null) typing.update(cell);
    else untrack(() => typing.leave((left) => table.rows.find(({ key }) => key === left)?.text));
  });

  /** Activates the first cell after a spreadsheet import. */
  $effect(() => {
    const { importedInto: arrivedIn, sheet } = app.overlays;
    if (arrivedIn !== bucket || sheet !== null || !scroller || table.shown.length === 0) return;
    app.overlays.importedInto = null;
    untrack(() => mark.set(0, 0));
    // The dialog traps the focus until it is removed.
    void tick().then(() => scroller?.focus());
  });

  /** One line per unsaved cell: the record, the column, and the new value or the addition. */
  function unsavedCells(): string {
    return writeBlock(
      editing.unsavedChanges.map(({ seen, column, written = '', addition }) => {
        const value = written.startsWith('"') ? String(JSON.parse(written)) : written;
        const added = addition && `${addition.amount > 0 ? '+' : ''}${addition.amount}`;
        return [seen.key, table.schema.column(column)?.label ?? column, added ?? value];
      }),
    );
  }

  /** Prints the selected rows, or else all that are shown. */
  function printLabels(): void {
    app.overlays.showLabels(bucket, hasSelection ? records.keys : table.shown.map(({ key }) => key));
  }

  $effect(() =>
    app.actions.offer([
      {
        id: 'labels',
        needs: 'editor',
        label: t('printLabels'),
        detail: t('table'),
        can: () => !table.loading && table.shown.length > 0,
        run: printLabels,
      },
    ]),
  );

  $effect(() => uploads.setDropTarget({ bucket, folder: '' }));
</script>

<svelte:window onkeydown={onWindowKey} />
<PrintedTable {table} isBeside={openKey !== undefined} />

<section
  bind:this={section}
  class="records pane-column"
  aria-label={t('recordsIn', { folder: visibleFolder(bucket) })}
  data-testid="record-table"
>
  <TableHeader {table} onNew={() => records.create()} bind:filterField onLeave={focusRecords} />
  <ViewBar {table} {views} {folder} />
  {#if hasContent && views.layout !== 'table'}
    <CardLayout {views} {session} {records} {openKey} />
  {:else if hasContent}
    <RecordGrid {session} {records} {typing} {folder} {openKey} bind:scroller />
  {:else if table.loading || table.error !== null}
    <Unanswered
      waiting={t('loading')}
      title={t('loadFailed')}
      trouble={table.error}
      onRetry={() => void table.reload()}
      busy={table.loading}
    />
  {:else if app.isReader}
    <EmptyState title={t('noRecords')}>
      {#snippet icon()}<Table2 />{/snippet}
      {#snippet action()}
        <Button onclick={() => folder.choose('list')}>
          {t('showList')}
        </Button>
      {/snippet}
    </EmptyState>
  {:else}
    <EmptyState title={t('noRecords')} text={t(table.others === 0 ? 'noRecordsText' : 'noRecordsBesideNotes')}>
      {#snippet icon()}<Table2 />{/snippet}
      {#snippet action()}
        <Button variant="primary" onclick={() => records.create()}>{t('newRow')}</Button>
        <Button data-testid="add-first-column" onclick={() => columns.open({ name: 'add' })}>
          {headingText('add')}
        </Button>
        <Button variant="ghost" onclick={() => folder.choose('list')}>{t('showList')}</Button>
        {#if table.others === 0}<RemoveFolder {bucket} />{/if}
      {/snippet}
    </EmptyState>
  {/if}
  {#if editing.failed > 0 && app.isReader}
    {#await import('../../status/access/UnsavedText.svelte') then { default: UnsavedText }}
      <UnsavedText name="{folderName(bucket)}.tsv" text={unsavedCells} onDiscard={() => editing.discard()} />
    {/await}
  {:else if editing.failed > 0}
    <Banner tone="danger" testid="table-unsaved">
      {t('unsaved', { count: editing.failed, reason: editing.error })}
      {#snippet actions()}<Button onclick={() => editing.retry()}>{t('saveAgain')}</Button>{/snippet}
    </Banner>
  {/if}
  {#if hasSelection}
    <TableBar testid="many">
      <p role="status" data-testid="many-count">
        {records.sum === null
          ? t('selected', { count: records.count })
          : t('selectedWithSum', { count: records.count, sum: records.sum })}
      </p>
      {#if !app.isPhone}
        <Button variant="ghost" data-testid="save-chosen" onclick={() => app.overlays.showExport('xlsx', records.keys)}>
          {t('exportSelected')}
        </Button>
      {/if}
      {#if !app.isReader}
        {#if !app.isPhone}
          <IconButton label={t('printLabels')} data-testid="many-labels" onclick={printLabels}>
            <QrCode />
          </IconButton>
        {/if}
        <Button data-testid="many-open" onclick={() => records.change()}>{t('changeAll')}</Button>
        {#if !app.isPhone}
          <Button data-testid="many-back" onclick={() => app.overlays.showRestore(bucket, records.keys)}>
            {t('restoreSelected')}
          </Button>
        {/if}
        <Button data-testid="many-move" onclick={() => records.move()}>{t('move')}</Button>
        <Button data-testid="many-delete" onclick={() => records.delete(false)}>{t('delete')}</Button>
      {/if}
    </TableBar>
  {/if}
  <TableFoot
    {table}
    saved={saving.state({ isTyped: editing.isChanged, failed: editing.failed > 0 })}
    hasChosen={hasSelection}
    hasTotal={views.layout === 'table' && table.shown.length > 0}
  />
</section>
{#if views.naming !== null && !app.isReader}<ViewNameDialog {views} />{/if}
{#if views.areColoursOpen && table.schema.isLoaded && !app.isReader}
  {#await import('./colours/ColoursDialog.svelte') then { default: ColoursDialog }}
    <ColoursDialog {table} {views} onClose={closeColours} />
  {/await}
{/if}
{#if records.pendingEdit !== null && !app.isReader}
  <BulkEditDialog
    {table}
    {editing}
    {...records.pendingEdit}
    column={table.columns[mark.column]?.name ?? NAME_COLUMN}
    onDone={(told) => records.changed(told)}
    onClose={() => (records.pendingEdit = null)}
  />
{/if}
{#if !app.isReader}
  {#if hasLoaded && table.rows.length === 0 && openKey === undefined}<FirstPaste {session} {records} />{/if}
  {#if records.newRow !== null}
    <NewRowDialog {records} request={records.newRow} label={table.columns[0]?.label ?? table.nameTitle} />
  {/if}
  {#if records.pasteOffer.open !== null}<PasteOfferDialog offer={records.pasteOffer.open} />{/if}
  <ColumnDialogs onLeave={() => scroller?.focus()} />
{/if}

<style>
  .records {
    min-width: 0;
    border-right: 1px solid var(--line);
  }
</style>
