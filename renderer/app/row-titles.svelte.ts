/** Reads the titles of rows whose table has a title column. Other keys cause no call. */
import type { Api, KeyName } from '../../main/contract/index.ts';
import { titleColumn } from '../../main/shared/columns/roles.ts';
import { titleCell, visibleTitle } from '../../main/shared/meaning/rows.ts';
import { isSameKey, keyId } from '../../main/shared/same-key.ts';
import { visible } from '../../main/shared/visible.ts';
import { isChange } from '../client/client.ts';
import { liveQuery } from '../client/live-query.svelte.ts';
import type { App } from '../context/app.svelte.ts';
import { KEYS_PER_CALL } from '../workspace/folders/record-kinds.ts';
import type { FolderTables } from './folder-tables.svelte.ts';

/** Returns a title that is safe to display, or `undefined` if the key is the title. */
export type RowTitles = (name: KeyName) => string | undefined;

type Tables = Pick<FolderTables, 'columnsOf'>;

const THROTTLE_MS = 500;

export async function fetchRowTitles(
  client: Pick<Api, 'summaries'>,
  tables: Tables,
  names: readonly KeyName[],
): Promise<RowTitles> {
  const titles = new Map<string, string>();
  for (const bucket of new Set(titled(tables, names).map((name) => name.bucket))) {
    const all = [...new Set(names.filter((name) => name.bucket === bucket).map(({ key }) => key))];
    for (let start = 0; start < all.length; start += KEYS_PER_CALL) {
      const keys = all.slice(start, start + KEYS_PER_CALL);
      // A row that cannot be read is named by its key.
      const { summaries } = await client.summaries({ bucket, keys }).catch(() => ({ summaries: [] }));
      for (const { key, values = [] } of summaries) {
        const title = titleCell(
          tables.columnsOf(bucket),
          Object.fromEntries(values.map((one) => [one.field, one.value])),
        );
        if (title !== undefined) titles.set(keyId({ bucket, key }), visible(title));
      }
    }
  }
  return (name) => titles.get(keyId(name));
}

/** Keeps the titles current. Call it while a component initializes. */
export function liveRowTitles(app: App, tables: Tables, names: () => readonly KeyName[]): RowTitles {
  const rows = $derived(titled(tables, names()));
  const query = liveQuery(app, () => fetchRowTitles(app.client, tables, rows), {
    when: (event) => isChange(event) && rows.some((row) => isSameKey(row, event)),
    throttleMs: THROTTLE_MS,
  });
  $effect(() => {
    void rows;
    void query.refresh();
  });
  return (name) => query.value?.(name);
}

/** Also titles a row such as "Tube 26/28", whose slash separates no folder. */
export function withKeyTitles(tables: Pick<FolderTables, 'isTable'>, titles: RowTitles): RowTitles {
  return (name) =>
    titles(name) ?? (name.key.includes('/') && tables.isTable(name.bucket) ? visibleTitle(name.key) : undefined);
}

function titled(tables: Tables, names: readonly KeyName[]): readonly KeyName[] {
  return names.filter(({ bucket, key }) => key !== '' && titleColumn(tables.columnsOf(bucket)) !== undefined);
}
