/**
 * Exports a bucket as `main/exchange/backup/transfer-export.ts` does: lists the buckets, then each page, then reads each key.
 */
import type { Command, Outcome } from '../../../p2p/kernel/commands.ts';
import type { BucketName } from '../../../p2p/types.ts';
import type { PagedCommand } from './paging.ts';
import { pageThrough } from './paging.ts';

const PAGE = 20;

export interface Exporting {
  readonly bucket: BucketName;
  /** True if all keys are requested at once, as for a batch. Otherwise each waits for the one before. */
  readonly isAtOnce: boolean;
  readonly ask: (command: Command, done: (outcome: Outcome | undefined) => void) => void;
  /** Receives the exported keys that have a value, or `undefined` if the export aborted or may be stale. */
  readonly done: (keys: ReadonlySet<string> | undefined, outcome: Outcome | undefined) => void;
}

export function exportBucket(exporting: Exporting): void {
  const { bucket, ask, done } = exporting;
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
            exporting,
            rows.map(({ key }) => key),
          );
      },
    });
  });
}

function exportKeys({ bucket, isAtOnce, ask, done }: Exporting, keys: readonly string[]): void {
  const found = new Set<string>();
  const waiting = [...keys];
  let left = keys.length;
  let hasFailed = false;
  const next = (): void => {
    for (const key of waiting.splice(0, isAtOnce ? Infinity : 1))
      ask({ kind: 'export', bucket, key }, (outcome) => {
        if (hasFailed) return;
        if (outcome?.kind !== 'exported') {
          hasFailed = true;
          done(undefined, outcome);
          return;
        }
        if (outcome.siblings.some(({ value }) => value !== undefined)) found.add(key);
        left -= 1;
        if (left === 0) done(found, outcome);
        else next();
      });
  };
  if (left === 0) done(found, undefined);
  else next();
}
