/** Serves the store's change log to clients, and trims it. */
import { FOLDER_BUCKETS } from '../../../p2p/buckets.ts';
import { type ChangeLog, isInternalBucket } from '../../../p2p/index.ts';
import { markedIfRemoved } from '../../base/engine/access.ts';
import { noTeam } from '../../base/engine/call.ts';
import type { Engine, Ownership } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { KEYS_LIMIT_MAX } from '../../base/formats/schemas.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { ChangePage, Params } from '../../contract/index.ts';

const KEPT_MS = 30 * 86_400_000;
const ROWS_MAX = 1_000_000;
const TRIM_MS = 60_000;
/** No bucket has this name, so it stands for all that have the default settings. */
const DEFAULT_BUCKET = '';

interface FeedPorts {
  readonly engine: Pick<Engine, 'bucketSettings' | 'bucketsWithSettings' | 'earliestMs' | 'standing'>;
  readonly ownership: Pick<Ownership, 'ownsAll'>;
  readonly log: ChangeLog;
}

/** The position that a request names. A paging loop may send an empty `cursor` or `after` for its first page. */
export function sinceOf({ since, cursor, after }: Params<'changes'>): string | undefined {
  return since ?? [cursor, after].find(Boolean);
}

export class Feed {
  readonly #scope: Scope;
  readonly #ports: FeedPorts;

  constructor(scope: Scope, ports: FeedPorts) {
    this.#scope = scope;
    this.#ports = ports;
    repeat(scope, { firstMs: 0, restMs: TRIM_MS, failure: 'The change log could not be trimmed.' }, () =>
      ports.log.trim(ports.engine.earliestMs() - KEPT_MS, ROWS_MAX),
    );
  }

  /** @throws ApiError `PARTIAL_FEED` or `CURSOR_EXPIRED`. */
  async page(query: Params<'changes'>, grant?: Grant): Promise<ChangePage> {
    const { bucket, prefix = '', limit = KEYS_LIMIT_MAX, partial = false } = query;
    const since = sinceOf(query) ?? 'now';
    if (this.#scope.signal.aborted) throw noTeam();
    if (!partial) this.#requireAllKeys(bucket, grant);
    const page = await this.#ports.log.read({
      after: since === 'now' ? undefined : since,
      includes: (name) => (bucket === undefined || name === bucket) && grant?.mayRead(name) !== false,
      prefix,
      limit,
      isSalted: grant !== undefined,
    });
    const isShare = partial && this.findPartialBucket(bucket, grant) !== undefined;
    if (page !== undefined) return markedIfRemoved(this.#ports.engine, { ...page, ...(isShare && { partial: true }) });
    throw new ApiError(
      'CURSOR_EXPIRED',
      'This member cannot continue from the cursor. Take a new one with since=now, list the keys, and follow from it.',
    );
  }

  /** Calls `handler` when the log has changed. Returns a function that unsubscribes. */
  onChange(handler: () => void): () => void {
    return this.#ports.log.onChange(handler);
  }

  /** Returns a selected bucket of which this member stores only some keys. `selected` defaults to all in the grant. */
  findPartialBucket(selected: string | undefined, grant: Grant | undefined): string | undefined {
    const { engine, ownership } = this.#ports;
    const buckets = selected === undefined ? (grant?.buckets ?? this.#allBuckets()) : [selected];
    // Buckets with the same `n` have the same owners.
    const byCopies = new Map(buckets.map((name) => [engine.bucketSettings(name).n, name]));
    return byCopies.values().find((name) => !ownership.ownsAll(name));
  }

  #allBuckets(): readonly string[] {
    const names = this.#ports.engine.bucketsWithSettings().map(({ bucket }) => bucket);
    return [...names.filter((name) => !isInternalBucket(name) && !name.startsWith(FOLDER_BUCKETS)), DEFAULT_BUCKET];
  }

  #requireAllKeys(selected: string | undefined, grant: Grant | undefined): void {
    const bucket = this.findPartialBucket(selected, grant);
    if (bucket === undefined) return;
    const advice = bucket === DEFAULT_BUCKET ? 'some buckets. Name a bucket with' : `"${bucket}". Give the bucket`;
    throw new ApiError(
      'PARTIAL_FEED',
      `This member stores only a part of ${advice} n: "all", or accept this member's share with partial=true.`,
    );
  }
}
