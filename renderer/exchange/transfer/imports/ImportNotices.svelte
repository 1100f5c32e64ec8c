<script lang="ts">
  /** Reports the imports that end while their dialog is closed, also in a window that was opened later. */
  import { untrack } from 'svelte';
  import type { FileImport } from '../../../../main/contract/index.ts';
  import { getApp } from '../../../context/app.svelte.ts';
  import { t } from '../../../status/panel/messages.ts';
  import { notify } from '../../../ui/feedback/notices.ts';
  import { runText } from './run-text.ts';
  import { importRunsOf, isImportRunning } from './runs.svelte.ts';

  const app = getApp();
  const runs = importRunsOf(app);
  const states = $derived(
    app.moves.jobs.all.flatMap((job) => (job.kind === 'import' ? job.id + job.state : [])).join(),
  );

  $effect(() => {
    if (states !== '') untrack(() => void runs.refresh());
  });

  $effect(() => {
    if (app.overlays.open === 'import') return;
    for (const run of runs.inSight) if (!isImportRunning(run)) untrack(() => report(run));
  });

  function report(run: FileImport): void {
    runs.markSeen(run.id);
    // The undo stack reports an undo.
    if (run.state === 'undone') return;
    const hasFailed = run.state === 'failed' || run.failed > 0;
    notify(hasFailed ? 'error' : 'success', runText(run), {
      label: t('show'),
      onClick: () => app.overlays.showImport({ id: run.id }),
      isLasting: hasFailed,
    });
  }
</script>
