/**
 * Who lives, and what the team agrees on, spread in bounded bytes a member however large the team.
 * At each beat a member begins an exchange with a few peers, the longest not asked first, so that
 * all have their turn (SWIM, Das et al., 2002, section 4.3):
 *
 *     A ── heartbeat, root of all facts, news of others ──► B
 *     A ◄── the same of B ─────────────────────────────────── B        roots differ: fact-exchange.ts
 *
 * News are a random sample of heartbeats and, in a team too large to be connected each to each,
 * rumours: a member that somebody lost its connection to, until a later heartbeat contradicts.
 *
 * A broadcast is a hint that may be lost: a heartbeat now and then, and at once what a member
 * changed about itself. The exchange is the truth.
 */
import { bytesEqual } from '../bytes/bytes.ts';
import type { Fencing } from '../fencing/fencing.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { decodeRecord, encodeRecord } from '../membership/member-record.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { MemberId, MemberRecord } from '../types.ts';
import { NEWS_MAX } from '../wire/limits.ts';
import type { Message, MessageOf } from '../wire/message.ts';
import type { FactSink } from './fact-exchange.ts';
import { FactExchange } from './fact-exchange.ts';
import { LivenessWatch } from './liveness-watch.ts';
import type { Pace } from './pace.ts';
import { HEARTBEATS_IN_MESSAGE, paceOf } from './pace.ts';
import { Rumours } from './rumours.ts';

/**
 * A root that lacks nothing but the setting `merging` is mostly that of an earlier release, which cannot learn it. It may
 * be that of a member that heard of the bucket through such a one: so one such contact in so many compares the facts.
 */
const CONTACTS_A_MERGING = 32;

type GossipMessage = MessageOf<
  'heartbeat' | 'gossip-beat' | 'gossip-ranges' | 'gossip-briefs' | 'gossip-delta' | 'gossip-raised' | 'gossip-life'
>;
type Beat = Pick<MessageOf<'gossip-beat'>, 'heartbeat' | 'boot' | 'root' | 'raised' | 'minEpoch' | 'isSure' | 'news'>;

export class Gossip {
  readonly exchange: FactExchange;
  readonly liveness: LivenessWatch;
  readonly #kernel: Kernel;
  readonly #team: TeamState;
  readonly #fencing: Fencing;
  readonly #sink: FactSink;
  readonly #rumours = new Rumours();
  /** When we last began an exchange with a peer: theirs with us do not show that it hears us. */
  readonly #askedMs = new Map<MemberId, number>();
  #announced: MemberRecord | undefined;
  #broadcastAt = 0;
  #beats = 0;

  constructor(kernel: Kernel, team: TeamState, fencing: Fencing, sink: FactSink) {
    this.#kernel = kernel;
    this.#team = team;
    this.#fencing = fencing;
    this.#sink = sink;
    this.exchange = new FactExchange(kernel, team, sink);
    this.liveness = new LivenessWatch(kernel, team, (member) => this.lost(member));
  }

  start(): void {
    this.#beat();
  }

  /** @returns whether it was a message of gossip. */
  receive(from: MemberId, message: Message): message is GossipMessage {
    switch (message.kind) {
      case 'heartbeat':
        this.#heartbeat(from, message);
        return true;
      case 'gossip-beat':
        this.#answer(from, message);
        return true;
      case 'gossip-ranges':
        this.exchange.ranges(from, message);
        return true;
      case 'gossip-briefs':
        this.exchange.briefs(from, message);
        return true;
      case 'gossip-delta':
        this.exchange.delta(from, message);
        return true;
      case 'gossip-raised':
        this.#fencing.epoch.proofs.take(message.proofs);
        return true;
      case 'gossip-life':
        this.#fencing.clones.proofs.heard(from, message);
        return true;
      default:
        return false;
    }
  }

  /** A broadcast, which its author signed and others passed on. */
  #heartbeat(from: MemberId, message: MessageOf<'heartbeat'>): void {
    if (message.member !== from) return;
    this.#heard(from, from, message.heartbeat, message.boot);
    if (message.record !== undefined) this.#sink.records([decodeRecord(message.record.slice())]);
  }

  /** Somebody begins an exchange. */
  #answer(from: MemberId, message: MessageOf<'gossip-beat'>): void {
    this.#learn(from, message);
    this.#kernel.send(from, 'quorum', {
      kind: 'gossip-beat-reply',
      id: message.id,
      ...this.#ownBeat(),
      root: this.#rootFor(message.root),
    });
  }

  /** An exchange now, with somebody who has just come or is due. */
  contact(peer: MemberId): void {
    this.#askedMs.set(peer, this.#kernel.now.nowMs);
    this.#team.detector.asked(peer, this.#kernel.now.nowMs);
    const id = this.#kernel.request(peer, 'quorum', { kind: 'gossip-beat', ...this.#ownBeat() }, (reply) => {
      this.#kernel.timers.cancel(timer);
      if (reply?.kind !== 'gossip-beat-reply') return;
      this.#learn(peer, reply);
      if (!bytesEqual(reply.root, this.#rootFor(reply.root))) this.exchange.begin(peer);
    });
    const timer = this.#kernel.after(this.#kernel.config.requestTimeoutMs, () => this.#kernel.forget(id));
  }

  /** A connection closed, or a peer fell silent: those who are not connected to it cannot know. */
  lost(member: MemberId): void {
    const { now } = this.#kernel;
    const { heartbeats, detector, roster } = this.#team;
    if (!detector.isConnected(member)) this.#askedMs.delete(member);
    if (this.#isTight || !roster.isMember(member)) return;
    if (detector.rumoured(member, heartbeats.of(member), now.nowMs)) this.#tell(member);
  }

  #beat(): void {
    if (this.#team.departed !== undefined) return;
    const { identity, config } = this.#kernel;
    const { self, heartbeats, detector, roster } = this.#team;
    const { epoch, clones } = this.#fencing;
    this.#beats += 1;
    clones.watch();
    epoch.settle();
    heartbeats.merge(self, heartbeats.of(self) + 1, identity.bootNonce);
    const pace = paceOf(roster.size, detector.connectedMembers().size);
    detector.setSilence({
      members: roster.size,
      connectedMs: pace.connectedBeats * config.gossipIntervalMs,
      distantMs: pace.distantBeats * config.gossipIntervalMs,
      answerMs: pace.answerBeats * config.gossipIntervalMs,
    });
    this.#broadcast(pace);
    this.#dropMute();
    for (const peer of this.#due(pace.contacts)) this.contact(peer);
    this.liveness.look();
    this.#kernel.after(config.gossipIntervalMs, () => this.#beat());
  }

  /** A connection to a machine that moved, slept or hangs may stand for minutes and carry nothing. */
  #dropMute(): void {
    const { now } = this.#kernel;
    const { detector } = this.#team;
    for (const member of detector.connectedMembers()) {
      if (detector.owesTooLong(member, now.nowMs)) this.#kernel.emit({ kind: 'drop', member });
    }
  }

  #broadcast(pace: Pace): void {
    const { identity } = this.#kernel;
    const { self, roster, heartbeats } = this.#team;
    const record = roster.get(self);
    const isNews = record !== this.#announced;
    if (!isNews && this.#beats < this.#broadcastAt) return;
    this.#announced = record;
    this.#broadcastAt = this.#beats + pace.broadcastBeats;
    const news = isNews && record !== undefined ? encodeRecord(record) : undefined;
    this.#kernel.emit({
      kind: 'broadcast',
      message: {
        kind: 'heartbeat',
        member: self,
        heartbeat: heartbeats.of(self),
        boot: identity.bootNonce,
        record: news,
      },
    });
  }

  /** Up to half are peers that owe an answer; the others are those not asked for longest. */
  #due(contacts: number): readonly MemberId[] {
    const { random } = this.#kernel;
    const { detector } = this.#team;
    const peers = [...detector.connectedMembers()]
      .filter((member) => this.#team.isPeer(member))
      .map((member) => ({ member, askedMs: this.#askedMs.get(member) ?? 0, tie: random.uint32() }))
      .sort((a, b) => a.askedMs - b.askedMs || a.tie - b.tie)
      .map(({ member }) => member);
    const owing = peers.filter((member) => detector.owesAnswer(member)).slice(0, Math.ceil(contacts / 2));
    const others = peers.filter((member) => !owing.includes(member));
    return [...owing, ...others].slice(0, contacts);
  }

  #ownBeat(): Beat {
    const { identity } = this.#kernel;
    const { self, heartbeats, facts } = this.#team;
    const {
      epoch: { readEpoch, minEpoch, isSure },
    } = this.#fencing;
    return {
      heartbeat: heartbeats.of(self),
      boot: identity.bootNonce,
      root: facts.root(),
      raised: readEpoch,
      minEpoch,
      isSure,
      news: this.#news(),
    };
  }

  /** The root to compare with that of a peer: its own where there is nothing to compare. */
  #rootFor(theirs: Uint8Array): Uint8Array {
    const { facts } = this.#team;
    const root = facts.root();
    if (bytesEqual(theirs, root) || !bytesEqual(theirs, facts.rootWithoutMerging())) return root;
    return this.#kernel.random.uint32() % CONTACTS_A_MERGING === 0 ? root : theirs;
  }

  #news(): Beat['news'] {
    const { random } = this.#kernel;
    const { slots, roster, heartbeats, detector, self } = this.#team;
    const members = new Set(this.#rumours.take(NEWS_MAX - HEARTBEATS_IN_MESSAGE));
    for (let tries = HEARTBEATS_IN_MESSAGE; tries > 0; tries -= 1) {
      const member = slots.member(random.uint32() % Math.max(1, slots.size));
      const notOwner = member !== undefined && member !== self && roster.isMember(member);
      if (notOwner && heartbeats.of(member) > 0) members.add(member);
    }
    return [...members].map((member) => {
      const lostAt = this.#isTight ? undefined : detector.rumourOf(member);
      return {
        member,
        heartbeat: lostAt ?? heartbeats.of(member),
        boot: heartbeats.lifeOf(member),
        isLost: lostAt !== undefined,
      };
    });
  }

  #learn(from: MemberId, beat: Beat): void {
    this.#heard(from, from, beat.heartbeat, beat.boot);
    for (const { member, heartbeat, boot, isLost } of beat.news) {
      if (isLost) this.#heardLost(from, member, heartbeat, boot);
      else this.#heard(from, member, heartbeat, boot);
    }
    // Last: the news may have told this member that its store is an old one.
    this.#fencing.epoch.heard(from, beat);
  }

  #heard(from: MemberId, member: MemberId, heartbeat: number, boot: string): void {
    const { now } = this.#kernel;
    const { self, roster, heartbeats, detector } = this.#team;
    if (member === self) {
      this.#fencing.clones.heard(from, heartbeat, boot);
      return;
    }
    if (!roster.isMember(member) || !heartbeats.merge(member, heartbeat, boot)) return;
    detector.heardOf(member, now.nowMs);
    if (detector.contradicted(member, heartbeat)) this.#tell(member);
  }

  /** Passed on, unless we know better; and who is connected asks it, so that it can contradict. */
  #heardLost(from: MemberId, member: MemberId, heartbeat: number, boot: string): void {
    const { identity, now } = this.#kernel;
    const { self, roster, heartbeats, detector } = this.#team;
    if (this.#isTight) return;
    if (member === self) {
      this.#fencing.clones.heard(from, heartbeat, boot);
      heartbeats.merge(self, heartbeats.of(self) + 1, identity.bootNonce);
      this.#tell(self);
      return;
    }
    if (!roster.isMember(member)) return;
    if (heartbeat < heartbeats.of(member) && detector.rumourOf(member) === undefined) {
      this.#tell(member);
      return;
    }
    heartbeats.merge(member, heartbeat, boot);
    if (!detector.rumoured(member, heartbeat, now.nowMs)) return;
    this.#tell(member);
    if (detector.isConnected(member)) this.contact(member);
  }

  #tell(member: MemberId): void {
    this.#rumours.tell(member, this.#team.roster.size);
  }

  /** Everybody is connected to everybody: no rumour tells more than one's own connection. */
  get #isTight(): boolean {
    return this.#team.roster.size <= this.#kernel.config.connectedMembersMax;
  }
}
