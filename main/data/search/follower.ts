/**
 * Keeps the search index in sync with the store. At startup, comparing Merkle leaves finds the changed keys without
 * reading the others. After that, change notices name each key.
 */
import {
  CorruptRecordError,
  keyRef,
  LEAVES_PER_PARTITION,
  isInternalBucket,
  storedKey,
  type KeyRef,
  type Store,
} from '../../../p2p/index.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { KeyName } from '../../contract/index.ts';
import { isIndexedInternalKey } from './comment-tables.ts';
import type { Index } from './index-thread.ts';
import type { Document, Leaves } from './protocol.ts';
import { TextQueue, type StoredKey, type TextSource } from './text-queue.ts';
import { LEAF_BYTES } from '../../../p2p/ports.ts';

export interface FollowerInit {
  readonly store: Pick<Store, 'leaves' | 'leafEntries' | 'read'>;
  readonly index: Pick<Index, 'sums' | 'compare' | 'add' | 'save'>;
  readonly partitions: number;
  readonly showsLatest: (bucket: string) => boolean;
  /** Whether the index leaves a bucket out. Call `compareAgain` after a change. */
  readonly omits?: (bucket: string) => boolean;
  /** Without it, documents are found by name only. */
  readonly documents?: TextSource | undefined;
  /** Whether the member has been busy since the previous call. */
  readonly isBusy: () => boolean;
}

/** Whether a query's answer is the same with an outdated index entry for this key. */
export type MayLag = (name: KeyName) => boolean;

/** Changes within this time are indexed together. */
const SETTLE_MS = 300;
/**
 * More changes than this within `SETTLE_MS` indicate bulk writes. Indexing costs about as much as storing, so during
 * bulk writes or other load it waits for a pause or a query.
 */
const BUSY_CHANGES = 3;
const LATE_MS_MAX = 60_000;
/** A key that changes again within this time is being edited. Continuous typing is saved every 5 s. */
const EDITED_MS = 7_000;
/** The limit of keys that are tracked for edits. Further keys are indexed without waiting for their editing to end. */
const RECENT_MAX = 64;
/** How long a query waits for pending changes to be indexed. */
const SOUGHT_MS_MAX = 250;
/** The most pending keys to track. Beyond that, the Merkle leaves are compared instead. */
const CHANGED_MAX = 20_000;
/** A periodic comparison catches keys that moved off this device and changes that could not be read. */
const COMPARE_AGAIN_MS = 10 * 60_000;
const TRY_AGAIN_MS = 60_000;
/** The size of an indexing batch, which a query may have to wait for. */
const BATCH_BYTES = 1024 * 1024;
const BATCH_KEYS = 500;
/** After this much work, indexing pauses for as long, to favour interactive requests. */
const WORK_MS = 20;
const REST_MS_MAX = 200;
/** While the member is busy and no query needs the index, a pause is extended by up to this time. */
const YIELD_MS_MAX = 1_000;
const YIELD_STEP_MS = 100;

interface RecentChange extends KeyName {
  readonly atMs: number;
  /** The key had also changed within `EDITED_MS` before. */
  readonly isRepeated: boolean;
}

interface Changed {
  readonly ref: KeyRef;
  /** The key's hash in the Merkle leaves. */
  readonly hash?: Uint8Array;
}

export class SearchIndexFollower {
  readonly #init: FollowerInit;
  readonly #changed = new Map<KeyRef['id'], KeyRef>();
  readonly #recent = new Map<KeyRef['id'], RecentChange>();
  readonly #scope: Scope;
  /** True once the initial comparison has finished. */
  #isWhole = false;
  /** True if there were more than `CHANGED_MAX` pending keys, or the index has lost keys. */
  #isBehind = false;
  /** Changes during the current pause. */
  #changes = 0;
  /** When pending changes were last indexed. */
  #tookMs = 0;
  /** The queries that wait for pending changes. */
  #waitingQueries: { readonly mayLag: MayLag; readonly resolve: () => void }[] = [];
  /** True from a query that found the index behind until the index has caught up, even if that query has given up. */
  #isSought = false;
  #isTaking = false;
  #isAsleep = false;
  #endPause: () => void = () => undefined;
  /** Time worked since the last pause. */
  #workedMs = 0;
  readonly #texts: TextQueue | undefined;

  constructor(scope: Scope, init: FollowerInit) {
    this.#scope = scope;
    this.#init = init;
    const onReady = (ref: KeyRef): void => {
      // The arrival of a document's text is not an edit.
      this.#recent.delete(ref.id);
      this.changed(ref.bucket, ref.key);
    };
    this.#texts =
      init.documents && new TextQueue(scope, { source: init.documents, read: (ref) => this.#read(ref), onReady });
    const running = this.#goOn();
    // The store is closed afterwards.
    scope.onStop(() => {
      this.#endPause();
      return running;
    });
  }

  get isReadingDocuments(): boolean {
    return this.#texts?.isBusy === true;
  }

  changed(bucket: string, key: string): void {
    this.#changes += 1;
    if (this.#changed.size >= CHANGED_MAX) {
      this.#isBehind = true;
      // A query must not reuse its scan of a key whose change is dropped here.
      this.#recent.clear();
      return;
    }
    // `keyRef` is cheap here, because the write has just computed it for the same key.
    const ref = keyRef(bucket, key, this.#init.partitions);
    this.#changed.set(ref.id, ref);
    const earlier = this.#recent.get(ref.id);
    // A sleep ends by itself when a recent key is due.
    if (this.#isAsleep && earlier === undefined) this.#endPause();
    if ((earlier === undefined && this.#recent.size >= RECENT_MAX) || isInternalBucket(bucket)) return;
    const atMs = this.#scope.clock.nowMs();
    this.#recent.set(ref.id, { bucket, key, atMs, isRepeated: atMs - (earlier?.atMs ?? -Infinity) < EDITED_MS });
  }

  /** The keys whose indexing waits for their editing to end. Each change of a key yields a new object. */
  edited(): readonly KeyName[] {
    return [...this.#recent].flatMap(([id, change]) => (change.isRepeated && this.#changed.has(id) ? change : []));
  }

  /** Marks the index as incomplete until it has been compared with the store. */
  compareAgain(): void {
    this.#isBehind = true;
    this.#endPause();
  }

  /**
   * Indexes pending changes now, for a query.
   * @param mayLag Asked only about keys that are being edited.
   * @returns whether the index is up to date, apart from the keys that may lag.
   */
  async catchUp(mayLag: MayLag = () => false): Promise<boolean> {
    const isIdle = !this.#isTaking && this.#changed.size === this.edited().filter(mayLag).length;
    if (isIdle && this.#isCurrent()) return true;
    this.#isSought = true;
    if (isIdle || !this.#isWhole) return false;
    const { promise, resolve } = Promise.withResolvers<boolean>();
    this.#waitingQueries.push({ mayLag, resolve: () => resolve(true) });
    this.#endPause();
    const isIndexed = (await within(this.#scope.clock, SOUGHT_MS_MAX, promise)) === true;
    // A rebuild may have begun meanwhile.
    return isIndexed && this.#isCurrent();
  }

  #isCurrent(): boolean {
    return this.#isWhole && !this.#isBehind;
  }

  /** Retries after errors, since a full disk or a damaged row may be temporary. */
  async #goOn(): Promise<void> {
    const { signal, clock, log } = this.#scope;
    while (!signal.aborted) {
      await this.#run().catch((error: unknown) => {
        this.#isWhole = false;
        if (!signal.aborted) log('warn', 'The search index could not go on; it is tried again.', { err: error });
      });
      await clock.sleep(TRY_AGAIN_MS, signal);
    }
  }

  async #run(): Promise<void> {
    const { signal } = this.#scope;
    while (!signal.aborted) {
      await this.#compareAll();
      this.#isWhole = true;
      const untilMs = this.#scope.clock.nowMs() + COMPARE_AGAIN_MS;
      do {
        await this.#takeChanged();
        await this.#settle(untilMs);
      } while (!signal.aborted && !this.#isBehind && this.#scope.clock.nowMs() < untilMs);
      this.#isWhole = !this.#isBehind;
    }
  }

  /** Waits until there is work, and then until the member is no longer busy. */
  async #settle(compareAtMs: number): Promise<void> {
    this.#changes = 0;
    if (this.#maySleep()) {
      await this.#sleep(compareAtMs);
      if (this.#changed.size === 0) return;
      // Restart the measurement, because the sleep would hide load that has just begun.
      this.#init.isBusy();
    }
    const untilMs = this.#scope.clock.nowMs() + LATE_MS_MAX;
    let isBusy = true;
    while (
      isBusy &&
      this.#waitingQueries.length === 0 &&
      !this.#scope.signal.aborted &&
      this.#scope.clock.nowMs() < untilMs
    ) {
      await this.#pause(SETTLE_MS);
      // Call `isBusy` on every iteration, because it measures the time since its previous call.
      isBusy = this.#init.isBusy() || this.#changes > BUSY_CHANGES;
      this.#changes = 0;
      if (this.#changed.size === 0) return;
    }
  }

  /** Whether no query waits, and all pending keys are being edited. */
  #maySleep(): boolean {
    if (this.#scope.signal.aborted || this.#isBehind || this.#waitingQueries.length > 0) return false;
    return this.#changed.size === this.edited().length;
  }

  /** Sleeps until `untilMs`, a query, a change of a key that is not recent, or the end of a key's editing. */
  async #sleep(untilMs: number): Promise<void> {
    const dueMs = Math.min(untilMs, ...[...this.#recent.values()].map(({ atMs }) => atMs + EDITED_MS));
    this.#isAsleep = true;
    await this.#pause(Math.max(0, Math.ceil(dueMs - this.#scope.clock.nowMs())));
    this.#isAsleep = false;
  }

  async #pause(ms: number): Promise<void> {
    const { promise, resolve } = Promise.withResolvers<void>();
    this.#endPause = resolve;
    const cancel = this.#scope.clock.after(ms, resolve);
    await promise;
    cancel();
  }

  async #compareAll(): Promise<void> {
    this.#isBehind = false;
    const sums = await this.#init.index.sums();
    for (let partition = 0; partition < this.#init.partitions && !this.#scope.signal.aborted; partition += 1) {
      const stored = await this.#init.store.leaves(partition);
      const differing = differingLeaves(
        sums.get(partition),
        stored.filter((one) => this.#includes(one)).map(({ leaves }) => leaves),
      );
      if (differing !== undefined) await this.#take({ partition, ...differing });
      if (this.#scope.clock.nowMs() - this.#tookMs >= SETTLE_MS) await this.#takeChanged();
    }
    await this.#init.index.save();
  }

  async #takeChanged(): Promise<void> {
    const sought = this.#waitingQueries;
    const nowMs = this.#scope.clock.nowMs();
    for (const [id, { atMs }] of this.#recent) if (nowMs - atMs >= EDITED_MS) this.#recent.delete(id);
    const mayWait = (ref: KeyRef): boolean =>
      this.#recent.get(ref.id)?.isRepeated === true && sought.every(({ mayLag }) => mayLag(ref));
    const refs = [...this.#changed.values()].filter((ref) => !mayWait(ref));
    // Sorting in index order makes each batch touch few pages.
    refs.sort((a, b) => a.partition - b.partition || a.leaf - b.leaf);
    for (const { id } of refs) this.#changed.delete(id);
    this.#waitingQueries = [];
    this.#isTaking = true;
    await this.#add(refs.map((ref) => ({ ref })));
    this.#isTaking = false;
    this.#tookMs = this.#scope.clock.nowMs();
    for (const { resolve } of sought) resolve();
    if (this.#isCurrent() && this.#waitingQueries.length === 0) this.#isSought = false;
    if (this.#isWhole && refs.length > 0) await this.#init.index.save();
  }

  async #take({ partition, first, last }: Leaves): Promise<void> {
    const { store, index } = this.#init;
    const beganMs = this.#scope.clock.nowMs();
    const found = (await store.leafEntries(partition, { first, last })).filter(({ ref }) => this.#includes(ref));
    const entries = found.map(({ ref, hash }) => ({ bucket: ref.bucket, key: ref.key, leaf: ref.leaf, hash }));
    const differing = await index.compare({ partition, first, last }, entries);
    this.#workedMs += this.#scope.clock.nowMs() - beganMs;
    await this.#add(differing.flatMap((at) => found[at] ?? []));
  }

  async #add(changed: readonly Changed[]): Promise<void> {
    let from = 0;
    while (from < changed.length && !this.#scope.signal.aborted) {
      const beganMs = this.#scope.clock.nowMs();
      const batch: Document[] = [];
      for (let bytes = 0; from < changed.length && batch.length < BATCH_KEYS && bytes < BATCH_BYTES; from += 1) {
        const document = await this.#loadDocument(changed[from]);
        if (document !== undefined) batch.push(document);
        bytes += document?.values.reduce((sum, value) => sum + (value.text ?? value.bytes).length, 0) ?? 0;
      }
      if (batch.length > 0) await this.#init.index.add(batch);
      this.#workedMs += this.#scope.clock.nowMs() - beganMs;
      if (this.#workedMs >= WORK_MS) await this.#rest();
    }
  }

  /** Pauses between batches. The member's load is measured during the pause, so indexing does not count as load. */
  async #rest(): Promise<void> {
    const { clock, signal } = this.#scope;
    const restMs = Math.min(REST_MS_MAX, this.#workedMs);
    this.#workedMs = 0;
    this.#init.isBusy();
    await clock.sleep(restMs, signal);
    const untilMs = clock.nowMs() + YIELD_MS_MAX;
    while (!this.#isSought && !signal.aborted && clock.nowMs() < untilMs && this.#init.isBusy())
      await this.#pause(YIELD_STEP_MS);
  }

  /** Returns `undefined` for a corrupt record. Its repair triggers a new change notice. */
  async #loadDocument(changed: Changed | undefined): Promise<Document | undefined> {
    if (changed === undefined) return undefined;
    const { ref, hash } = changed;
    const { bucket, key, partition, leaf } = ref;
    // Other internal keys are not searchable, and file parts may total gigabytes, so they are not read.
    if (isInternalBucket(bucket) && !isIndexedInternalKey(ref))
      return hash && { bucket, key, partition, leaf, hash, values: [] };
    try {
      const stored = await this.#read(ref);
      const taken = this.#texts?.take(ref, stored);
      const values = (stored?.values ?? []).map(({ value, contentType }, at) => ({
        bytes: value,
        contentType,
        text: taken?.texts[at],
      }));
      const writtenAt = Math.max(0, ...(stored?.values ?? []).map((value) => value.writtenAt));
      return { bucket, key, partition, leaf, hash: (taken ?? stored)?.hash, values, writtenAt };
    } catch (error) {
      if (!(error instanceof CorruptRecordError)) throw error;
      this.#texts?.take(ref, undefined);
      return undefined;
    }
  }

  #includes({ bucket }: Pick<KeyName, 'bucket'>): boolean {
    return this.#init.omits?.(bucket) !== true;
  }

  /** A key of an omitted bucket counts as missing. @throws CorruptRecordError */
  async #read(ref: KeyRef): Promise<StoredKey | undefined> {
    const object = this.#includes(ref) ? await this.#init.store.read(ref) : undefined;
    if (object === undefined) return undefined;
    const stored = storedKey(ref, object, this.#init.showsLatest(ref.bucket));
    if (stored === undefined) throw new CorruptRecordError('The record cannot be decoded.');
    return stored;
  }
}

/** Returns the range of leaves in which the index differs from the XOR of the buckets' leaves. */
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
