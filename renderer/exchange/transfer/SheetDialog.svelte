<script lang="ts">
  /** Imports a spreadsheet into a folder: a preview of its columns, then the import, then the resulting table. */
  import { FileSpreadsheet } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/controls/Button.svelte';
  import CharsetSelect from '../../client/CharsetSelect.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Field from '../../ui/controls/Field.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { sanitizeFileName } from '../../content/files/file-title.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/feedback/notices.ts';
  import { followJob } from '../../client/follow-job.ts';
  import { SheetImport } from './sheet-import.svelte.ts';
  import { saveViewSettings } from '../../context/view-settings.ts';
  import SheetColumns from './SheetColumns.svelte';
  import SheetQuestions from './SheetQuestions.svelte';
  import ExpiryNotice from '../../status/expiry/ExpiryNotice.svelte';
  import ErrorCard from './ErrorCard.svelte';
  import { getUploads } from '../../content/files/uploads.svelte.ts';
  import { t } from './messages.ts';
  import { translate } from '../../../main/shared/i18n/translator.ts';
  import type { RowMessage, SheetReport } from '../../../main/contract/exchange/sheet-report.ts';
  import { visibleFolder } from '../../client/folder-names.ts';
  import { windowStorage } from '../../client/window-storage.ts';

  const app = getApp();
  const uploads = getUploads();
  const { folder, file } = app.overlays.sheet ?? { folder: '', file: null };
  const sheet = new SheetImport(app.client, (job, onChange) => followJob(app, job.id, onChange), folder);
  let input = $state<HTMLInputElement>();
  if (file !== null) void sheet.check(file);
  /** The folder that was open when the file was dropped or chosen. */
  const place = uploads.place;

  const TITLES = {
    preview: 'sheetConfirm',
    importing: 'importing',
    done: 'imported',
    stopped: 'stopped',
    failed: 'notImported',
  } as const;
  const isBusy = $derived(sheet.stage === 'importing');
  const changes = $derived(sheet.report?.written ?? 0);

  // An import goes on without the window.
  onDestroy(() => void (sheet.stage === 'importing' || sheet.stop()));
  $effect(() => app.pendingUploads.add(() => (isBusy && sheet.isUploading ? 'running' : 'none')));
  $effect(() => (isBusy ? app.overlays.hold() : undefined));
  $effect(() => (isBusy || sheet.stage === 'done' ? undefined : app.overlays.allowFileDrop()));

  function chooseFile({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    const chosen = currentTarget.files?.[0];
    if (chosen !== undefined) void sheet.check(chosen);
    // Lets the user choose the same file again.
    currentTarget.value = '';
  }

  function outcomeText({ written, added = written, changed = 0, unchanged }: SheetReport): string {
    return [
      written === 0 && t('noChanges'),
      added > 0 && t('rowsAdded', { count: added }),
      changed > 0 && t('rowsChanged', { count: changed }),
      unchanged > 0 && t('rowsUnchanged', { count: unchanged }),
    ]
      .filter(Boolean)
      .join(' · ');
  }

  function writtenText(): string {
    const { written: count = 0, unchanged = 0 } = sheet.report ?? {};
    return unchanged > 0 ? t('writtenAndSame', { count, same: unchanged }) : t('written', { count });
  }

  function cellList(cells: readonly string[]): string {
    const list = cells.slice(0, 5).map(visible).join(', ');
    return cells.length > 5 ? t('listAndMore', { list }) : list;
  }

  function rowText({ row, message, phrase }: RowMessage<string>): string {
    return t('rowMessage', { row: String(row), message: visible(phrase === undefined ? message : translate(phrase)) });
  }

  function close(): void {
    if (isBusy) sheet.stop();
    else app.overlays.close();
  }

  /** Uploads the file unchanged, with its formulas, sheets and colours. */
  function keepFile(): void {
    if (sheet.file === null || place === null) return;
    app.overlays.close();
    uploads.add(place, [{ file: sheet.file, path: sanitizeFileName(sheet.file.name) }]);
  }

  /** Imports the file and opens its table. The dialog stays open only to report failures, warnings or skipped parts. */
  async function importNow(): Promise<void> {
    if (sheet.folderError !== null) return;
    const imported = await sheet.importNow();
    if (imported === null) return;
    saveViewSettings(windowStorage, app.status?.team?.teamId ?? '', imported.folder, { view: 'table' });
    app.overlays.sheetImports += 1;
    app.router.go({ screen: 'keys', bucket: imported.folder });
    app.overlays.importedInto = imported.folder;
    if (
      sheet.report === null ||
      sheet.report.failed > 0 ||
      sheet.rowWarnings.count > 0 ||
      sheet.report.leftOut !== undefined
    )
      return;
    app.overlays.close();
    notify(
      'success',
      writtenText(),
      imported.job.canUndo
        ? { label: t('undoImport'), onClick: () => void app.moves.undoJob(imported.job.id) }
        : undefined,
    );
  }
</script>

<!-- Skipped parts, warnings and failures. They precede the long column list, so that they are visible. -->
{#snippet remarks(report: SheetReport | null)}
  {#if report?.leftOut !== undefined}
    {const { above = [], totalRow, sheets = [], columns, links, comments } = $derived(report.leftOut)}
    <div class="left-out small-print" data-testid="sheet-left">
      {#if above.length > 0}<p>{t('rowsAbove', { count: above.length, rows: above.join(', ') })}</p>{/if}
      {#if totalRow !== undefined && !report.dryRun}
        {const rows = $derived([...(report.subtotalRows ?? []), totalRow])}
        <p>{t('totalRow', { count: rows.length, rows: rows.join(', ') })}</p>
      {/if}
      {#if sheets.length > 0}<p>{t('sheetsLeftOut', { names: sheets.map(visible).join(', ') })}</p>{/if}
      {#if columns !== undefined}<p>{t('columnsLeftOut', { names: cellList(columns) })}</p>{/if}
      {#if links !== undefined}<p>{t('linksLeftOut', { cells: cellList(links) })}</p>{/if}
      {#if comments !== undefined}<p>{t('commentsLeftOut', { cells: cellList(comments) })}</p>{/if}
    </div>
  {/if}
  {#if sheet.rowWarnings.count > 0}
    <div class="failed" data-testid="sheet-warnings">
      <ul>
        {#each sheet.rowWarnings.first.slice(0, 3) as warning, index (index)}
          <li>
            {rowText(warning)}
          </li>
        {/each}
      </ul>
      {#if sheet.rowWarnings.count > 3}<p>{t('moreWarnings', { count: sheet.rowWarnings.count - 3 })}</p>{/if}
    </div>
  {/if}
  {#if report !== null && report.failed > 0}
    <div class="failed" data-testid="sheet-failures">
      <p>{t('rowsFailed', { count: report.failed })}</p>
      <ul>
        {#each report.failures.slice(0, 5) as failure (failure.row)}<li>{rowText(failure)}</li>{/each}
      </ul>
      {#if report.failed > 5}<p>{t('andMore', { count: report.failed - 5 })}</p>{/if}
    </div>
  {/if}
{/snippet}

<Dialog
  open
  title={t(TITLES[sheet.stage])}
  {...sheet.stage === 'preview' && { description: t('sheetPreview') }}
  step={sheet.stage}
  returnsFocus={sheet.stage !== 'done'}
  testid="sheet-dialog"
  onClose={close}
>
  <input
    bind:this={input}
    hidden
    type="file"
    accept=".csv,.tsv,.txt,.xlsx,.ods"
    data-testid="sheet-file"
    onchange={chooseFile}
  />
  <p class="name inline-s">
    <FileSpreadsheet size={16} aria-hidden="true" /><span>{visible(sheet.name)}</span>{#if sheet.rows > 0}
      <span class="rows small-print">
        {t('rows', { count: sheet.rows })}
      </span>
    {/if}
  </p>
  {#if sheet.trouble !== null}<ErrorCard trouble={sheet.trouble} testid="sheet-trouble" />{/if}
  {#if sheet.stage === 'preview'}
    <form id="sheet" onsubmit={(event) => (event.preventDefault(), void importNow())}>
      <Field
        label={t('targetFolder')}
        bind:value={sheet.folder}
        error={sheet.folderError}
        data-testid="sheet-folder"
        onfocus={({ currentTarget }) => currentTarget.select()}
        onchange={() => void sheet.checkAgain()}
      />
    </form>
    {#if sheet.charsets.length > 0}
      <label class="letters">
        {t('charset')}
        <CharsetSelect
          choices={sheet.charsets}
          chosen={sheet.charset}
          onChoose={(charset) => void sheet.chooseCharset(charset)}
        />
      </label>
    {/if}
    <ExpiryNotice bucket={sheet.bucket} />
    <div class="outcome" role="status" data-testid="sheet-outcome">
      {#if sheet.isChecking}
        <Progress label={t('comparing')} done={sheet.done} of={sheet.rows} />
      {:else if sheet.report !== null}
        {outcomeText(sheet.report)}
      {/if}
    </div>
    <SheetQuestions {sheet} />
    {@render remarks(sheet.preview)}
    {#if sheet.columns.length > 0}<SheetColumns {sheet} {rowText} folders={app.buckets ?? []} />{/if}
  {:else if isBusy}
    <Progress label={t('importing')} done={sheet.done} of={sheet.rows} />
    <p class="numbers small-print" data-testid="sheet-progress">
      {t('rowsProgress', { done: sheet.done, count: sheet.rows })}
    </p>
  {:else if sheet.stage === 'stopped'}
    <p role="status">{t('sheetStopped', { count: sheet.done })}</p>
  {:else if sheet.stage === 'done' && sheet.report !== null}
    <p role="status" data-testid="sheet-done">{writtenText()}</p>
  {/if}
  {#if sheet.stage !== 'preview'}{@render remarks(sheet.report)}{/if}
  {#snippet footer()}
    {#if isBusy}
      <Button data-testid="sheet-stop" onclick={() => sheet.stop()}>{t('stop')}</Button>
    {:else if sheet.stage === 'done'}
      <Button variant="primary" data-testid="sheet-open" onclick={close}>{t('showTable')}</Button>
    {:else}
      {#if place !== null && (sheet.stage === 'preview' || sheet.stage === 'failed')}
        <Button
          data-testid="sheet-keep"
          title={t('keepFileTitle', { folder: visibleFolder(place.bucket) })}
          onclick={keepFile}
        >
          {t('keepFile')}
        </Button>
      {/if}
      <Button onclick={() => input?.click()}>{t('otherFile')}</Button>
      {#if sheet.stage === 'preview'}
        <Button
          variant="primary"
          type="submit"
          form="sheet"
          disabled={changes === 0 || sheet.hasOpenQuestions || sheet.folderError !== null}
          data-testid="sheet-import"
        >
          {t('import')}
        </Button>
      {:else}
        <Button variant="primary" onclick={close}>{t('close')}</Button>
      {/if}
    {/if}
  {/snippet}
</Dialog>

<style>
  .letters {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  .left-out:not(:has(p)) {
    display: none;
  }
  .name {
    overflow-wrap: anywhere;
  }
  .name :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .rows {
    flex: none;
    margin-left: auto;
  }
  .outcome {
    min-height: 1.5rem;
    font-weight: var(--weight-medium);
  }
  .numbers {
    font-variant-numeric: tabular-nums;
  }
  .failed {
    padding: var(--space-3);
    border-radius: var(--radius-m);
    background: var(--warn-soft);
    font-size: var(--size-s);
    overflow-wrap: anywhere;
  }
</style>
