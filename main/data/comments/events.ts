import { COMMENTS_BUCKET, IDS_BUCKET, MOVES_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { hasComments, parseCommentKey } from './format.ts';

const DELAY_MS = 250;

/** Emits the event `comments` until the scope stops. */
export function reportComments(scope: Scope, engine: Engine): void {
  const events = new WorkQueue(scope, {
    run() {
      scope.emit({ type: 'comments' });
      return Promise.resolve('done');
    },
    delayMs: DELAY_MS,
    failure: 'A change of comments could not be reported.',
  });
  scope.onStop(engine.onKeyChange(COMMENTS_BUCKET, (key) => parseCommentKey(key) && events.add()));
  // A comment may arrive before the id or the move that leads to its record.
  for (const bucket of [IDS_BUCKET, MOVES_BUCKET])
    scope.onStop(engine.onKeyChange(bucket, () => hasComments(engine) && events.add()));
}
