/** Describes an item for its menu, where only its name is known. */
import type { Api, KeyName } from '../../main/contract/index.ts';
import type { Movable } from '../context/movable.ts';

/** A table has no subfolders, so the whole key is a row's title. */
export function linkedItem(tables: { isTable(bucket: string): boolean }, { bucket, key }: KeyName): Movable {
  return { bucket, key, isFolder: key === '', ...(key !== '' && tables.isTable(bucket) && { title: key }) };
}

/** Returns `undefined` if the record cannot be listed. */
export async function contentTypeAt(api: Pick<Api, 'keys'>, { bucket, key }: KeyName): Promise<string | undefined> {
  const page = await api.keys({ bucket, prefix: key, limit: 1, here: true }).catch(() => undefined);
  return page?.keys.find((entry) => entry.key === key)?.contentType;
}
