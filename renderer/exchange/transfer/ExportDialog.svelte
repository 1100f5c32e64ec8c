<script lang="ts" module>
  import { FolderExporting } from './folder-export.svelte.ts';
  import { readViewSettings } from '../../context/view-settings.ts';

  /** An export that a closed dialog left running. The next dialog shows it again. */
  let unwatched: FolderExporting | undefined;
</script>

<script lang="ts">
  /** Exports one folder, or all folders, as a spreadsheet, a backup, a zip or plain files. */
  import { CircleCheck } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import ChoiceCard from '../../ui/controls/ChoiceCard.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { saveFile } from '../../ui/platform/save-file.ts';
  import { formatSize } from '../../ui/format/size.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import DiskFolderField from '../../context/DiskFolderField.svelte';
  import { notify } from '../../ui/feedback/notices.ts';
  import { FileExport } from './file-export.svelte.ts';
  import { exportGapsText } from '../../client/offline-text.ts';
  import { exportName } from '../../client/transfer-text.ts';
  import ErrorCard from './ErrorCard.svelte';
  import FolderExportDialog from './FolderExportDialog.svelte';
  import { bucketIn } from '../../context/screens.ts';
  import { t } from './messages.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { windowStorage } from '../../client/window-storage.ts';

  const app = getApp();
  const bucket = $derived(bucketIn(app));
  const file = new FileExport({ api: app.client, save: saveFile, now: () => new Date().toISOString() });
  const format = app.overlays.exportFormat;
  const keys = app.overlays.exportKeys;
  const folder = (format === null ? unwatched : undefined) ?? new FolderExporting(app);
  let isWhole = $derived(bucket === '');
  let chosenForm = $state<(typeof FORMS)[number]['as']>();
  const isTable = $derived(readViewSettings(windowStorage, app.status?.team?.teamId ?? '', bucket).view === 'table');
  let dir = $state('');
  // A spreadsheet export starts at once, because the table already chose its records and format.
  if (format !== null) begin();
  else if (unwatched === undefined) void folder.resume().then(announce);
  else unwatched = undefined;

  const FORMS = [
    { as: 'xlsx', words: 'asExcel', detail: 'asExcelDetail' },
    { as: 'csv', words: 'asCsv', detail: 'asCsvDetail' },
    { as: 'jsonl', words: 'asBackup', detail: 'asBackupDetail' },
    { as: 'zip', words: 'asZip', detail: 'asZipDetail' },
    { as: 'folder', words: 'asFolder', detail: 'asFolderDetail' },
  ] as const;
  /** A spreadsheet holds the rows of one folder. */
  const forms = $derived(FORMS.filter(({ as }) => !isWhole || (as !== 'xlsx' && as !== 'csv')));
  const form = $derived(forms.find(({ as }) => as === chosenForm)?.as ?? (isTable && !isWhole ? 'xlsx' : 'jsonl'));
  const TITLES = {
    choose: 'exportTitle',
    exporting: 'exporting',
    conflicts: 'exportAskTitle',
    saving: 'exported',
    done: 'exported',
    unsaved: 'notSaved',
    stopped: 'stopped',
    failed: 'notExported',
  } as const;
  const choices = $derived([
    ...(bucket === '' ? [] : [{ whole: false, words: visibleFolder(bucket), detail: t('openFolder') }]),
    { whole: true, words: t('wholeTeam'), detail: t('wholeTeamDetail') },
  ]);
  // These are functions, because `saveTable` can read them after the dialog has closed.
  const amount = (): { count: number; size: string } => ({ count: file.keys, size: formatSize(file.bytes) });
  const missed = (): string => exportGapsText(file.missed, (member) => app.nameOf(member));

  // An export that outlived the dialog would later open an unexpected save dialog.
  onDestroy(() => file.stop());
  onDestroy(() => {
    if (folder.isRunning) unwatched = folder;
  });
  $effect(() => (file.isRunning ? app.overlays.hold() : undefined));

  /** During an export, this stops it instead of closing the dialog. */
  function close(): void {
    if (file.stage === 'exporting') file.stop();
    else app.overlays.close();
  }

  function begin(event?: SubmitEvent): void {
    event?.preventDefault();
    if (format !== null) void saveTable(format);
    else if (form === 'xlsx' || form === 'csv') void saveTable(form);
    else if (form !== 'folder') void file.run(isWhole ? null : bucket, form);
    else if (dir.trim() === '') folder.error = t('exportNeedsFolder');
    else {
      const subfolder = exportName(isWhole ? null : bucket, new Date().toISOString(), '').slice(0, -1);
      void folder
        .start({ ...(!isWhole && { bucket }), dir: dir.trim(), subfolder, reachable: true, titles: true })
        .then(announce);
    }
  }

  /** Reports the end of an export whose dialog is closed. The dialog opens again if there is more to say. */
  function announce(): void {
    const { run } = folder;
    if (unwatched !== folder || run === null) return;
    const isComplete = run.state === 'done' && run.missing === 0 && run.maybeStale !== true;
    if (isComplete && run.formulaRisks === undefined) {
      unwatched = undefined;
      notify('success', t('exportedTo', { dir: visible(run.dir) }));
    } else
      notify('error', t(isComplete ? 'exportHasWarning' : run.state === 'done' ? 'exportHasGaps' : 'notExported'), {
        label: t('exportDetails'),
        onClick: () => app.overlays.show('export'),
      });
  }

  async function saveTable(as: 'csv' | 'xlsx'): Promise<void> {
    await file.run(bucket, as, keys);
    finishTable();
  }

  function showConflicts(): void {
    app.overlays.close();
    app.router.go({ screen: 'inbox' });
  }

  /** Closes the dialog after a successful export, unless there is a warning. */
  function finishTable(): void {
    if (file.stage !== 'done' || missed() !== '' || file.sheetWarnings.length > 0) return;
    app.overlays.close();
    notify('success', t('exportDone', { ...amount(), file: file.path === '' ? file.name : visible(file.path) }));
  }
</script>

{#if folder.run !== null}
  <FolderExportDialog {folder} run={folder.run} />
{:else}
  <Dialog open title={t(TITLES[file.stage])} step={file.stage} testid="export-dialog" onClose={close}>
    {#if file.stage === 'choose'}
      <form class="stack-l" id="export" onsubmit={begin}>
        <fieldset class="what stack-s">
          <legend>{t('exportWhat')}</legend>
          {#each choices as { whole, words, detail } (whole)}
            {const what = $derived(whole ? 'team' : 'bucket')}
            <ChoiceCard
              name="export-what"
              value={what}
              checked={isWhole === whole}
              {words}
              {detail}
              testid="export-{what}"
              onChoose={() => (isWhole = whole)}
            />
          {/each}
        </fieldset>
        <fieldset class="what stack-s">
          <legend>{t('exportAs')}</legend>
          {#each forms as { as, words, detail } (as)}
            <ChoiceCard
              name="export-as"
              value={as}
              checked={form === as}
              words={t(words)}
              detail={t(detail)}
              testid="export-as-{as}"
              onChoose={() => (chosenForm = as)}
            />
          {/each}
        </fieldset>
        {#if form === 'folder'}
          <DiskFolderField label={t('exportInto')} error={folder.error} bind:value={dir} />
          {#if !isWhole}
            <Button variant="ghost" data-testid="open-mirror" onclick={() => app.overlays.showMirror(bucket)}>
              {t('mirrorInstead')}
            </Button>
          {/if}
        {/if}
      </form>
      <p class="small-print">{t(form === 'jsonl' ? 'exportHint' : 'plainHint')}</p>
    {:else if file.stage === 'exporting'}
      {#if file.total > 0}<Progress label={t('exporting')} done={file.keys} of={file.total} />{/if}
      <p class="running inline-s" data-testid="export-progress"><Spinner />{t('exportProgress', amount())}</p>
    {:else if file.stage === 'conflicts' && file.missed.conflicts !== undefined}
      {const { count, titles } = $derived(file.missed.conflicts)}
      <div class="stack-s" data-testid="export-conflicts">
        <p>{t('exportAsk', { count })}</p>
        <ul>
          {#each titles as title, at (at)}<li>{visible(title)}</li>{/each}
          {#if count > titles.length}<li>{t('exportAskMore', { count: count - titles.length })}</li>{/if}
        </ul>
      </div>
    {:else if file.stage === 'done'}
      <p class="running inline-s" role="status" data-testid="export-done">
        <span class="ok"><CircleCheck size={16} aria-hidden="true" /></span>{t('exportDone', {
          ...amount(),
          file: file.name,
        })}
      </p>
      <p class="small-print" data-testid="export-place">
        {file.path === '' ? t('exportInDownloads') : visible(file.path)}
      </p>
      {#if missed() !== ''}<p class="small-print" data-testid="export-missed">{missed()}</p>{/if}
      {#each file.sheetWarnings as warning (warning)}<p data-testid="export-warning">{warning}</p>{/each}
      {#if file.missed.missing !== undefined}
        <p data-testid="export-missing">{t('exportMissing', { count: file.missed.missing })}</p>
      {/if}
    {:else if file.stage === 'saving'}
      <p class="running inline-s" role="status" data-testid="export-saving">
        <Spinner />{t('exportChoosePlace', amount())}
      </p>
    {:else if file.stage === 'unsaved' && file.trouble === null}
      <p role="status" data-testid="export-unsaved">{t('exportNoPlace', amount())}</p>
    {:else if file.stage === 'stopped'}
      <p role="status" data-testid="export-stopped">{t('nothingSaved')}</p>
    {:else if file.trouble !== null}
      <ErrorCard trouble={file.trouble} testid="export-trouble" />
    {/if}
    {#snippet footer()}
      {#if file.stage === 'choose'}
        <Button onclick={close}>{t('cancel')}</Button>
        <Button variant="primary" type="submit" form="export" data-testid="export-now">{t('export')}</Button>
      {:else if file.stage === 'exporting'}
        <Button data-testid="export-stop" onclick={close}>{t('stop')}</Button>
      {:else if file.stage === 'conflicts'}
        <Button variant="ghost" data-testid="export-close" onclick={close}>{t('cancel')}</Button>
        <Button data-testid="export-anyway" onclick={() => void file.save().then(finishTable)}>
          {t('exportAnyway')}
        </Button>
        <Button variant="primary" data-testid="export-resolve" onclick={showConflicts}>{t('exportResolve')}</Button>
      {:else if file.stage === 'unsaved'}
        <Button data-testid="export-close" onclick={close}>{t('close')}</Button>
        <Button variant="primary" data-testid="export-save-again" onclick={() => void file.save()}>{t('save')}</Button>
      {:else}
        {#if file.stage === 'done'}
          <Button data-testid="export-save-again" onclick={() => void file.save()}>{t('saveAgain')}</Button>
        {:else if file.stage !== 'saving'}
          <Button data-testid="export-again" onclick={() => begin()}>{t('exportAgain')}</Button>
        {/if}
        <Button variant="primary" data-testid="export-close" onclick={close}>{t('close')}</Button>
      {/if}
    {/snippet}
  </Dialog>
{/if}

<style>
  ul {
    padding-left: var(--space-5);
    list-style: disc;
    overflow-wrap: anywhere;
  }
  legend {
    margin-bottom: var(--space-2);
    padding: 0;
    font-weight: var(--weight-medium);
  }
  .what {
    grid-template-columns: repeat(auto-fit, minmax(min(11rem, 100%), 1fr));
  }
  .what > :global(label:last-of-type:nth-of-type(odd)) {
    grid-column: 1 / -1;
  }
  .running {
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .ok {
    display: grid;
    color: var(--ok);
  }
</style>
