/**
 * Noise with coalesced writes. Stock Noise encrypts and writes each muxer frame separately. Here everything the muxer
 * sends in one turn is encrypted together, so a turn is one write. The wire format is unchanged.
 *
 * This relies on private interfaces: the secured stream's `send` and `safeDispatchEvent`. They are feature-detected,
 * with stock behaviour as the fallback. Pinned: @libp2p/noise 17.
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
  installFastPath(raw, secured.connection);
  if (canSignalDrain(secured.connection)) joinSends(secured.connection);
  return secured;
}

interface DrainSignaller {
  safeDispatchEvent(type: 'drain'): unknown;
}

function canSignalDrain(stream: MessageStream): stream is MessageStream & DrainSignaller {
  return 'safeDispatchEvent' in stream && typeof stream.safeDispatchEvent === 'function';
}

function joinSends(stream: MessageStream & DrainSignaller): void {
  const sendNow = stream.send.bind(stream);
  let pending = new Uint8ArrayList();
  let scheduled = false;
  let needsDrain = false;

  const flush = (): void => {
    scheduled = false;
    if (pending.byteLength === 0 || stream.status !== 'open') return;
    const batch = pending;
    pending = new Uint8ArrayList();
    try {
      const canSendMore = sendNow(batch);
      // A full socket emits its own drain event later; otherwise we must emit it.
      if (needsDrain && canSendMore) stream.safeDispatchEvent('drain');
      needsDrain = false;
    } catch (error) {
      stream.abort(error instanceof Error ? error : new Error(String(error)));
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
