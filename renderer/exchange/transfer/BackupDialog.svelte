<script lang="ts">
  /**
   * Imports a backup file, a daily backup or an archived store: a dry run first, then the import, both with progress.
   */
  import { onDestroy, untrack } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { BackupImport } from './backup-import.svelte.ts';
  import { countImportChanges, formatLineCount } from '../../client/transfer-text.ts';
  import { followJob } from '../../client/follow-job.ts';
  import ReportFigures from './ReportFigures.svelte';
  import OlderItems from './OlderItems.svelte';
  import ErrorCard from './ErrorCard.svelte';
  import SourceLine from './imports/SourceLine.svelte';
  import { pickedIn } from './imports/source.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const file = new BackupImport(app.client, (job, onChange) => followJob(app, job.id, onChange));
  const source = untrack(() => app.overlays.backup);
  const setAside = source instanceof File ? null : source;
  if (source !== null) void file.check(source);
  let input = $state<HTMLInputElement>();
  const changes = $derived(file.report === null ? 0 : countImportChanges(file.report));
  const older = $derived(file.stage === 'preview' && file.older?.count !== 0 ? file.older : null);
  const superseded = $derived((file.report?.superseded ?? 0) + (file.older?.superseded ?? 0));

  $effect(() => app.pendingUploads.add(() => (file.isRunning && file.sent < file.bytes ? 'running' : 'none')));

  const TITLES = {
    idle: 'checkingFile',
    checking: 'checkingFile',
    preview: 'importConfirm',
    importing: 'importing',
    done: 'imported',
    stopped: 'stopped',
    failed: 'notImported',
  } as const;
  const ARCHIVE_TITLES = {
    ...TITLES,
    checking: 'checkingArchive',
    preview: 'archiveConfirm',
    importing: 'archiveRestoring',
    done: 'archiveRestored',
  } as const;
  const title = $derived.by(() => {
    if (file.stage === 'failed' && changes > 0 && file.report?.dryRun === false) return t('partlyImported');
    return t((setAside === null ? TITLES : ARCHIVE_TITLES)[file.stage]);
  });
  const description = $derived.by(() => {
    if (setAside !== null) return file.stage === 'preview' ? t('archivePreview') : undefined;
    if (file.stage === 'checking' || file.stage === 'preview') return t('nothingWrittenYet');
    return file.stage === 'done' ? t('importRepeatable') : undefined;
  });
  const progress = $derived.by(() => {
    const lines = formatLineCount(file.report?.lines ?? 0);
    if (file.sent < file.bytes) return t('importRead', { sent: formatSize(file.sent), size: formatSize(file.bytes) });
    return file.stage === 'importing'
      ? `${lines}\u00a0· ${t('importWritten', { count: file.report?.written ?? 0 })}`
      : lines;
  });

  onDestroy(() => file.close());
  $effect(() => void (app.connection !== 'open' && file.disconnected()));
  $effect(() => (file.isRunning ? app.overlays.hold() : undefined));

  function chooseFile({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    const items = pickedIn([...(currentTarget.files ?? [])]);
    if (items.length > 0) app.overlays.showImport({ items });
  }

  /** During a run, this stops it and leaves the dialog open to show the result. */
  function close(): void {
    if (file.isRunning && app.connection === 'open') file.stop();
    else app.overlays.close();
  }
</script>

{#snippet other()}
  {#if setAside === null}
    <Button data-testid="import-other" onclick={() => input?.click()}>
      {t('otherFile')}
    </Button>
  {/if}
{/snippet}

<Dialog
  open
  {title}
  {...description === undefined ? {} : { description }}
  step={file.stage}
  testid="import-dialog"
  onClose={close}
>
  <input bind:this={input} type="file" hidden data-testid="import-file" onchange={chooseFile} />
  <SourceLine items={[{ name: file.name }]} detail={setAside === null ? formatSize(file.bytes) : undefined} />
  {#if file.isRunning}
    <div class="progress stack-s">
      {#if file.sent < file.bytes}
        <Progress label={title} done={file.sent} of={file.bytes} />
      {:else if file.job !== null && file.job.total > 0}
        <Progress label={title} done={file.job.done} of={file.job.total} />
      {/if}
      <!-- Not a live region: screen readers can read the progress bar on demand. -->
      <p data-testid="import-progress">
        {progress}
      </p>
    </div>
  {:else if file.trouble !== null}
    <ErrorCard trouble={file.trouble} testid="import-trouble" />
  {/if}
  {#if file.report !== null && !file.isRunning && (file.stage !== 'failed' || changes > 0)}
    <ReportFigures id="import-figures" report={file.report} stopped={file.stage === 'stopped'} />
  {/if}
  {#if older !== null}<OlderItems {older} bind:selection={file.selection} />{/if}
  {#if file.stage === 'preview' && (file.restoresSuperseded || superseded > 0)}
    <label class="back">
      <input
        type="checkbox"
        checked={file.restoresSuperseded}
        data-testid="import-back"
        onchange={({ currentTarget }) => void file.restoreSuperseded(currentTarget.checked)}
      />
      {t('restoreSuperseded')}
    </label>
  {/if}
  {#if file.stage === 'preview' && changes === 0 && older === null}
    <p data-testid="import-nothing">{t('nothingToWrite')}</p>
  {/if}
  {#if !file.isRunning && file.job?.canUndo === true && changes > 0}<p>{t('undoInChanges')}</p>{/if}
  {#snippet footer()}
    {#if file.isRunning}
      <Button data-testid="import-stop" onclick={() => file.stop()}>{t('stop')}</Button>
    {:else if file.stage === 'preview' && (changes > 0 || file.hasSelection)}
      {@render other()}
      <Button
        variant="primary"
        aria-describedby="import-figures"
        data-testid="import-now"
        onclick={() => void file.importNow()}
      >
        {t('import')}
      </Button>
    {:else}
      {@render other()}
      {#if file.stage === 'failed' || file.stage === 'stopped'}
        <Button data-testid="import-again" onclick={() => void file.checkAgain()}>{t('checkAgain')}</Button>
      {/if}
      <Button variant="primary" aria-describedby="import-figures" data-testid="import-close" onclick={close}>
        {t('close')}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  .back {
    display: flex;
    gap: var(--space-2);
    align-items: baseline;
  }
  .progress p {
    color: var(--text-muted);
    font-size: var(--size-s);
    font-variant-numeric: tabular-nums;
  }
</style>
