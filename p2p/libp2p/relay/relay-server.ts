/**
 * Relays for the team. An admitted member gets a reservation, and circuits to other members. A guest with a pass gets
 * one short circuit to its inviter (`guest-pass.ts`). Nobody else gets anything. Circuits are streams of the members'
 * connections, so they end when `PeerLinks` closes the connection of a removed member.
 */
import type { Connection, Stream } from '@libp2p/interface';
import type { Gate } from '../../ports.ts';
import type { MemberId } from '../../types.ts';
import { guardedHandler } from '../connections/guard.ts';
import type { PeerLinks } from '../connections/links.ts';
import { CIRCUITS_MAX, GUEST_BYTES_MAX, GUEST_CIRCUIT_MS } from '../limits.ts';
import { relayOf } from './circuit-addresses.ts';
import type { CircuitServer } from './circuits.ts';
import { servePass } from './guest-pass.ts';
import { STOP_PROTOCOL } from './protocols.ts';

export interface RelayServerInit {
  /** The node's components. */
  readonly components: object;
  readonly links: PeerLinks;
  readonly gate: Gate;
  readonly lifetimeMs: number;
}

export interface RelayLoad {
  readonly reservations: number;
  readonly circuits: number;
}

interface Pass {
  readonly connection: Connection;
  readonly inviter: MemberId;
  isUsed: boolean;
}

export class RelayServer {
  readonly #init: RelayServerInit;
  readonly #streams = new Set<Stream>();
  readonly #passes = new Map<MemberId, Pass>();
  #opening: Promise<CircuitServer> | undefined;
  #server: CircuitServer | undefined;
  #isOn = false;

  constructor(init: RelayServerInit) {
    this.#init = init;
  }

  get isOn(): boolean {
    return this.#isOn;
  }

  /**
   * Switching off ends all circuits. Reservations stay until they expire, because members may not notice a short
   * interruption.
   */
  switch(isOn: boolean): void {
    this.#isOn = isOn;
    if (!isOn) for (const stream of [...this.#streams]) stream.abort(new Error('the relay was switched off'));
  }

  load(): RelayLoad {
    if (!this.#isOn) return { reservations: 0, circuits: 0 };
    const streams = this.#init.links.all().flatMap(({ connection }) => connection.streams);
    return {
      reservations: this.#server?.reserved().length ?? 0,
      circuits: streams.filter(({ protocol, direction }) => protocol === STOP_PROTOCOL && direction === 'outbound')
        .length,
    };
  }

  async acceptHop(stream: Stream, connection: Connection): Promise<void> {
    const { links, gate } = this.#init;
    const peer = connection.remotePeer.toString();
    if (!this.#serves(connection) || this.#streams.size >= CIRCUITS_MAX)
      return stream.abort(new Error('the relay refused the request'));
    const pass = this.#passes.get(peer);
    if (pass?.connection === connection && !pass.isUsed) {
      pass.isUsed = true;
      limitBytes(stream, GUEST_BYTES_MAX);
      return this.#hop(stream, connection);
    }
    if (!gate.isMember(peer)) return stream.abort(new Error('the peer is not a member'));
    await guardedHandler(
      () => this.#hop(stream, connection),
      () => links,
    )(stream, connection);
  }

  async acceptPass(stream: Stream, connection: Connection): Promise<void> {
    const { links, gate } = this.#init;
    const guest = connection.remotePeer.toString();
    const isRemoved = gate.verdict(guest).byteLength > 0;
    if (!this.#serves(connection) || isRemoved || this.#passes.get(guest)?.connection === connection)
      return stream.abort(new Error('the relay refused the request'));
    await servePass(stream, guest, {
      carrier: (member) => (this.#server?.reserved().includes(member) ? links.directTo(member) : undefined),
      onGranted: (inviter) => {
        this.#passes.set(guest, { connection, inviter, isUsed: false });
        links.extendDeadline(connection, GUEST_CIRCUIT_MS);
      },
    });
  }

  /** Forgets the reservations and passes of peers that are no longer connected. */
  sweep(): void {
    this.#server?.sweep();
    for (const [guest, { connection }] of this.#passes) if (connection.status !== 'open') this.#passes.delete(guest);
  }

  async stop(): Promise<void> {
    this.switch(false);
    await this.#server?.stop();
  }

  #serves(connection: Connection): boolean {
    return this.#isOn && relayOf(connection.remoteAddr) === undefined;
  }

  async #hop(stream: Stream, connection: Connection): Promise<void> {
    this.#streams.add(stream);
    stream.addEventListener('close', () => this.#streams.delete(stream));
    const server = this.#server ?? (await (this.#opening ??= this.#open()));
    await server.accept(stream, connection);
  }

  async #open(): Promise<CircuitServer> {
    const { components, links, gate, lifetimeMs } = this.#init;
    const isAdmitted = (peer: MemberId): boolean => gate.isMember(peer) && links.directTo(peer) !== undefined;
    const { openCircuitServer } = await import('./circuits.ts');
    this.#server = await openCircuitServer(components, {
      lifetimeMs,
      carrier: (member) => links.directTo(member),
      mayReserve: isAdmitted,
      mayConnect: (from, to) => isAdmitted(to) && (isAdmitted(from) || this.#passes.get(from)?.inviter === to),
    });
    return this.#server;
  }
}

function limitBytes(stream: Stream, max: number): void {
  let bytes = 0;
  stream.addEventListener('message', ({ data }) => {
    bytes += data.byteLength;
    if (bytes > max) stream.abort(new Error('a guest exceeded its byte limit'));
  });
}
