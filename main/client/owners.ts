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
/** The pause before a member that gave no placement is asked again. */
const ASK_AGAIN_MS = 10_000;
/** How long the client waits for a bucket's new settings to reach a member. */
const SPREAD_MS = 1_000;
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
  route?: Route;
  avoidedUntilMs: number;
  /** How often in a row the owner was avoided. */
  strikes: number;
}

/** Calls of one kind have comparable latencies. */
export type Traffic = 'read' | 'write' | 'batch-read' | 'batch-write';

type Placement = Omit<BucketPlacement, 'owned'> & { readonly owned: ReadonlySet<number> };

interface Share {
  placement?: Placement;
  /** When to ask again if there is no placement. */
  retryMs: number;
}

interface KnownBucket {
  readonly name: string;
  keys: number;
  readonly shares: Map<Owner, Share>;
}

export class Owners {
  readonly #primary: Connection;
  readonly #owners: ReadonlyMap<Locate, Owner>;
  readonly #buckets = new Map<string, KnownBucket>();
  /** The recent peak at the member in use. */
  readonly #latenciesMs = new Map<Traffic, number>();

  constructor(primary: Connection) {
    this.#primary = primary;
    this.#owners = new Map(
      primary.members.map((locate) => [locate, { locate, avoidedUntilMs: -Infinity, strikes: 0 }]),
    );
    primary.onPlacement = (...answer) => this.#compareVersion(...answer);
  }

  /**
   * @param allows Whether the call may leave the member in use, given a member's view of the bucket.
   * @returns `undefined` if the call stays at the member in use.
   */
  find(bucket: string, key: string, allows: (placement: Placement) => boolean): Owner | undefined {
    if (!this.#primary.hasSeveral) return undefined;
    const known = this.#known(bucket);
    if ((known.keys += 1) < KEYS_BEFORE_PLACEMENT) return undefined;
    const [inUse, ...others] = this.#primary.members as readonly [Locate, ...Locate[]];
    const own = this.#placementOf(this.#ownerAt(inUse), known);
    if (own === undefined || own.owned.size === own.partitions) return undefined;
    const partition = partitionOf(known.name, key, own.partitions);
    if (own.owned.has(partition) || !allows(own)) return undefined;
    for (const locate of others) {
      const owner = this.#ownerAt(locate);
      const placement = this.#placementOf(owner, known);
      if (placement === undefined) continue;
      // A change of the settings has yet to reach one of the two members.
      if (!hasSameSettings(placement, own)) known.shares.set(owner, { retryMs: systemClock.nowMs() + SPREAD_MS });
      else if (placement.owned.has(partition) && allows(placement)) return owner;
    }
    return undefined;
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
    for (const { shares } of this.#buckets.values()) shares.delete(owner);
    owner.strikes = nowMs - owner.avoidedUntilMs < AVOID.maxMs ? owner.strikes + 1 : 1;
    owner.avoidedUntilMs = nowMs + backoff(AVOID, owner.strikes);
  }

  /** The bucket's calls go to the member in use until the placements have been fetched again. */
  forget(bucket: string): void {
    const name = bucket.normalize('NFC');
    for (const known of this.#buckets.values()) if (known.name === name) known.shares.clear();
  }

  #ownerAt(locate: Locate): Owner {
    return this.#owners.get(locate) as Owner;
  }

  #known(bucket: string): KnownBucket {
    let known = this.#buckets.get(bucket);
    if (known !== undefined) return known;
    if (this.#buckets.size >= BUCKETS_MAX) this.#buckets.clear();
    this.#buckets.set(bucket, (known = { name: bucket.normalize('NFC'), keys: 0, shares: new Map() }));
    return known;
  }

  /** Starts to fetch a missing placement. */
  #placementOf(owner: Owner, known: KnownBucket): Placement | undefined {
    const share = known.shares.get(owner);
    if (share?.placement !== undefined) return share.placement;
    if (systemClock.nowMs() >= Math.max(owner.avoidedUntilMs, share?.retryMs ?? -Infinity))
      void this.#fetch(owner, known);
    return undefined;
  }

  async #fetch(owner: Owner, { name, shares }: KnownBucket): Promise<void> {
    const share: Share = { retryMs: Infinity };
    shares.set(owner, share);
    try {
      const connection = owner.locate === this.#primary.members[0] ? this.#primary : this.#routeTo(owner).connection;
      const found = await connection.retry({ retryForMs: 0 }, (signal) =>
        connection.json<BucketPlacement>({ path: ['buckets', name, 'placement'] }, signal),
      );
      // After a switch, another member has answered.
      if (connection.members[0] === owner.locate) share.placement = { ...found, owned: new Set(found.owned.values()) };
    } catch {
      // The member is unreachable or older than 0.11, or its token does not cover the bucket.
    }
    share.retryMs = systemClock.nowMs() + ASK_AGAIN_MS;
  }

  #routeTo(owner: Owner): Route {
    if (owner.route?.connection.isClosed === false) return owner.route;
    const connection = this.#primary.openOwner(owner.locate);
    return (owner.route = { connection, joiner: new Joiner(connection) });
  }

  /** One member's new placement outdates those of all members. */
  #compareVersion(locate: Locate, bucket: string, version: string): void {
    const shares = this.#buckets.get(bucket)?.shares;
    const known = shares?.get(this.#ownerAt(locate))?.placement;
    if (known !== undefined && known.version !== version) shares?.clear();
  }
}

/** The leading bits of the key's position. The engine's `partitionOfKey` would add its own SHA-256 to the client. */
function partitionOf(bucket: string, key: string, partitions: number): number {
  const position = hash('sha256', `${bucket}\0${key.normalize('NFC')}`, 'buffer');
  return Math.floor((position.readUInt32BE() / 2 ** 32) * partitions);
}

function hasSameSettings(a: Placement, b: Placement): boolean {
  return a.n === b.n && a.r === b.r && a.w === b.w && a.sloppy === b.sloppy && a.resolution === b.resolution;
}

export function isMajority(quorum: WriteOptions['w'], n: BucketSettings['n']): boolean {
  return typeof quorum === 'number' ? n !== 'all' && 2 * quorum > n : quorum === 'quorum' || quorum === 'all';
}
