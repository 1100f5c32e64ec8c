/**
 * Forwards a write to a primary, which coordinates it. If no primary replies, a sloppy write is coordinated here as a
 * fallback. It keeps its write id, so a write that did arrive is not duplicated.
 *
 * `coordinator-choice.ts` orders the primaries. Slow ones are tried last. A narrow link looks prompt while it is idle,
 * so a file part also moves on to the next primary once other parts have overtaken it. A primary's time does not
 * end while the write is queued behind this member's batches (`queued-writes.ts`).
 *
 * A success that arrives after a primary's timeout still counts. The reply to the client waits for the current primary,
 * which makes it less likely that this primary applies the write after the client's next writes.
 */
import { PARTS_BUCKET } from '../buckets.ts';
import { contextToken } from '../causality/context-token.ts';
import { NO_RETRY } from '../causality/replaced-writes.ts';
import { badRequest, type Refusal, type WriteOutcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { laneOfBucket } from '../ports.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { type Attempt, mayRetry, type Retryable, scheduleRetry } from '../quorum/retry-on-ring-change.ts';
import type { MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';
import { CoordinatorChoice } from './coordinator-choice.ts';
import { extensionMs, LARGE_VALUE_BYTES } from './large-writes.ts';
import type { PutCoordinator } from './put-coordinator.ts';
import type { PutGroups } from './put-groups.ts';
import type { PutRequest } from './put-request.ts';
import { isSmall, isStrict } from './put-request.ts';
import { addToBacklog, backlogExtensionMs } from './queued-writes.ts';
import { transferBytes } from './write-rate.ts';

/** A primary's fraction of the remaining time. The last one of a strict write gets all, unless a retry may follow. */
const SHARE_OF_TIME = 0.4;
/** A smaller value says nothing about the rate of a link. */
const LARGE_PART_BYTES = 256 * 1024;

interface Forwarding extends Retryable {
  readonly request: PutRequest;
  /** The token for `request.seen`. */
  readonly context: string | undefined;
  /** A primary refused the write without storing it. */
  isRefused: boolean;
  /** The time that the write has waited for the backlog. The remaining primaries keep their share of the timeout. */
  extendedMs: number;
  /** The most copies that a failed coordinator has reported. */
  acks: number;
  /** The ids of timed-out requests, which stay pending for a late success. */
  readonly overdue: number[];
  success: Answer | undefined;
}

interface Answer {
  readonly from: MemberId;
  readonly reply: MessageOf<'forward-put-reply'>;
}

/** Routes this device's writes to their coordinator. */
export class PutRouter {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #puts: PutCoordinator;
  readonly #groups: PutGroups;
  readonly #choice: CoordinatorChoice;
  /** When a large part last reached another machine within the hedge delay, which proves this device's link fast. */
  #quickPartMs = Number.NEGATIVE_INFINITY;

  constructor(kernel: Kernel, team: TeamState, puts: PutCoordinator, groups: PutGroups) {
    this.#groups = groups;
    this.#choice = new CoordinatorChoice(kernel, team.self);
    this.#kernel = kernel;
    this.#team = team;
    this.#puts = puts;
  }

  /**
   * Coordinates the write here if this member is a primary, and forwards it otherwise.
   * @param context The token for `request.seen`.
   */
  route(context: string | undefined, asked: PutRequest, attempt: Attempt = 'first'): void {
    const request = isLargePart(asked) ? this.#timed(asked) : asked;
    const primaries = this.#primariesOf(request);
    if (primaries.includes(this.#team.self)) {
      this.#groups.add(request);
      return;
    }
    const forwarded = { ...request, writeId: retryable(request.writeId) };
    this.#forward(
      {
        request: forwarded,
        context,
        startedMs: this.#kernel.now.nowMs,
        placementHash: this.#team.placementHash(),
        attempt,
        isRefused: false,
        extendedMs: 0,
        acks: 0,
        overdue: [],
        success: undefined,
      },
      this.#choice.order(request, primaries),
    );
  }

  /** Coordinates a write that a peer has forwarded. */
  coordinate(request: PutRequest): void {
    if (this.#primariesOf(request).includes(this.#team.self)) this.#groups.add(request);
    else this.#puts.coordinate(request);
  }

  #timed(request: PutRequest): PutRequest {
    const kernel = this.#kernel;
    const startedMs = kernel.now.nowMs;
    const respond: PutRequest['respond'] = (outcome) => {
      const isQuick = kernel.now.nowMs - startedMs < kernel.config.hedgeAfterMs;
      if (isQuick && outcome.kind === 'written' && outcome.acks > 1) this.#quickPartMs = kernel.now.nowMs;
      request.respond(outcome);
    };
    return { ...request, respond };
  }

  #forward(forwarding: Forwarding, primaries: readonly MemberId[]): void {
    const { request, context, startedMs, success } = forwarding;
    if (success !== undefined) return this.#respond(forwarding, success);
    const leftMs = this.#leftMs(forwarding);
    const isSloppy = !isStrict(request);
    const alive = primaries.filter((member) => this.#team.liveness(member) === 'alive');
    // A strict write has no fallback, so suspected primaries are tried last.
    const suspects = isSloppy ? [] : primaries.filter((member) => this.#team.liveness(member) === 'suspect');
    const [next, ...others] = [...this.#team.slowPeers.last(alive, (member) => member), ...suspects];
    if (next === undefined) {
      this.#forgetOverdue(forwarding);
      const forwardingMs = this.#kernel.now.nowMs - startedMs;
      if (isSloppy) this.#puts.coordinate({ ...request, timeoutMs: leftMs, forwardingMs });
      else this.#retryOrRefuse(forwarding);
      return;
    }
    const { ref, value, contentType, w, sloppy, writeId, writtenBy } = request;
    const isLastResort = !isSloppy && others.length === 0 && !mayRetry(this.#kernel, this.#team, forwarding);
    const shareMs = isLastResort ? leftMs : Math.ceil(leftMs * SHARE_OF_TIME);
    const alternatives = others.filter((member) => alive.includes(member));
    const ended = this.#choice.sent(next, request);
    const dequeued = addToBacklog(this.#team, request, next, transferBytes(request));
    const stopWaiting = this.#awaitPrimary(forwarding, next, { shareMs, alternatives }, () => {
      forwarding.overdue.push(id);
      this.#kernel.markOverdue(id);
      ended(false);
      dequeued?.(false);
      this.#team.prober.probe(next);
      this.#team.slowPeers.add(next);
      this.#forward(forwarding, others);
    });
    const imported = request.imported && {
      ...request.imported,
      seen: contextToken(ref, request.imported.seen, this.#team.seal),
    };
    const message = {
      kind: 'forward-put',
      bucket: ref.bucket,
      key: ref.key,
      value,
      contentType,
      context,
      w: String(w),
      sloppy,
      timeoutMs: shareMs,
      writeId,
      writtenBy,
      imported,
    } as const;
    // A large value stays on the quorum lane, whose order reveals an outdated write (`FailureDetector.mayBeLate`).
    const id = this.#kernel.request(next, laneOfBucket(ref.bucket), message, (reply) => {
      const answer = reply?.kind === 'forward-put-reply' ? reply : undefined;
      recordReply(forwarding, next, answer);
      if (forwarding.overdue.includes(id)) return;
      const wasDue = stopWaiting();
      ended(answer?.outcome === 'written');
      dequeued?.(reply !== undefined);
      forwarding.isRefused ||= answer !== undefined && isRefusal(answer);
      // One primary's refusal or full disk does not rule out the others. With `w=any`, this member is the last resort.
      const hasAlternative = others.length > 0 || w === 'any';
      const isFinal = answer !== undefined && !isRefusal(answer) && (answer.outcome !== 'read-only' || !hasAlternative);
      // A busy member may read the reply of a primary that has timed out before its own timer fires.
      const isTimeout = wasDue && answer?.outcome === 'unreachable';
      if (!isFinal || (isTimeout && others.length > 0 && this.#leftMs(forwarding) > 0))
        return this.#forward(forwarding, others);
      this.#respond(forwarding, forwarding.success ?? { from: next, reply: answer });
    });
  }

  #leftMs({ request, startedMs, extendedMs }: Forwarding): number {
    return Math.max(0, Math.floor(startedMs + request.timeoutMs + extendedMs - this.#kernel.now.nowMs));
  }

  #respond(forwarding: Forwarding, { from, reply }: Answer): void {
    const { request } = forwarding;
    const { bucket, key } = request.ref;
    this.#forgetOverdue(forwarding);
    this.#kernel.emit({ kind: 'trace', event: { kind: 'write-forwarded', to: from, bucket, key } });
    request.respond(forwardedPutOutcome(reply, this.#team.self, request.w === 'any'));
  }

  #forgetOverdue({ overdue }: Forwarding): void {
    for (const id of overdue) this.#kernel.forget(id);
  }

  /** Calls `giveUp` when the primary's time is over. Returns a function that cancels the wait, and says if it was due. */
  #awaitPrimary(
    forwarding: Forwarding,
    primary: MemberId,
    { shareMs, alternatives }: { readonly shareMs: number; readonly alternatives: readonly MemberId[] },
    giveUp: () => void,
  ): () => boolean {
    const kernel = this.#kernel;
    const { request, startedMs } = forwarding;
    const sentMs = kernel.now.nowMs;
    let dueMs = sentMs + shareMs;
    const timedOut = (): void => {
      const isLarge = (request.value?.length ?? 0) >= LARGE_VALUE_BYTES;
      const prefersOther =
        request.ref.bucket !== PARTS_BUCKET && alternatives.some((member) => !this.#team.slowPeers.has(member));
      const transferMs = prefersOther ? 0 : extensionMs(kernel, { request, startedMs, isLarge }, [primary]);
      const queuedMs = transferMs > 0 ? 0 : backlogExtensionMs(kernel, this.#team, { request, startedMs, sentMs });
      const spareMs = Math.max(0, kernel.config.requestTimeoutMaxMs - request.timeoutMs);
      forwarding.extendedMs = Math.min(spareMs, forwarding.extendedMs + queuedMs);
      const moreMs = transferMs + queuedMs;
      dueMs = kernel.now.nowMs + moreMs;
      if (moreMs > 0) timer = kernel.after(moreMs, timedOut);
      else giveUp();
    };
    const { hedgeAfterMs } = kernel.config;
    const hedge = (): void => {
      // Later writes avoid a silent coordinator, which would otherwise hold more and more of a batch's slots.
      if (isSmall(request)) this.#team.slowPeers.add(primary);
      else if (this.#quickPartMs >= sentMs) return giveUp();
      timer = kernel.after(shareMs - hedgeAfterMs, timedOut);
    };
    const mayHedge = alternatives.length > 0 && (isLargePart(request) || isSmall(request)) && hedgeAfterMs < shareMs;
    let timer = mayHedge ? kernel.after(hedgeAfterMs, hedge) : kernel.after(shareMs, timedOut);
    return () => {
      kernel.timers.cancel(timer);
      return kernel.now.nowMs >= dueMs;
    };
  }

  /** Handles a strict write that no primary accepted. Refusing members have gossiped their view, so retry once. */
  #retryOrRefuse(forwarding: Forwarding): void {
    const { request, context, acks } = forwarding;
    const retry = (timeoutMs: number): void => this.route(context, { ...request, timeoutMs }, 'retry');
    if (mayRetry(this.#kernel, this.#team, forwarding)) return scheduleRetry(this.#kernel, forwarding, retry);
    const needed = quorumSize(request.w, this.#primariesOf(request).length);
    request.respond({ kind: 'unreachable', needed, acks, durable: acks });
  }

  #primariesOf({ ref }: PutRequest): readonly MemberId[] {
    return this.#team.placement.preferenceList(ref.partition, this.#team.buckets.settings(ref.bucket).n).primaries;
  }
}

function recordReply(forwarding: Forwarding, from: MemberId, reply: Answer['reply'] | undefined): void {
  if (reply?.outcome === 'written') forwarding.success = { from, reply };
  if (reply?.outcome === 'unreachable') forwarding.acks = Math.max(forwarding.acks, reply.acks);
}

function isLargePart({ ref, value }: PutRequest): boolean {
  return ref.bucket === PARTS_BUCKET && (value?.length ?? 0) >= LARGE_PART_BYTES;
}

/** Whether the coordinator stored nothing, for example because it is not an owner in its own view. */
function isRefusal({ outcome, acks }: MessageOf<'forward-put-reply'>): boolean {
  return outcome === 'unreachable' && acks === 0;
}

/** Generates an id for a write whose client supplied none. */
export function newNoRetryWriteId({ random }: Kernel): string {
  return `${NO_RETRY}${random.uint32().toString(36)}-${random.uint32().toString(36)}-${random.uint32().toString(36)}`;
}

/** Strips `NO_RETRY`, because a forwarded write may reach two coordinators. */
function retryable(writeId: string): string {
  return writeId.startsWith(NO_RETRY) ? writeId.slice(NO_RETRY.length) : writeId;
}

export function replyOf(id: number, outcome: WriteOutcome | Refusal): MessageOf<'forward-put-reply'> {
  const reply = {
    kind: 'forward-put-reply',
    id,
    context: '',
    copies: [],
    needed: 0,
    acks: 0,
    siblings: 0,
    message: '',
  } as const;
  switch (outcome.kind) {
    case 'written': {
      const { context, copies, needed, acks, siblings } = outcome;
      return { ...reply, outcome: 'written', context, copies, needed, acks, siblings };
    }
    case 'unreachable':
      return { ...reply, outcome: 'unreachable', needed: outcome.needed, acks: outcome.acks };
    case 'bad-request':
      return {
        ...reply,
        outcome: outcome.code === 'CONTEXT_MISMATCH' ? 'context-mismatch' : 'bad-request',
        message: outcome.message,
      };
    case 'too-large':
      return { ...reply, outcome: 'too-large', message: outcome.message };
    case 'read-only':
    case 'forbidden':
    case 'quarantined':
    case 'overloaded':
      return { ...reply, outcome: 'read-only', message: outcome.message };
  }
}

export function forwardedPutOutcome(
  reply: MessageOf<'forward-put-reply'>,
  self: MemberId,
  isAny: boolean,
): WriteOutcome | Refusal {
  const { context, copies, needed, acks, siblings, message } = reply;
  switch (reply.outcome) {
    case 'written': {
      const hereOnly = isAny && !copies.some(({ role, member }) => role === 'primary' && member !== self);
      return { kind: 'written', context, copies, needed, acks, siblings, hereOnly };
    }
    case 'unreachable':
      return { kind: 'unreachable', needed, acks, durable: acks };
    case 'context-mismatch':
      return { kind: 'bad-request', code: 'CONTEXT_MISMATCH', message };
    case 'bad-request':
      return badRequest(message);
    case 'too-large':
      return { kind: 'too-large', message };
    case 'read-only':
      return { kind: 'read-only', message };
  }
}
