<script lang="ts">
  /** The progress and the result of an export into a folder. */
  import { CircleCheck } from '@lucide/svelte';
  import type { FolderExport } from '../../../main/contract/index.ts';
  import { visible } from '../../../main/shared/visible.ts';
  import { errorText } from '../../client/error-text.ts';
  import { exportGapsText } from '../../client/offline-text.ts';
  import { getApp } from '../../context/app.svelte.ts';
  import Button from '../../ui/controls/Button.svelte';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Progress from '../../ui/feedback/Progress.svelte';
  import { formatSize } from '../../ui/format/size.ts';
  import ErrorCard from './ErrorCard.svelte';
  import type { FolderExporting } from './folder-export.svelte.ts';
  import { t } from './messages.ts';

  let { folder, run }: { folder: FolderExporting; run: FolderExport } = $props();

  const app = getApp();
  const TITLES = { running: 'exporting', done: 'exported', stopped: 'stopped', failed: 'notExported' } as const;
  const stage = $derived(folder.error === null ? run.state : 'failed');
  const size = $derived(formatSize(run.bytes));
  const gaps = $derived(exportGapsText(run, (member) => app.nameOf(member)));
  const close = (): void => app.overlays.close();
</script>

<Dialog open title={t(TITLES[stage])} step={stage} testid="export-dialog" onClose={close}>
  {#if stage === 'running'}
    <Progress label={t('exporting')} done={run.keys} of={run.total} />
    <p class="line inline-s" data-testid="export-progress">
      {t('exportShare', { done: run.keys, total: run.total, size })}
    </p>
    <p class="hint small-print">{t('exportGoesOn')}</p>
  {:else if stage === 'done'}
    <p class="line inline-s" role="status" data-testid="export-done">
      <span class="ok"><CircleCheck size={16} aria-hidden="true" /></span>{t('exportFiles', { count: run.files, size })}
    </p>
    <p class="hint small-print" data-testid="export-place">{visible(run.dir)}</p>
    {#if run.inConflict > 0}<p class="hint small-print">{t('exportConflicts', { count: run.inConflict })}</p>{/if}
    {#if gaps !== ''}<p data-testid="export-missed">{gaps}</p>{/if}
    {#if run.missing > 0}<p data-testid="export-missing">{t('exportMissing', { count: run.missing })}</p>{/if}
    {#if run.formulaRisks !== undefined}
      <p data-testid="export-warning">{t('exportFormulaRisks', { count: run.formulaRisks })}</p>
    {/if}
  {:else if stage === 'stopped'}
    <p role="status" data-testid="export-stopped">{t('nothingSaved')}</p>
  {:else}
    {const text = $derived(run.error === undefined ? (folder.error ?? '') : errorText(run.error))}
    <ErrorCard trouble={{ title: t('failed'), text }} testid="export-trouble" />
  {/if}
  {#snippet footer()}
    {#if stage === 'running'}
      <Button data-testid="export-stop" onclick={() => folder.stop()}>{t('stop')}</Button>
    {:else if stage !== 'done'}
      <Button data-testid="export-again" onclick={() => folder.reset()}>{t('exportAgain')}</Button>
    {/if}
    <Button variant="primary" data-testid="export-close" onclick={close}>{t('close')}</Button>
  {/snippet}
</Dialog>

<style>
  .line {
    font-variant-numeric: tabular-nums;
  }
  .hint {
    overflow-wrap: anywhere;
  }
  .ok {
    display: grid;
    color: var(--ok);
  }
</style>
