/** Lists the items in the Trash with their versions. */
import { isInternalBucket, type IndexEntry, type ListOutcome } from '../../../p2p/index.ts';
import type { KeyName, TrashScope } from '../../contract/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { everyKey } from '../../base/engine/every-key.ts';
import { MOVED_TYPE } from '../../base/formats/values.ts';
import { type Marks, marksIn } from '../folder-moves/routes.ts';
import { covering } from '../moves/marks.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { movePortsOf } from '../moves/reads.ts';
import { isLive } from '../moves/writes.ts';
import { staysOf } from './deleted-versions.ts';
import type { IsEmptied } from './emptied-rows.ts';
import { footprintOf, type Footprint } from './size-count.ts';
import type { Marker } from './trash-records.ts';
import { inBatches } from '../../base/engine/batches.ts';

export interface TrashItem extends KeyName {
  readonly deletedAt: number;
  readonly marks: Marks;
  readonly versions: Marker['versions'];
  readonly footprint: Footprint;
}

export async function bucketsOf(engine: Engine): Promise<readonly string[]> {
  const { buckets } = await expectWithRetry(engine, { kind: 'buckets' }, 'buckets');
  return buckets.filter((bucket) => !isInternalBucket(bucket));
}

/** Lists what the reachable devices have. */
export async function trashItems(
  engine: Engine,
  isEmptied: IsEmptied,
  scope: TrashScope,
  onAway: (page: ListOutcome) => void = () => undefined,
): Promise<readonly TrashItem[]> {
  const ports = movePortsOf(inBatches(engine));
  const items: TrashItem[] = [];
  for (const bucket of scope.bucket === undefined ? await bucketsOf(engine) : [scope.bucket]) {
    const deletedAt = new Map<string, number>();
    const only = (row: IndexEntry): boolean => {
      const isItem = row.live === 0 && row.contentType !== MOVED_TYPE && !isEmptied(bucket, row);
      if (!isItem || (scope.key !== undefined && row.key !== scope.key)) return false;
      deletedAt.set(row.key, row.writtenAt);
      return true;
    };
    const read = (key: string) => itemOf(ports, { bucket, key }, deletedAt.get(key) ?? 0);
    const walk = { bucket, prefix: scope.key ?? '', withDeleted: true, acceptsStale: true, requiresAllOwners: false };
    for await (const { found } of everyKey(engine, { ...walk, onAway, only, read, readsHistory: true }))
      if (found) items.push(found);
  }
  return items;
}

/** Returns `undefined` if the key was written since it was listed. */
async function itemOf(ports: MovePorts, name: KeyName, deletedAt: number): Promise<TrashItem | undefined> {
  const history = await ports.keys.history(name);
  const { siblings } = history;
  if (siblings.some(isLive) || !siblings.some(({ writtenAt }) => writtenAt === deletedAt)) return undefined;
  const stays = await staysOf(ports, name, history);
  return {
    ...name,
    deletedAt,
    marks: marksIn(covering(siblings)),
    versions: stays.map(({ bucket, key, context }) => ({ bucket, key, context })),
    footprint: footprintOf(stays.flatMap(({ versions }) => versions)),
  };
}
