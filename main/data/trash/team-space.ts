/** Measures the team's files by bucket. Reads the history of each large file and of each item in the Trash. */
import type { IndexEntry } from '../../../p2p/index.ts';
import type { FolderSpace, SpaceReport } from '../../contract/index.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { excusingSignedOff } from '../../base/engine/signed-off.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { everyKey } from '../../base/engine/every-key.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import { isFile } from '../../shared/content-type.ts';
import { loadHistoryTrail } from '../moves/index.ts';
import type { IsEmptied } from './emptied-rows.ts';
import { footprintOf, SizeCount, type Footprint } from './size-count.ts';
import { listUserBuckets, trashItems } from './trash-items.ts';

type Use = 'current' | 'earlier' | 'trash';

const LARGEST = 20;
/** A part that has several uses counts for the first, because it is freed only with that one. */
const USES: readonly Use[] = ['current', 'earlier', 'trash'];

export async function teamSpace(
  engine: Engine,
  queries: Pick<IndexQueries, 'notHeldWhole'>,
  isEmptied: IsEmptied,
): Promise<Omit<SpaceReport, 'device'>> {
  const keys = openKeys(engine, { batched: true });
  const found: { readonly bucket: string; readonly use: Use; readonly footprint: Footprint }[] = [];
  const files: SpaceReport['largest'][number][] = [];
  const folders = new Map<string, { -readonly [Field in keyof FolderSpace]: FolderSpace[Field] }>();
  const offline = new OfflineDeviceCollector();
  const onAway = offline.note.bind(offline);
  for (const bucket of await listUserBuckets(engine, queries, onAway)) {
    const folder = { bucket, current: 0, earlier: 0, trash: 0, trashItems: 0 };
    folders.set(bucket, folder);
    // A small file is a plain value. Its size is in the index, whereas its history would have to be transferred.
    const only = ({ key, contentType, size }: IndexEntry): boolean => {
      const large = fileFactsOf(contentType);
      if (large === undefined && !isFile(contentType)) return false;
      files.push({ bucket, key, bytes: large?.size ?? size });
      if (large === undefined) folder.current += size;
      return large !== undefined;
    };
    const read = async (key: string) => {
      const { siblings, versions } = await loadHistoryTrail(keys, { bucket, key }, await keys.history({ bucket, key }));
      return { current: footprintOf(siblings), earlier: footprintOf(versions) };
    };
    const walk = { bucket, withDeleted: false, forFiles: true, acceptsStale: true, requiresAllOwners: false };
    for await (const { found: file } of everyKey(excusingSignedOff(engine), {
      ...walk,
      onAway,
      only,
      read,
      readsHistory: true,
    }))
      for (const use of ['current', 'earlier'] as const) found.push({ bucket, use, footprint: file[use] });
    for (const { footprint } of await trashItems(engine, isEmptied, { bucket }, onAway)) {
      found.push({ bucket, use: 'trash', footprint });
      folder.trashItems += 1;
    }
  }
  const count = new SizeCount();
  for (const { bucket, use, footprint } of found.sort((a, b) => USES.indexOf(a.use) - USES.indexOf(b.use))) {
    const folder = folders.get(bucket);
    if (folder !== undefined) folder[use] += count.add(footprint);
  }
  return {
    folders: [...folders.values()]
      .filter((folder) => totalOf(folder) + folder.trashItems > 0)
      .sort((a, b) => totalOf(b) - totalOf(a)),
    largest: files.sort((a, b) => b.bytes - a.bytes).slice(0, LARGEST),
    ...(offline.gaps.maybeStale && { maybeStale: true }),
  };
}

function totalOf({ current, earlier, trash }: FolderSpace): number {
  return current + earlier + trash;
}
