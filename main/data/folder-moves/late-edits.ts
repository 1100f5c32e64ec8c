/** Carries the columns of a late edit to the new bucket of its record, and rewrites the links that the edit has added. */
import { contextOfToken, covers, isInternalBucket, type ReadOutcome } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { mergesAutomatically, type Keys } from '../../base/engine/keys.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { applySchemaSteps, planMissingColumns, unlessSchemaRefused } from '../columns/carry.ts';
import { reclaimColumns } from '../columns/late-columns.ts';
import { homeAfter, loadLineage } from '../moves/record/lineage.ts';
import { contextOf, dotOf, hasMark, isLive } from '../../base/formats/versions.ts';
import { carriedMark, departuresIn, logOf } from '../moves/record/marks.ts';
import { readMoves } from '../moves/record/move-log.ts';
import { movedTo } from '../moves/lookup/trail.ts';
import { type LinkPorts, repairDeadLinks } from './dead-links.ts';
import type { KnownMoves } from './folder-moves.ts';

interface LateEditsInit extends Omit<LinkPorts, 'routes'> {
  readonly engine: Engine;
  readonly moves: KnownMoves;
}

/** The edit has usually followed its record by then, and its writer's columns have arrived. */
const DELAY_MS = 8_000;
const WAITING_MAX = 10_000;

export function completeLateEdits(scope: Scope, init: LateEditsInit): void {
  const { engine, ports, moves } = init;
  const queue = new WorkQueue<KeyName>(scope, {
    idOf: keyId,
    delayMs: DELAY_MS,
    waitingMax: WAITING_MAX,
    isDetached: true,
    failure: 'Columns or links could not follow an edit; it is tried again.',
    async run(from) {
      if (isReader(engine)) return 'done';
      const read = await ports.read(from);
      const homes = await homesOfLateEdits(ports, from, read);
      if (homes === 'waiting') return 'retry';
      let areLinksChecked = true;
      for (const to of homes) {
        if (to.bucket === from.bucket && folderOf(to.key) === folderOf(from.key)) continue;
        await unlessSchemaRefused(
          scope.log,
          applySchemaSteps(engine, await planMissingColumns(engine, [{ from, to }])),
        );
        // The old bucket's columns may have followed a rival move of the bucket to a third one.
        await unlessSchemaRefused(scope.log, reclaimColumns(engine, from.bucket, [to]));
        if (!(await repairDeadLinks({ ...init, routes: moves.routes }, [to], [], from))) areLinksChecked = false;
      }
      return areLinksChecked ? 'done' : 'retry';
    },
  });
  // A late edit conflicts with the deletion at its old key.
  scope.onStop(
    engine.onConflict(({ bucket, key }) => {
      if (!isInternalBucket(bucket) && mergesAutomatically(ports, bucket)) queue.add({ bucket, key });
    }),
  );
  // An expired edit follows its record too, but two deletions are no conflict.
  scope.onStop(
    engine.onNotice((notice) => {
      if (!('context' in notice) || notice.kind !== 'delete' || notice.isMove === true) return;
      const { bucket, key } = notice;
      if (mergesAutomatically(ports, bucket) && departuresIn(contextOfToken(bucket, key, notice.context())).length > 0)
        queue.add({ bucket, key });
    }),
  );
}

/** The present keys of the records that have received late edits from a key. */
async function homesOfLateEdits(
  ports: Keys,
  from: KeyName,
  read: ReadOutcome,
): Promise<readonly KeyName[] | 'waiting'> {
  const to = await movedTo(ports, from, read);
  if (to !== undefined && read.siblings.some(isLive)) return 'waiting';
  if (departuresIn(contextOf(read)).length === 0) return [];
  // The edit may belong to any record that has left the key.
  const { versions } = await ports.history(from);
  const lineage = await loadLineage(ports, from, read, versions);
  if (read.siblings.some((one) => isLive(one) && lineage.departureOf(one) !== undefined)) return 'waiting';
  const homes = to === undefined ? [] : [to];
  for (const move of await readMoves(ports, logOf(from))) {
    const home = await homeAfter(ports, move);
    const late = versions.filter(({ dot }) => !covers(move.context, dotOf(dot)));
    if (home === undefined || homes.some((one) => isSameKey(one, home.name))) continue;
    if (late.some((one) => hasMark(home.passed, carriedMark(move, one)))) homes.push(home.name);
  }
  return homes;
}
