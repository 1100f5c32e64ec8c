import { IDS_BUCKET, MOVES_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { hasComments } from './format.ts';
import { parseThreadKey } from './thread-format.ts';

const DELAY_MS = 250;

/** Emits an event when a thread may have changed. Returns its queue, to which the caller can add other causes. */
export function reportComments(scope: Scope, engine: Engine, type: 'comments' | 'inbox' = 'comments'): WorkQueue {
  const events = new WorkQueue(scope, {
    run() {
      scope.emit({ type });
      return Promise.resolve('done');
    },
    delayMs: DELAY_MS,
    failure: 'A change of comments could not be reported.',
  });
  scope.onStop(engine.onKeyChange(COMMENTS_BUCKET, (key) => parseThreadKey(key) && events.add()));
  // A comment may arrive before the id or the move that leads to its record.
  for (const bucket of [IDS_BUCKET, MOVES_BUCKET])
    scope.onStop(engine.onKeyChange(bucket, () => hasComments(engine) && events.add()));
  return events;
}
