/**
 * Keeps the search index in sync with the store. At startup, comparing Merkle leaves finds the changed keys without
 * reading the others. After that, change notices name each key.
 */
import { keyRef, isInternalBucket, type KeyRef, type Store } from '../../../p2p/index.ts';
import { within } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import type { KeyName } from '../../contract/index.ts';
import { type ChangedKey, DocumentLoader, type DocumentLoaderInit } from './document-loader.ts';
import type { Index } from './index-thread.ts';
import { LeafComparison } from './leaf-comparison.ts';
import { PendingKeys, type PendingKeysInit } from './pending-keys.ts';
import type { Document, Leaves } from './protocol.ts';

export interface FollowerInit extends DocumentLoaderInit, PendingKeysInit {
  readonly store: Pick<Store, 'leaves' | 'leafEntries' | 'read'>;
  readonly index: Pick<Index, 'sums' | 'compare' | 'add' | 'save'> & PendingKeysInit['index'];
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
/** The longest that changes on a busy member wait for a pause before they are indexed. */
const LATE_MS_MAX = 60_000;
/** A key that changes again within this time is being edited. Continuous typing is saved every 5 s. */
const EDITED_MS = 7_000;
/** The limit of keys that are tracked for edits. Further keys are indexed without waiting for their editing to end. */
const RECENT_MAX = 64;
/** How long a query waits for pending changes to be indexed. */
const SOUGHT_MS_MAX = 250;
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

export class SearchIndexFollower {
  readonly #init: FollowerInit;
  readonly #pending: PendingKeys;
  readonly #recent = new Map<KeyRef['id'], RecentChange>();
  readonly #scope: Scope;
  /** True once the initial comparison has finished. */
  #isWhole = false;
  #hasCompared = false;
  /** True if the index differs from the store in keys that are not known to be pending. */
  #isBehind = false;
  #comparison: LeafComparison | undefined;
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
  readonly #documents: DocumentLoader;

  constructor(scope: Scope, init: FollowerInit) {
    this.#scope = scope;
    this.#init = init;
    this.#pending = new PendingKeys(init, () => this.compareAgain());
    const onReady = (ref: KeyRef): void => {
      // The arrival of a document's text is not an edit.
      this.#recent.delete(ref.id);
      this.changed(ref.bucket, ref.key);
    };
    this.#documents = new DocumentLoader(scope, init, onReady);
    const running = this.#goOn();
    // The store is closed afterwards.
    scope.onStop(async () => {
      this.#endPause();
      await running;
      await this.#pending.spill();
    });
  }

  get isReadingDocuments(): boolean {
    return this.#documents.isReadingTexts;
  }

  /** Whether a comparison has run to its end since the start. */
  get hasCompared(): boolean {
    return this.#hasCompared;
  }

  changed(bucket: string, key: string): void {
    this.#changes += 1;
    // `keyRef` is cheap here, because the write has just computed it for the same key.
    const ref = keyRef(bucket, key, this.#init.partitions);
    if (!this.#pending.inMemory.has(ref.id)) this.#comparison?.noteChange(ref);
    this.#pending.add(ref);
    const earlier = this.#recent.get(ref.id);
    // A sleep ends by itself when a recent key is due.
    if (this.#isAsleep && earlier === undefined) this.#endPause();
    if ((earlier === undefined && this.#recent.size >= RECENT_MAX) || isInternalBucket(bucket)) return;
    const atMs = this.#scope.clock.nowMs();
    this.#recent.set(ref.id, { bucket, key, atMs, isRepeated: atMs - (earlier?.atMs ?? -Infinity) < EDITED_MS });
  }

  /** The keys whose indexing waits for their editing to end. Each change of a key yields a new object. */
  edited(): readonly KeyName[] {
    const { inMemory } = this.#pending;
    return [...this.#recent].flatMap(([id, change]) => (change.isRepeated && inMemory.has(id) ? change : []));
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
    const isIdle = !this.#isTaking && this.#hasOnly(this.edited().filter(mayLag));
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
    return this.#isWhole && !this.#isBehind && !this.#pending.hasSpilled;
  }

  /** Whether no key is pending apart from these, which `edited` has returned. */
  #hasOnly(edited: readonly KeyName[]): boolean {
    return !this.#pending.hasSpilled && this.#pending.inMemory.size === edited.length;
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
      this.#hasCompared ||= !this.#isBehind && !signal.aborted;
      const untilMs = this.#scope.clock.nowMs() + COMPARE_AGAIN_MS;
      do {
        if (this.#pending.hasSpilled) await this.#takeSpilled();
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
      if (this.#pending.isEmpty) return;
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
      if (this.#pending.isEmpty) return;
    }
  }

  /** Whether no query waits, and all pending keys are being edited. */
  #maySleep(): boolean {
    if (this.#scope.signal.aborted || this.#isBehind || this.#waitingQueries.length > 0) return false;
    return this.#hasOnly(this.edited());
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
    // This call replaces a damaged index, which refuses all others.
    await this.#init.index.sums();
    const comparison = (this.#comparison = new LeafComparison(this.#init.partitions, !this.#isWhole));
    while (!comparison.isDone && !this.#isBehind && !this.#scope.signal.aborted) await this.#compareRound(comparison);
    this.#comparison = undefined;
    await this.#init.index.save();
  }

  async #compareRound(comparison: LeafComparison): Promise<void> {
    const { store, index } = this.#init;
    const { signal } = this.#scope;
    const partitions = comparison.beginRound();
    await this.#takeChanged({ withEdited: true });
    await this.#takeSpilled();
    for (const partition of partitions) {
      if (signal.aborted) return;
      const stored = (await store.leaves(partition)).filter((one) => this.#documents.includes(one));
      comparison.noteStored(
        partition,
        stored.map(({ leaves }) => leaves),
      );
      await this.#takeChangedIfDue();
    }
    // The index is asked last, so that the notices of the writes in the store's leaves arrive meanwhile.
    for (const leaves of comparison.endRound(await index.sums())) {
      if (signal.aborted) return;
      await this.#take(leaves);
      await this.#takeChangedIfDue();
    }
  }

  async #takeSpilled(): Promise<void> {
    for await (const refs of this.#pending.takePages()) {
      await this.#addPending(refs);
      if (this.#scope.signal.aborted) return;
      await this.#takeChangedIfDue();
    }
    await this.#init.index.save();
  }

  /** Keeps long work from delaying recent changes. */
  async #takeChangedIfDue(): Promise<void> {
    if (this.#scope.clock.nowMs() - this.#tookMs >= SETTLE_MS) await this.#takeChanged();
  }

  async #takeChanged({ withEdited = false } = {}): Promise<void> {
    const sought = this.#waitingQueries;
    const nowMs = this.#scope.clock.nowMs();
    for (const [id, { atMs }] of this.#recent) if (nowMs - atMs >= EDITED_MS) this.#recent.delete(id);
    const mayWait = (ref: KeyRef): boolean =>
      !withEdited && this.#recent.get(ref.id)?.isRepeated === true && sought.every(({ mayLag }) => mayLag(ref));
    const refs = this.#pending.take(mayWait);
    this.#waitingQueries = [];
    this.#isTaking = true;
    await this.#addPending(refs);
    this.#isTaking = false;
    this.#tookMs = this.#scope.clock.nowMs();
    for (const { resolve } of sought) resolve();
    if (this.#isCurrent() && this.#waitingQueries.length === 0) this.#isSought = false;
    if (this.#isWhole && refs.length > 0) await this.#init.index.save();
  }

  async #take({ partition, first, last }: Leaves): Promise<void> {
    const { store, index } = this.#init;
    const beganMs = this.#scope.clock.nowMs();
    const found = (await store.leafEntries(partition, { first, last })).filter(({ ref }) =>
      this.#documents.includes(ref),
    );
    const entries = found.map(({ ref, hash }) => ({ bucket: ref.bucket, key: ref.key, leaf: ref.leaf, hash }));
    const differing = await index.compare({ partition, first, last }, entries);
    this.#workedMs += this.#scope.clock.nowMs() - beganMs;
    await this.#add(differing.flatMap((at) => found[at] ?? []));
  }

  /** The keys that a stop leaves unindexed become pending again. */
  async #addPending(refs: readonly KeyRef[]): Promise<void> {
    const added = await this.#add(refs.map((ref) => ({ ref })));
    for (const ref of refs.slice(added)) this.#pending.add(ref);
  }

  /** @returns the number of keys that were handled, which is all of them unless the scope has stopped. */
  async #add(changed: readonly ChangedKey[]): Promise<number> {
    let from = 0;
    while (from < changed.length && !this.#scope.signal.aborted) {
      const beganMs = this.#scope.clock.nowMs();
      const batch: Document[] = [];
      for (let bytes = 0; from < changed.length && batch.length < BATCH_KEYS && bytes < BATCH_BYTES; from += 1) {
        const document = await this.#documents.load(changed[from]);
        if (document !== undefined) batch.push(document);
        bytes += document?.values.reduce((sum, value) => sum + (value.text ?? value.bytes).length, 0) ?? 0;
      }
      if (batch.length > 0) await this.#init.index.add(batch);
      this.#workedMs += this.#scope.clock.nowMs() - beganMs;
      if (this.#workedMs >= WORK_MS) await this.#rest();
    }
    return from;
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
}
