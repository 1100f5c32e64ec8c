/**
 * Reports when an answer that depends on other devices may be outdated. The owners of a key announce its changes, so a
 * timer only retries a partial answer, and makes up for a lost announcement.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Ticker } from '../../../p2p/index.ts';
import type { KeyName } from '../../contract/index.ts';
import type { Engine, Ownership } from '../../base/engine/engine.ts';
import { type Backoff, backoff, type Cancel } from '../../base/runtime/clock.ts';
import type { Scope } from '../../base/runtime/scope.ts';

export interface RemoteChangesInit {
  readonly engine: Pick<Engine, 'holdsAll'>;
  /** Returns a subscription that no other feature replaces. */
  readonly newFollower: () => Pick<Ownership, 'follow'>;
}

/** The least time between two reports, because each makes the windows ask the ring. */
const PAUSE_MS = 5_000;
const REFRESH_MS = 15 * 60_000;
const RETRIES: Backoff = { firstMs: PAUSE_MS, maxMs: REFRESH_MS };
/** No notice reports a new `n` or the end of a fetch, so the followed buckets are chosen again at this interval. */
const FOLLOW_MS = 10_000;

export class RemoteChanges {
  readonly #scope: Scope;
  readonly #ticker: Ticker;
  readonly #engine: RemoteChangesInit['engine'];
  readonly #follower: Pick<Ownership, 'follow'>;
  readonly #isRelevant: (name: KeyName | undefined) => boolean;
  #buckets: readonly string[] = [];
  #followed: readonly string[] = [];
  #stopFollowing: Cancel | undefined;
  #dueMs = Infinity;
  #reportedMs = -Infinity;
  /** Any answer since the last report was partial. Narrower requests may get whole answers meanwhile. */
  #wasPartial = false;
  #retries = 0;

  /** @param isRelevant Receives each key that has changed elsewhere, and `undefined` when a device connects. */
  constructor(
    scope: Scope,
    init: RemoteChangesInit,
    ticker: Ticker,
    isRelevant = (_name: KeyName | undefined): boolean => true,
  ) {
    this.#scope = scope;
    this.#ticker = ticker;
    this.#engine = init.engine;
    this.#follower = init.newFollower();
    this.#isRelevant = isRelevant;
  }

  /** Replaces the buckets that answers depend on. Those that this device holds whole cause no messages. */
  watch(buckets: Iterable<string>): void {
    this.#buckets = [...new Set(buckets)].sort();
    this.#stopFollowing?.();
    if (this.#buckets.length > 0) this.#stopFollowing = this.#scope.every(FOLLOW_MS, () => this.#follow());
    this.#follow();
  }

  noteAnswer(isPartial: boolean): void {
    this.#wasPartial ||= isPartial;
    if (isPartial) this.#reportWithin(backoff(RETRIES, this.#retries + 1));
    else if (this.#followed.length > 0) this.#reportWithin(REFRESH_MS);
  }

  /** Call it at each tick. Returns true once when clients should ask again. */
  takeChange(): boolean {
    const now = this.#scope.clock.nowMs();
    const waitMs = Math.max(this.#dueMs, this.#reportedMs + PAUSE_MS) - now;
    if (waitMs > 0) {
      this.#ticker.request(waitMs);
      return false;
    }
    this.#dueMs = Infinity;
    this.#reportedMs = now;
    this.#retries = this.#wasPartial ? this.#retries + 1 : 0;
    this.#wasPartial = false;
    return true;
  }

  #follow(): void {
    const followed = this.#buckets.filter((bucket) => !this.#engine.holdsAll(bucket));
    if (isDeepStrictEqual(followed, this.#followed)) return;
    this.#followed = followed;
    this.#follower.follow(followed, (name) => {
      if (name === undefined) this.#retries = 0;
      if (this.#isRelevant(name)) this.#reportWithin(0);
    });
    // A key may change before its owners have the subscription.
    this.#reportWithin(PAUSE_MS);
  }

  #reportWithin(ms: number): void {
    this.#dueMs = Math.min(this.#dueMs, this.#scope.clock.nowMs() + ms);
    this.#ticker.request(ms);
  }
}
