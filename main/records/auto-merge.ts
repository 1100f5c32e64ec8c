/** Runs `AutomaticMerges` with the real clock and the member's engine. */
import type { MemberId } from '../../p2p/index.ts';
import type { KeyName } from '../contract/index.ts';
import { AutomaticMerges } from './automatic-merges.ts';
import type { Engine, Log } from '../engine/engine.ts';

export interface MergingInit {
  readonly engine: Pick<Engine, 'execute' | 'onNotice' | 'bucketSettings' | 'ownersOf'>;
  readonly self: MemberId;
  readonly log: Log;
}

export class MergingItself {
  readonly #merges: AutomaticMerges;
  readonly #stopNotices: () => void;

  constructor({ engine, self, log }: MergingInit) {
    const failed = (error: unknown): void => log('warn', 'Versions of a key could not be merged.', { err: error });
    this.#merges = new AutomaticMerges({
      self,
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
      failed,
    });
    this.#stopNotices = engine.onNotice((notice) => {
      if (notice.kind === 'conflict') this.#merges.found(notice);
    });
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
