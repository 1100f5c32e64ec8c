/**
 * Tracks this node's connections and what each may do. A new connection is untrusted: it may only use the join protocol
 * and the lane handshakes, and is closed at a deadline. Once the hellos of both lanes are accepted, it becomes a ready
 * link to its member. A member's first link emits `connected`, and losing its last emits `disconnected`. A direct
 * link replaces a relayed one.
 */
import type { Connection, Stream } from '@libp2p/interface';
import type { Gate, Lane, OutgoingFrame, PeerEvent } from '../../ports.ts';
import type { MemberId } from '../../types.ts';
import { networkOf } from '../dialling/addresses.ts';
import { BootNonces } from './boot-nonces.ts';
import type { DialOutcome } from '../dialling/facts.ts';
import { classifyDialFailure } from '../dialling/dial-failure.ts';
import { encodeHello, HELLO_VERSION, OUTDATED_VERSION, REFUSAL_VERSION } from './hello.ts';
import type { Hello } from './hello.ts';
import type { Verdict } from './lane-stream.ts';
import { LaneStream } from './lane-stream.ts';
import {
  CONNECTIONS_PER_PEER_MAX,
  MOVING_EVERY_MS,
  RELAYED_LINGER_MS,
  RELAYED_WINDOW_BYTES,
  VERDICT_MAX_BYTES,
} from '../limits.ts';
import type { HostLimits } from '../limits.ts';
import { reasonOf } from '../log.ts';
import type { NetLog } from '../log.ts';
import type { RefusalReason } from '../dialling/network-observations.ts';
import { PendingConnections } from './pending-connections.ts';
import { relayOf } from '../relay/circuit-addresses.ts';
import { SendBudget } from '../framing/send-budget.ts';
import { SendWindow } from '../framing/send-window.ts';
import { limitWindow, pingOf } from '../tuning/pinging-yamux.ts';
import { TeamProof } from './team-proof.ts';

export const LANE_PROTOCOLS: Readonly<Record<Lane, string>> = {
  quorum: '/ringleaf/1.0.0/quorum',
  bulk: '/ringleaf/1.0.0/bulk',
};

export interface LinksInit {
  readonly self: MemberId;
  /** See `team-proof.ts`. */
  readonly teamSecret: Uint8Array;
  readonly bootNonce: string;
  readonly gate: Gate;
  readonly limits: HostLimits;
  readonly log: NetLog;
  readonly nowMs: () => number;
  /** Asks for a call of `sweep`. */
  readonly requestTick: () => void;
  readonly onFrame: (from: MemberId, frame: Uint8Array) => void;
  readonly onPeer: (event: PeerEvent) => void;
  /** A connection that we dialled ended before it was admitted. */
  readonly onClosedBeforeAdmission: (member: MemberId, outcome: DialOutcome) => void;
  /** A member refused us and gave a reason. */
  readonly onRefused: (by: MemberId, reason: RefusalReason) => void;
  /** A peer from outside the team tried to connect. */
  readonly onStranger: (peer: string) => void;
  /** A connection was admitted by both sides, or takes over from one that closed. */
  readonly onReady: (connection: Connection) => void;
}

export interface Link {
  readonly connection: Connection;
  readonly member: MemberId;
  /** The relay that carries the connection, or `undefined` if it is direct. */
  readonly relay: MemberId | undefined;
  readonly lanes: Partial<Record<Lane, LaneStream>>;
  ready: boolean;
  /** The peer's hello was refused because of its version. */
  isOutdated?: true;
  closed: boolean;
  /** When the link is closed, unless it is admitted by then. */
  deadlineMs: number;
  readyMs: number;
  /** When progress was last reported for this link. */
  movingMs: number;
  /** Callbacks awaiting admission. They receive false if the connection closes first. */
  waiting: ((admitted: boolean) => void)[];
}

export class PeerLinks {
  readonly #init: LinksInit;
  readonly #byConnection = new Map<string, Link>();
  /** Ready links only, the one in use first. */
  readonly #byMember = new Map<MemberId, Link[]>();
  readonly #boots = new BootNonces();
  readonly #budget = new SendBudget();
  /** Inbound connections from non-members, until they are admitted. */
  readonly #strangers: PendingConnections;

  constructor(init: LinksInit) {
    this.#init = init;
    // Member addresses get no preference here, since peers are already identified by key.
    this.#strangers = new PendingConnections({
      max: init.limits.strangersMax,
      isMemberHost: () => false,
      shareOf: networkOf,
    });
  }

  all(): readonly Link[] {
    return [...this.#byConnection.values()];
  }

  isConnected(member: MemberId): boolean {
    return this.#byMember.has(member);
  }

  /** The member's newest direct connection. An older one may lead to an address that the member has left. */
  directTo(member: MemberId): Connection | undefined {
    return this.#byMember.get(member)?.findLast(({ relay }) => relay === undefined)?.connection;
  }

  /** The link in use for each connected member. */
  inUse(): readonly Link[] {
    return [...this.#byMember.values()].flatMap((links) => links[0] ?? []);
  }

  /** False when there is no link, or its lane is full. */
  send(to: MemberId, lane: Lane, frame: OutgoingFrame): boolean {
    return this.#byMember.get(to)?.[0]?.lanes[lane]?.writer.send(frame) ?? false;
  }

  opened(connection: Connection): void {
    const link = this.#track(connection);
    if (link !== undefined && connection.direction === 'outbound') void this.#dialLane(link, 'quorum');
  }

  /** Accepts a lane that the peer opened. */
  accept(stream: Stream, connection: Connection, lane: Lane): void {
    const link = this.#track(connection);
    // Only the side that dialled may open lanes: the quorum lane, then the bulk lane, once each.
    const inTurn = lane === 'quorum' || link?.lanes.quorum !== undefined;
    if (link === undefined || connection.direction !== 'inbound' || !inTurn || link.lanes[lane]) {
      stream.abort(new Error('the lane was opened out of order'));
      return;
    }
    this.#attach(link, lane, stream, false);
  }

  closed(connection: Connection): void {
    const link = this.#byConnection.get(connection.id);
    this.#init.requestTick();
    if (link === undefined) return;
    this.#byConnection.delete(connection.id);
    link.closed = true;
    this.#reportFailed(link, outcomeOfClosing(link));
    this.#retire(link);
    this.#answerWaiting(link, false);
  }

  /** Resolves true when the connection is admitted, and false if it closes or `max` callers are already waiting. */
  async whenAdmitted(connection: Connection, max: number): Promise<boolean> {
    const link = this.#track(connection);
    if (link === undefined) return false;
    if (this.isConnected(link.member)) return true;
    if (link.waiting.length >= max) return false;
    return new Promise((resolve) => {
      link.waiting.push(resolve);
    });
  }

  /** Joining and pairing take longer than a hello. */
  extendDeadline(connection: Connection, byMs: number): void {
    const link = this.#byConnection.get(connection.id);
    if (link !== undefined) link.deadlineMs = this.#init.nowMs() + byMs;
  }

  /** Closes connections that were not admitted in time, those of removed members, and replaced circuits. */
  sweep(): void {
    const nowMs = this.#init.nowMs();
    for (const link of this.all()) {
      const direct = this.#replacementOf(link);
      if (!link.ready || direct !== undefined) this.#init.requestTick();
      if (!link.ready && nowMs > link.deadlineMs) this.#close(link, 'not admitted in time', 'silent');
      else if (link.ready && !this.#init.gate.isMember(link.member)) this.#close(link, 'the peer is not a member');
      else if (direct !== undefined && nowMs - Math.max(direct.readyMs, link.readyMs) > RELAYED_LINGER_MS)
        this.#close(link, 'connected directly');
      else this.#tick(link, nowMs);
    }
  }

  /** The direct link that has taken over from a relayed one. */
  #replacementOf(link: Link): Link | undefined {
    const first = link.ready && link.relay !== undefined ? this.#byMember.get(link.member)?.[0] : undefined;
    return first?.relay === undefined ? first : undefined;
  }

  #tick(link: Link, nowMs: number): void {
    const progress = Object.values(link.lanes).map((lane) => lane.tick(nowMs));
    const isInbound = progress.some(({ inbound }) => inbound);
    const isMoving = isInbound || progress.some(({ outbound }) => outbound);
    if (!isMoving || !link.ready || nowMs - link.movingMs < MOVING_EVERY_MS) return;
    link.movingMs = nowMs;
    this.#init.onPeer({ kind: 'moving', member: link.member, isInbound });
  }

  /** Ends all links of a member. */
  drop(member: MemberId, reason: string): void {
    for (const link of [...(this.#byMember.get(member) ?? [])]) this.#close(link, reason);
  }

  #track(connection: Connection): Link | undefined {
    const known = this.#byConnection.get(connection.id);
    if (known !== undefined || connection.status !== 'open') return known;
    const member = connection.remotePeer.toString();
    const deadlineMs = this.#init.nowMs() + this.#init.limits.admissionTimeoutMs;
    const link: Link = {
      connection,
      member,
      relay: relayOf(connection.remoteAddr),
      lanes: {},
      ready: false,
      closed: false,
      deadlineMs,
      readyMs: 0,
      movingMs: 0,
      waiting: [],
    };
    this.#byConnection.set(connection.id, link);
    this.#init.requestTick();
    const siblings = this.all().filter((other) => other.member === member).length;
    const isStranger = connection.direction === 'inbound' && !this.#init.gate.isMember(member);
    if (siblings > CONNECTIONS_PER_PEER_MAX) this.#close(link, 'too many connections from one peer');
    else if (isStranger && !this.#strangers.add(connection)) this.#close(link, 'too many strangers');
    return link.closed ? undefined : link;
  }

  async #dialLane(link: Link, lane: Lane): Promise<void> {
    try {
      const signal = AbortSignal.timeout(this.#init.limits.admissionTimeoutMs);
      const stream = await link.connection.newStream(LANE_PROTOCOLS[lane], { signal });
      if (link.closed) stream.abort(new Error('the connection is closed'));
      else this.#attach(link, lane, stream, true);
    } catch (error) {
      this.#close(link, reasonOf(error), outcomeOfLaneError(error));
    }
  }

  #attach(link: Link, lane: Lane, stream: Stream, dialled: boolean): void {
    const { self, teamSecret, nowMs, requestTick } = this.#init;
    const ends = dialled ? { dialler: self, listener: link.member } : { dialler: link.member, listener: self };
    const proof = new TeamProof(teamSecret, ends, dialled ? 'dialler' : 'listener');
    if (link.relay !== undefined) limitWindow(stream, RELAYED_WINDOW_BYTES);
    const ping = pingOf(stream);
    const window = ping && new SendWindow({ ping, nowMs, wallMs: Date.now, isBounded: lane === 'bulk' });
    link.lanes[lane] = new LaneStream(
      stream,
      proof,
      () => this.#ownHello(),
      {
        stranger: () => {
          if (!dialled) this.#init.onStranger(link.member);
        },
        accepts: (hello) => this.#verdict(link, hello),
        refusal: (verdict) => this.#refusal(link.member, verdict),
        refused: (refusal) => {
          this.#refused(link.member, refusal);
        },
        ready: (hello) => {
          if (lane === 'bulk') this.#becomeReady(link, hello);
          else if (dialled) void this.#dialLane(link, 'bulk');
        },
        frame: (payload) => {
          if (link.ready) this.#init.onFrame(link.member, payload);
        },
        closed: (reason) => {
          this.#close(link, reason);
        },
      },
      { budget: this.#budget, window, requestTick },
    );
  }

  #ownHello(): Uint8Array {
    const { bootNonce, gate } = this.#init;
    return encodeHello({ version: HELLO_VERSION, bootNonce, credentials: gate.credentials() });
  }

  #verdict(link: Link, hello: Hello): Verdict {
    const { gate, nowMs } = this.#init;
    if (hello.version === REFUSAL_VERSION) return 'no';
    const isMember = gate.admit(link.member, hello.credentials) && gate.isMember(link.member);
    if (hello.version === OUTDATED_VERSION) {
      link.isOutdated = true;
      // An old copy of a data folder says nothing about a member that is connected.
      if (isMember && !this.isConnected(link.member)) this.#init.onPeer({ kind: 'outdated', member: link.member });
      // A refusal frame would tell the peer that it was removed or cloned.
      return 'no';
    }
    if (!isMember) {
      const proof = gate.verdict(link.member).byteLength;
      return proof > 0 && proof <= VERDICT_MAX_BYTES ? 'removed' : 'no';
    }
    if (!this.#boots.isRefused(link.member, hello.bootNonce, nowMs())) return 'yes';
    this.#init.onPeer({ kind: 'copied', member: link.member });
    return 'copy';
  }

  #refusal(member: MemberId, verdict: RefusalReason): Uint8Array {
    const { bootNonce, gate } = this.#init;
    const credentials = verdict === 'removed' ? gate.verdict(member) : new Uint8Array();
    return encodeHello({ version: REFUSAL_VERSION, bootNonce, credentials });
  }

  #refused(by: MemberId, { credentials }: Hello): void {
    const { gate, onPeer, onRefused } = this.#init;
    const hasCredentials = credentials.byteLength > 0;
    if (gate.isMember(by)) onRefused(by, hasCredentials ? 'removed' : 'copy');
    if (hasCredentials) gate.refused(by, credentials);
    else if (gate.isMember(by)) onPeer({ kind: 'refused-as-copy', member: by });
  }

  #becomeReady(link: Link, hello: Hello): void {
    if (link.closed || link.lanes.quorum === undefined) return;
    const verdict = this.#boots.observe(link.member, hello.bootNonce, this.#init.nowMs());
    if (verdict !== 'same-run') {
      for (const old of [...(this.#byMember.get(link.member) ?? [])])
        this.#close(old, 'the peer connected with another boot nonce');
    }
    if (verdict === 'copied') {
      this.#close(link, 'copied');
      this.#init.log.warn(
        { member: link.member },
        'Two clones of this member are running. Both are refused until one stops.',
      );
      this.#init.onPeer({ kind: 'copied', member: link.member });
      return;
    }
    link.ready = true;
    link.readyMs = this.#init.nowMs();
    this.#strangers.remove(link.connection);
    const links = this.#byMember.get(link.member) ?? [];
    const isRelayed = ({ relay }: Link): number => Number(relay !== undefined);
    this.#byMember.set(
      link.member,
      [...links, link].toSorted((one, other) => isRelayed(one) - isRelayed(other)),
    );
    this.#answerWaiting(link, true);
    this.#init.onReady(link.connection);
    if (links.length > 0) return;
    const address = link.connection.remoteAddr.toString();
    this.#init.onPeer({ kind: 'connected', member: link.member, address });
  }

  #close(link: Link, reason: string, outcome = outcomeOfClosing(link)): void {
    if (link.closed) return;
    link.closed = true;
    this.#init.log.debug({ member: link.member, reason }, 'Connection closed.');
    this.#reportFailed(link, outcome);
    this.#retire(link);
    this.#answerWaiting(link, false);
    link.connection.abort(new Error(reason));
    this.#byConnection.delete(link.connection.id);
  }

  /** Reports a failed outbound connection, unless the member is connected another way. */
  #reportFailed(link: Link, outcome: DialOutcome): void {
    if (!link.ready && link.connection.direction === 'outbound' && !this.isConnected(link.member))
      this.#init.onClosedBeforeAdmission(link.member, outcome);
  }

  #retire(link: Link): void {
    if (!link.ready) return;
    link.ready = false;
    const before = this.#byMember.get(link.member) ?? [];
    const left = before.filter((other) => other !== link);
    const [next] = left;
    if (next !== undefined) {
      this.#byMember.set(link.member, left);
      // Gossipsub's streams may have been on the closed connection.
      if (link.relay !== undefined) this.#init.onReady(next.connection);
      this.#init.onPeer({ kind: 'moved', member: link.member, address: next.connection.remoteAddr.toString() });
      return;
    }
    this.#byMember.delete(link.member);
    this.#init.onPeer({ kind: 'disconnected', member: link.member });
  }

  #answerWaiting(link: Link, admitted: boolean): void {
    const waiting = link.waiting;
    link.waiting = [];
    for (const answer of waiting) answer(admitted);
  }
}

/** A peer also hangs up when its deadline passes or it stops, which says nothing about its team. */
function outcomeOfClosing({ lanes, isOutdated }: Link): DialOutcome {
  return lanes.quorum?.isAtVerdict === true && isOutdated !== true ? 'turned-away' : 'failed';
}

function outcomeOfLaneError(error: unknown): DialOutcome {
  if (error instanceof Error && error.name === 'UnsupportedProtocolError') return 'not-ringleaf';
  return classifyDialFailure(error) === 'timed-out' ? 'silent' : 'failed';
}
