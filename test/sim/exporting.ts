/**
 * Exports a bucket as `main/backup/transfer-export.ts` does: lists the buckets, then each page, then reads each key.
 */
import type { Command, Outcome } from '../../p2p/kernel/commands.ts';
import type { BucketName } from '../../p2p/types.ts';
import type { PagedCommand } from './paging.ts';
import { pageThrough } from './paging.ts';

const PAGE = 20;

export interface Exporting {
  readonly bucket: BucketName;
  readonly ask: (command: Command, done: (outcome: Outcome | undefined) => void) => void;
  /** Receives the exported keys that have a value, or `undefined` if the export aborted or may be stale. */
  readonly done: (keys: ReadonlySet<string> | undefined, outcome: Outcome | undefined) => void;
}

export function exportBucket({ bucket, ask, done }: Exporting): void {
  let isShort = false;
  const list: PagedCommand = { kind: 'list', bucket, prefix: '', limit: PAGE, withDeleted: true, isThorough: true };
  ask({ kind: 'buckets' }, (buckets) => {
    if (buckets?.kind !== 'buckets' || buckets.isMaybeStale === true) {
      done(undefined, buckets);
      return;
    }
    pageThrough(list, {
      ask: (page, answer) =>
        ask(page, (outcome) => {
          if (outcome?.kind === 'listed') isShort ||= outcome.isMaybeStale === true || outcome.partial.length > 0;
          answer(outcome);
        }),
      done: (rows, outcome) => {
        if (rows === undefined || isShort) done(undefined, outcome);
        else
          exportKeys(
            bucket,
            rows.map(({ key }) => key),
            ask,
            done,
          );
      },
    });
  });
}

function exportKeys(bucket: BucketName, keys: readonly string[], ask: Exporting['ask'], done: Exporting['done']): void {
  const found = new Set<string>();
  const next = ([key, ...others]: readonly string[], last: Outcome | undefined): void => {
    if (key === undefined) {
      done(found, last);
      return;
    }
    ask({ kind: 'export', bucket, key }, (outcome) => {
      if (outcome?.kind !== 'exported') {
        done(undefined, outcome);
        return;
      }
      if (outcome.siblings.some(({ value }) => value !== undefined)) found.add(key);
      next(others, outcome);
    });
  };
  next(keys, undefined);
}
