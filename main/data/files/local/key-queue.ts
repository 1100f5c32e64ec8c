/** A work queue of keys that remembers why tasks could not finish. */
import type { KeyName, LocalCopies } from '../../../contract/index.ts';
import { unlessRefused } from '../../../base/engine/outcomes.ts';
import type { Scope } from '../../../base/runtime/scope.ts';
import { WorkQueue } from '../../../base/runtime/work-queue.ts';
import { keyId } from '../../../shared/same-key.ts';

export type Obstacle = NonNullable<LocalCopies['blockedBy']>;
/** The most urgent comes first. */
export const OBSTACLES: readonly Obstacle[] = ['disk-full', 'offline-devices'];
/** Any result but `done` is retried. */
export type Progress = 'done' | 'later' | Obstacle;

export const UPDATE_FAILED = 'Local copies of files could not be updated; it is tried again.';

export class KeyQueue<Task extends KeyName> extends WorkQueue<Task> {
  readonly #blocked: Record<Obstacle, Set<string>>;

  constructor(scope: Scope, work: (task: Task) => Promise<Progress>, onRun: () => void) {
    const blocked = { 'disk-full': new Set<string>(), 'offline-devices': new Set<string>() };
    super(scope, {
      idOf: keyId,
      merge: (earlier, later) => ({ ...earlier, ...later }),
      isDetached: true,
      failure: UPDATE_FAILED,
      onRun,
      async run(task) {
        let progress: Progress = 'later';
        try {
          // Refusals of the engine are expected.
          progress = (await unlessRefused(work(task))) ?? 'later';
        } finally {
          for (const one of OBSTACLES)
            if (one === progress) blocked[one].add(keyId(task));
            else blocked[one].delete(keyId(task));
        }
        return progress === 'done' ? 'done' : 'retry';
      },
    });
    this.#blocked = blocked;
  }

  /** Whether the last attempt of any task met this obstacle. */
  isBlockedBy(obstacle: Obstacle): boolean {
    return this.#blocked[obstacle].size > 0;
  }
}
