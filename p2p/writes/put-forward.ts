/**
 * A write whose key is kept elsewhere: handed once to a primary, which becomes its coordinator. If
 * none answers, this member stands in for them (sloppy), under the same write id, so a write that
 * did arrive is not made twice.
 */
import { contextToken } from '../causality/context-token.ts';
import { NO_RETRY } from '../causality/replaced-writes.ts';
import type { Refusal, WriteOutcome } from '../kernel/commands.ts';
import type { Kernel } from '../kernel/kernel.ts';
import type { TeamState } from '../membership/team-state.ts';
import { laneOfBucket } from '../ports.ts';
import { quorumSize } from '../quorum/quorum-size.ts';
import { retryOnRingChange } from '../quorum/retry-on-ring-change.ts';
import type { MemberId } from '../types.ts';
import type { MessageOf } from '../wire/message.ts';
import type { PutCoordinator } from './put-coordinator.ts';
import type { PutRequest } from './put-request.ts';
import { isStrict } from './put-request.ts';

/** Part of a request's remaining time that one primary gets to answer, before the next is tried. */
const SHARE_OF_TIME = 0.4;

/** A write on its way to a coordinator. */
interface Forwarding {
  readonly request: PutRequest;
  /** Token of `request.seen`. */
  readonly context: string | undefined;
  readonly startedMs: number;
  /** Hash of the placement, as this member saw it at the beginning. */
  readonly placementHash: Uint8Array;
  /** The write has failed once already, on a view of the ring that was old. */
  readonly isSecond: boolean;
  /** Somebody said that it is not the one to ask, or has nothing of it. */
  isRefused: boolean;
}

/** Where a write of this device, or of its clients, goes. */
export class PutRouter {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #puts: PutCoordinator;

  constructor(kernel: Kernel, team: TeamState, puts: PutCoordinator) {
    this.#kernel = kernel;
    this.#team = team;
    this.#puts = puts;
  }

  /** Coordinates the write here, if this member keeps the key, or hands it on. @param context Of `request.seen`. */
  route(context: string | undefined, request: PutRequest, isSecond = false): void {
    const primaries = this.#primariesOf(request);
    if (primaries.includes(this.#team.self)) {
      this.#puts.coordinate(request);
      return;
    }
    const handedOn = { ...request, writeId: retryable(request.writeId) };
    this.#forward(
      {
        request: handedOn,
        context,
        startedMs: this.#kernel.now.nowMs,
        placementHash: this.#team.placementHash(),
        isSecond,
        isRefused: false,
      },
      primaries,
    );
  }

  #forward(forwarding: Forwarding, primaries: readonly MemberId[]): void {
    const { request, context } = forwarding;
    const leftMs = Math.max(0, Math.floor(forwarding.startedMs + request.timeoutMs - this.#kernel.now.nowMs));
    const isSloppy = !isStrict(request);
    const alive = primaries.filter((member) => this.#team.liveness(member) === 'alive');
    // A strict write has nobody else: those in doubt are tried too, last.
    const doubted = isSloppy ? [] : primaries.filter((member) => this.#team.liveness(member) === 'suspect');
    const [next, ...others] = [...alive, ...doubted];
    if (next === undefined) {
      if (isSloppy) this.#puts.coordinate({ ...request, timeoutMs: leftMs });
      else this.#nobody(forwarding);
      return;
    }
    const { ref, value, contentType, w, sloppy, writeId, writtenBy } = request;
    const shareMs = Math.ceil(leftMs * SHARE_OF_TIME);
    const timer = this.#kernel.after(shareMs, () => {
      this.#kernel.forget(id);
      this.#team.prober.probe(next);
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
    const id = this.#kernel.request(next, laneOfBucket(ref.bucket), message, (reply) => {
      this.#kernel.timers.cancel(timer);
      const answer = reply?.kind === 'forward-put-reply' ? reply : undefined;
      forwarding.isRefused ||= answer !== undefined && isRefusal(answer);
      // A primary whose disk is full, or that is none, says nothing of the others. With `w=any` this member is the last resort.
      const hasAlternative = others.length > 0 || w === 'any';
      const isFinal = answer !== undefined && !isRefusal(answer) && (answer.outcome !== 'read-only' || !hasAlternative);
      if (!isFinal) return this.#forward(forwarding, others);
      this.#kernel.emit({
        kind: 'trace',
        event: { kind: 'write-forwarded', to: next, bucket: ref.bucket, key: ref.key },
      });
      request.respond(outcomeOf(answer, this.#team.self, w === 'any'));
    });
  }

  /** No primary took a strict write. Those who are none have sent what they know of the team: once more, by that. */
  #nobody(forwarding: Forwarding): void {
    const { request, context } = forwarding;
    const again = (timeoutMs: number): void => this.route(context, { ...request, timeoutMs }, true);
    if (retryOnRingChange(this.#kernel, this.#team, forwarding, again)) return;
    const needed = quorumSize(request.w, this.#primariesOf(request).length);
    request.respond({ kind: 'unreachable', needed, acks: 0, durable: 0 });
  }

  #primariesOf({ ref }: PutRequest): readonly MemberId[] {
    return this.#team.placement.preferenceList(ref.partition, this.#team.buckets.settings(ref.bucket).n).primaries;
  }
}

/** It has written nothing itself, be it that it keeps no copy of the key by its own view. */
function isRefusal({ outcome, acks }: MessageOf<'forward-put-reply'>): boolean {
  return outcome === 'unreachable' && acks === 0;
}

/** The id of a write whose client gave none. */
export function newWriteId({ random }: Kernel): string {
  return `${NO_RETRY}${random.uint32().toString(36)}-${random.uint32().toString(36)}-${random.uint32().toString(36)}`;
}

/** A write that is handed on may be made at two coordinators. */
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
    case 'quarantined':
    case 'overloaded':
      return { ...reply, outcome: 'read-only', message: outcome.message };
  }
}

export function outcomeOf(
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
      return { kind: 'bad-request', code: 'BAD_REQUEST', message };
    case 'too-large':
      return { kind: 'too-large', message };
    case 'read-only':
      return { kind: 'read-only', message };
  }
}
