/** Names the rows that would lose their link by a deletion. */
import type { Api, DeletionItem, KeyName } from '../../../main/contract/index.ts';
import { titleOfRow } from '../../../main/shared/meaning/rows.ts';
import { visible } from '../../../main/shared/visible.ts';
import { visibleFolder } from '../../client/folder-names.ts';
import { valuesIn } from '../columns/row-values.ts';
import { t } from './messages.ts';

type Client = Pick<Api, 'linkingRows' | 'rows' | 'schema'>;

const NAMED_MAX = 5;

/** Returns `undefined` if no row links there. It never rejects, because it must not prevent a deletion. */
export async function linkingRowsText(client: Client, items: readonly DeletionItem[]): Promise<string | undefined> {
  try {
    const { rows, complete, partial, unindexed } = await client.linkingRows({
      items: items.map(({ bucket, key, folder = false }) => ({ bucket, key, folder })),
    });
    const tables = [...Map.groupBy(rows, ({ bucket }) => bucket)];
    const texts = await Promise.all(tables.map(([bucket, some]) => describeLostLinks(client, bucket, some)));
    if (!complete || partial || unindexed) texts.push(t('rowsUnchecked'));
    return texts.join(' ') || undefined;
  } catch {
    return t('rowsUnchecked');
  }
}

async function describeLostLinks(client: Client, bucket: string, all: readonly KeyName[]): Promise<string> {
  const only = all.slice(0, NAMED_MAX).map(({ key }) => key);
  const [{ columns }, { rows }] = await Promise.all([client.schema({ bucket }), client.rows({ bucket, only })]);
  const names = rows.map(({ key, text }) => visible(titleOfRow(key, columns, valuesIn(text)))).join(', ');
  const more = all.length - rows.length;
  return t('losesLink', {
    count: all.length,
    table: visibleFolder(bucket),
    names: more > 0 ? t('andMore', { names, more }) : names,
  });
}
