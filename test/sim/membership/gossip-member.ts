/**
 * The real membership half of a node: core, roster, gossip, failure detector and local member. It has no store and
 * serves no client requests, so that ten thousand fit in one process.
 */
import { createHash } from 'node:crypto';
import type { NodeConfig } from '../../../p2p/config.ts';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import { Gossip } from '../../../p2p/gossip/gossip.ts';
import { Core } from '../../../p2p/node/core.ts';
import { handleUncounted } from '../../../p2p/node/message-handlers.ts';
import type { Parts } from '../../../p2p/node/parts.ts';
import { admitMember, signRecord } from '../../../p2p/membership/admission.ts';
import { LocalMember } from '../../../p2p/membership/local-member.ts';
import type { MemberSlots } from '../../../p2p/membership/member-slots.ts';
import { Roster } from '../../../p2p/membership/roster.ts';
import type { MemberId, MemberRecord, OwnStatus, Team } from '../../../p2p/types.ts';
import { isCountedRequest, isGossip, isReply, type Message } from '../../../p2p/wire/message.ts';
import { fakeSigner } from '../world/fake-signer.ts';
import type { SeededRandom } from '../world/random.ts';

export interface GossipMemberInit {
  readonly team: Team;
  readonly member: MemberId;
  /** The initial roster. The member takes ownership of this map. */
  readonly records: Map<MemberId, MemberRecord>;
  readonly slots?: MemberSlots;
  readonly random: SeededRandom;
  readonly config?: Partial<NodeConfig>;
  readonly send: (to: MemberId, message: Message) => void;
  readonly broadcast: (message: Message) => void;
}

export class GossipMember {
  readonly member: MemberId;
  readonly core: Core;
  readonly gossip: Gossip;
  readonly desk: LocalMember;
  readonly #init: GossipMemberInit;

  constructor(init: GossipMemberInit) {
    const { team, member, random, records, slots, config } = init;
    const signer = fakeSigner(member);
    this.#init = init;
    this.member = member;
    this.core = new Core({
      team,
      signer,
      random,
      identity: { actor: member, nextCounter: 1, boots: 1, bootNonce: nonceOf(member), restoredAt: 0, warnings: [] },
      config: { ...DEFAULT_CONFIG, ...config },
      roster: new Roster(team, signer, records),
      ...(slots && { slots }),
    });
    const admission = admitMember(team, signer, member, 0);
    const profile = {
      name: member,
      machine: member,
      zone: undefined,
      weight: 1,
      admission,
      firstStatus: 'up',
      introduced: [],
    } as const;
    this.desk = new LocalMember(this.core.kernel, this.core.team, profile, {
      peerStats: this.core.peerStats,
      releases: this.core.releases,
      firstIncarnation: () => this.core.fencing.clones.firstIncarnation,
      marks: () => [],
      recordSeen: (incarnation) => this.core.fencing.clones.recordSeen(incarnation),
      lost: () => undefined,
      accessChanged: () => undefined,
    });
    this.gossip = new Gossip(this.core.kernel, this.core.team, this.core.fencing, {
      records: (from, some) => this.desk.offer(from, some),
      statements: () => undefined,
      confirmed: () => undefined,
      unshared: () => undefined,
      buckets: (records) => this.desk.offerBuckets(records),
    });
  }

  /** The time of the next timer, in monotonic ms. */
  get nextMs(): number | undefined {
    return this.core.kernel.timers.nextMs;
  }

  /** Runs `act` at the given time and performs the resulting effects. All input goes through this method. */
  at(nowMs: number, act: () => void): void {
    this.core.kernel.now = { nowMs, wallMs: nowMs };
    act();
    this.#perform();
  }

  wake(nowMs: number): void {
    this.at(nowMs, () => {
      for (let run = this.core.kernel.timers.due(nowMs); run !== undefined; run = this.core.kernel.timers.due(nowMs))
        run();
    });
  }

  receive(from: MemberId, message: Message, nowMs: number): void {
    this.at(nowMs, () => {
      if (!this.core.team.roster.isMember(from)) return;
      if (message.kind !== 'heartbeat') this.core.team.detector.recordDirectContact(from, nowMs);
      this.#handle(from, message);
    });
  }

  connected(peer: MemberId, nowMs: number): void {
    this.at(nowMs, () => {
      this.core.team.detector.connected(peer, nowMs);
      this.gossip.contact(peer);
    });
  }

  disconnected(peer: MemberId, nowMs: number): void {
    this.at(nowMs, () => {
      this.core.team.detector.disconnected(peer);
      this.gossip.lost(peer);
      this.core.kernel.failRequestsTo(peer);
    });
  }

  #handle(from: MemberId, message: Message): void {
    if (!isGossip(message) || isCountedRequest(message) || message.kind === 'batch')
      throw new Error(`Expected a gossip message, got ${message.kind}`);
    if (isReply(message)) this.core.kernel.finishRequest(from, message);
    else handleUncounted({ core: this.core, membership: { gossip: this.gossip } } as Parts, from, message);
  }

  #perform(): void {
    for (let effects = this.core.kernel.takeEffects(); effects.length > 0; effects = this.core.kernel.takeEffects()) {
      for (const effect of effects) {
        if (effect.kind === 'send') this.#init.send(effect.to, effect.message);
        if (effect.kind === 'broadcast') this.#init.broadcast(effect.message);
        if (effect.kind === 'commit') this.core.kernel.finishCommit(effect.token, { ok: true });
      }
    }
  }
}

/** A nonce of the length that stores use. */
function nonceOf(member: MemberId): string {
  return createHash('sha256').update(member).digest().subarray(0, 8).toString('base64url');
}

/** A signed member record, admitted by the founder. */
export function gossipRecord(team: Team, member: MemberId, incarnation = 1, status: OwnStatus = 'up'): MemberRecord {
  const admission = admitMember(team, fakeSigner(team.founder), member, 0);
  return signRecord(
    // Weight 0 keeps the member out of data placement.
    {
      member,
      incarnation,
      status,
      name: `Device ${member.slice(-4)}`,
      machine: member.slice(-16),
      zone: undefined,
      weight: 0,
      addresses: ['/ip4/192.168.17.42/tcp/40871'],
      admission,
    },
    fakeSigner(member),
  );
}
