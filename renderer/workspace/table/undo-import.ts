/** Undoes a spreadsheet import, and reports the outcome. */
import type { App } from '../../context/app.svelte.ts';
import { messageOf } from '../../client/client.ts';
import { followJob } from '../../client/follow-job.ts';
import { notify } from '../../ui/notices.ts';
import { undoNotice } from './saving/job-step.svelte.ts';

export async function undoImport(app: App, id: string): Promise<void> {
  try {
    const { tone, text } = undoNotice(await followJob(app, (await app.client.undoJob({ id })).id));
    notify(tone, text);
  } catch (error) {
    notify('error', messageOf(error));
  }
}
