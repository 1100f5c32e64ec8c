/** Remembers the time of each record's latest comment, so that a new comment can follow it without reading them all. */
import { setNewest } from '../../../p2p/maps.ts';
import type { CommentName, RecordComment } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { commentKey, decodeComment, parseCommentKey } from './format.ts';

/** A time matters only until this device's clock has passed it, so the records of recent comments are enough. */
const RECORDS_MAX = 1_000;
/** More comments than this wait only during a transfer. Those that are dropped count once they are listed. */
const WAITING_MAX = 1_000;

export class CommentTimes {
  /** By record id. */
  readonly #latest = new Map<string, Pick<RecordComment, 'id' | 'at'>>();

  /** Notes each comment that reaches this device. */
  constructor(scope: Scope, engine: Engine) {
    const keys = openKeys(engine, { reads: 'own' });
    const arrivals = new WorkQueue<CommentName>(scope, {
      idOf: commentKey,
      waitingMax: WAITING_MAX,
      isDetached: true,
      failure: 'The time of a comment could not be read.',
      run: async (name) => {
        const { siblings } = await keys.read({ bucket: COMMENTS_BUCKET, key: commentKey(name) });
        const comment = decodeComment(siblings.map(({ value }) => value));
        if (comment !== undefined) this.note([{ ...name, ...comment }]);
        // Deleting a comment with a wrong date ends its influence.
        else if (this.#latest.get(name.record)?.id === name.id) this.#latest.delete(name.record);
        return 'done';
      },
    });
    scope.onStop(
      engine.onKeyChange(COMMENTS_BUCKET, (key) => {
        const name = parseCommentKey(key);
        if (name !== undefined) arrivals.add(name);
      }),
    );
  }

  note(comments: readonly Pick<RecordComment, 'record' | 'id' | 'at'>[]): void {
    for (const { record, id, at } of comments)
      if (at >= (this.#latest.get(record)?.at ?? '')) setNewest(this.#latest, record, { id, at }, RECORDS_MAX);
  }

  /** The latest time that was noted under any of a record's ids. */
  latestOf(records: readonly string[]): string | undefined {
    return records
      .flatMap((record) => this.#latest.get(record)?.at ?? [])
      .sort()
      .at(-1);
  }
}
