/** Runs `MergeScheduler` with the member's clock and engine. */
import type { MemberId } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { readSchema } from '../columns/schemas.ts';
import { settle } from '../counts/settle.ts';
import type { MovingKeys } from '../moves/index.ts';
import { MergeScheduler } from './merge-scheduler.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';

export interface AutoMergeInit {
  readonly engine: Pick<Engine, 'execute' | 'onConflict' | 'bucketSettings' | 'ownersOf'>;
  readonly moves: MovingKeys;
  readonly self: MemberId;
  /** Nothing is merged while this returns true. */
  readonly isPaused?: () => boolean;
}

export class AutoMerge {
  readonly #merges: MergeScheduler;

  constructor(scope: Scope, { engine, moves, self, isPaused }: AutoMergeInit) {
    const failed = (error: unknown): void =>
      scope.log('warn', 'Versions of a key could not be merged.', { err: error });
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
      clock: scope.clock,
      settleMoves: (name, read) => settle(moves, name, read),
      readSchema: (bucket) => unlessRefused(readSchema(moves.engine, bucket)),
      failed,
    });
    scope.onStop(() => this.#merges.stop());
    scope.onStop(engine.onConflict((name) => this.#merges.found(name)));
  }

  /** Merges the key immediately. Resolves to true if a single version remains. */
  merge(name: KeyName): Promise<boolean> {
    return new Promise((resolve) => this.#merges.merge(name, resolve));
  }
}
