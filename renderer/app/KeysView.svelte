<script lang="ts">
  import { untrack } from 'svelte';
  import { FileText } from '@lucide/svelte';
  import EmptyState from '../ui/feedback/EmptyState.svelte';
  import Kbd from '../ui/keyboard/Kbd.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { Deletion } from '../workspace/history/deletion/deletion.svelte.ts';
  import { FolderView } from '../workspace/table/folder-view.svelte.ts';
  import EditorPane from '../workspace/editor/EditorPane.svelte';
  import { getPanes } from '../context/panes.svelte.ts';
  import KeyList from '../workspace/folders/KeyList.svelte';
  import NewPage from '../workspace/folders/NewPage.svelte';
  import Later from '../ui/Lazy.svelte';
  import Unanswered from '../context/LoadingState.svelte';
  import { getOfflineDevices } from '../status/copies/offline-devices.svelte.ts';
  import ExpiryNotice from '../status/expiry/ExpiryNotice.svelte';
  import { SCREENS } from '../context/screens.ts';
  import { getFolderTables } from './folder-tables.svelte.ts';
  import { t } from './messages.ts';
  import Message from '../ui/Message.svelte';
  import { folderName } from '../client/folder-names.ts';
  import { FIRST_FOLDER } from '../client/key-name.ts';
  import { windowStorage } from '../client/window-storage.ts';

  interface Props {
    bucket: string | undefined;
    entryKey: string | undefined;
  }
  let { bucket, entryKey }: Props = $props();

  const app = getApp();
  const offlineDevices = getOfflineDevices();
  const tables = getFolderTables();
  const panes = getPanes();
  const isWide = $derived(panes.wide.isOn && entryKey !== undefined);
  const deletion = new Deletion(app);
  const shown = $derived(bucket ?? app.buckets?.[0]);
  const team = $derived(app.status?.team?.teamId ?? '');
  const folder = $derived.by(() => {
    // An import can change the folder's stored view, so read it again after each import.
    void app.overlays.sheetImports;
    return new FolderView(team, shown ?? '', windowStorage);
  });
  const isNew = $derived(app.overlays.open === 'new-key');
  const isTable = $derived(folder.view === 'table');
  /** Beside a list or table, a page for another folder would seem to belong to it. */
  const isAlone = $derived(
    shown === undefined ||
      (isNew && app.overlays.newKeyBucket === '' && (isTable || folderName(shown) !== FIRST_FOLDER)),
  );
  /** Loaded lazily, because not every team has records. */
  const table = () => import('../workspace/table/TableView.svelte');
  const deleteDialog = import('../workspace/folders/DeleteDialog.svelte').catch(() => null);
  const firstSteps = () => import('./FirstSteps.svelte');

  /** Only a table can show a saved view, and only a list a subfolder. */
  $effect.pre(() => {
    const { place } = app.router;
    if (place === null || place.bucket !== shown) return;
    const needed = place.view ? 'table' : place.path ? 'list' : undefined;
    untrack(() => needed !== undefined && needed !== folder.view && folder.choose(needed));
  });

  /** Tracks only the folder: `untrack` keeps the state that `open` reads from rerunning this effect. */
  $effect(() => {
    const bucket = shown;
    if (bucket !== undefined) untrack(() => offlineDevices.open(bucket));
  });

  function afterDelete(name: { bucket: string; key: string }): void {
    if (name.bucket === bucket && name.key === entryKey) app.router.replace({ screen: 'keys', bucket });
  }
</script>

<h1 class="visually-hidden">{SCREENS.keys.label()}</h1>
{#if shown === undefined && !isNew}
  {#if app.buckets === null}
    <Unanswered
      waiting={t('foldersLoading')}
      title={t('foldersFailed')}
      trouble={app.errors.buckets ?? null}
      onRetry={() => void app.refreshBuckets()}
    />
  {:else}
    <Later load={firstSteps}>
      {#snippet children(FirstSteps)}<FirstSteps />{/snippet}
    </Later>
  {/if}
{:else}
  <div class="folder one-column">
    <div>
      {#if shown !== undefined && !isAlone}<ExpiryNotice bucket={shown} use="folder" />{/if}
    </div>
    <div
      class={[
        'keys',
        { editing: isNew || entryKey !== undefined, table: isTable && !isAlone, alone: isAlone, wide: isWide },
      ]}
    >
      {#if shown !== undefined && !isAlone}
        {#key shown}
          {#if isTable}
            <Later load={table}>
              {#snippet children(TableView)}
                <TableView bucket={shown} openKey={entryKey} {folder} {deletion} />
              {/snippet}
            </Later>
          {:else}
            <KeyList bucket={shown} openKey={entryKey} {folder} {deletion} />
          {/if}
        {/key}
      {/if}
      <!-- Rendered outside the list's block, so that typed text survives if the team's first folder appears meanwhile. -->
      {#if isNew}
        <NewPage noteFolders={app.buckets?.filter((name) => !tables.isTable(name)) ?? []} />
      {:else if shown !== undefined && entryKey !== undefined}
        {#key app.moves.editorIdOf({ bucket: shown, key: entryKey })}
          <EditorPane bucket={shown} {entryKey} {deletion} />
        {/key}
      {:else if !isTable}
        <div class="rest">
          <EmptyState title={t('nothingOpen')} text={t(app.isReader ? 'chooseToRead' : 'nothingOpenHint')}>
            {#snippet icon()}<FileText />{/snippet}
            {#snippet action()}
              <p class="small-print">
                <Message parts={app.isReader ? t.rich('readerKeys') : t.rich('listKeys')}>
                  {#snippet choose()}<Kbd keys={['j']} /> <Kbd keys={['k']} />{/snippet}
                  {#snippet open()}<Kbd keys={['Enter']} />{/snippet}
                  {#snippet create()}<Kbd keys={['n']} />{/snippet}
                </Message>
              </p>
            {/snippet}
          </EmptyState>
        </div>
      {/if}
    </div>
  </div>
{/if}
{#if !app.isReader}
  {#await deleteDialog then dialog}
    {#if dialog !== null}<dialog.default {deletion} onDone={afterDelete} />{/if}
  {/await}
{/if}

<style>
  .folder {
    grid-template-rows: auto minmax(0, 1fr);
    height: 100%;
  }
  .keys {
    display: grid;
    grid-template-columns: minmax(17rem, 22rem) minmax(0, 1fr);
    min-height: 0;
  }
  .table,
  .keys.alone {
    grid-template-columns: minmax(0, 1fr);
  }
  .table.editing {
    grid-template-columns: minmax(0, 1fr) minmax(30rem, 46%);
  }
  .table.editing :global(.back) {
    display: grid;
  }
  .keys.editing.wide {
    grid-template-columns: minmax(0, 1fr);
  }
  .wide :global(.records),
  .wide :global(.key-list) {
    display: none;
  }
  .rest {
    display: grid;
    min-height: 0;
    overflow: auto;
  }
  @media (max-width: 64rem) {
    .keys,
    .table.editing {
      grid-template-columns: minmax(0, 1fr);
    }
    .editing :global(.records),
    .editing :global(.key-list),
    .keys:not(.editing) .rest {
      display: none;
    }
  }
</style>
