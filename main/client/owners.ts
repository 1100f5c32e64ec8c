/**
 * Finds a listed member that owns a key, which saves the hop from the member in use (Dynamo, 2007, section 6.4).
 *
 * Each member says which partitions of a bucket it owns itself, so the client needs neither the ring nor member ids. No
 * call waits for that. A key stays at the member in use if that member owns it, and otherwise goes to the next listed
 * owner, so that concurrent calls form few and large requests.
 */
import { hash } from 'node:crypto';
import { backoff, systemClock } from '../base/runtime/clock.ts';
import type { BucketPlacement } from '../contract/index.ts';
import { normalizedKeyId } from './calls.ts';
import type { Connection } from './connection.ts';
import type { Locate } from './endpoint.ts';
import { RingleafError } from './error.ts';
import { Joiner } from './joiner.ts';
import type { BucketSettings, WriteOptions } from './types.ts';

/** A bucket's placement is requested after this many keys, so that a short script saves the requests. */
const KEYS_BEFORE_PLACEMENT = 32;
/** The client forgets all placements when it has used this many buckets. */
const BUCKETS_MAX = 1_000;
/** How long the client avoids an owner that has failed or was slow. The time doubles if that soon happens again. */
const AVOID = { firstMs: 1_000, maxMs: 10_000 };
/** The pause before a member that gave no placement, or another version, is asked again. */
const ASK_AGAIN_MS = 5_000;
/** An owner is slow if a call takes this many times as long as at the member in use, plus `SLOW_MARGIN_MS`. */
const SLOW_FACTOR = 4;
const SLOW_MARGIN_MS = 20;
/** The latency that is assumed until the member in use has answered such a call. */
const UNMEASURED_MS = 250;
/** The weight of a latency below the current estimate. A higher one replaces the estimate. */
const DECAY = 0.05;

export interface Route {
  readonly connection: Connection;
  readonly joiner: Joiner;
}

export interface Owner {
  readonly locate: Locate;
  /** By bucket. `undefined` while the request is open, or after it has failed. */
  readonly placements: Map<string, Placement | undefined>;
  route?: Route;
  avoidedUntilMs: number;
  /** How often in a row the owner was avoided. */
  strikes: number;
}

/** Calls of one kind have comparable latencies. */
export type Traffic = 'read' | 'write' | 'batch-read' | 'batch-write';

type Placement = Omit<BucketPlacement, 'owned'> & { readonly owned: ReadonlySet<number> };

export class Owners {
  readonly #primary: Connection;
  readonly #owners = new Map<Locate, Owner>();
  /** The number of keys that the client has used, by bucket. */
  readonly #keys = new Map<string, number>();
  /** The recent peak at the member in use. */
  readonly #latenciesMs = new Map<Traffic, number>();

  constructor(primary: Connection) {
    this.#primary = primary;
    for (const locate of primary.locators)
      this.#owners.set(locate, { locate, placements: new Map(), avoidedUntilMs: -Infinity, strikes: 0 });
    primary.onPlacement = (bucket, version) => {
      const own = this.#listed()[0]?.placements.get(bucket);
      if (own !== undefined && own.version !== version) this.forget(bucket);
    };
  }

  /**
   * @param allows Whether the call may leave the member in use, given a member's view of the bucket.
   * @returns `undefined` if the call stays at the member in use.
   */
  find(bucket: string, key: string, allows: (placement: Placement) => boolean): Owner | undefined {
    if (!this.#primary.hasSeveral) return undefined;
    const keys = (this.#keys.get(bucket) ?? 0) + 1;
    if (this.#keys.set(bucket, keys).size > BUCKETS_MAX)
      for (const name of this.#keys.keys()) {
        this.#keys.delete(name);
        this.forget(name);
      }
    if (keys < KEYS_BEFORE_PLACEMENT) return undefined;
    const [inUse, ...others] = this.#listed() as [Owner, ...Owner[]];
    const own = this.#placementOf(inUse, bucket);
    if (own === undefined || own.owned.size === own.partitions) return undefined;
    // The engine's `partitionOfKey` would add its own SHA-256 to the client.
    const position = hash('sha256', normalizedKeyId(bucket, key), 'buffer').readUInt32BE() / 2 ** 32;
    const partition = Math.floor(position * own.partitions);
    if (own.owned.has(partition) || !allows(own)) return undefined;
    return others.find((owner) => {
      const placement = this.#placementOf(owner, bucket);
      if (placement?.version === own.version) return placement.owned.has(partition) && allows(placement);
      // A change of the ring or the settings has yet to reach one of the two members.
      if (placement !== undefined) this.#askLater(owner, bucket);
      return false;
    });
  }

  /**
   * Finds the owner for an unconditional write. A write with `timeoutMs` stays, because the wait for a lost owner would
   * add to that limit. So does one in an `lww` bucket, where a hung owner that wakes could replace later writes.
   */
  findForWrite(bucket: string, key: string, { w, sloppy, fallback, timeoutMs }: WriteOptions): Owner | undefined {
    if (fallback === true || timeoutMs !== undefined) return undefined;
    return this.find(
      bucket,
      key,
      (at) => at.routesWrites && at.resolution !== 'lww' && !(sloppy ?? at.sloppy) && isMajority(w ?? at.w, at.n),
    );
  }

  /** Makes an attempt at an owner. Later calls avoid the owner if it fails, or is slow. */
  async send<R>(
    owner: Owner,
    traffic: Traffic,
    attempt: (route: Route) => Promise<R>,
    onSlow?: () => void,
  ): Promise<R> {
    const limitMs = SLOW_FACTOR * (this.#latenciesMs.get(traffic) ?? UNMEASURED_MS) + SLOW_MARGIN_MS;
    const cancel = systemClock.after(limitMs, () => {
      this.avoid(owner);
      onSlow?.();
    });
    try {
      return await attempt(this.#routeTo(owner));
    } catch (error) {
      if (error instanceof RingleafError) this.avoid(owner);
      throw error;
    } finally {
      cancel();
    }
  }

  /** Measures an attempt at the member in use. */
  timed<R>(traffic: Traffic, attempt: Promise<R>): Promise<R> {
    if (!this.#primary.hasSeveral) return attempt;
    const startedMs = systemClock.nowMs();
    return attempt.then((result) => {
      const tookMs = systemClock.nowMs() - startedMs;
      const peakMs = this.#latenciesMs.get(traffic) ?? 0;
      this.#latenciesMs.set(traffic, Math.max(tookMs, peakMs + DECAY * (tookMs - peakMs)));
      return result;
    });
  }

  /** The owner gets no call until it has given its placement again. */
  avoid(owner: Owner): void {
    const nowMs = systemClock.nowMs();
    if (nowMs < owner.avoidedUntilMs) return;
    owner.placements.clear();
    owner.strikes = nowMs - owner.avoidedUntilMs < AVOID.maxMs ? owner.strikes + 1 : 1;
    owner.avoidedUntilMs = nowMs + backoff(AVOID, owner.strikes);
  }

  /** The bucket's calls go to the member in use until the placements have been fetched again. */
  forget(bucket: string): void {
    for (const { placements } of this.#owners.values()) placements.delete(bucket);
  }

  /** The member in use comes first. */
  #listed(): Owner[] {
    return this.#primary.locators.map((locate) => this.#owners.get(locate) as Owner);
  }

  /** Starts to fetch a missing placement. */
  #placementOf(owner: Owner, bucket: string): Placement | undefined {
    const { placements } = owner;
    if (!placements.has(bucket) && systemClock.nowMs() >= owner.avoidedUntilMs) {
      placements.set(bucket, undefined);
      const { connection } = this.#routeTo(owner);
      connection
        .retry({ retryForMs: 0 }, (signal) =>
          connection.json<BucketPlacement>({ path: ['buckets', bucket, 'placement'] }, signal),
        )
        .then((found) => placements.has(bucket) && placements.set(bucket, { ...found, owned: new Set(found.owned) }))
        // The member is unreachable or older than 0.11, or its token does not cover the bucket.
        .catch(() => this.#askLater(owner, bucket));
    }
    return placements.get(bucket);
  }

  #askLater({ placements }: Owner, bucket: string): void {
    placements.set(bucket, undefined);
    systemClock.after(ASK_AGAIN_MS, () => placements.delete(bucket));
  }

  #routeTo(owner: Owner): Route {
    if (owner.route?.connection.isClosed === false) return owner.route;
    const connection = this.#primary.openOwner(owner.locate);
    return (owner.route = { connection, joiner: new Joiner(connection) });
  }
}

export function isMajority(quorum: WriteOptions['w'], n: BucketSettings['n']): boolean {
  return typeof quorum === 'number' ? n !== 'all' && 2 * quorum > n : quorum === 'quorum' || quorum === 'all';
}
