/**
 * Handles failed and slow replicas, for both reads and writes.
 *
 *     sent ──reply────► counted
 *       ├────failure──► a fallback is tried instead
 *       └────silence──► probed, marked as lagging, and a fallback is tried too
 *                          └─► repeated after twice the delay if the fallback is also silent
 *
 * A lagging replica's reply still counts. Each position in the preference list has at most one fallback that is neither
 * failed nor lagging. Silence does not count while a write is queued behind this member's batches (`backlog.ts`).
 */
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { laneOfBucket } from '../ports.ts';
import type { KeyRef, MemberId } from '../types.ts';
import type { Tally } from './tally.ts';
import type { Target } from './targets.ts';

/**
 * Delay multiplier for file parts. Four are sent at once (2 MiB), and early hedging would send them twice over a slow
 * network.
 */
const BULK_FACTOR = 5;

/** The state of the response to the client. With `retrying`, a second attempt responds instead. */
export type ResponseState = 'pending' | 'sent' | 'retrying';

export interface Hedged {
  readonly request: { readonly ref: KeyRef; readonly sloppy: boolean; readonly batchBytes?: number | undefined };
  readonly tally: Tally;
  readonly requestIds: number[];
  readonly timers: ReturnType<Kernel['after']>[];
  readonly response: ResponseState;
  /** Whether each target is sent a large value. */
  readonly isLarge?: boolean;
  /** When a write was sent. Reads have none, because their hedges are too small to lengthen a backlog. */
  readonly sentMs?: number | undefined;
  /** The hedge delay has passed, so optional replies are not awaited. */
  isHedged: boolean;
}

export interface HedgeSteps<R> {
  readonly send: (request: R, fallback: Target) => void;
  /** Called after each round of hedging. */
  readonly hedged: (request: R) => void;
  readonly advance: (request: R) => void;
  /** If true, keep sending to fallbacks after the client has its response, so that a write gets all its copies. */
  readonly wantsAll: boolean;
}

export class Hedging<R extends Hedged> {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #steps: HedgeSteps<R>;

  constructor(kernel: Kernel, team: TeamState, steps: HedgeSteps<R>) {
    this.#kernel = kernel;
    this.#team = team;
    this.#steps = steps;
  }

  /** @param elapsedMs The time since the request was sent. */
  begin(request: R, elapsedMs = 0): void {
    const isBulk = laneOfBucket(request.request.ref.bucket) === 'bulk';
    this.#hedgeAfter(request, this.#kernel.config.hedgeAfterMs * (isBulk ? BULK_FACTOR : 1), elapsedMs);
  }

  failed(request: R, member: MemberId): void {
    request.tally.fail(member);
    if (request.response === 'pending') this.#addFallbackFor(request, member);
  }

  /** Cancels the request's timers and pending peer requests. */
  end({ timers, requestIds }: R): void {
    for (const timer of timers) this.#kernel.timers.cancel(timer);
    for (const id of requestIds) this.#kernel.forget(id);
  }

  #hedgeAfter(request: R, afterMs: number, elapsedMs = 0): void {
    request.timers.push(this.#kernel.after(Math.max(0, afterMs - elapsedMs), () => this.#hedge(request, afterMs)));
  }

  #hedge(request: R, afterMs: number): void {
    const waitMs = request.sentMs === undefined ? 0 : this.#team.backlog.waitMs(request.sentMs);
    if (waitMs > 0) return this.#awaitBacklog(request, afterMs, waitMs);
    const isFirst = !request.isHedged;
    let isPostponed = false;
    request.isHedged = true;
    for (const { member } of request.tally.outstanding()) {
      if (member === this.#team.self) continue;
      this.#team.prober.probe(member);
      request.tally.lag(member);
      if (this.#fillsOwnLink(request, member, isFirst)) isPostponed = true;
      else if (this.#steps.wantsAll || request.response === 'pending') this.#addFallbackFor(request, member);
    }
    this.#steps.hedged(request);
    if (request.response === 'pending' || isPostponed) this.#hedgeAfter(request, 2 * afterMs);
    this.#steps.advance(request);
  }

  /** A single write stops awaiting optional copies as usual. A batch awaits them, since hints would resend its values. */
  #awaitBacklog(request: R, afterMs: number, waitMs: number): void {
    request.timers.push(this.#kernel.after(waitMs, () => this.#hedge(request, afterMs)));
    if (request.isHedged || request.request.batchBytes !== undefined) return;
    request.isHedged = true;
    this.#steps.hedged(request);
    this.#steps.advance(request);
  }

  /**
   * Whether a large value is still leaving over this device's slow link, which a fallback's copy would have to share.
   * @param isFirst The first hedge may precede the first report of progress.
   */
  #fillsOwnLink({ isLarge, request: { ref } }: R, member: MemberId, isFirst: boolean): boolean {
    if (isLarge !== true || !(isFirst || this.#kernel.isMoving(member))) return false;
    const team = this.#team;
    const isPrompt = (other: MemberId): boolean =>
      other !== team.self && team.liveness(other) === 'alive' && !team.slowPeers.has(other);
    return !team.preferenceList(ref).fallbacks.some(isPrompt);
  }

  /** @param silent The primary or fallback that has not replied. */
  #addFallbackFor(request: R, silent: MemberId): void {
    const {
      tally,
      request: { ref, sloppy },
    } = request;
    const list = this.#team.preferenceList(ref);
    const primary = tally.primaryOf(silent);
    if (!sloppy || primary === undefined || !list.primaries.includes(primary) || tally.hasFallback(primary)) return;
    const member = list.fallbacks.find((other) => !tally.has(other) && this.#team.liveness(other) === 'alive');
    if (member === undefined) return;
    const fallback: Target = { member, role: 'fallback', standsFor: primary };
    tally.add(fallback);
    this.#steps.send(request, fallback);
  }
}
