/** Finds a folder's direct subfolders, which exist only as prefixes of its keys. */
import type { Api, ApiEvent, KeyName } from '../../../main/contract/index.ts';
import { isChange } from '../../client/client.ts';
import { lastKeyIn } from '../../client/key-tree.ts';
import { compareNames } from '../../ui/format/name-order.ts';

export interface Subfolders {
  /** Sorted by name. Each ends in a slash. */
  readonly paths: readonly string[];
  /** The listing ended before the folder's last key. */
  readonly hasMore: boolean;
  /** Offline devices may hold further keys. */
  readonly isPartial: boolean;
}

/** A collapsed folder reads one page to learn whether it has subfolders. */
const PAGE_KEYS = 100;

/** Reads at most `pages` pages, and skips the rest of a subfolder in which a page ends. */
export async function listSubfolders(api: Pick<Api, 'keys'>, folder: KeyName, pages: number): Promise<Subfolders> {
  const range = {
    bucket: folder.bucket,
    limit: PAGE_KEYS,
    here: true,
    ...(folder.key !== '' && { prefix: folder.key }),
  };
  const paths = new Set<string>();
  let after: string | undefined;
  let isPartial = false;
  for (let read = 0; read < pages; read += 1) {
    const {
      keys,
      next,
      partial = [],
      maybeStale,
    } = await api.keys({ ...range, ...(after !== undefined && { after }) });
    const found = keys.map(({ key }) => subfolderOf(folder.key, key));
    for (const path of found) if (path !== undefined) paths.add(path);
    isPartial ||= partial.length > 0 || maybeStale === true;
    const last = found.at(-1);
    after = last !== undefined && next?.startsWith(last) === true ? lastKeyIn(last) : next;
    if (after === undefined) break;
  }
  return { paths: [...paths].sort(compareNames), hasMore: after !== undefined, isPartial };
}

/** Whether the event can add or remove a subfolder. A save within a known one cannot. */
export function changesSubfolders(event: ApiEvent, folder: KeyName, known: Subfolders | undefined): boolean {
  if (event.type === 'members') return known?.isPartial !== false;
  if (!isChange(event) || event.bucket !== folder.bucket) return false;
  const path = subfolderOf(folder.key, event.key);
  return path !== undefined && (event.type !== 'put' || known?.paths.includes(path) !== true);
}

function subfolderOf(prefix: string, key: string): string | undefined {
  const slash = key.indexOf('/', prefix.length);
  return key.startsWith(prefix) && slash > prefix.length ? key.slice(0, slash + 1) : undefined;
}
