<script lang="ts">
  /** Exports one folder, or all folders, to a file. */
  import { CircleCheck } from '@lucide/svelte';
  import { onDestroy } from 'svelte';
  import Button from '../../ui/Button.svelte';
  import ChoiceCard from '../../ui/ChoiceCard.svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import { saveFile } from '../../ui/save-file.ts';
  import { formatSize } from '../../ui/size.ts';
  import Spinner from '../../ui/Spinner.svelte';
  import { visible } from '../../../main/shared/visible.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import { notify } from '../../ui/notices.ts';
  import { FileExport } from './file-export.svelte.ts';
  import { exportGapsText } from '../../client/offline-text.ts';
  import ErrorCard from './ErrorCard.svelte';
  import { bucketIn } from '../../context/screens.ts';
  import { t } from './messages.ts';

  const app = getApp();
  const bucket = bucketIn(app);
  const file = new FileExport({ api: app.client, save: saveFile, now: () => new Date().toISOString() });
  const format = app.overlays.exportFormat;
  const keys = app.overlays.exportKeys;
  let isWhole = $state(bucket === '');
  // A spreadsheet export starts at once, because the menu already chose its records and format.
  if (format !== null) begin();

  const TITLES = {
    choose: 'exportTitle',
    exporting: 'exporting',
    saving: 'exported',
    done: 'exported',
    unsaved: 'notSaved',
    stopped: 'stopped',
    failed: 'notExported',
  } as const;
  const choices = $derived([
    ...(bucket === '' ? [] : [{ whole: false, words: visible(bucket), detail: t('openFolder') }]),
    { whole: true, words: t('wholeTeam'), detail: t('wholeTeamDetail') },
  ]);
  const amount = $derived({ count: file.keys, size: formatSize(file.bytes) });

  const missed = $derived(exportGapsText(file.missed, (member) => app.nameOf(member)));

  // An export that outlived the dialog would later open an unexpected save dialog.
  onDestroy(() => file.stop());
  $effect(() => (file.isRunning ? app.overlays.hold() : undefined));

  /** During an export, this stops it instead of closing the dialog. */
  function close(): void {
    if (file.stage === 'exporting') file.stop();
    else app.overlays.close();
  }

  function begin(event?: SubmitEvent): void {
    event?.preventDefault();
    void (format === null ? file.run(isWhole ? null : bucket) : saveTable(format));
  }

  /** Closes the dialog after a successful export, unless data may be missing. */
  async function saveTable(as: 'csv' | 'xlsx'): Promise<void> {
    await file.run(bucket, as, keys);
    if (file.stage !== 'done' || missed !== '') return;
    app.overlays.close();
    notify('success', t('exportDone', { ...amount, file: file.path === '' ? file.name : visible(file.path) }));
  }
</script>

<Dialog open title={t(TITLES[file.stage])} step={file.stage} testid="export-dialog" onClose={close}>
  {#if file.stage === 'choose'}
    <form id="export" onsubmit={begin}>
      <fieldset>
        <legend class="visually-hidden">{t('exportWhat')}</legend>
        {#each choices as { whole, words, detail } (whole)}
          {@const what = whole ? 'team' : 'bucket'}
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
    </form>
    <p class="hint">{t('exportHint')}</p>
  {:else if file.stage === 'exporting'}
    <p class="running" data-testid="export-progress"><Spinner />{t('exportProgress', amount)}</p>
  {:else if file.stage === 'done'}
    <p class="running" role="status" data-testid="export-done">
      <span class="ok"><CircleCheck size={16} aria-hidden="true" /></span>{t('exportDone', {
        ...amount,
        file: file.name,
      })}
    </p>
    <p class="hint" data-testid="export-place">
      {file.path === '' ? t('exportInDownloads') : visible(file.path)}
    </p>
    {#if missed !== ''}<p class="hint" data-testid="export-missed">{missed}</p>{/if}
  {:else if file.stage === 'saving'}
    <p class="running" role="status" data-testid="export-saving"><Spinner />{t('exportChoosePlace', amount)}</p>
  {:else if file.stage === 'unsaved' && file.trouble === null}
    <p role="status" data-testid="export-unsaved">{t('exportNoPlace', amount)}</p>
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

<style>
  fieldset {
    display: grid;
    gap: var(--space-2);
    min-width: 0;
    padding: 0;
    border: 0;
  }
  .hint {
    color: var(--text-muted);
    font-size: var(--size-s);
  }
  .running {
    display: flex;
    align-items: center;
    gap: var(--space-2);
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
  .ok {
    display: grid;
    color: var(--ok);
  }
</style>
