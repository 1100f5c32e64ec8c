/** Creates the choices and linked rows that a paste needs. Each column and each linked table is one undo step. */
import { CALL_CHARS, startInPieces } from '../../../../main/shared/table-change.ts';
import { visible } from '../../../../main/shared/visible.ts';
import { errorText } from '../../../client/error-text.ts';
import { visibleFolder } from '../../../client/folder-names.ts';
import { followJob } from '../../../client/follow-job.ts';
import { linkedRow } from '../../../content/columns/controls/linked-row.ts';
import { addChoice } from '../../../content/columns/controls/new-choice.ts';
import type { FolderSchema } from '../../../content/columns/folder-schema.svelte.ts';
import type { App } from '../../../context/app.svelte.ts';
import { undoNotice } from '../saving/job-step.svelte.ts';
import { t } from './messages.ts';
import type { Missing } from './missing-values.ts';

export function createMissingLabel(missing: Missing): string {
  const count = missing.names.length;
  return 'bucket' in missing
    ? t('newRows', { count, name: visibleFolder(missing.bucket) })
    : t('newChoices', { count, name: visible(missing.column.label) });
}

export function createMissing(app: App, schema: FolderSchema, missing: Missing): Promise<void> {
  if ('bucket' in missing) return createRows(app, missing.bucket, missing.names, createMissingLabel(missing));
  return addChoice(app.undo, schema, missing.column, ...missing.names);
}

async function createRows(app: App, bucket: string, titles: readonly string[], label: string): Promise<void> {
  const { client } = app;
  const { columns } = await client.schema({ bucket });
  const records = titles.map((title) => linkedRow(columns, title)).map(({ key, value }) => ({ key, create: value }));
  const started = await startInPieces(client, { bucket, records }, CALL_CHARS);
  const { id, canUndo, error, failures } = await followJob(app, started.id);
  if (canUndo)
    app.undo.push({
      label,
      job: id,
      undo: async () => undoNotice(await followJob(app, (await client.undoJob({ id })).id)),
    });
  const failure = error ?? failures[0];
  if (failure !== undefined) throw new Error(errorText(failure));
}
