/**
 * Reads the keys of a batch, in order. A value may have 1 MiB, so keys of unknown size are read `UNSIZED_KEYS` at a
 * time. While a bucket's values prove small and quick to read, more keys are read at once, with a bound on their bytes.
 * The engine refuses those that exceed it or need more than one round trip, and they are read again without it.
 */
import { BATCH_KEYS_MAX } from '../../../p2p/bounds.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import type { Clock } from '../../base/runtime/clock.ts';
import type { BatchFailure, BatchRead } from '../../contract/index.ts';

const WAVE_BYTES_MAX = 8 * 1024 * 1024;
/** The bound of all running waves together. Further batches read as if the sizes were unknown. */
const RUNNING_BYTES_MAX = 4 * WAVE_BYTES_MAX;
/** A larger wave is sized to take at most this long. The engine gives up on one after its hedge delay. */
const WAVE_MS = 400;
/** A stored object's clock and metadata. */
const OBJECT_OVERHEAD_BYTES = 1024;
/** An older measurement may be that of another network. */
const LIFETIME_MS = 10_000;
const BUCKETS_MAX = 256;

type Item = BatchRead | BatchFailure;
export type ReadKey = (key: string, bytesMax: number | undefined) => Promise<Item>;

interface WaveSize {
  readonly keys: number;
  /** For each key. */
  readonly bytesMax: number;
  readonly measuredMs: number;
}

export class BatchReads {
  readonly #clock: Pick<Clock, 'nowMs'>;
  readonly #sizes = new Map<string, WaveSize>();
  #runningBytes = 0;

  constructor(clock: Pick<Clock, 'nowMs'>) {
    this.#clock = clock;
  }

  /** Yields the items in order, and reads no further keys once the caller stops. */
  async *read(bucket: string, keys: readonly string[], readKey: ReadKey): AsyncGenerator<readonly Item[], void> {
    for (let done = 0; done < keys.length;) {
      const size = keys.length - done > UNSIZED_KEYS ? this.#sizeOf(bucket) : undefined;
      const wave = keys.slice(done, (done += size?.keys ?? UNSIZED_KEYS));
      const startedMs = this.#clock.nowMs();
      const bytes = wave.length * (size?.bytesMax ?? 0);
      this.#runningBytes += bytes;
      const reads = Promise.all(wave.map((key) => readKey(key, size?.bytesMax)));
      const items = await reads.finally(() => (this.#runningBytes -= bytes));
      if (wave.length >= UNSIZED_KEYS) this.#measure(bucket, items, this.#clock.nowMs() - startedMs);
      if (size === undefined) yield items;
      else yield* withRefusedRead(items, readKey);
    }
  }

  #sizeOf(bucket: string): WaveSize | undefined {
    const size = this.#sizes.get(bucket);
    if (this.#runningBytes >= RUNNING_BYTES_MAX) return undefined;
    return size !== undefined && this.#clock.nowMs() - size.measuredMs <= LIFETIME_MS ? size : undefined;
  }

  #measure(bucket: string, items: readonly Item[], tookMs: number): void {
    const found = items.filter((item) => !('code' in item));
    const meanBytes = found.reduce((sum, item) => sum + sizeOf(item), 0) / found.length;
    const bytesMax = Math.ceil(2 * meanBytes) + OBJECT_OVERHEAD_BYTES;
    const keysInTime = (found.length * WAVE_MS) / Math.max(1, tookMs);
    const keys = Math.floor(Math.min(BATCH_KEYS_MAX, WAVE_BYTES_MAX / bytesMax, keysInTime));
    if (this.#sizes.size >= BUCKETS_MAX) this.#sizes.clear();
    // Missing keys are read twice in a bounded wave.
    if (2 * found.length <= items.length || keys <= UNSIZED_KEYS) this.#sizes.delete(bucket);
    else this.#sizes.set(bucket, { keys, bytesMax, measuredMs: this.#clock.nowMs() });
  }
}

async function* withRefusedRead(items: readonly Item[], readKey: ReadKey): AsyncGenerator<readonly Item[], void> {
  const isRefused = (item: Item): boolean => 'code' in item && item.code === 'VALUE_TOO_LARGE';
  const refused = items.flatMap((item, at) => (isRefused(item) ? at : []));
  if (refused.length === 0) return yield items;
  for (let first = 0; first < refused.length; first += UNSIZED_KEYS) {
    const part = items.slice(first === 0 ? 0 : refused[first], refused[first + UNSIZED_KEYS]);
    yield await Promise.all(part.map(async (item) => (isRefused(item) ? readKey(item.key, undefined) : item)));
  }
}

/** Counts the characters of a read's values. */
export function sizeOf(item: Item): number {
  if ('code' in item) return 0;
  let size = item.base?.value?.length ?? 0;
  for (const { value, text } of item.siblings) size += (value?.length ?? 0) + (text?.value.length ?? 0);
  return size;
}
