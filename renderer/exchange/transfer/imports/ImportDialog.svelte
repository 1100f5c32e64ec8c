<script lang="ts">
  /** The entry of all imports. It passes spreadsheets and backups on to their own dialogs. */
  import { onDestroy, untrack } from 'svelte';
  import { languageOf } from '../../../../main/shared/content-type.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import type { Picked } from '../../../context/overlays.svelte.ts';
  import { isSpreadsheet } from '../../../content/files/kinds.ts';
  import { getUploads } from '../../../content/files/uploads.svelte.ts';
  import AskStep from './AskStep.svelte';
  import ChooseStep from './ChooseStep.svelte';
  import { requestDiskPaths } from './disk-paths.ts';
  import { ImportDraft } from './draft.svelte.ts';
  import PreviewStep from './PreviewStep.svelte';
  import RunStep from './RunStep.svelte';
  import { importRunsOf } from './runs.svelte.ts';
  import { isBackup, isBackupFolder } from './source.ts';

  const app = getApp();
  const uploads = getUploads();
  const runs = importRunsOf(app);
  const { items: given = [], place = uploads.place, mayKeep = false, id } = untrack(() => app.overlays.importing) ?? {};
  /** Set if the dialog was opened from a folder's menu. */
  const chosenBucket = untrack(() => app.overlays.importing?.place?.bucket);
  const SAMPLE_KEYS = 50;

  let isAsking = $state(mayKeep && place !== null);
  let draft = $state.raw<ImportDraft | null>(null);
  let runId = $state(id);
  const run = $derived(runId === undefined ? undefined : runs.get(runId));

  if (!untrack(() => isAsking)) void begin(given);
  onDestroy(() => void draft?.discard());
  $effect(() => app.pendingUploads.add(() => (draft?.sent && draft.error === null ? 'running' : 'none')));

  async function begin(items: readonly Picked[]): Promise<void> {
    if (items.length === 0) return;
    const only = items.length === 1 && items[0]?.folder === undefined ? items[0]?.file : undefined;
    const isRestore = await (only !== undefined && isBackup(only));
    if ((await Promise.all(items.map(isBackupFolder))).includes(true)) return app.overlays.show('restore-backup');
    if (only !== undefined && isSpreadsheet(only.name)) return app.overlays.showSheet(await sheetFolder(), only);
    if (only !== undefined && isRestore) return app.overlays.showBackup(only);
    isAsking = false;
    // The default folder of a new team does not exist yet.
    const offered = app.buckets?.length === 0 ? null : place;
    draft = new ImportDraft(app.client, items, offered, place !== uploads.place);
    await draft.start(app.desktop.isAvailable ? requestDiskPaths(items) : Promise.resolve(null));
  }

  /** Rows go into the chosen folder if it is empty or has records. Otherwise the file names a new table. */
  async function sheetFolder(): Promise<string> {
    if (chosenBucket === undefined) return '';
    const { keys } = await app.client
      .keys({ bucket: chosenBucket, limit: SAMPLE_KEYS, here: true })
      .catch(() => ({ keys: [] }));
    return keys.length === 0 || keys.some(({ contentType }) => languageOf(contentType) === 'json') ? chosenBucket : '';
  }

  function chooseAgain(): void {
    void draft?.discard();
    draft = null;
  }

  async function importNow(): Promise<void> {
    const started = await draft?.run();
    if (started === null || started === undefined) return;
    runs.update(started);
    runId = started.id;
    draft = null;
  }
</script>

{#if run !== undefined}
  <RunStep {run} />
{:else if draft !== null}
  <PreviewStep {draft} onImport={importNow} onChooseAgain={chooseAgain} />
{:else if isAsking && place !== null}
  <AskStep items={given} {place} onImport={() => void begin(given)} />
{:else}
  <ChooseStep onChoose={(items) => void begin(items)} />
{/if}
