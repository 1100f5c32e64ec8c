<script lang="ts">
  /** The progress and the result of an import. Closing the dialog does not stop it. */
  import type { FileImport } from '../../../../main/contract/index.ts';
  import { action } from '../../../client/action.svelte.ts';
  import { errorText } from '../../../client/error-text.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import Button from '../../../ui/controls/Button.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Progress from '../../../ui/feedback/Progress.svelte';
  import { saveViewSettings } from '../../../context/view-settings.ts';
  import ErrorCard from '../ErrorCard.svelte';
  import Contents from './Contents.svelte';
  import LeftOut from './LeftOut.svelte';
  import { t } from './messages.ts';
  import { runText } from './run-text.ts';
  import { importRunsOf, isImportRunning, isUndoable } from './runs.svelte.ts';
  import { windowStorage } from '../../../client/window-storage.ts';

  let { run }: { run: FileImport } = $props();
  const app = getApp();
  const runs = importRunsOf(app);
  const call = action(async (name: 'runFileImport' | 'stopFileImport' | 'undoFileImport') =>
    runs.update(await app.client[name]({ id: run.id })),
  );
  const error = $derived(call.error ?? (run.error === undefined ? null : errorText(run.error)));
  const isPartial = $derived(run.state === 'done' && run.failed > 0);
  const title = $derived.by(() => {
    if (run.state === 'undone' && run.failed > 0) return t('partlyUndone');
    return isPartial ? t('partlyImported') : t('state', { state: run.state });
  });
  const close = (): void => app.overlays.close();

  $effect(() => {
    if (!isImportRunning(run)) runs.markSeen(run.id);
  });

  /** An export that holds only tables writes nothing into the import's own folder. */
  async function open(): Promise<void> {
    const { bucket, tables, counts } = run;
    // A folder with columns opens as a table, which would hide the notes of a workspace that has one small database.
    if (tables.includes(bucket) && counts.notes > 2 * counts.records) {
      saveViewSettings(windowStorage, app.status?.team?.teamId ?? '', bucket, { view: 'list' });
      app.overlays.sheetImports += 1;
    }
    await app.refreshBuckets();
    app.router.go({ screen: 'keys', bucket: [bucket, ...tables].find((one) => app.buckets?.includes(one)) ?? bucket });
    close();
  }
</script>

<Dialog open {title} step={run.state} testid="import-dialog" onClose={close}>
  {#if error !== null}<ErrorCard trouble={{ title: t('failed'), text: error }} testid="import-trouble" />{/if}
  <div class="stack" id="import-figures" data-testid="import-run" data-state={run.state}>
    {#if isImportRunning(run)}<Progress label={title} done={run.done} of={run.total} />{/if}
    <p>{runText(run)}</p>
    {#if isImportRunning(run)}
      <p class="small-print">{t('goesOn')}</p>
    {:else if run.state === 'done'}
      {#if !isPartial}<Contents of={run} />{/if}
      {#if run.changed > 0}<p class="small-print">{t('replaced', { count: run.changed })}</p>{/if}
      {#if run.unchanged > 0}<p class="small-print">{t('wereThere', { count: run.unchanged })}</p>{/if}
    {:else if run.state === 'undone' && (run.kept ?? 0) > 0}
      <p data-testid="import-kept">{t('kept', { count: run.kept ?? 0 })}</p>
    {/if}
  </div>
  {#if !isImportRunning(run)}<LeftOut of={run} />{/if}
  {#snippet footer()}
    {#if run.state === 'importing'}
      <Button data-testid="import-stop" onclick={() => void call.run('stopFileImport')}>{t('stop')}</Button>
    {/if}
    {#if isUndoable(run)}
      <Button data-testid="import-undo" onclick={() => void call.run('undoFileImport')}>{t('undo')}</Button>
    {/if}
    {#if run.state === 'stopped' || run.state === 'failed'}
      <Button data-testid="import-resume" onclick={() => void call.run('runFileImport')}>{t('resume')}</Button>
    {/if}
    {#if isUndoable(run)}
      <Button variant="primary" aria-describedby="import-figures" data-testid="import-open" onclick={() => void open()}>
        {t('open')}
      </Button>
    {:else}
      <Button variant="primary" aria-describedby="import-figures" data-testid="import-close" onclick={close}>
        {t('close')}
      </Button>
    {/if}
  {/snippet}
</Dialog>

<style>
  div {
    font-variant-numeric: tabular-nums;
    overflow-wrap: anywhere;
  }
</style>
