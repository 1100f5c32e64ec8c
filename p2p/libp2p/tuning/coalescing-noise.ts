/**
 * Noise with coalesced writes. Stock Noise encrypts each muxer frame separately and writes its length and ciphertext
 * separately, which costs five socket writes per key read. Here everything the muxer sends in one turn is encrypted
 * together and written with the socket corked, so a turn is one write. The wire format is unchanged.
 *
 * This relies on private interfaces: the secured stream's `send` and `safeDispatchEvent`, and the connection's
 * `socket`. Each is feature-detected, with stock behaviour as the fallback. Pinned: @libp2p/noise 17, @libp2p/tcp 11.
 */
import type { ConnectionEncrypter, MessageStream, SecuredConnection } from '@libp2p/interface';
import { noise } from '@libp2p/noise';
import { Uint8ArrayList } from 'uint8arraylist';
import { noiseCipher } from './noise-cipher.ts';
import { installFastPath } from './noise-path.ts';

/** With more pending bytes, the muxer gets backpressure, as it would from a full socket. */
const PENDING_MAX_BYTES = 1024 * 1024;

type Noise = ReturnType<typeof noise>;

/** A drop-in for `noise()`. */
export function coalescingNoise(): Noise {
  const stock = noise({ crypto: noiseCipher() });
  return (components) => {
    const encrypter: ConnectionEncrypter = stock(components);
    const secureOutbound = encrypter.secureOutbound.bind(encrypter);
    const secureInbound = encrypter.secureInbound.bind(encrypter);
    encrypter.secureOutbound = async (raw, options) => joined(raw, await secureOutbound(raw, options));
    encrypter.secureInbound = async (raw, options) => joined(raw, await secureInbound(raw, options));
    // Still the stock encrypter, with two methods replaced.
    return encrypter as ReturnType<Noise>;
  };
}

function joined<T>(raw: MessageStream, secured: SecuredConnection<T>): SecuredConnection<T> {
  // The fast path already makes one write per event loop turn, so it needs no corking.
  const cork = installFastPath(raw, secured.connection) ? NO_CORK : corkOf(raw);
  if (canSignalDrain(secured.connection)) joinSends(secured.connection, cork);
  return secured;
}

interface DrainSignaller {
  safeDispatchEvent(type: 'drain'): unknown;
}

function canSignalDrain(stream: MessageStream): stream is MessageStream & DrainSignaller {
  return 'safeDispatchEvent' in stream && typeof stream.safeDispatchEvent === 'function';
}

function joinSends(stream: MessageStream & DrainSignaller, cork: Cork): void {
  const sendNow = stream.send.bind(stream);
  let pending = new Uint8ArrayList();
  let scheduled = false;
  let needsDrain = false;

  const flush = (): void => {
    scheduled = false;
    if (pending.byteLength === 0 || stream.status !== 'open') return;
    const batch = pending;
    pending = new Uint8ArrayList();
    cork.begin();
    try {
      const canSendMore = sendNow(batch);
      // A full socket emits its own drain event later; otherwise we must emit it.
      if (needsDrain && canSendMore) stream.safeDispatchEvent('drain');
      needsDrain = false;
    } catch (error) {
      stream.abort(error instanceof Error ? error : new Error(String(error)));
    } finally {
      cork.end();
    }
  };

  stream.send = (data) => {
    pending.append(data);
    if (!scheduled) {
      scheduled = true;
      queueMicrotask(flush);
    }
    if (stream.writableNeedsDrain) return false;
    needsDrain ||= pending.byteLength > PENDING_MAX_BYTES;
    return !needsDrain;
  };
}

interface Cork {
  begin(): void;
  end(): void;
}

const NO_CORK: Cork = { begin: () => undefined, end: () => undefined };

function corkOf(raw: MessageStream): Cork {
  const socket: unknown = 'socket' in raw ? raw.socket : undefined;
  if (!isCorkable(socket)) return NO_CORK;
  return {
    begin: () => {
      socket.cork();
    },
    end: () => {
      socket.uncork();
    },
  };
}

function isCorkable(value: unknown): value is { cork(): void; uncork(): void } {
  if (typeof value !== 'object' || value === null || !('cork' in value)) return false;
  return typeof value.cork === 'function' && 'uncork' in value && typeof value.uncork === 'function';
}
