/** Creates top-level folders and tables, and offers their undo. */
import type { TableSchema } from '../../../main/contract/index.ts';
import { visibleFolder } from '../../client/folder-names.ts';
import type { App } from '../../context/app.svelte.ts';
import { saveViewSettings } from '../../context/view-settings.ts';
import { t } from './messages.ts';
import { windowStorage } from '../../client/window-storage.ts';

export interface NewFolder {
  readonly bucket: string;
  readonly schema?: TableSchema;
}

/** Opens the first folder. The others are the tables that it links to. */
export async function createFolders(app: App, first: NewFolder, ...linked: readonly NewFolder[]): Promise<void> {
  const all = [...linked, first];
  // The columns come first, so an interruption leaves no table without its columns.
  for (const { bucket, schema } of all) if (schema !== undefined) await declare(app, bucket, schema);
  for (const { bucket } of all) await app.createdFolders.create(bucket);
  await app.refreshTitles();
  const buckets = all.map(({ bucket }) => bucket);
  app.undo.push({
    label: t('created', { name: visibleFolder(first.bucket) }),
    undo: () => removeIfEmpty(app, buckets),
  });
  if (first.schema !== undefined) app.overlays.createdTable = first.bucket;
  app.overlays.close();
  app.router.go({ screen: 'keys', bucket: first.bucket });
}

async function declare(app: App, bucket: string, { columns, views }: TableSchema): Promise<void> {
  const changes = [
    ...columns.map(({ field, ...set }) => ({ column: field, set })),
    ...views.map(({ id, ...set }) => ({ view: id, set })),
  ];
  // The window shows a team's first folder as soon as it exists, which can be before the call returns.
  saveViewSettings(windowStorage, app.status?.team?.teamId ?? '', bucket, { view: 'table' });
  await app.client.changeSchema({ bucket, changes });
}

/** Never deletes content, which a teammate may have added. */
async function removeIfEmpty(app: App, buckets: readonly string[]) {
  for (const bucket of buckets)
    if ((await app.client.keys({ bucket, limit: 1 })).keys.length > 0)
      return { tone: 'info', text: t('stays', { name: visibleFolder(bucket) }) } as const;
  for (const bucket of buckets) await app.createdFolders.forget(bucket);
  await app.refreshBuckets();
  const { route } = app.router;
  if (route.screen === 'keys' && buckets.includes(route.bucket ?? '')) app.router.replace({ screen: 'keys' });
  return undefined;
}
