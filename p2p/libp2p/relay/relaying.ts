/** A host's use of relays: it learns them from member records, dials and accepts circuits, and may relay itself. */
import type { Connection } from '@libp2p/interface';
import type { Multiaddr } from '@multiformats/multiaddr';
import { isRelayMark } from '../../membership/listen-addresses.ts';
import type { Gate } from '../../ports.ts';
import type { MemberId } from '../../types.ts';
import { guardedHandler } from '../connections/guard.ts';
import type { PeerLinks } from '../connections/links.ts';
import type { DialAddress } from '../dialling/dial-first.ts';
import type { RingleafNode } from '../libp2p-node.ts';
import { CIRCUITS_PER_MEMBER_MAX, RELAYS_PER_DIAL_MAX } from '../limits.ts';
import type { NetLog } from '../log.ts';
import { circuitAddress } from './circuit-addresses.ts';
import type { CircuitTransport } from './circuits.ts';
import { PASS_PROTOCOL, serveVouch, VOUCH_PROTOCOL } from './guest-pass.ts';
import type { Voucher } from './guest-pass.ts';
import { HOP_PROTOCOL, STOP_PROTOCOL } from './protocols.ts';
import { RelayServer } from './relay-server.ts';
import { RelayReservations } from './reservations.ts';

export interface RelayingInit {
  readonly node: RingleafNode;
  readonly links: PeerLinks;
  readonly gate: Gate;
  readonly voucher: Voucher;
  readonly lifetimeMs: number;
  readonly nowMs: () => number;
  /** Asks for a call of `tick`. */
  readonly requestTick: (delayMs?: number) => void;
  readonly log: NetLog;
  /** Called when a relay becomes usable. */
  readonly onReserved: () => void;
}

export interface RelaySeen {
  readonly member: MemberId;
  /** `unreached` means that there is no direct connection to the relay. */
  readonly reservation: 'held' | 'asking' | 'refused' | 'unreached';
}

export class Relaying {
  readonly server: RelayServer;
  readonly #init: RelayingInit;
  readonly #reservations: RelayReservations;
  readonly #relays = new Set<MemberId>();
  #transport: Promise<CircuitTransport> | undefined;

  constructor(init: RelayingInit) {
    this.#init = init;
    this.#reservations = new RelayReservations(init);
    this.server = new RelayServer({ ...init, components: init.node.services.addresses.components });
  }

  async serveProtocols(): Promise<void> {
    const { node, links, voucher } = this.#init;
    const circuits = { maxInboundStreams: CIRCUITS_PER_MEMBER_MAX, maxOutboundStreams: CIRCUITS_PER_MEMBER_MAX };
    await node.handle(HOP_PROTOCOL, (stream, connection) => this.server.acceptHop(stream, connection), circuits);
    await node.handle(PASS_PROTOCOL, (stream, connection) => this.server.acceptPass(stream, connection), {
      maxInboundStreams: 1,
    });
    const acceptCircuit = guardedHandler(
      async (stream, connection) => (await this.#loadTransport()).accept(stream, connection),
      () => links,
    );
    await node.handle(STOP_PROTOCOL, acceptCircuit, circuits);
    const vouch = guardedHandler(
      (stream) => serveVouch(stream, voucher),
      () => links,
    );
    await node.handle(VOUCH_PROTOCOL, vouch);
  }

  /** @param addresses The addresses in the member's record. */
  introduce(member: MemberId, addresses: readonly string[]): void {
    if (addresses.some(isRelayMark)) this.#relays.add(member);
    else this.#relays.delete(member);
  }

  /** The addresses at which relays may reach a member. */
  circuitsTo(member: MemberId): readonly Multiaddr[] {
    return this.#reservations
      .carriers()
      .filter(({ remotePeer }) => remotePeer.toString() !== member)
      .slice(0, RELAYS_PER_DIAL_MAX)
      .map((carrier) => circuitAddress(carrier, member));
  }

  readonly dial: DialAddress = async (address, signal) => (await this.#loadTransport()).dial(address, signal);

  seen(): readonly RelaySeen[] {
    return [...this.#relays].map((member) => ({
      member,
      reservation: this.#reservations.stateAt(member) ?? (this.#init.links.directTo(member) ? 'asking' : 'unreached'),
    }));
  }

  tick(): void {
    const { links, gate } = this.#init;
    for (const relay of this.#relays) if (!gate.isMember(relay)) this.#relays.delete(relay);
    this.#reservations.tick([...this.#relays].flatMap((relay): Connection | [] => links.directTo(relay) ?? []));
    this.server.sweep();
  }

  #loadTransport(): Promise<CircuitTransport> {
    const { node, links } = this.#init;
    return (this.#transport ??= import('./circuits.ts').then(({ openCircuitTransport }) =>
      openCircuitTransport(node.services.addresses.components, (relay) => links.directTo(relay)),
    ));
  }
}
