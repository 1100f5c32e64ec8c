/** Replaces libp2p. Frames arrive in the next turn of the event loop, and the members' own gates admit connections. */
import type { HostInit, Parts, RunningHost } from '../../main/base/engine/engine.ts';
import type { Clock } from '../../main/base/runtime/clock.ts';
import { ApiError } from '../../main/contract/api-error.ts';
import { decodeInvite } from '../../p2p/libp2p/joining/invite.ts';
import type { MemberId, OutgoingFrame, PeerEvent } from '../../p2p/index.ts';

interface Host extends HostInit {
  readonly device: string;
  readonly member: MemberId;
  readonly address: string;
  readonly links: Map<MemberId, Host>;
  /** The members that the engine wants to reach. */
  wanted: readonly MemberId[];
  onFrame?: (from: MemberId, frame: Uint8Array) => void;
  onPeer?: (event: PeerEvent) => void;
}

const REDIAL_MS = 1_000;

export class MemoryNetwork {
  onSend: (frame: Uint8Array) => void = () => undefined;
  readonly #clock: Clock;
  /** The running hosts, by device. */
  readonly #hosts = new Map<string, Host>();
  #groups: readonly (readonly string[])[] = [];

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Devices reach only those of their own group. Those that are not listed form one more group. */
  separate(groups: readonly (readonly string[])[]): void {
    this.#groups = groups;
    for (const host of this.#hosts.values())
      for (const peer of host.links.values()) if (!this.#reaches(host.device, peer.device)) disconnect(host, peer);
    this.#dialAll();
  }

  /** Takes a device off the network until it starts its next host. */
  unplug(device: string): void {
    const host = this.#hosts.get(device);
    this.#hosts.delete(device);
    if (host !== undefined) for (const peer of host.links.values()) disconnect(host, peer);
  }

  partsFor(device: string): Pick<Parts, 'startHost' | 'joinTeam'> {
    return {
      startHost: async (init) => this.#start(device, init),
      joinTeam: ({ identity, invite, payload }) => this.#join(device, identity.signer.member, invite, payload),
    };
  }

  #start(device: string, init: HostInit): RunningHost {
    const { member } = init.identity.signer;
    const address = `/dns4/${device}.local/tcp/1`;
    const host: Host = { ...init, device, member, address, links: new Map(), wanted: [] };
    this.#hosts.set(device, host);
    const send = (to: MemberId, frame: OutgoingFrame): void => {
      const peer = host.links.get(to);
      const bytes = new Uint8Array(frame instanceof Uint8Array ? frame : Buffer.concat(frame));
      this.onSend(bytes);
      if (peer !== undefined) setImmediate(() => host.links.get(to) === peer && peer.onFrame?.(member, bytes));
    };
    return {
      transport: {
        send: (to, _lane, frame) => send(to, frame),
        broadcast: (frame) => host.links.forEach((_, to) => send(to, frame)),
        drop: (to) =>
          setImmediate(() => {
            const peer = host.links.get(to);
            if (peer !== undefined) disconnect(host, peer);
            this.#clock.after(REDIAL_MS, () => this.#dialAll());
          }),
        introduce: (peers) => {
          host.wanted = peers.map((peer) => peer.member);
          setImmediate(() => this.#dialAll());
        },
        onFrame: (handler) => (host.onFrame = handler),
        onPeer: (handler) => (host.onPeer = handler),
      },
      addresses: () => [`${address}/p2p/${member}`],
      seen: () => ({
        sinceMs: 0,
        mdns: { on: false, heard: 0, lastAgoMs: null, deafOn: [] },
        dials: [],
        refusals: [],
        otherTeams: { devices: 0, lastAgoMs: null },
        relays: [],
      }),
      routes: () => new Map([...host.links.keys()].map((peer) => [peer, null])),
      connections: () => [],
      setRelay: () => undefined,
      relayLoad: () => ({ reservations: 0, circuits: 0 }),
      reach: async () => ({ outcome: 'no-address', member: undefined }),
      forget: () => undefined,
      acceptPairing: () => Promise.reject(new Error('this network has no mDNS')),
      stop: async () => void (this.#hosts.get(device) === host && this.unplug(device)),
    };
  }

  async #join(device: string, joiner: MemberId, invite: string, request: Uint8Array): Promise<Uint8Array> {
    const { inviter, inviteId, secret } = decodeInvite(invite);
    const host = [...this.#hosts.values()].find(({ member }) => member === inviter);
    if (host === undefined || !this.#reaches(device, host.device))
      throw new ApiError('INVITER_UNREACHABLE', 'The inviter cannot be reached.');
    const isSecret = (known: Uint8Array): boolean => Buffer.compare(known, secret) === 0;
    const answer = await host.join.redeem(Buffer.from(inviteId).toString('hex'), isSecret, joiner, request);
    if (answer === undefined) throw new ApiError('INVITE_REFUSED', 'The invite was refused.');
    return answer;
  }

  #dialAll(): void {
    const attached = [...this.#hosts.values()].filter(({ onPeer }) => onPeer !== undefined);
    for (const host of attached)
      for (const peer of attached) {
        const isDue = peer !== host && host.wanted.includes(peer.member) && !host.links.has(peer.member);
        if (isDue && this.#reaches(host.device, peer.device) && admits(peer, host) && admits(host, peer))
          connect(host, peer);
      }
  }

  #reaches(one: string, other: string): boolean {
    const groupOf = (device: string): number => this.#groups.findIndex((group) => group.includes(device));
    return groupOf(one) === groupOf(other);
  }
}

function admits(host: Host, guest: Host): boolean {
  if (host.team.id !== guest.team.id) return false;
  if (host.gate.admit(guest.member, guest.gate.credentials())) return true;
  const verdict = host.gate.verdict(guest.member);
  if (verdict.length > 0) guest.gate.refused(host.member, verdict);
  return false;
}

function connect(one: Host, other: Host): void {
  one.links.set(other.member, other);
  other.links.set(one.member, one);
  one.onPeer?.({ kind: 'connected', member: other.member, address: other.address });
  other.onPeer?.({ kind: 'connected', member: one.member, address: one.address });
}

function disconnect(one: Host, other: Host): void {
  one.links.delete(other.member);
  other.links.delete(one.member);
  one.onPeer?.({ kind: 'disconnected', member: other.member });
  other.onPeer?.({ kind: 'disconnected', member: one.member });
}
