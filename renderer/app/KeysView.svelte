<script lang="ts">
  import { untrack } from 'svelte';
  import { FilePlus, FileText } from '@lucide/svelte';
  import Button from '../ui/Button.svelte';
  import EmptyState from '../ui/EmptyState.svelte';
  import Kbd from '../ui/Kbd.svelte';
  import { getApp } from '../context/app.svelte.ts';
  import { Deletion } from '../features/history/deletion.svelte.ts';
  import { FolderView } from '../features/table/folder-view.svelte.ts';
  import EditorPane from '../features/editor/EditorPane.svelte';
  import AwayLine from '../features/folders/AwayLine.svelte';
  import DeleteDialog from '../features/folders/DeleteDialog.svelte';
  import KeyList from '../features/folders/KeyList.svelte';
  import NewPage from '../features/folders/NewPage.svelte';
  import Later from '../ui/Later.svelte';
  import Unanswered from '../context/Unanswered.svelte';
  import { getOfflineDevices } from '../features/copies/offline-devices.svelte.ts';

  interface Props {
    bucket: string | undefined;
    entryKey: string | undefined;
  }
  let { bucket, entryKey }: Props = $props();

  const app = getApp();
  const offlineDevices = getOfflineDevices();
  const deletion = new Deletion(app);
  const shown = $derived(bucket ?? app.buckets?.[0]);
  const team = $derived(app.status?.team?.teamId ?? '');
  const folder = $derived.by(() => {
    // An import changes the remembered view of a folder.
    void app.overlays.sheetsTaken;
    return new FolderView(team, shown ?? '', window.localStorage);
  });
  const isNew = $derived(app.overlays.open === 'new-key');
  const isTable = $derived(folder.view === 'table');
  /** A chunk of its own: not every team has records. */
  const table = () => import('../features/table/TableView.svelte');

  /** Outside edge: who is asked about it depends on the folder alone. */
  $effect(() => {
    const bucket = shown;
    if (bucket !== undefined) untrack(() => offlineDevices.open(bucket));
  });

  function afterDelete(name: { bucket: string; key: string }): void {
    if (name.bucket === bucket && name.key === entryKey) app.router.replace({ screen: 'keys', bucket });
  }
</script>

<h1 class="visually-hidden">Notes & lists</h1>
{#if shown === undefined && !isNew}
  {#if app.buckets === null}
    <Unanswered
      waiting="Reading the folders…"
      title="The folders could not be read"
      trouble={app.troubles.buckets ?? null}
      onRetry={() => void app.refreshBuckets()}
    />
  {:else}
    <EmptyState
      title="Write your team's first note"
      text="It saves itself, and is on your teammates' devices a moment later. Spreadsheets and files can be dropped here too."
    >
      {#snippet icon()}<FilePlus />{/snippet}
      {#snippet action()}
        <Button variant="primary" data-testid="new-key" onclick={() => app.overlays.showNewKey('')}>
          Write a note
        </Button>
        {#if !app.isPhone}<Button
            variant="ghost"
            data-testid="import-first"
            onclick={() => app.overlays.show('import')}
          >
            Import a file…
          </Button>{/if}
      {/snippet}
    </EmptyState>
  {/if}
{:else}
  <div class="folder">
    <div class={['keys', { editing: isNew || entryKey !== undefined, table: isTable, alone: shown === undefined }]}>
      {#if shown !== undefined}
        {#key shown}
          {#if isTable}
            <Later load={table}>
              {#snippet children(TableView)}<TableView
                  bucket={shown}
                  openKey={entryKey}
                  {folder}
                  {deletion}
                />{/snippet}
            </Later>
          {:else}
            <KeyList bucket={shown} openKey={entryKey} {folder} {deletion} />
          {/if}
        {/key}
      {/if}
      <!-- In one place whatever stands beside it: what is typed stays when the team's first folder comes meanwhile. -->
      {#if isNew}
        <NewPage />
      {:else if shown !== undefined && entryKey !== undefined}
        {#key app.moves.placeOf({ bucket: shown, key: entryKey })}<EditorPane
            bucket={shown}
            {entryKey}
            {deletion}
          />{/key}
      {:else if !isTable}
        <div class="rest">
          <EmptyState title="Nothing is open" text="Choose a note from the list, or begin a new one.">
            {#snippet icon()}<FileText />{/snippet}
            {#snippet action()}
              <p class="hints">
                <Kbd keys={['j']} />
                <Kbd keys={['k']} /> to choose, <Kbd keys={['Enter']} /> to open, <Kbd keys={['n']} /> for a new one
              </p>
            {/snippet}
          </EmptyState>
        </div>
      {/if}
    </div>
    {#if offlineDevices.mayHaveNewer.length > 0}<AwayLine away={offlineDevices.mayHaveNewer} />{/if}
  </div>
{/if}
<DeleteDialog {deletion} onDone={afterDelete} />

<style>
  .folder {
    display: grid;
    grid-template-rows: minmax(0, 1fr) auto;
    grid-template-columns: minmax(0, 1fr);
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
  .rest {
    display: grid;
    min-height: 0;
    overflow: auto;
  }
  .hints {
    color: var(--text-muted);
    font-size: var(--size-s);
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
