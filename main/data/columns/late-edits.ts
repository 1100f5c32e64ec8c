/** Lets the columns that a late edit uses follow it into the bucket that its record has moved to. */
import { isInternalBucket } from '../../../p2p/index.ts';
import { isReader } from '../../base/engine/access.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import type { KeyName } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import { isFollowedIn, type MovePorts } from '../moves/move-log.ts';
import { movedTo } from '../moves/trail.ts';
import { isLive } from '../moves/writes.ts';
import { carry, missingColumns, unlessSchemaRefused } from './carry.ts';

/** The edit has usually followed its record by then, and its writer's columns have arrived. */
const DELAY_MS = 8_000;
const WAITING_MAX = 10_000;

export function carryColumnsOfLateEdits(scope: Scope, engine: Engine, ports: MovePorts): void {
  const queue = new WorkQueue<KeyName>(scope, {
    idOf: keyId,
    delayMs: DELAY_MS,
    waitingMax: WAITING_MAX,
    isDetached: true,
    failure: 'Columns could not follow an edit; it is tried again.',
    async run(from) {
      if (isReader(engine)) return 'done';
      const read = await ports.keys.read(from);
      const to = await movedTo(ports, from, read);
      if (to === undefined || to.bucket === from.bucket) return 'done';
      if (read.siblings.some(isLive)) return 'retry';
      await unlessSchemaRefused(scope.log, carry(engine, await missingColumns(engine, [{ from, to }])));
      return 'done';
    },
  });
  // A late edit conflicts with the deletion at its old key.
  scope.onStop(
    engine.onConflict(({ bucket, key }) => {
      if (!isInternalBucket(bucket) && isFollowedIn(ports, bucket)) queue.add({ bucket, key });
    }),
  );
}
