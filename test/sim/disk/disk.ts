/**
 * One member's disk, in memory: the Store port with LevelDB's behaviour, but without promises.
 *
 *     commit ──► waiting ──fsync──► applied: durable and visible ──► answered
 *                   │
 *                 crash: the operating system still writes the waiting batches
 *                 power loss: only a random prefix of the waiting batches is written
 *
 * As with LevelDB's synced writes, a read sees only durable data, as of some instant between request and reply. After
 * rejecting a write, the disk rejects all writes until the store reopens it, which happens automatically after a delay.
 * Reading a damaged or temporarily unreadable record returns an error, never data. Transient read errors also fail
 * commits, because the store reads in order to build a batch. A lost block reverts its rows to an earlier state or
 * removes them.
 */
import { bytesEqual } from '../../../p2p/bytes/bytes.ts';
import { sameDot } from '../../../p2p/causality/dot.ts';
import { retained, withAdded } from '../../../p2p/causality/retention.ts';
import { versionFacts } from '../../../p2p/product/stays.ts';
import type { StoreAnswer, StoreFailure, StoreQuery } from '../../../p2p/kernel/events.ts';
import { decodeStored } from '../../../p2p/replica/object-summary.ts';
import type { BucketLeaves, Mutation, StoreIdentity, StoredHint } from '../../../p2p/ports.ts';
import type { KeyRef, MemberId } from '../../../p2p/types.ts';
import type { Deleted, DiskImage, KeptHistory, StoredObject, Version } from './disk-image.ts';
import { refill } from './disk-image.ts';
import type { DiskFlaws } from './disk-flaws.ts';
import { answerFrom, hintBytesOf, rowsIn } from './disk-answers.ts';
import { EarlierStates } from './disk-earlier.ts';
import { DiskLeaves } from './disk-leaves.ts';
import { PagedMap } from './paged-map.ts';
import type { SimOptions } from '../plans/options.ts';
import type { EventQueue } from '../world/queue.ts';
import type { SeededRandom } from '../world/random.ts';

interface Waiting {
  readonly apply: () => void;
  readonly refusal: StoreFailure | undefined;
}

/** Called with the failure, or with `undefined` once the write is durable. */
export type Written = (refusal: StoreFailure | undefined) => void;

export type ReadKind = StoreQuery['kind'] | 'read';

/** The disk counts as backlogged when a write would wait longer than this. */
const BEHIND_MS = 1_000;
/** Delay between a rejected write and the next attempt to reopen the store. */
const REOPEN_MS = 3_000;

export class Disk {
  readonly objects = new Map<string, StoredObject>();
  readonly hints = new Map<MemberId, Map<string, StoredHint>>();
  /** Keys whose record is damaged. */
  readonly damaged = new Set<string>();
  isFull = false;
  /** Probability that a read fails transiently, from 0 to 1. */
  readErrors = 0;
  /** True if the disk was restored or cloned since it was last opened. */
  isRestored = false;
  purgeMs = 0;
  /** Latency multiplier. */
  slowness = 1;
  /** Called for each object or hint as it becomes durable. */
  onObject: (ref: KeyRef, bytes: Uint8Array, isHint: boolean) => void = () => undefined;
  /** Called when the disk loses a record, or with `undefined` when it loses everything. */
  onLoss: (keyId: string | undefined) => void = () => undefined;
  /** Called before a key and its earlier versions are dropped. */
  onDropping: (keyId: string) => void = () => undefined;
  /** Called for each dropped key, with its last stored bytes. */
  onDrop: (keyId: string, bytes: Uint8Array) => void = () => undefined;
  /** Rows read so far, by the kind of query. `read` counts the reads of single keys. */
  readonly #rowsRead = new Map<ReadKind, number>();
  /** Loss count per key. Losses of the whole disk are counted under `undefined`. */
  readonly #losses = new Map<string | undefined, number>();
  readonly #name: string;
  readonly #queue: EventQueue;
  readonly #random: SeededRandom;
  readonly #options: Pick<SimOptions, 'readMs' | 'rowMs' | 'syncMs'>;
  readonly #flaws: DiskFlaws;
  readonly #leaves = new DiskLeaves();
  readonly #earlier = new EarlierStates();
  readonly #firstLeaves = new Map<number, readonly BucketLeaves[]>();
  readonly #versions = new PagedMap<KeptHistory>();
  /** How often versions were dropped, per key. */
  readonly #thinned = new Map<string, number>();
  readonly #deletions = new PagedMap<Deleted>();
  readonly #meta = new Map<string, Uint8Array>();
  #waiting: Waiting[] = [];
  #lastSyncMs = 0;
  /** When the rows of all queries so far will have been read. */
  #scansUntilMs = 0;
  /** Incremented on open and close, so that replies to an earlier opening are discarded. */
  #opening = 0;
  /** True while the disk rejects writes until it is reopened. */
  #isSticky = false;
  #reopensAtMs = -REOPEN_MS;
  /** Makes actor names unique per opening. Wiping the disk does not reset it. */
  #epoch = 0;
  #actor = '';
  #leasedThrough = 0;
  #boots = 0;
  #restoredAt = 0;
  #isClosed = false;
  /** True if rows were lost and no scan has started since. */
  #hasLost = false;

  constructor(
    name: string,
    queue: EventQueue,
    random: SeededRandom,
    options: Pick<SimOptions, 'readMs' | 'rowMs' | 'syncMs'>,
    flaws: DiskFlaws,
  ) {
    this.#name = name;
    this.#queue = queue;
    this.#random = random;
    this.#options = options;
    this.#flaws = flaws;
  }

  /** As in `storage/identity.ts`, each opening gets a globally unique actor. */
  open(): StoreIdentity {
    this.#opening += 1;
    this.#boots += 1;
    this.#epoch += 1;
    const keeps = this.#flaws.keepsActorAndCounter === true && this.#actor !== '';
    if (!keeps) this.#actor = `${this.#name}${this.#epoch}`;
    if (this.#flaws.sharesActor === true) this.#actor = 'one';
    if (this.isRestored) this.#restoredAt = this.#boots;
    this.isRestored = false;
    const wasClosed = this.#isClosed;
    this.#isClosed = false;
    this.#leasedThrough = 0;
    this.#isSticky = false;
    this.#firstLeaves.clear();
    if (this.#flaws.losesHintsAtStart === true) this.hints.clear();
    return {
      actor: this.#actor,
      nextCounter: 1,
      boots: this.#boots,
      bootNonce: `${this.#name}-${this.#epoch}`,
      restoredAt: this.#restoredAt,
      wasClosed,
      hasLost: this.#hasLost,
      warnings: [],
    };
  }

  /** Flushes all waiting writes. */
  close(): void {
    this.crash();
    this.#isClosed = true;
  }

  /** Simulates a killed process: the operating system still flushes the waiting writes. */
  crash(): void {
    for (const { apply, refusal } of this.#waiting) if (refusal === undefined) apply();
    this.#end();
  }

  /** Simulates a power loss: only a random prefix of the unsynced writes survives. */
  losePower(): void {
    const kept = this.#random.chance(0.5) ? 0 : this.#random.between(0, this.#waiting.length);
    for (const { apply, refusal } of this.#waiting.slice(0, kept)) if (refusal === undefined) apply();
    this.#end();
  }

  /** A snapshot of the durable content. */
  image(): DiskImage {
    return {
      objects: new Map(this.objects),
      hints: new Map([...this.hints].map(([target, kept]) => [target, new Map(kept)])),
      leaves: this.#leaves.image(),
      versions: new Map(this.#versions),
      deletions: new Map(this.#deletions),
      meta: new Map(this.#meta),
      actor: this.#actor,
      leasedThrough: this.#leasedThrough,
      boots: this.#boots,
      restoredAt: this.#restoredAt,
      isClosed: this.#isClosed,
    };
  }

  /** Restores a snapshot, or wipes the disk if `image` is `undefined`. Unsynced writes are discarded. */
  restore(image: DiskImage | undefined): void {
    this.#end();
    refill(this.objects, image?.objects);
    refill(this.hints, image && new Map([...image.hints].map(([target, kept]) => [target, new Map(kept)])));
    this.#leaves.restore(image?.leaves);
    refill(this.#versions, image?.versions);
    refill(this.#deletions, image?.deletions);
    refill(this.#meta, image?.meta);
    this.damaged.clear();
    this.#earlier.purge();
    this.#lose(undefined);
    this.#boots = image?.boots ?? 0;
    this.#restoredAt = image?.restoredAt ?? 0;
    this.#isClosed = image?.isClosed ?? false;
    this.isRestored = image !== undefined && this.#flaws.trustsBackups !== true;
    if (image !== undefined) [this.#actor, this.#leasedThrough] = [image.actor, image.leasedThrough];
    else this.#actor = '';
  }

  /** All stored objects and hints. @param keyId Restricts the result to one key. */
  copies(keyId?: string): readonly { readonly ref: KeyRef; readonly bytes: Uint8Array }[] {
    const hints = [...this.hints.values()]
      .flatMap((kept) => [...kept.values()])
      .map(({ ref, object }) => ({ ref, bytes: object }));
    return [...this.objects.values(), ...hints].filter(({ ref }) => keyId === undefined || ref.id === keyId);
  }

  /** Earlier versions of the key, oldest first. */
  versionsOf(keyId: string): readonly Version[] {
    return this.#versions.get(keyId)?.versions ?? [];
  }

  /** How often versions of the key were dropped. A dropped version may have returned since. */
  timesThinned(keyId: string): number {
    return this.#thinned.get(keyId) ?? 0;
  }

  /** How often the disk has lost this record. */
  lossesOf(keyId: string): number {
    return (this.#losses.get(keyId) ?? 0) + (this.#losses.get(undefined) ?? 0);
  }

  #lose(keyId: string | undefined): void {
    this.#losses.set(keyId, (this.#losses.get(keyId) ?? 0) + 1);
    this.onLoss(keyId);
  }

  /** Total size of all hints. */
  get hintBytes(): number {
    return hintBytesOf(this.hints);
  }

  /** True if no write is waiting for a sync. */
  get isIdle(): boolean {
    return this.#waiting.length === 0;
  }

  /** True if a slow period has left a backlog of writes that delays new operations. */
  get isBehind(): boolean {
    return this.#lastSyncMs - this.#queue.nowMs > BEHIND_MS;
  }

  /** True if the disk would reject a write now, or did recently. */
  get isRefusing(): boolean {
    return this.isFull || this.#isSticky || this.#queue.nowMs < this.#reopensAtMs + REOPEN_MS;
  }

  /** Corrupts the key's record, as a flipped byte would. */
  flip(keyId: string): void {
    if (!this.objects.has(keyId)) return;
    this.damaged.add(keyId);
    this.#lose(keyId);
  }

  /** Keys that the disk has, or had. */
  get keyIds(): readonly string[] {
    return [...new Set([...this.objects.keys(), ...this.#earlier.keyIds()])];
  }

  /**
   * Simulates losing the block with the key's newest state. At random, also loses its Merkle leaf and revives deleted
   * hints.
   */
  lose(keyId: string, random: SeededRandom): void {
    const before = this.objects.get(keyId);
    const states = this.#earlier.of(keyId);
    const state = states[random.between(0, Math.max(0, states.length - 1))];
    const losesLeaf = random.chance(0.5);
    for (const one of [before, state]) if (losesLeaf && one !== undefined) this.#leaves.fold(one.ref, one.summary.hash);
    this.objects.delete(keyId);
    this.damaged.delete(keyId);
    this.#hasLost = true;
    this.#lose(keyId);
    if (state !== undefined) {
      this.objects.set(keyId, state);
      this.onObject(state.ref, state.bytes, false);
      // Report the loss again, because a write in flight was computed from the state before the loss.
      this.#lose(keyId);
    }
    for (const hint of this.#earlier.hintsOf(keyId)) if (random.chance(0.5)) this.#putHint(hint);
  }

  commit(batch: readonly Mutation[], answer: Written): void {
    const apply = (): void => {
      for (const mutation of batch) this.#apply(mutation);
    };
    this.#write(
      { apply, refusal: this.#refuses() ? 'read-only' : this.#failsToRead() ? 'transient' : undefined },
      answer,
    );
  }

  lease(through: number, answer: Written): void {
    const apply = (): void => {
      this.#leasedThrough = Math.max(this.#leasedThrough, through);
    };
    this.#write({ apply, refusal: this.#refuses() ? 'read-only' : undefined }, answer);
  }

  /** Answers `'damaged'` if the checksum fails, and `'transient'` for a temporary read error. */
  read(ref: KeyRef, answer: (object: Uint8Array | 'damaged' | 'transient' | undefined) => void): void {
    this.#count('read', 1);
    this.#later(() => (this.damaged.has(ref.id) ? this.#damage(ref) : this.objects.get(ref.id)?.bytes), answer);
  }

  query(query: StoreQuery, answer: (answer: StoreAnswer | 'transient') => void): void {
    const ask = (): void =>
      this.#later(
        () => this.#answerOf(query),
        answer,
        (found) => this.#scan(query.kind, rowsIn(found)),
      );
    if (query.kind === 'objects') this.#count('read', query.refs.length);
    if (query.kind === 'purge') this.#queue.after(this.purgeMs, ask);
    else ask();
  }

  /** Rows read so far by these kinds of reads, or by all if none is given. */
  rowsRead(...kinds: readonly ReadKind[]): number {
    const counted = kinds.length > 0 ? kinds : [...this.#rowsRead.keys()];
    return counted.reduce((sum, kind) => sum + (this.#rowsRead.get(kind) ?? 0), 0);
  }

  #count(kind: ReadKind, rows: number): void {
    this.#rowsRead.set(kind, this.rowsRead(kind) + rows);
  }

  /** Returns the time until the rows are read. Queries take turns, because one thread decodes all rows. */
  #scan(kind: ReadKind, rows: number): number {
    if (rows === 0) return 0;
    this.#count(kind, rows);
    const { nowMs } = this.#queue;
    this.#scansUntilMs = Math.max(nowMs, this.#scansUntilMs) + rows * this.#options.rowMs;
    return this.#scansUntilMs - nowMs;
  }

  meta(...prefixes: readonly string[]): readonly { readonly name: string; readonly bytes: Uint8Array }[] {
    return [...this.#meta]
      .filter(([name]) => prefixes.some((prefix) => name.startsWith(prefix)))
      .map(([name, bytes]) => ({ name, bytes }));
  }

  #damage(ref: KeyRef): Uint8Array | 'damaged' {
    const bytes = this.objects.get(ref.id)?.bytes;
    if (this.#flaws.servesDamage !== true || bytes === undefined) return 'damaged';
    const text = bytes.lastIndexOf('w'.charCodeAt(0));
    return text < 0 ? 'damaged' : bytes.with(text, 'x'.charCodeAt(0));
  }

  /** Like the real store, keeps rejecting writes after a failure until reopening succeeds. */
  #refuses(): boolean {
    if (!this.isFull && !this.#isSticky) return false;
    if (!this.isFull && this.#queue.nowMs >= this.#reopensAtMs) {
      this.#isSticky = false;
      return false;
    }
    if (this.#queue.nowMs >= this.#reopensAtMs) this.#reopensAtMs = this.#queue.nowMs + REOPEN_MS;
    this.#isSticky = true;
    return true;
  }

  #end(): void {
    this.#waiting = [];
    this.#opening += 1;
    this.#lastSyncMs = this.#queue.nowMs;
    this.#scansUntilMs = 0;
  }

  #failsToRead(): boolean {
    return this.readErrors > 0 && this.#random.chance(this.readErrors);
  }

  #write(waiting: Waiting, answer: Written): void {
    const opening = this.#opening;
    this.#waiting.push(waiting);
    if (this.#flaws.answersBeforeDurable === true)
      this.#queue.after(0, () => this.#opening === opening && answer(undefined));
    const syncMs = this.#queue.nowMs + this.#random.exponential(this.#options.syncMs * this.slowness);
    this.#lastSyncMs = Math.max(syncMs, this.#lastSyncMs);
    this.#queue.at(this.#lastSyncMs, () => {
      if (this.#opening !== opening) return;
      this.#waiting.shift();
      if (waiting.refusal === undefined) waiting.apply();
      if (this.#flaws.answersBeforeDurable === true) return;
      this.#queue.after(this.#random.unit(), () => this.#opening === opening && answer(waiting.refusal));
    });
  }

  #later<T>(look: () => T, answer: (value: T | 'transient') => void, scan?: (value: T) => number): void {
    const opening = this.#opening;
    const lookMs = this.#random.unit() * this.#options.readMs * this.slowness;
    const answerMs = this.#random.unit() * this.#options.readMs * this.slowness;
    this.#queue.after(lookMs, () => {
      if (this.#opening !== opening) return;
      const value = this.#failsToRead() ? 'transient' : look();
      const scanMs = value === 'transient' ? 0 : (scan?.(value) ?? 0);
      this.#queue.after(answerMs + scanMs, () => this.#opening === opening && answer(value));
    });
  }

  #apply(mutation: Mutation): void {
    switch (mutation.kind) {
      case 'object': {
        const { ref, object, summary, leafDelta } = mutation;
        this.#earlier.keep(ref.id, this.objects.get(ref.id));
        this.objects.set(ref.id, { ref, bytes: object, summary });
        this.damaged.delete(ref.id);
        this.#leaves.fold(ref, leafDelta);
        this.onObject(ref, object, false);
        return;
      }
      case 'drop': {
        const before = this.objects.get(mutation.ref.id);
        this.onDropping(mutation.ref.id);
        this.#earlier.keep(mutation.ref.id, before);
        this.objects.delete(mutation.ref.id);
        this.#deletions.delete(mutation.ref.id);
        this.damaged.delete(mutation.ref.id);
        this.#versions.delete(mutation.ref.id);
        this.#leaves.fold(mutation.ref, mutation.leafDelta);
        if (before !== undefined) this.onDrop(mutation.ref.id, before.bytes);
        return;
      }
      case 'recount':
        this.#recount(mutation.partition, mutation.leaf);
        return;
      case 'hint': {
        if (this.#flaws.forgetsHints === true) return;
        const { target, ref, object } = mutation;
        this.#putHint({ target, ref, object });
        return;
      }
      case 'hint-done': {
        const kept = this.hints.get(mutation.target);
        const hint = kept?.get(mutation.ref.id);
        if (hint === undefined || !bytesEqual(hint.object, mutation.object)) return;
        kept?.delete(mutation.ref.id);
        this.#earlier.keepHint(hint);
        return;
      }
      case 'history': {
        const { ref, added, keptAt, retention } = mutation;
        const before = this.#versions.get(ref.id)?.versions ?? [];
        const versions = retained(
          withAdded(
            before,
            added.map(({ sibling, ...version }) => ({ ...version, bytes: sibling })),
            keptAt,
          ),
          retention,
          keptAt,
          ({ bytes }) => versionFacts(bytes),
        );
        if (before.some(({ dot }) => !versions.some((version) => sameDot(version.dot, dot))))
          this.#thinned.set(ref.id, this.timesThinned(ref.id) + 1);
        if (versions.length === 0) this.#versions.delete(ref.id);
        else this.#versions.set(ref.id, { ref, versions });
        return;
      }
      case 'deletion': {
        const { ref, notedAt } = mutation;
        if (notedAt === undefined) this.#deletions.delete(ref.id);
        else this.#deletions.set(ref.id, { ref, notedAt });
        return;
      }
      case 'meta':
        if (mutation.bytes === undefined) this.#meta.delete(mutation.name);
        else this.#meta.set(mutation.name, mutation.bytes);
    }
  }

  #putHint(hint: StoredHint): void {
    const ofTarget = this.hints.get(hint.target) ?? new Map<string, StoredHint>();
    this.hints.set(hint.target, ofTarget.set(hint.ref.id, hint));
    this.onObject(hint.ref, hint.object, true);
  }

  /** Recomputes a leaf, skipping damaged records. */
  #recount(partition: number, leaf: number): void {
    this.#leaves.clear(partition, leaf);
    for (const { ref, bytes, summary } of this.objects.values()) {
      const counts =
        ref.partition === partition &&
        ref.leaf === leaf &&
        !this.damaged.has(ref.id) &&
        decodeStored(bytes) !== undefined;
      if (counts) this.#leaves.fold(ref, summary.hash);
    }
  }

  #answeredLeaves(partition: number): readonly BucketLeaves[] {
    const leaves = this.#leaves.of(partition);
    if (this.#flaws.staleLeaves !== true) return leaves;
    const first = this.#firstLeaves.get(partition) ?? leaves;
    this.#firstLeaves.set(partition, first);
    return first;
  }

  #answerOf(query: StoreQuery): StoreAnswer {
    if (query.kind === 'purge' && this.#flaws.purgesNothing !== true)
      this.#earlier.purge(query.refs.map(({ id }) => id));
    if (query.kind === 'scan' && query.from === undefined) this.#hasLost = false;
    if (query.kind === 'leaves') return { kind: 'leaves', leaves: this.#answeredLeaves(query.partition) };
    return answerFrom(
      {
        objects: this.objects,
        hints: this.hints,
        damaged: this.damaged,
        leaves: this.#leaves,
        versions: this.#versions,
        deletions: this.#deletions,
        meta: this.#meta,
      },
      query,
    );
  }
}
