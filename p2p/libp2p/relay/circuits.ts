/**
 * Adapts @libp2p/circuit-relay-v2. Its server and transport are built outside libp2p's configuration, so that they can
 * load late, and get replacements for the components through which they would register handlers, dial, listen or
 * choose a connection. Pinned: @libp2p/circuit-relay-v2 4.
 */
import { circuitRelayServer, circuitRelayTransport } from '@libp2p/circuit-relay-v2';
import type { CircuitRelayServerComponents, CircuitRelayTransportComponents } from '@libp2p/circuit-relay-v2';
import { start, stop } from '@libp2p/interface';
import type { Connection, ConnectionGater, PeerId, StreamHandler } from '@libp2p/interface';
import type { MemberId } from '../../types.ts';
import type { DialAddress } from '../dialling/dial-first.ts';
import { CIRCUITS_PER_MEMBER_MAX, DIAL_TIMEOUT_MS, RESERVATIONS_MAX } from '../limits.ts';

/** Returns the direct connection to a peer that may carry circuits. */
type Carrier = (peer: MemberId) => Connection | undefined;

export interface CircuitTransport {
  /** Dials a `/p2p-circuit` address. The relay must already be connected. */
  readonly dial: DialAddress;
  /** Handles a stream of the stop protocol. */
  readonly accept: StreamHandler;
}

/** @param components The node's components. */
export async function openCircuitTransport(components: object, carrier: Carrier): Promise<CircuitTransport> {
  const { registrar, handler } = capturingRegistrar();
  const replaced = replacing(components, {
    registrar,
    connectionManager: connectionsOf(carrier),
    // The transport would make a reservation of its own for each incoming circuit. See `reservations.ts`.
    transportManager: { listen: async () => undefined },
    events: new EventTarget(),
  }) as CircuitRelayTransportComponents;
  const transport = circuitRelayTransport()(replaced);
  await start(transport);
  return {
    dial: (address, signal) => transport.dial(address, { signal, upgrader: replaced.upgrader }),
    accept: handler,
  };
}

export interface CircuitServerInit {
  readonly carrier: Carrier;
  readonly lifetimeMs: number;
  readonly mayReserve: (peer: MemberId) => boolean;
  readonly mayConnect: (from: MemberId, to: MemberId) => boolean;
}

export interface CircuitServer {
  /** Handles a stream of the hop protocol. */
  readonly accept: StreamHandler;
  /** The peers that hold a reservation. */
  reserved(): readonly MemberId[];
  /** Ends the reservations of the peers for which `mayReserve` no longer holds. */
  sweep(): void;
  stop(): Promise<void>;
}

/** @param components The node's components. */
export async function openCircuitServer(components: object, init: CircuitServerInit): Promise<CircuitServer> {
  const { registrar, handler } = capturingRegistrar();
  const release = (peer: PeerId): void => {
    server.reservations.get(peer)?.signal.clear();
    server.reservations.delete(peer);
  };
  const connectionGater: ConnectionGater = {
    denyInboundRelayReservation: (peer) => {
      // A renewal replaces the reservation. Extending it would leave a timer armed in retimeable-signal 1.0.1, which
      // breaks the member's circuits one lifetime later.
      release(peer);
      return !init.mayReserve(peer.toString());
    },
    denyOutboundRelayedConnection: (from, to) => !init.mayConnect(from.toString(), to.toString()),
  };
  const server = circuitRelayServer({
    hopTimeout: DIAL_TIMEOUT_MS,
    maxOutboundStopStreams: CIRCUITS_PER_MEMBER_MAX,
    // The default limit ends a circuit after two minutes or 128 KiB.
    reservations: { applyDefaultLimit: false, maxReservations: RESERVATIONS_MAX, reservationTtl: init.lifetimeMs },
  })(
    replacing(components, {
      registrar,
      connectionGater,
      connectionManager: connectionsOf(init.carrier),
    }) as CircuitRelayServerComponents,
  );
  await start(server);
  return {
    accept: handler,
    reserved: () => [...server.reservations.keys()].map(String),
    sweep: () => {
      for (const peer of [...server.reservations.keys()]) if (!init.mayReserve(peer.toString())) release(peer);
    },
    stop: () => stop(server),
  };
}

function replacing(components: object, replacements: object): object {
  return new Proxy(components, {
    get: (target, name): unknown => Reflect.get(Object.hasOwn(replacements, name) ? replacements : target, name),
  });
}

/** A registrar that keeps the service's handler instead of registering it. */
function capturingRegistrar(): { readonly registrar: object; readonly handler: StreamHandler } {
  let captured: StreamHandler | undefined;
  return {
    registrar: {
      handle: async (_protocol: string, handler: StreamHandler) => void (captured = handler),
      unhandle: async () => undefined,
      register: async () => '',
    },
    handler: (stream, connection) => captured?.(stream, connection),
  };
}

function connectionsOf(carrier: Carrier): object {
  return {
    getConnections: (peer: PeerId) => [carrier(peer.toString()) ?? []].flat(),
    openConnection: () => Promise.reject(new Error('The relay is not connected.')),
  };
}
