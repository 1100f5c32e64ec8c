/**
 * A fast path for encrypted frames between socket and cipher. It bypasses the two queues, two events and one buffer
 * list that libp2p uses per frame, and encrypts and decrypts in place.
 *
 *     socket ── chunk ──► split into frames ──► decrypt ──► secured stream ──► muxer
 *     socket ◄── four frames a write ◄── encrypt ◄───────── secured stream ◄── muxer
 *
 * The wire format is stock Noise: `[u16 length][ciphertext]`. Data that the handshake left in libp2p's queues drains
 * through the stock path first. All interfaces used here are private and feature-detected; if they differ, the stock
 * path stays. Pinned: @libp2p/noise 17, @libp2p/tcp 11, @libp2p/utils 7.
 */
import type { MessageStream } from '@libp2p/interface';
import { Uint8ArrayList } from 'uint8arraylist';
import { InPlace, TAG_BYTES } from './noise-cipher.ts';

const LENGTH_BYTES = 2;
/** Largest plaintext in a Noise frame. */
const PLAIN_BYTES_MAX = 65_535 - TAG_BYTES;
const FRAME_BYTES_MAX = LENGTH_BYTES + PLAIN_BYTES_MAX + TAG_BYTES;
const FRAMES_PER_WRITE = 4;
const WRITE_PLAIN_BYTES_MAX = FRAMES_PER_WRITE * PLAIN_BYTES_MAX;
const SPARE_BUFFERS_MAX = 8;
const NOTHING = Buffer.alloc(0);

/** Buffers of large writes that a socket has finished with. All connections share them. */
const spareBuffers: Buffer[] = [];
const joined = Buffer.allocUnsafeSlow(FRAME_BYTES_MAX);

interface Queue {
  readonly byteLength: number;
}

/** The private shape of libp2p's `TCPSocketMultiaddrConnection`. */
interface Raw {
  readonly socket: { write(bytes: Uint8Array, done?: () => void): boolean };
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
    for (let at = 0; at < plain.byteLength; at += WRITE_PLAIN_BYTES_MAX) {
      const end = Math.min(plain.byteLength, at + WRITE_PLAIN_BYTES_MAX);
      canSendMore = write(raw, secured, end - at === plain.byteLength ? plain : plain.sublist(at, end));
    }
    return { sentBytes: plain.byteLength, canSendMore };
  };
}

/** The socket always accepts the data; the result only signals backpressure. */
function write({ socket }: Raw, secured: Secured, plain: Uint8ArrayList): boolean {
  const bytes = plain.byteLength + Math.ceil(plain.byteLength / PLAIN_BYTES_MAX) * (LENGTH_BYTES + TAG_BYTES);
  if (bytes < FRAME_BYTES_MAX) return socket.write(seal(secured, plain, Buffer.allocUnsafe(bytes)));
  const buffer = spareBuffers.pop() ?? Buffer.allocUnsafeSlow(FRAMES_PER_WRITE * FRAME_BYTES_MAX);
  return socket.write(seal(secured, plain, buffer.subarray(0, bytes)), () => {
    if (spareBuffers.length < SPARE_BUFFERS_MAX) spareBuffers.push(buffer);
  });
}

/** Copies the plaintext into `frames`, which it fills exactly, and encrypts it there. */
function seal({ handshake }: Secured, plain: Uint8ArrayList, frames: Buffer): Buffer {
  for (let from = 0, at = 0; at < frames.length; from += PLAIN_BYTES_MAX, at += FRAME_BYTES_MAX) {
    const sealed = frames.subarray(at + LENGTH_BYTES, at + FRAME_BYTES_MAX);
    frames.writeUInt16BE(sealed.length, at);
    fill(sealed, frames.length > FRAME_BYTES_MAX ? plain.sublist(from, from + sealed.length - TAG_BYTES) : plain);
    const result = handshake.encrypt(new InPlace(sealed));
    if (result !== sealed) sealed.set(result.subarray());
  }
  return frames;
}

function fill(target: Uint8Array, pieces: Iterable<Uint8Array>): void {
  let at = 0;
  for (const piece of pieces) {
    target.set(piece, at);
    at += piece.length;
  }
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
      rest = rest.length === 0 ? takeFrames(chunk, secured) : continueFrame(rest, chunk, secured);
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
    at = end;
    secured.onData(open(sealed, secured));
  }
  return at === bytes.length ? NOTHING : bytes.subarray(at);
}

/**
 * Most large frames span two chunks. Such a frame is decrypted in a shared buffer and copied back over its ciphertext,
 * which costs less than allocating.
 * @returns The trailing bytes of an incomplete frame.
 */
function continueFrame(partial: Buffer, chunk: Buffer, secured: Secured): Buffer {
  const missing = partial.length < LENGTH_BYTES ? Infinity : LENGTH_BYTES + partial.readUInt16BE() - partial.length;
  if (missing > chunk.length) return takeFrames(Buffer.concat([partial, chunk]), secured);
  const head = partial.subarray(LENGTH_BYTES);
  const tail = chunk.subarray(0, missing);
  fill(joined, [head, tail]);
  const plain = open(joined.subarray(0, head.length + tail.length), secured).subarray();
  const first = plain.subarray(0, head.length);
  const second = plain.subarray(head.length);
  head.set(first);
  tail.set(second);
  secured.onData(new Uint8ArrayList(head.subarray(0, first.length), tail.subarray(0, second.length)));
  return takeFrames(chunk.subarray(missing), secured);
}

/** @throws if authentication fails. */
function open(sealed: Buffer, { handshake }: Secured): Uint8Array | Uint8ArrayList {
  if (sealed.length < TAG_BYTES) throw new RangeError(`A Noise frame has an invalid length of ${sealed.length} bytes.`);
  return handshake.decrypt(sealed, sealed.subarray(0, -TAG_BYTES));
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
