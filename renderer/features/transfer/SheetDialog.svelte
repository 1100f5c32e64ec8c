<script lang="ts">
  /** A spreadsheet into a folder: what each column was taken for, then the import, then its table. */
  import { FileSpreadsheet } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import CharsetSelect from '../../client/CharsetSelect.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import Field from '../../ui/Field.svelte';
  import Progress from '../../ui/Progress.svelte';
  import { nameOf } from '../files/file-title.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/notices.ts';
  import { GoingBack } from '../history/restore.svelte.ts';
  import { SheetImport, type SheetStage } from './sheet-import.svelte.ts';
  import { keepLook } from '../table/folder-memory.ts';
  import SheetColumns from './SheetColumns.svelte';
  import TroubleCard from './TroubleCard.svelte';
  import { getUploads } from '../files/uploads.svelte.ts';

  const app = getApp();
  const uploads = getUploads();
  const { folder, file } = app.overlays.sheet ?? { folder: '', file: null };
  const sheet = new SheetImport(app.client, folder);
  let input = $state<HTMLInputElement>();
  if (file !== null) void sheet.check(file);
  /** The folder that was open when it was dropped or chosen. */
  const place = uploads.place;

  const TITLES: Readonly<Record<SheetStage, string>> = {
    choose: 'Import a spreadsheet',
    preview: 'Import this spreadsheet?',
    importing: 'Importing',
    done: 'Imported',
    stopped: 'Stopped',
    failed: 'Not imported',
  };
  const TEXTS: Readonly<Partial<Record<SheetStage, string>>> = {
    choose: 'CSV, TSV or Excel (XLSX). You see how it is understood before anything is written.',
    preview: 'Nothing is written yet. Each row becomes a record with a field for each column.',
  };
  const count = (number: number, what: string): string =>
    `${number.toLocaleString()} ${what}${number === 1 ? '' : 's'}`;
  const cellList = (cells: readonly string[]): string =>
    `${cells.slice(0, 5).map(visible).join(', ')}${cells.length > 5 ? ' and more' : ''}`;
  const isBusy = $derived(sheet.stage === 'importing');
  const changes = $derived(sheet.report?.written ?? 0);
  const later = $derived(sheet.report?.later ?? 0);
  const same = $derived(sheet.report?.unchanged ?? 0);
  const written = $derived(
    `${count(changes, 'record')} written${same > 0 ? `, ${same.toLocaleString()} were the same already` : ''}.`,
  );

  onDestroy(() => sheet.stop());
  $effect(() => (isBusy ? app.overlays.hold() : undefined));
  $effect(() => (isBusy || sheet.stage === 'done' ? undefined : app.overlays.giveWay()));

  function take({ currentTarget }: Event & { readonly currentTarget: HTMLInputElement }): void {
    const chosen = currentTarget.files?.[0];
    if (chosen !== undefined) void sheet.check(chosen);
    // The same file may be chosen again.
    currentTarget.value = '';
  }

  function close(): void {
    if (isBusy) sheet.stop();
    else app.overlays.close();
  }

  /** As it is, with its formulas, sheets and colours. */
  function keepFile(): void {
    if (sheet.file === null || place === null) return;
    app.overlays.close();
    uploads.add(place, [{ file: sheet.file, path: nameOf(sheet.file.name) }]);
  }

  /** The table of what came in lies behind the report, which stays only where it has more to say than a number. */
  async function importNow(): Promise<void> {
    if (sheet.folderFault !== null) return;
    const imported = await sheet.importNow();
    // Also of an import that was stopped.
    const taken =
      imported.records.length === 0
        ? null
        : GoingBack.imported(app.client, imported.folder, imported.name, imported.records);
    if (taken !== null) app.wentBack.add(taken);
    if (!imported.isWhole) return;
    keepLook(window.localStorage, app.status?.team?.teamId ?? '', imported.folder, { view: 'table' });
    app.overlays.sheetsTaken += 1;
    app.router.go({ screen: 'keys', bucket: imported.folder });
    app.overlays.arrivedIn = imported.folder;
    if (
      sheet.report === null ||
      sheet.report.failed > 0 ||
      sheet.report.warned > 0 ||
      sheet.report.leftOut !== undefined
    )
      return;
    app.overlays.close();
    notify(
      'success',
      written,
      taken === null ? undefined : { label: 'Undo import', onClick: () => app.overlays.undoImport(taken) },
    );
  }
</script>

<!-- What does not come in: in sight before the many columns. -->
{#snippet told()}
  {#if sheet.report?.leftOut !== undefined}
    {@const { above = [], totalRow, sheets = [], links, comments } = sheet.report.leftOut}
    <div class="left" data-testid="sheet-left">
      {#if above.length > 0}<p>
          {above.length === 1 ? 'Row' : 'Rows'}
          {above.join(', ')}: above the names of the columns, so left out.
        </p>{/if}
      {#if totalRow !== undefined}<p>
          Row {totalRow.toLocaleString()} adds up those above it, so it is no record.
        </p>{/if}
      {#if sheets.length > 0}<p>One sheet is imported at a time. Left out: {sheets.map(visible).join(', ')}</p>{/if}
      {#if links !== undefined}<p>Link addresses are left out: {cellList(links)}</p>{/if}
      {#if comments !== undefined}<p>Comments are left out: {cellList(comments)}</p>{/if}
    </div>
  {/if}
  {#if sheet.report !== null && sheet.report.warned > 0}
    <div class="failed" data-testid="sheet-warnings">
      <ul>
        {#each sheet.report.warnings.slice(0, 3) as { row, code, message } (`${row} ${code}`)}<li>
            Row {row}: {message}
          </li>{/each}
      </ul>
      {#if sheet.report.warned > 3}<p>and {count(sheet.report.warned - 3, 'more warning')}</p>{/if}
    </div>
  {/if}
  {#if sheet.report !== null && sheet.report.failed > 0}
    <div class="failed" data-testid="sheet-failures">
      <p>{count(sheet.report.failed, 'row')} cannot be imported:</p>
      <ul>
        {#each sheet.report.failures.slice(0, 5) as { row, message } (row)}<li>Row {row}: {visible(message)}</li>{/each}
      </ul>
      {#if sheet.report.failed > 5}<p>and {(sheet.report.failed - 5).toLocaleString()} more</p>{/if}
    </div>
  {/if}
{/snippet}

<Dialog
  open
  title={TITLES[sheet.stage]}
  {...TEXTS[sheet.stage] === undefined ? {} : { description: TEXTS[sheet.stage] }}
  step={sheet.stage}
  returnsFocus={sheet.stage !== 'done'}
  testid="sheet-dialog"
  onClose={close}
>
  <input
    bind:this={input}
    class="file"
    type="file"
    accept=".csv,.tsv,.txt,.xlsx"
    tabindex="-1"
    aria-hidden="true"
    data-testid="sheet-file"
    onchange={take}
  />
  {#if sheet.stage !== 'choose'}
    <p class="name">
      <FileSpreadsheet size={16} aria-hidden="true" /><span>{visible(sheet.name)}</span>{#if sheet.rows > 0}<span
          class="rows"
        >
          {count(sheet.rows, 'row')}
        </span>{/if}
    </p>
  {/if}
  {#if sheet.trouble !== null}<TroubleCard trouble={sheet.trouble} testid="sheet-trouble" />{/if}
  {#if sheet.stage === 'preview'}
    <form id="sheet" onsubmit={(event) => (event.preventDefault(), void importNow())}>
      <Field
        label="Into the folder"
        bind:value={sheet.folder}
        error={sheet.folderFault}
        data-testid="sheet-folder"
        onfocus={({ currentTarget }) => currentTarget.select()}
        onchange={() => void sheet.checkAgain()}
      />
    </form>
    {#if sheet.charsets.length > 0}
      <label class="letters">
        Letters look right as <CharsetSelect
          choices={sheet.charsets}
          chosen={sheet.charset}
          onChoose={(charset) => void sheet.chooseCharset(charset)}
        />
      </label>
    {/if}
    {@render told()}
    {#if sheet.columns.length > 0}<SheetColumns {sheet} />{/if}
    <div class="outcome" role="status" data-testid="sheet-outcome">
      {#if sheet.isChecking}
        <Progress label="Comparing with the records that are there" done={sheet.done} of={sheet.rows} />
      {:else if sheet.report !== null}
        {count(changes, 'record')} to write{same > 0 ? `, ${same.toLocaleString()} already there and the same` : ''}
      {/if}
    </div>
    {#if sheet.report?.respelled !== undefined}
      {@const [first] = sheet.report.respelled}
      <div class="later" data-testid="sheet-respelled">
        <p>
          A spreadsheet seems to have written names of records otherwise, such as {visible(first?.name ?? '')} for {visible(
            first?.keys[0] ?? '',
          )}.
        </p>
        <label>
          <input
            type="checkbox"
            checked={sheet.respelled}
            onchange={({ currentTarget }) => void sheet.findRespelled(currentTarget.checked)}
          /> These rows are about the records that are there
        </label>
      </div>
    {/if}
    {#if later > 0 || sheet.overwrites}
      <div class="later" data-testid="sheet-later">
        {#if later > 0}<p>
            In {count(later, 'record')} the file says what stood there earlier. What stands there now stays, and what was
            deleted stays deleted.
          </p>{/if}
        <label>
          <input
            type="checkbox"
            checked={sheet.overwrites}
            onchange={({ currentTarget }) => void sheet.overwrite(currentTarget.checked)}
          /> Write the file’s values there too
        </label>
      </div>
    {/if}
  {:else if isBusy}
    <Progress label="Importing" done={sheet.done} of={sheet.rows} />
    <p class="numbers" data-testid="sheet-progress">{sheet.done.toLocaleString()} of {count(sheet.rows, 'row')}</p>
  {:else if sheet.stage === 'stopped'}
    <p role="status">{count(sheet.done, 'row')} were dealt with, and stay. Import the file again for the others.</p>
  {:else if sheet.stage === 'done' && sheet.report !== null}
    <p role="status" data-testid="sheet-done">{written}</p>
  {/if}
  {#if sheet.stage !== 'preview'}{@render told()}{/if}
  {#snippet footer()}
    {#if sheet.stage === 'choose'}
      <Button onclick={close}>Cancel</Button>
      <Button variant="primary" data-testid="sheet-choose" onclick={() => input?.click()}>Choose a file…</Button>
    {:else if isBusy}
      <Button data-testid="sheet-stop" onclick={() => sheet.stop()}>Stop</Button>
    {:else if sheet.stage === 'done'}
      <Button variant="primary" data-testid="sheet-open" onclick={close}>See the table</Button>
    {:else}
      {#if place !== null && (sheet.stage === 'preview' || sheet.stage === 'failed')}
        <Button
          data-testid="sheet-keep"
          title={`Into ${visible(place.bucket)}, with its formulas and sheets`}
          onclick={keepFile}
        >
          Keep it as a file
        </Button>
      {/if}
      <Button onclick={() => input?.click()}>Another file…</Button>
      {#if sheet.stage === 'preview'}
        <Button
          variant="primary"
          type="submit"
          form="sheet"
          disabled={changes === 0 || sheet.folderFault !== null}
          data-testid="sheet-import"
        >
          Import
        </Button>
      {:else}
        <Button variant="primary" onclick={close}>Close</Button>
      {/if}
    {/if}
  {/snippet}
</Dialog>

<style>
  .left {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .letters {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
    font-size: var(--size-s);
    font-weight: var(--weight-medium);
  }
  .later {
    font-size: var(--size-s);
  }
  .file {
    display: none;
  }
  .name {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
  .name :global(svg) {
    flex: none;
    color: var(--text-muted);
  }
  .rows {
    flex: none;
    margin-left: auto;
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .outcome {
    min-height: 1.5rem;
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .numbers {
    color: var(--text-muted);
    font-size: var(--size-s);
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
