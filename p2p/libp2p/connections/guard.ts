/**
 * Restricts libp2p's own protocols (identify, ping, kad-dht, gossipsub) to members. Each service gets a registrar whose
 * `handle` wraps the handler. A stream from a peer that is not admitted yet is paused, so it buffers at most one
 * window; it is then either passed on or reset. Waiting is necessary because gossipsub opens its only stream as soon as
 * its own side is ready, and never retries.
 *
 * `libp2p.use(protocol, middleware)` does not work here. libp2p 3.3 pushes the handler into the registered array for
 * each inbound stream, so the second stream is handled twice. It also runs the chain, handler included, on outbound
 * streams.
 */
import type { Connection, Stream, StreamHandler, StreamHandlerOptions } from '@libp2p/interface';
import { HELD_STREAMS_MAX, PROTOCOL_STREAMS_MAX } from '../limits.ts';

export interface AdmissionCheck {
  isConnected(member: string): boolean;
  whenAdmitted(connection: Connection, max: number): Promise<boolean>;
}

interface HandlerRegistry {
  handle(protocol: string, handler: StreamHandler, options?: StreamHandlerOptions): Promise<void>;
}

/** Wraps a service factory so that the service accepts streams only from members. */
export function guarded<C extends { registrar: HandlerRegistry }, S>(
  make: (components: C) => S,
  admissionCheck: () => AdmissionCheck,
): (components: C) => S {
  return (components) => {
    // Look up the registrar lazily, because services are created before it is ready.
    const registrar = (): object => guardedRegistrar(components.registrar, admissionCheck);
    return make(
      new Proxy(components, {
        get: (target, name): unknown => (name === 'registrar' ? registrar() : Reflect.get(target, name)),
      }),
    );
  };
}

function guardedRegistrar(registrar: HandlerRegistry, admissionCheck: () => AdmissionCheck): object {
  const handle: HandlerRegistry['handle'] = async (protocol, handler, options) =>
    registrar.handle(protocol, guardedHandler(handler, admissionCheck), {
      maxInboundStreams: PROTOCOL_STREAMS_MAX,
      ...options,
    });
  return new Proxy(registrar, {
    get: (target, name): unknown => {
      if (name === 'handle') return handle;
      const value: unknown = Reflect.get(target, name);
      return typeof value === 'function' ? value.bind(target) : value;
    },
  });
}

/** Wraps a handler so that it accepts streams only from members. */
export function guardedHandler(handler: StreamHandler, admissionCheck: () => AdmissionCheck): StreamHandler {
  return async (stream, connection) => {
    if (!admissionCheck().isConnected(connection.remotePeer.toString())) {
      if (!(await heldUntilAdmitted(stream, connection, admissionCheck()))) return;
    }
    await handler(stream, connection);
  };
}

async function heldUntilAdmitted(
  stream: Stream,
  connection: Connection,
  admissionCheck: AdmissionCheck,
): Promise<boolean> {
  if (stream.status === 'open') stream.pause();
  const admitted = await admissionCheck.whenAdmitted(connection, HELD_STREAMS_MAX);
  if (!admitted) stream.abort(new Error('not admitted'));
  if (!admitted || stream.status !== 'open') return false;
  // Resume only after the handler has attached its listeners.
  queueMicrotask(() => {
    if (stream.readStatus === 'paused') stream.resume();
  });
  return true;
}
