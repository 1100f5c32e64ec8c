import { visible } from '../../../main/shared/visible.ts';
import { displayMessageOf } from '../../client/client.ts';
import { errorText } from '../../client/error-text.ts';
import { visibleFolder } from '../../client/folder-names.ts';
import { followJob } from '../../client/follow-job.ts';
import { windowStorage } from '../../client/window-storage.ts';
import type { App } from '../../context/app.svelte.ts';
import { firstFailureText } from '../../context/job-text.ts';
import { hrefOf } from '../../context/router.svelte.ts';
import { t as undoText } from '../../context/undo/messages.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { saveViewSettings } from '../../context/view-settings.ts';
import { t } from './messages.ts';

/** Resolves when the member's job has started, and is an undo step. */
export async function duplicateTable(app: App, bucket: string): Promise<void> {
  const fail = (reason: string): void => notify('error', t('notDuplicated', { title: visibleFolder(bucket), reason }));
  try {
    const job = await app.client.duplicateFolder({ bucket });
    app.moves.jobs.update(job);
    openCopy(app, job.id, fail).catch((error: unknown) => fail(displayMessageOf(error)));
  } catch (error) {
    fail(displayMessageOf(error));
  }
}

/** Reports the result, and opens the copy unless the user has gone elsewhere meanwhile. */
async function openCopy(app: App, id: string, fail: (reason: string) => void): Promise<void> {
  const { router, undo } = app;
  const address = hrefOf(router.route);
  const job = await followJob<'duplicate'>(app, id);
  if (job.error !== undefined) return fail(errorText(job.error));
  if (job.state !== 'done') return;
  const { bucket } = job.details;
  // A table without declared columns would open as a list.
  saveViewSettings(windowStorage, app.status?.team?.teamId ?? '', bucket, { view: 'table' });
  await Promise.all([app.createdFolders.refresh(), app.refreshTitles(), app.refreshBuckets()]);
  if (hrefOf(router.route) === address) router.go({ screen: 'keys', bucket });
  const step = undo.stepOfJob(id);
  const action = step && { label: undoText('undo'), onClick: () => void undo.undo(step) };
  const text = t('duplicated', { count: 1, title: visible(job.details.title) });
  if (job.failed === 0) notify('success', text, action);
  else notify('info', [text, t('rowsNotCopied', { count: job.failed }), firstFailureText(job)].join(' '), action);
}
