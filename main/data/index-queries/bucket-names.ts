/**
 * Knows the names of the team's buckets without waiting for a peer. Gossip spreads those with settings. Only the owners
 * of a bucket's keys know that it has any, so they announce the first, and each peer is asked when it connects.
 */
import * as v from 'valibot';
import { DEFAULT_SETTINGS, isInternalBucket, type MemberId, type Store } from '../../../p2p/index.ts';
import { executeWithRetry } from '../../base/engine/backoff.ts';
import type { Engine, IndexRing } from '../../base/engine/engine.ts';
import { type SavedRows, savedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { WorkQueue } from '../../base/runtime/work-queue.ts';
import { encode } from './protocol.ts';
import type { Mode } from './question.ts';

export interface BucketNamesInit {
  readonly engine: Engine;
  readonly ring: IndexRing;
  readonly store: Pick<Store, 'meta' | 'commit' | 'buckets'>;
}

/** No bucket has this name, so it has the default layout. */
const DEFAULT_BUCKET = '';
/** The settings of such buckets record facts, such as an empty folder. The buckets count only if they have keys. */
const MARKER_PREFIX = 'Ringleaf: ';
/** A query refreshes older names in the background: an announcement can be lost, and none reports an emptied bucket. */
const FRESH_MS = 30_000;
const SAVE_AFTER_MS = 2_000;
const ROW = 'buckets';

export class BucketNames {
  readonly #init: BucketNamesInit;
  readonly #saved: SavedRows<readonly string[]>;
  /** The buckets that have keys, and when each was last reported. */
  readonly #used = new Map<string, number>();
  /** When each online peer last listed its buckets. */
  readonly #listedMs = new Map<MemberId, number>();
  readonly #refreshes: WorkQueue;
  readonly #saves: WorkQueue;
  #isLoaded = false;
  #hasHeardPeer = false;

  constructor(scope: Scope, init: BucketNamesInit) {
    this.#init = init;
    this.#saved = savedRows<readonly string[]>(init.store, 'index-queries/', { schema: v.array(v.string()) });
    this.#refreshes = new WorkQueue(scope, {
      isDetached: true,
      failure: 'The other members’ buckets could not be listed.',
      run: async () => {
        await this.#refresh(this.#peersDue(Infinity));
        return this.#peersDue(Infinity).length === 0 ? 'done' : 'retry';
      },
    });
    this.#saves = new WorkQueue(scope, {
      delayMs: SAVE_AFTER_MS,
      failure: 'The names of the buckets could not be saved.',
      run: async () => {
        await this.#load();
        await this.#saved.put(
          ROW,
          [...this.#used.keys()].filter((bucket) => this.#isDefault(bucket)),
        );
        return 'done';
      },
    });
    scope.onStop(
      init.engine.onNotice((notice) => {
        if (notice.kind === 'members') this.#scheduleRefresh(Infinity);
        else if (notice.kind === 'put' || notice.kind === 'conflict') this.#announce(notice.bucket);
      }),
    );
    this.#scheduleRefresh(Infinity);
  }

  /** Whether this member has fetched no partition yet, and no peer has listed its buckets. */
  get isUninformed(): boolean {
    return (
      !this.#hasHeardPeer &&
      this.#init.ring.layouts([DEFAULT_BUCKET]).some(({ isFetching, held }) => isFetching && held.size === 0)
    );
  }

  /** Waits for the online peers only for a proof, or while this member is uninformed. */
  async list(mode: Mode): Promise<readonly string[]> {
    if (!this.#storesAllDefaults()) {
      await this.#load();
      if (mode === 'proof' || this.isUninformed) await this.#refresh(this.#peersDue(0), { waitsForEngine: true });
      else this.#scheduleRefresh(FRESH_MS);
    }
    const configured = this.#init.engine.bucketsWithSettings().map(({ bucket }) => bucket);
    return [...this.#used.keys(), ...configured.filter((bucket) => !bucket.startsWith(MARKER_PREFIX))];
  }

  /** The buckets in which any member has reported keys. It asks neither a peer nor the store. */
  get reported(): readonly string[] {
    return [...this.#used.keys()];
  }

  /** Whether any member, even one that is offline now, has reported keys in the bucket. */
  async has(bucket: string): Promise<boolean> {
    await this.#load();
    return this.#used.has(bucket);
  }

  /** Records that the bucket has keys. */
  add(bucket: string): void {
    if (isInternalBucket(bucket)) return;
    if (this.#isNewDefault(bucket)) this.#saves.add();
    this.#used.set(bucket, this.#init.engine.clock.nowMs());
  }

  #announce(bucket: string): void {
    if (this.#used.has(bucket)) return;
    if (this.#isNewDefault(bucket) || this.#isSpread(bucket))
      this.#init.ring.announceIndexQuery(encode({ newBucket: bucket }));
    this.add(bucket);
  }

  #isNewDefault(bucket: string): boolean {
    return !this.#used.has(bucket) && this.#isDefault(bucket) && !this.#storesAllDefaults();
  }

  #isDefault(bucket: string): boolean {
    return this.#init.engine.bucketSettings(bucket) === DEFAULT_SETTINGS;
  }

  /** Whether the bucket has fewer copies than the team has members, so that one may store none of its keys. */
  #isSpread(bucket: string): boolean {
    const { n } = this.#init.engine.bucketSettings(bucket);
    return n !== 'all' && n <= this.#init.ring.peerCount() && !isInternalBucket(bucket);
  }

  /** Whether the team is so small that this member needs no names. Members count before the ring includes them. */
  #storesAllDefaults(): boolean {
    const { engine, ring } = this.#init;
    return ring.peerCount() < Number(DEFAULT_SETTINGS.n) && engine.holdsAll(DEFAULT_BUCKET);
  }

  async #load(): Promise<void> {
    if (this.#isLoaded) return;
    const [saved, stored] = await Promise.all([this.#saved.read(ROW), this.#init.store.buckets()]);
    for (const bucket of savedValueOrUndefined(saved) ?? [])
      this.#used.set(bucket, this.#used.get(bucket) ?? -Infinity);
    for (const bucket of stored) this.add(bucket);
    this.#isLoaded = true;
  }

  #scheduleRefresh(ageMs: number): void {
    if (this.#peersDue(ageMs).length > 0) this.#refreshes.add();
  }

  /** Forgets the listings of offline peers, and those of this age. Returns the online peers without a listing. */
  #peersDue(ageMs: number): readonly MemberId[] {
    const { engine, ring } = this.#init;
    const online = new Set(ring.onlinePeers().map(({ member }) => member));
    for (const [member, atMs] of this.#listedMs)
      if (!online.has(member) || engine.clock.nowMs() - atMs >= ageMs) this.#listedMs.delete(member);
    const storesAll =
      this.#storesAllDefaults() && !engine.bucketsWithSettings().some(({ bucket }) => this.#isSpread(bucket));
    return storesAll ? [] : [...online].filter((member) => !this.#listedMs.has(member));
  }

  async #refresh(peers: readonly MemberId[], { waitsForEngine = false } = {}): Promise<void> {
    if (peers.length === 0) return;
    const { engine, ring } = this.#init;
    await this.#load();
    const startMs = engine.clock.nowMs();
    const command = { kind: 'buckets', peers } as const;
    const outcome = await (waitsForEngine ? executeWithRetry(engine, command) : engine.execute(command));
    if (outcome.kind !== 'buckets') return;
    const answered = new Set(outcome.answered);
    for (const bucket of outcome.buckets) this.add(bucket);
    for (const peer of peers.filter((one) => answered.has(one))) {
      this.#listedMs.set(peer, startMs);
      this.#hasHeardPeer = true;
    }
    // Only the whole team, with this member, can tell that a bucket has no keys left.
    if (answered.size > ring.peerCount()) this.#forgetBefore(startMs);
  }

  #forgetBefore(timeMs: number): void {
    for (const [bucket, reportedMs] of this.#used) {
      if (reportedMs >= timeMs) continue;
      this.#used.delete(bucket);
      this.#saves.add();
    }
  }
}
