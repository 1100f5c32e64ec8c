/**
 * The failure detector. Its verdicts are local (Dynamo, 2007, section 4.8.3): they route requests but never change the
 * ring.
 *
 *     alive ──closed connection, unanswered probe, silence > suspectAfter──► suspect
 *     suspect ──silence > downAfter, or failed dials and silence──► down
 *     any ──a prompt reply to one of our requests, or progress of a long transfer──► alive
 *
 * Links can fail in one direction, so two kinds of evidence are distinguished. Any message ends a silence. Only a reply
 * proves that the member also receives our messages, so only a reply clears a failed probe. Otherwise a member that can
 * send but not receive would flap with every frame. A long transfer needs acknowledgements, so its progress proves both
 * directions too, and explains why replies are late. So does this member's own backlog (`backlog.ts`).
 *
 * A team larger than `connectedMembersMax` has no full mesh. An unconnected member is then alive while its heartbeats
 * arrive, and goes down when a peer reports losing it and no later heartbeat refutes that (SWIM, Das et al., 2002,
 * section 4.2).
 */
import type { DetectorConfig } from '../config.ts';
import type { Liveness, MemberId } from '../types.ts';
import { Column, MemberSlots } from './member-slots.ts';

/** Lower bounds on the timeouts, which override the config. See `gossip/pace.ts`. */
export interface Silence {
  readonly members: number;
  readonly connectedMs: number;
  readonly distantMs: number;
  /** How long a reply may be outstanding. */
  readonly answerMs: number;
}

/** A probe timed out, and there has been no prompt reply since. */
const PROBE_FAILED = 1;
const REFUSED = 2;
/** The connection closed, and no later heartbeat has been relayed. */
const LOST = 4;
/** The member's release is refused, so its messages and heartbeats do not end its silence. */
const EXCLUDED = 8;

/** Timeout multiplier for a member that sends messages but does not reply. */
const ONE_WAY_TIMEOUT_FACTOR = 2;

/** A probe may time out this long after a transfer's progress, which is reported about once per second. */
const MOVING_FOR_MS = 3_000;

interface Outstanding {
  readonly sinceMs: number;
  /** The member has sent messages but no reply, so it may not be receiving ours. */
  readonly hasContact: boolean;
}

interface Rumour {
  readonly heartbeat: number;
  readonly sinceMs: number;
}

export class FailureDetector {
  readonly #config: DetectorConfig;
  readonly #slots: MemberSlots;
  readonly #isQueued: (sentMs: number) => boolean;
  readonly #contactMs = new Column(Number.NaN);
  readonly #movingMs = new Map<MemberId, number>();
  readonly #marks = new Column(0, 'byte');
  /** The oldest unanswered exchange with each connected member. */
  readonly #outstanding = new Map<MemberId, Outstanding>();
  readonly #rumours = new Map<MemberId, Rumour>();
  /** For the unconnected members of a full mesh: since when their heartbeats have been arriving through peers. */
  readonly #indirectSinceMs = new Map<MemberId, number>();
  readonly #connected = new Set<MemberId>();
  /** When this machine last woke from sleep, and the peers that have not replied to a request sent since. */
  #wokeMs = Number.NEGATIVE_INFINITY;
  readonly #withoutContact = new Set<MemberId>();
  /** When the quiet pace ended, or `Infinity` while it lasts. */
  #quietUntilMs = Number.NEGATIVE_INFINITY;
  #silence: Silence = { members: 0, connectedMs: 0, distantMs: 0, answerMs: 0 };

  /** @param isQueued Whether a request of that time may still be queued behind this member's batches. */
  constructor(config: DetectorConfig, slots = new MemberSlots(), isQueued: (sentMs: number) => boolean = () => false) {
    this.#config = config;
    this.#slots = slots;
    this.#isQueued = isQueued;
  }

  setSilence(silence: Silence): void {
    this.#silence = silence;
  }

  /** Whether this member gossips at the quiet pace. */
  get isQuiet(): boolean {
    return this.#quietUntilMs === Infinity;
  }

  /** The silence of a connected member does not count during the quiet pace. An outstanding reply still does. */
  setQuiet(isQuiet: boolean, nowMs: number): void {
    this.#quietUntilMs = isQuiet ? Infinity : Math.min(this.#quietUntilMs, nowMs);
  }

  /** Whether the member fell silent by `sinceMs` and before the quiet pace ended, and has not been asked since. */
  isUncheckedSince(member: MemberId, sinceMs: number): boolean {
    const contactMs = this.lastContactMs(member) ?? Infinity;
    return contactMs <= Math.min(sinceMs, this.#quietUntilMs) && !this.#outstanding.has(member);
  }

  /** Records a frame from the member. It is running, but may not be receiving our messages. */
  recordDirectContact(member: MemberId, nowMs: number): void {
    if (this.#isExcluded(member)) return;
    this.#contactMs.set(this.#slots.of(member), nowMs);
    const outstanding = this.#outstanding.get(member);
    if (outstanding?.hasContact === false) this.#outstanding.set(member, { ...outstanding, hasContact: true });
  }

  /**
   * Records a reply. Only this or a new connection clears a failed probe.
   * @param isPrompt Whether it arrived within the probe timeout. A consistently slow member stays suspected instead of
   * flapping.
   */
  answered(member: MemberId, isPrompt: boolean, nowMs: number, askedMs = nowMs): void {
    this.recordDirectContact(member, nowMs);
    if (askedMs >= this.#wokeMs) this.#withoutContact.delete(member);
    this.#outstanding.delete(member);
    if (isPrompt) this.#unmark(member, PROBE_FAILED);
  }

  /** Records progress of a long transfer to or from the member. The wait for an outstanding reply starts again. */
  moving(member: MemberId, nowMs: number): void {
    if (!this.isConnected(member)) return;
    this.#movingMs.set(member, nowMs);
    this.#contactMs.set(this.#slots.of(member), nowMs);
    if (this.#outstanding.has(member)) this.#outstanding.set(member, { sinceMs: nowMs, hasContact: false });
    this.#unmark(member, PROBE_FAILED);
  }

  /** Records a newer heartbeat, which a peer may have relayed. The member may be unreachable from here. */
  heartbeatAdvanced(member: MemberId, nowMs: number): void {
    if (this.#isExcluded(member)) return;
    if (this.#isFullMesh && !this.isConnected(member)) {
      const isFirst = !this.#indirectSinceMs.has(member) || this.liveness(member, nowMs) === 'down';
      if (isFirst) this.#indirectSinceMs.set(member, nowMs);
    }
    this.recordIndirectContact(member, nowMs);
  }

  /**
   * Whether the member is running, but only peers reach it. Its heartbeats must keep advancing, because peers also
   * relay the last ones of a member that has stopped.
   */
  isIndirect(member: MemberId, nowMs: number): boolean {
    const sinceMs = this.#indirectSinceMs.get(member);
    if (sinceMs === undefined || this.liveness(member, nowMs) !== 'suspect') return false;
    return (this.lastContactMs(member) ?? sinceMs) - sinceMs > this.#config.suspectAfterMs;
  }

  /** Ends the member's silence without a frame from it. */
  recordIndirectContact(member: MemberId, nowMs: number): void {
    this.#contactMs.set(this.#slots.of(member), nowMs);
    if (!this.#isFullMesh) this.#unmark(member, LOST);
  }

  connected(member: MemberId, nowMs: number): void {
    this.recordDirectContact(member, nowMs);
    this.#connected.add(member);
    this.#indirectSinceMs.delete(member);
    this.#withoutContact.delete(member);
    this.#outstanding.delete(member);
    this.#rumours.delete(member);
    this.#unmark(member, PROBE_FAILED | REFUSED | LOST);
  }

  disconnected(member: MemberId): void {
    // The silence of the quiet pace must not count once the connection is gone either.
    if (this.#connected.delete(member) && !this.isQuiet) {
      const slot = this.#slots.of(member);
      this.#contactMs.set(slot, Math.max(this.#contactMs.get(slot), this.#quietUntilMs));
    }
    this.#movingMs.delete(member);
    this.#outstanding.delete(member);
    this.#mark(member, LOST);
  }

  /** Treats an unconnected member as offline until `include`, whatever arrives from it or about it. */
  exclude(member: MemberId): void {
    this.#indirectSinceMs.delete(member);
    this.#mark(member, EXCLUDED | LOST);
  }

  include(member: MemberId): void {
    this.#unmark(member, EXCLUDED);
  }

  #isExcluded(member: MemberId): boolean {
    return (this.#marks.get(this.#slots.find(member)) & EXCLUDED) !== 0;
  }

  dialFailed(member: MemberId): void {
    this.#mark(member, REFUSED);
  }

  /** Records the start of an exchange, which `answered` ends. */
  asked(member: MemberId, nowMs: number): void {
    if (this.isConnected(member) && !this.#outstanding.has(member))
      this.#outstanding.set(member, { sinceMs: nowMs, hasContact: false });
  }

  /** A request and a probe after it went unanswered. */
  probeFailed(member: MemberId, nowMs: number): void {
    const isMoving = nowMs - (this.#movingMs.get(member) ?? Number.NEGATIVE_INFINITY) <= MOVING_FOR_MS;
    if (this.isConnected(member) && !isMoving) this.#mark(member, PROBE_FAILED);
  }

  hasFailedProbe(member: MemberId): boolean {
    return (this.#marks.get(this.#slots.find(member)) & PROBE_FAILED) !== 0;
  }

  /** Records a rumour that the member was lost at `heartbeat`. Returns true if the rumour is new. */
  rumoured(member: MemberId, heartbeat: number, nowMs: number): boolean {
    const known = this.#rumours.get(member);
    if (known !== undefined && known.heartbeat >= heartbeat) return false;
    this.#rumours.set(member, { heartbeat, sinceMs: known?.sinceMs ?? nowMs });
    return true;
  }

  /** Refutes an older rumour with a heartbeat. Returns true if there was one. */
  refute(member: MemberId, heartbeat: number): boolean {
    const known = this.#rumours.get(member);
    return known !== undefined && known.heartbeat < heartbeat && this.#rumours.delete(member);
  }

  /** The heartbeat of the member's unrefuted rumour, if any. */
  rumourOf(member: MemberId): number | undefined {
    return this.#rumours.get(member)?.heartbeat;
  }

  /**
   * Adjusts for a sleep of this machine, so that peers are not blamed for the silence.
   * @param gapMs The part of the sleep that the monotonic clock counted; 0 where that clock pauses.
   */
  adjustForSleep(gapMs: number, nowMs: number): void {
    this.#wokeMs = nowMs;
    if (!this.isQuiet) this.#quietUntilMs = Math.min(nowMs, this.#quietUntilMs + gapMs);
    this.#indirectSinceMs.clear();
    for (const member of this.#connected) this.#withoutContact.add(member);
    // Members that were already down keep their last contact time.
    const downAfterMs =
      this.#config.downAfterMs * this.#stretch(Math.max(this.#silence.connectedMs, this.#silence.distantMs));
    this.#contactMs.update((contactMs) =>
      nowMs - gapMs - contactMs > downAfterMs ? contactMs : Math.min(nowMs, contactMs + gapMs),
    );
    for (const member of this.#outstanding.keys()) this.#outstanding.set(member, { sinceMs: nowMs, hasContact: false });
    for (const [member, { heartbeat, sinceMs }] of this.#rumours) {
      this.#rumours.set(member, { heartbeat, sinceMs: Math.min(nowMs, sinceMs + gapMs) });
    }
  }

  /**
   * Whether the member's messages may have been buffered, as while this machine slept. Connections are ordered, so a
   * reply to a later request rules that out.
   */
  mayBeLate(member: MemberId): boolean {
    return this.#withoutContact.has(member);
  }

  isConnected(member: MemberId): boolean {
    return this.#connected.has(member);
  }

  connectedMembers(): ReadonlySet<MemberId> {
    return this.#connected;
  }

  /** Whether a reply from the member is outstanding. */
  hasOutstandingReply(member: MemberId): boolean {
    return this.#outstanding.has(member);
  }

  /** Whether a reply has been outstanding long enough to try a new connection. */
  isReplyOverdue(member: MemberId, nowMs: number): boolean {
    const outstanding = this.#outstanding.get(member);
    if (outstanding === undefined) return false;
    const limitMs = Math.max(this.#config.suspectAfterMs, this.#silence.answerMs);
    const isLate = nowMs - outstanding.sinceMs > (outstanding.hasContact ? ONE_WAY_TIMEOUT_FACTOR : 1) * limitMs;
    return isLate && !this.#isQueued(outstanding.sinceMs);
  }

  /** Monotonic ms, or `undefined` before any evidence. */
  lastContactMs(member: MemberId): number | undefined {
    const contactMs = this.#contactMs.get(this.#slots.find(member));
    return Number.isNaN(contactMs) ? undefined : contactMs;
  }

  liveness(member: MemberId, nowMs: number): Liveness {
    return this.livenessAt(this.#slots.find(member), member, nowMs);
  }

  /** Like `liveness`, for callers that already have the slot. */
  livenessAt(slot: number | undefined, member: MemberId, nowMs: number): Liveness {
    const silenceMs = nowMs - this.#contactMs.get(slot);
    if (Number.isNaN(silenceMs)) return 'suspect';
    const marks = this.#marks.get(slot);
    return this.isConnected(member)
      ? this.#connectedLiveness(member, marks, Math.min(silenceMs, nowMs - this.#quietUntilMs), nowMs)
      : this.#unconnectedLiveness(member, marks, silenceMs, nowMs);
  }

  #connectedLiveness(member: MemberId, marks: number, silenceMs: number, nowMs: number): Liveness {
    const stretch = this.#stretch(this.#silence.connectedMs);
    if (silenceMs > this.#config.downAfterMs * stretch) return 'down';
    const overdueMs = silenceMs - this.#config.suspectAfterMs * stretch;
    const isSilent = overdueMs > 0 && !this.#isQueued(nowMs - overdueMs);
    return isSilent || (marks & PROBE_FAILED) !== 0 || this.isReplyOverdue(member, nowMs) ? 'suspect' : 'alive';
  }

  #unconnectedLiveness(member: MemberId, marks: number, silenceMs: number, nowMs: number): Liveness {
    const stretch = this.#stretch(this.#silence.distantMs);
    const isSilent = silenceMs > this.#config.suspectAfterMs * stretch;
    if (silenceMs > this.#config.downAfterMs * stretch) return 'down';
    if ((marks & REFUSED) !== 0 && isSilent) return 'down';
    const rumour = this.#rumours.get(member);
    if (rumour !== undefined && nowMs - rumour.sinceMs > this.#config.downAfterMs) return 'down';
    const isAbsent = this.#isFullMesh || (marks & LOST) !== 0 || rumour !== undefined;
    return isAbsent || isSilent ? 'suspect' : 'alive';
  }

  /** Whether the team is a full mesh. */
  get #isFullMesh(): boolean {
    return this.#silence.members <= this.#config.connectedMembersMax;
  }

  /** The factor that stretches both configured timeouts up to the minimum for this team size. */
  #stretch(leastMs: number): number {
    return Math.max(1, leastMs / this.#config.suspectAfterMs);
  }

  #mark(member: MemberId, mark: number): void {
    const slot = this.#slots.of(member);
    this.#marks.set(slot, this.#marks.get(slot) | mark);
  }

  #unmark(member: MemberId, mark: number): void {
    const slot = this.#slots.of(member);
    this.#marks.set(slot, this.#marks.get(slot) & ~mark);
  }
}
