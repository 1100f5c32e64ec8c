/**
 * Per-bucket quotas for files. A quota is a note in the parts bucket, so that every release stores and replicates it:
 *
 *     limit/hash of the bucket    {"bucket", "bytesMax"}
 *
 * Usage is counted only for buckets with a quota, and only before an upload. Small writes never check it.
 */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import type { FolderFiles, KeyName } from '../../contract/index.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { hashOfBytes } from '../../base/formats/content-hash.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { parseOrNull } from '../../base/formats/parse.ts';
import { type Parts, type PartsEngine, PROMPT, type Reach } from './parts.ts';
import { t } from '../../shared/messages/errors.ts';

const MEGABYTE = 1_000_000;
const LIMIT = v.object({ bytesMax: v.pipe(v.number(), v.integer(), v.minValue(0)) });
const STORED_LIMIT = v.pipe(v.string(), v.parseJson(), v.object({ ...LIMIT.entries, bucket: v.string() }));
const KEY_PREFIX = 'limit/';

export class FolderQuota {
  readonly #engine: PartsEngine;
  readonly #parts: Pick<Parts, 'note' | 'reachableNote'>;

  constructor(engine: PartsEngine, parts: Pick<Parts, 'note' | 'reachableNote'>) {
    this.#engine = engine;
    this.#parts = parts;
  }

  async usage(bucket: string): Promise<FolderFiles> {
    return {
      bucket,
      ...(await this.#sumBucketSizes({ bucket, key: '' }, false)),
      bytesMax: await this.#readQuotaLimit(bucket),
    };
  }

  /** @param bytesMax `null` removes the quota. @throws ApiError `QUORUM_UNREACHABLE`, `STORE_READ_ONLY`. */
  async limit(bucket: string, bytesMax: number | null): Promise<void> {
    await this.#parts.note(quotaKey(bucket), bytesMax === null ? undefined : { bucket, bytesMax });
  }

  /** Gives a bucket the quota of the one that is renamed to it. @param isReplaced Also if it has a quota. */
  async inherit(from: string, to: string, isReplaced: boolean): Promise<void> {
    const [source, target] = await Promise.all([this.#readQuotaLimit(from), this.#readQuotaLimit(to)]);
    if (source !== target && (target === null || isReplaced)) await this.limit(to, source);
  }

  /**
   * Returns the space available for a file that replaces the one under this key.
   * @throws ApiError `VALUE_TOO_LARGE` if `size` exceeds it.
   */
  async mustFit(name: KeyName, size: number): Promise<number> {
    const bytesMax = await this.#readQuotaLimit(name.bucket, PROMPT);
    if (bytesMax === null) return Infinity;
    const room = Math.max(0, bytesMax - (await this.#sumBucketSizes(name, true)).bytes);
    if (size > room)
      throw new ApiError(
        'VALUE_TOO_LARGE',
        t.phrase('fileExceedsQuota', {
          folder: name.bucket,
          max: inMegabytes(bytesMax),
          room: inMegabytes(room),
          size: inMegabytes(size),
        }),
      );
    return room;
  }

  async #readQuotaLimit(bucket: string, reach?: Reach): Promise<number | null> {
    return parseOrNull(LIMIT, (await this.#parts.reachableNote(quotaKey(bucket), reach))?.facts)?.bytesMax ?? null;
  }

  /** Sums the sizes of the bucket's values, except the one under `key`. With `forFiles`, only `bytes` is complete. */
  async #sumBucketSizes(
    { bucket, key: but }: KeyName,
    forFiles: boolean,
  ): Promise<Pick<FolderFiles, 'bytes' | 'totalBytes' | 'partial'>> {
    const sizes = { bytes: 0, totalBytes: 0 };
    const unanswered = new Set<number>();
    for await (const { entries, partial } of listPages(this.#engine, { bucket, prefix: '', forFiles })) {
      for (const partition of partial) unanswered.add(partition);
      for (const { contentType, size } of entries.filter(({ key }) => key !== but)) {
        const file = fileFactsOf(contentType);
        sizes.bytes += file?.size ?? 0;
        sizes.totalBytes += file?.size ?? size;
      }
    }
    return { ...sizes, ...(unanswered.size > 0 && { partial: [...unanswered].sort((a, b) => a - b) }) };
  }
}

/** The bucket that a key of the parts bucket limits, or `undefined` if the key holds no quota. */
export function limitedBucket(key: string, value: Uint8Array): string | undefined {
  if (!key.startsWith(KEY_PREFIX)) return undefined;
  const bucket = parseOrNull(STORED_LIMIT, Buffer.from(value).toString())?.bucket;
  return bucket !== undefined && quotaKey(bucket) === key ? bucket : undefined;
}

export function quotaKey(bucket: string): string {
  return KEY_PREFIX + hashOfBytes(Buffer.from(bucket));
}

function inMegabytes(bytes: number): string {
  return (bytes / MEGABYTE).toFixed(1);
}
