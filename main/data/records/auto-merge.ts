/** Runs `MergeScheduler` with the real clock and the member's engine. */
import type { MemberId } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { settle } from '../counts/settle.ts';
import { MergeScheduler } from './merge-scheduler.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Log } from '../../base/runtime/scope.ts';

export interface AutoMergeInit {
  readonly engine: Pick<Engine, 'execute' | 'onConflict' | 'bucketSettings' | 'ownersOf'>;
  readonly moves: MovePorts;
  readonly self: MemberId;
  /** Nothing is merged while this returns true. */
  readonly isPaused?: () => boolean;
  readonly log: Log;
}

export class AutoMerge {
  readonly #merges: MergeScheduler;
  readonly #stopNotices: () => void;

  constructor({ engine, moves, self, isPaused, log }: AutoMergeInit) {
    const failed = (error: unknown): void => log('warn', 'Versions of a key could not be merged.', { err: error });
    this.#merges = new MergeScheduler({
      self,
      isPaused,
      execute: (command, done) => {
        engine.execute(command).then(done, (error: unknown) => {
          failed(error);
          done(undefined);
        });
      },
      bucketSettings: (bucket) => engine.bucketSettings(bucket),
      ownersOf: (bucket, key) => engine.ownersOf(bucket, key),
      after: (ms, run) => {
        const timer = setTimeout(run, ms).unref();
        return () => clearTimeout(timer);
      },
      nowMs: () => performance.now(),
      settleMoves: (name, read) => settle(moves, name, read),
      failed,
    });
    this.#stopNotices = engine.onConflict((name) => this.#merges.found(name));
  }

  stop(): void {
    this.#stopNotices();
    this.#merges.stop();
  }

  /** Merges the key immediately. Resolves to true if a single version remains. */
  merge(name: KeyName): Promise<boolean> {
    return new Promise((resolve) => this.#merges.merge(name, resolve));
  }
}
