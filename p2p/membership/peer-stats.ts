/**
 * What is seen of a peer besides that it lives: how long an answer of it takes, how far its clock is
 * from ours, and which release it runs. For people to read: nothing is decided by it.
 *
 *     A ── about ──────────────► B        A's wall clock at the answer: t, round trip: d
 *     A ◄── B's wall clock, b ── B        offset of B = b + d/2 − t, at most d/2 wrong
 *
 * (Cristian, "Probabilistic Clock Synchronization", 1989.) One peer is asked at a time, and each when it
 * connects, so an idle member says no more in a large team than in a small one. A neighbour that
 * does not know the question drops it, and stays unknown.
 */
import { utf8Encode } from '../bytes/utf8.ts';
import type { Kernel, ReplyMessage } from '../kernel/kernel.ts';
import type { MemberId } from '../types.ts';
import { RELEASE_BYTES } from '../wire/limits.ts';
import type { MessageOf } from '../wire/message.ts';
import type { TeamState } from './team-state.ts';

export interface PeerStatsSnapshot {
  /** `undefined` while it is not connected, or has not answered yet. */
  readonly roundTripMs: number | undefined;
  /** Its wall clock less ours, ms, as last known. */
  readonly clockOffsetMs: number | undefined;
  /** The last release that it told; `undefined` also for a member that does not say. */
  readonly release: string | undefined;
}

interface Seen {
  roundTripMs: number | undefined;
  clockOffsetMs: number | undefined;
  release: string | undefined;
  askedMs: number;
}

export const ABOUT_EVERY_MS = 5_000;
/** Answers that wait for no disk. */
const PROMPT: readonly ReplyMessage['kind'][] = ['about-reply', 'gossip-beat-reply', 'probe-reply'];
/** Share of a new value in the mean: as TCP smooths its round trips (RFC 6298). */
const SHARE = 1 / 8;

export class PeerStats {
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #release: string;
  readonly #seen = new Map<MemberId, Seen>();

  constructor(kernel: Kernel, team: TeamState, release: string) {
    this.#kernel = kernel;
    this.#team = team;
    this.#release = utf8Encode(release).length <= RELEASE_BYTES ? release : '';
  }

  start(): void {
    this.#kernel.after(ABOUT_EVERY_MS, () => {
      const next = this.#longestNotAsked();
      if (next !== undefined) this.ask(next);
      this.start();
    });
  }

  ask(member: MemberId): void {
    const seen = this.#of(member);
    seen.askedMs = this.#kernel.now.nowMs;
    const id = this.#kernel.request(member, 'quorum', { kind: 'about' }, (reply) => {
      this.#kernel.timers.cancel(timer);
      if (reply?.kind !== 'about-reply') return;
      const tookMs = this.#kernel.now.nowMs - seen.askedMs;
      seen.clockOffsetMs = Math.round(reply.wallMs + tookMs / 2 - this.#kernel.now.wallMs);
      seen.release = reply.release === '' ? undefined : reply.release;
    });
    const timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs, () => this.#kernel.forget(id));
  }

  answer(from: MemberId, { id }: MessageOf<'about'>): void {
    this.#kernel.send(from, 'quorum', {
      kind: 'about-reply',
      id,
      wallMs: this.#kernel.now.wallMs,
      release: this.#release,
    });
  }

  /** Any answer of a peer shows how far away it is. */
  answered(member: MemberId, kind: ReplyMessage['kind'], tookMs: number): void {
    if (!PROMPT.includes(kind)) return;
    const seen = this.#of(member);
    seen.roundTripMs = seen.roundTripMs === undefined ? tookMs : seen.roundTripMs + (tookMs - seen.roundTripMs) * SHARE;
  }

  /** Another connection may go another way. */
  disconnected(member: MemberId): void {
    const seen = this.#seen.get(member);
    if (seen !== undefined) seen.roundTripMs = undefined;
  }

  of(member: MemberId): PeerStatsSnapshot {
    if (member === this.#team.self)
      return {
        roundTripMs: undefined,
        clockOffsetMs: undefined,
        release: this.#release === '' ? undefined : this.#release,
      };
    const { roundTripMs, clockOffsetMs, release } = this.#seen.get(member) ?? {};
    return { roundTripMs, clockOffsetMs, release };
  }

  #longestNotAsked(): MemberId | undefined {
    const { detector } = this.#team;
    let next: MemberId | undefined;
    for (const member of detector.connectedMembers()) {
      if (this.#team.isPeer(member) && (next === undefined || this.#askedMs(member) < this.#askedMs(next)))
        next = member;
    }
    return next;
  }

  #askedMs(member: MemberId): number {
    return this.#seen.get(member)?.askedMs ?? Number.NEGATIVE_INFINITY;
  }

  /** Only members that were connected have an entry, so there are at most as many as in the roster. */
  #of(member: MemberId): Seen {
    const seen = this.#seen.get(member) ?? {
      roundTripMs: undefined,
      clockOffsetMs: undefined,
      release: undefined,
      askedMs: Number.NEGATIVE_INFINITY,
    };
    this.#seen.set(member, seen);
    return seen;
  }
}
