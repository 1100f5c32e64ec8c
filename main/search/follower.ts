/**
 * Keeps the index equal to the store, as replicas are kept equal: by Merkle leaves. After a start the
 * leaves tell what changed while this device was off, without a look at any key that did not; while
 * it runs, each change names its key.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import {
  CorruptRecordError,
  keyRef,
  LEAVES_PER_PARTITION,
  PARTS_BUCKET,
  storedKey,
  type KeyRef,
  type Store,
} from '../../p2p/index.ts';
import type { Index } from './index-thread.ts';
import type { Document, Leaves } from './protocol.ts';

export interface FollowerInit {
  readonly store: Pick<Store, 'leaves' | 'leafEntries' | 'read'>;
  readonly index: Index;
  /** Q of the team. */
  readonly partitions: number;
  readonly showsLatest: (bucket: string) => boolean;
  /** Since the last question, did this member have much to do? */
  readonly isBusy: () => boolean;
  /** It is tried again a minute later. */
  readonly onError: (error: unknown) => void;
}

/** Changes of so long are taken in together. */
const SETTLE_MS = 300;
/**
 * With more in that time a program writes, or somebody imports or fetches. Then, and while this member has much
 * else to do, changes wait for a pause or for a question: to take one in costs about as much as to keep the record.
 */
const BUSY_CHANGES = 3;
const LATE_MS_MAX = 60_000;
/** A question waits so long for them. */
const SOUGHT_MS_MAX = 250;
/** Changed keys that are kept in mind. Where there are more, the leaves tell which. */
const CHANGED_MAX = 20_000;
/** Keys that left this device tell nobody; nor does a change that could not be read. */
const COMPARE_AGAIN_MS = 10 * 60_000;
const TRY_AGAIN_MS = 60_000;
const LEAF_BYTES = 8;
/** Read and handed over at once: a question waits for that long. */
const BATCH_BYTES = 1024 * 1024;
const BATCH_KEYS = 500;
/** After so much work it rests for as long: people come first. */
const WORK_MS = 20;
const REST_MS_MAX = 200;

interface Changed {
  readonly ref: KeyRef;
  /** As the leaves have it. */
  readonly hash?: Uint8Array;
}

export class Follower {
  readonly #init: FollowerInit;
  /** By their ids. */
  readonly #changed = new Map<KeyRef['id'], KeyRef>();
  readonly #stopped = new AbortController();
  /** All that was in the store at the start has been taken in. */
  #isWhole = false;
  /** More has changed than is kept in mind. */
  #isBehind = false;
  /** Since the last look. */
  #changes = 0;
  /** When changes were taken in last. */
  #tookMs = 0;
  /** Questions that wait until all that has changed before them is taken in. */
  #sought: (() => void)[] = [];
  #isTaking = false;
  #endPause: () => void = () => undefined;
  /** Since the last rest. */
  #workedMs = 0;
  readonly #running: Promise<void>;

  constructor(init: FollowerInit) {
    this.#init = init;
    this.#running = this.#goOn();
  }

  changed(bucket: string, key: string): void {
    this.#changes += 1;
    // Whoever wrote it has just asked where it stands.
    const ref = keyRef(bucket, key, this.#init.partitions);
    if (this.#changed.size < CHANGED_MAX) this.#changed.set(ref.id, ref);
    else this.#isBehind = true;
  }

  /** Somebody searches: what waits for a pause is taken in now. @returns whether the index has all that has changed so far. */
  async catchUp(): Promise<boolean> {
    if (!this.#isWhole) return false;
    if (this.#changed.size === 0 && !this.#isTaking) return !this.#isBehind;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#sought.push(() => resolve(true));
    this.#endPause();
    const timer = setTimeout(() => resolve(false), SOUGHT_MS_MAX);
    const isDone = await promise;
    clearTimeout(timer);
    return isDone && !this.#isBehind;
  }

  /** Waits for what is under way: the store may be closed then. */
  async stop(): Promise<void> {
    this.#stopped.abort();
    this.#endPause();
    await this.#running;
  }

  /** A full disk or a damaged row may be over later. */
  async #goOn(): Promise<void> {
    const { signal } = this.#stopped;
    while (!signal.aborted) {
      await this.#run().catch((error: unknown) => {
        this.#isWhole = false;
        if (!signal.aborted) this.#init.onError(error);
      });
      await sleep(TRY_AGAIN_MS, undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopped;
    while (!signal.aborted) {
      await this.#compareAll();
      this.#isWhole = true;
      const untilMs = performance.now() + COMPARE_AGAIN_MS;
      do {
        await this.#takeChanged();
        await this.#settle();
      } while (!signal.aborted && !this.#isBehind && performance.now() < untilMs);
      this.#isWhole = !this.#isBehind;
    }
  }

  async #settle(): Promise<void> {
    const untilMs = performance.now() + LATE_MS_MAX;
    let isBusy = true;
    while (isBusy && this.#sought.length === 0 && !this.#stopped.signal.aborted && performance.now() < untilMs) {
      this.#changes = 0;
      await this.#pause();
      // Asked each time: it tells of the time since.
      isBusy = this.#init.isBusy() || this.#changes > BUSY_CHANGES;
      if (this.#changed.size === 0) return;
    }
  }

  async #pause(): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#endPause = resolve;
    const timer = setTimeout(resolve, SETTLE_MS).unref();
    await promise;
    clearTimeout(timer);
  }

  async #compareAll(): Promise<void> {
    this.#isBehind = false;
    const sums = await this.#init.index.sums();
    for (let partition = 0; partition < this.#init.partitions && !this.#stopped.signal.aborted; partition += 1) {
      const stored = await this.#init.store.leaves(partition);
      const differing = differingLeaves(
        sums.get(partition),
        stored.map(({ leaves }) => leaves),
      );
      if (differing !== undefined) await this.#take({ partition, ...differing });
      if (performance.now() - this.#tookMs >= SETTLE_MS) await this.#takeChanged();
    }
    await this.#init.index.save();
  }

  async #takeChanged(): Promise<void> {
    // In the order of the index, which then changes a few pages a batch.
    const refs = [...this.#changed.values()].sort((a, b) => a.partition - b.partition || a.leaf - b.leaf);
    const sought = this.#sought;
    this.#changed.clear();
    this.#sought = [];
    this.#isTaking = true;
    await this.#add(refs.map((ref) => ({ ref })));
    this.#isTaking = false;
    this.#tookMs = performance.now();
    for (const tell of sought) tell();
    if (this.#isWhole && refs.length > 0) await this.#init.index.save();
  }

  async #take({ partition, first, last }: Leaves): Promise<void> {
    const { store, index } = this.#init;
    const beganMs = performance.now();
    const found = await store.leafEntries(partition, { first, last });
    const entries = found.map(({ ref, hash }) => ({ bucket: ref.bucket, key: ref.key, leaf: ref.leaf, hash }));
    const differing = await index.compare({ partition, first, last }, entries);
    this.#workedMs += performance.now() - beganMs;
    await this.#add(differing.flatMap((at) => found[at] ?? []));
  }

  async #add(changed: readonly Changed[]): Promise<void> {
    let from = 0;
    while (from < changed.length && !this.#stopped.signal.aborted) {
      const beganMs = performance.now();
      const batch: Document[] = [];
      for (let bytes = 0; from < changed.length && batch.length < BATCH_KEYS && bytes < BATCH_BYTES; from += 1) {
        const document = await this.#documentOf(changed[from]);
        if (document !== undefined) batch.push(document);
        bytes += document?.values.reduce((sum, value) => sum + value.bytes.length, 0) ?? 0;
      }
      if (batch.length > 0) await this.#init.index.add(batch);
      this.#workedMs += performance.now() - beganMs;
      if (this.#workedMs >= WORK_MS) await this.#rest();
    }
  }

  async #rest(): Promise<void> {
    const restMs = Math.min(REST_MS_MAX, this.#workedMs);
    this.#workedMs = 0;
    await sleep(restMs, undefined, { signal: this.#stopped.signal, ref: false }).catch(() => undefined);
  }

  /** `undefined` for a record that is damaged: repair brings it back, and tells of it. */
  async #documentOf(changed: Changed | undefined): Promise<Document | undefined> {
    if (changed === undefined) return undefined;
    const { ref, hash } = changed;
    const { bucket, key, partition, leaf } = ref;
    // Nobody looks for a part of a file, and there may be gigabytes of them: they are not read.
    if (bucket === PARTS_BUCKET) return hash && { bucket, key, partition, leaf, hash, values: [] };
    try {
      const object = await this.#init.store.read(ref);
      const stored = object === undefined ? undefined : storedKey(ref, object, this.#init.showsLatest(bucket));
      if (object !== undefined && stored === undefined) return undefined;
      const values = (stored?.values ?? []).map(({ value, contentType }) => ({ bytes: value, contentType }));
      return { bucket, key, partition, leaf, hash: stored?.hash, values };
    } catch (error) {
      if (error instanceof CorruptRecordError) return undefined;
      throw error;
    }
  }
}

/** From the first leaf to the last one that are not what the leaves of all buckets together come to. */
function differingLeaves(
  sums: Uint8Array | undefined,
  buckets: readonly Uint8Array[],
): Pick<Leaves, 'first' | 'last'> | undefined {
  const together = new Uint8Array(LEAVES_PER_PARTITION * LEAF_BYTES);
  if (sums !== undefined) together.set(sums);
  for (const leaves of buckets) for (const [at, byte] of leaves.entries()) together[at] = (together[at] ?? 0) ^ byte;
  const first = together.findIndex((byte) => byte !== 0);
  if (first === -1) return undefined;
  return {
    first: Math.floor(first / LEAF_BYTES),
    last: Math.floor(together.findLastIndex((byte) => byte !== 0) / LEAF_BYTES),
  };
}
