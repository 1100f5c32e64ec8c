/**
 * A fast path for encrypted frames between socket and cipher. It bypasses the two queues, two events and one buffer
 * list that libp2p uses per frame.
 *
 *     socket ── chunk ──► split into frames ──► decrypt ──► secured stream ──► muxer
 *     socket ◄── one write per frame ◄── encrypt ◄───────── secured stream ◄── muxer
 *
 * The wire format is stock Noise: `[u16 length][ciphertext]`. Data that the handshake left in libp2p's queues drains
 * through the stock path first. All interfaces used here are private and feature-detected; if they differ, the stock
 * path stays. Pinned: @libp2p/noise 17, @libp2p/tcp 11, @libp2p/utils 7.
 */
import type { MessageStream } from '@libp2p/interface';
import type { Uint8ArrayList } from 'uint8arraylist';

const LENGTH_BYTES = 2;
const TAG_BYTES = 16;
/** Largest plaintext in a Noise frame. */
const PLAIN_BYTES_MAX = 65_535 - TAG_BYTES;
const NOTHING = Buffer.alloc(0);

interface Queue {
  readonly byteLength: number;
}

/** The private shape of libp2p's `TCPSocketMultiaddrConnection`. */
interface Raw {
  readonly socket: { write(bytes: Uint8Array): boolean };
  readonly readBuffer: Queue;
  readonly writeBuffer: Queue;
  readonly writeStatus: string;
  onData(chunk: Buffer): void;
}

/** The private shape of Noise's `EncryptedMessageStream`. */
interface Secured {
  readonly handshake: {
    encrypt(plain: Uint8Array | Uint8ArrayList): Uint8Array | Uint8ArrayList;
    decrypt(sealed: Uint8Array, into: Uint8Array): Uint8Array | Uint8ArrayList;
  };
  readonly decoder: { readonly buffer: Queue };
  onData(plain: Uint8Array | Uint8ArrayList): void;
  sendData(plain: Uint8ArrayList): { readonly sentBytes: number; readonly canSendMore: boolean };
}

/** Installs the fast path in both directions. Returns false if either stream has an unexpected shape. */
export function installFastPath(raw: MessageStream, secured: MessageStream): boolean {
  if (!isRaw(raw) || !isSecured(secured)) return false;
  shortenSending(raw, secured);
  shortenReading(raw, secured);
  return true;
}

function shortenSending(raw: Raw, secured: Secured): void {
  const stockSend = secured.sendData.bind(secured);
  secured.sendData = (plain) => {
    if (raw.writeStatus !== 'writable' || raw.writeBuffer.byteLength > 0) return stockSend(plain);
    let canSendMore = true;
    for (let at = 0; at < plain.byteLength; at += PLAIN_BYTES_MAX) {
      const sealed = secured.handshake.encrypt(plain.sublist(at, Math.min(plain.byteLength, at + PLAIN_BYTES_MAX)));
      const frame = Buffer.allocUnsafe(LENGTH_BYTES + sealed.byteLength);
      frame.writeUInt16BE(sealed.byteLength);
      let end = LENGTH_BYTES;
      for (const piece of sealed instanceof Uint8Array ? [sealed] : sealed) {
        frame.set(piece, end);
        end += piece.byteLength;
      }
      // The socket always accepts the data; the result only signals backpressure.
      canSendMore = raw.socket.write(frame);
    }
    return { sentBytes: plain.byteLength, canSendMore };
  };
}

function shortenReading(raw: Raw, secured: Secured & MessageStream): void {
  const stockRead = raw.onData.bind(raw);
  let isAtFrame = false;
  let rest: Buffer = NOTHING;
  raw.onData = (chunk) => {
    isAtFrame ||= raw.readBuffer.byteLength === 0 && secured.decoder.buffer.byteLength === 0;
    if (!isAtFrame) {
      stockRead(chunk);
      return;
    }
    try {
      rest = takeFrames(rest.length === 0 ? chunk : Buffer.concat([rest, chunk]), secured);
    } catch (error) {
      secured.abort(error instanceof Error ? error : new Error(String(error)));
    }
  };
}

/** @returns The trailing bytes of an incomplete frame. */
function takeFrames(bytes: Buffer, secured: Secured): Buffer {
  let at = 0;
  while (bytes.length - at >= LENGTH_BYTES) {
    const end = at + LENGTH_BYTES + bytes.readUInt16BE(at);
    if (end > bytes.length) break;
    const sealed = bytes.subarray(at + LENGTH_BYTES, end);
    if (sealed.length < TAG_BYTES) throw new RangeError(`A frame of noise has ${sealed.length} bytes.`);
    at = end;
    secured.onData(secured.handshake.decrypt(sealed, sealed.subarray(0, -TAG_BYTES)));
  }
  return at === bytes.length ? NOTHING : bytes.subarray(at);
}

function isRaw(stream: object): stream is Raw {
  const hasQueues =
    hasQueue(stream, 'readBuffer') && hasQueue(stream, 'writeBuffer') && has(stream, 'writeStatus', 'string');
  return hasQueues && has(stream, 'onData', 'function') && has(Reflect.get(stream, 'socket'), 'write', 'function');
}

function isSecured(stream: object): stream is Secured {
  const handshake: unknown = Reflect.get(stream, 'handshake');
  const isCipher = has(handshake, 'encrypt', 'function') && has(handshake, 'decrypt', 'function');
  return (
    isCipher &&
    has(stream, 'onData', 'function') &&
    has(stream, 'sendData', 'function') &&
    hasQueue(Reflect.get(stream, 'decoder'), 'buffer')
  );
}

function hasQueue(value: unknown, name: string): boolean {
  return isObject(value) && has(Reflect.get(value, name), 'byteLength', 'number');
}

function has(value: unknown, name: string, type: string): boolean {
  return isObject(value) && typeof Reflect.get(value, name) === type;
}

function isObject(value: unknown): value is object {
  return typeof value === 'object' && value !== null;
}
