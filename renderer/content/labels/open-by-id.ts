import { visibleTitle } from '../../../main/shared/meaning/rows.ts';
import { displayMessageOf } from '../../client/client.ts';
import type { App } from '../../context/app.svelte.ts';
import { notify } from '../../ui/feedback/notices.ts';
import { t } from './messages.ts';
import { visibleFolder } from '../../client/folder-names.ts';

/** Counts the scans, so that a slow answer does not replace the record of a later scan. */
let scans = 0;

/** Opens the record with this permanent id, or says why it cannot. */
export async function openById({ client, router, isPhone }: App, id: string): Promise<void> {
  const scan = (scans += 1);
  try {
    const record = await client.findRecord({ id });
    if (!('key' in record)) return notify('error', t(record.state));
    const { bucket, key } = record;
    if (record.state === 'deleted') {
      const trash = { label: t('showTrash'), onClick: () => router.go({ screen: 'trash', bucket }) };
      notify(
        'error',
        t('deleted', { title: visibleTitle(key), folder: visibleFolder(bucket) }),
        isPhone ? undefined : trash,
      );
    } else if (scan === scans) router.go({ screen: 'keys', bucket, key });
  } catch (error) {
    notify('error', t('lookupFailed', { reason: displayMessageOf(error) }));
  }
}
