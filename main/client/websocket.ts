/** A minimal WebSocket client (RFC 6455). Node 20 has none, and a package would double the client's size. */
import { createHash, randomBytes } from 'node:crypto';
import { request as httpRequest } from 'node:http';
import { request as httpsRequest } from 'node:https';
import type { Socket } from 'node:net';
import { StringDecoder } from 'node:string_decoder';
import { onAbort } from './abort.ts';
import type { Endpoint } from './endpoint.ts';

const ACCEPT_SUFFIX = '258EAFA5-E914-47DA-95CA-C5AB0DC85B11';
const HANDSHAKE_MS = 5_000;
export const OPCODE = { text: 1, close: 8, ping: 9, pong: 10 } as const;
const FINAL = 0x80;
const MASKED = 0x80;
const MASK_BYTES = 4;
/** These values of a frame's length field announce a length of 16 or 64 bits. */
const LENGTH_16 = 126;
const LENGTH_64 = 127;

/** Resolves with `undefined` if the upgrade fails for any reason. The socket does not keep the process alive. */
export function openWebSocket(
  { target, headers }: Endpoint,
  path: string,
  signal: AbortSignal,
): Promise<Socket | undefined> {
  const key = randomBytes(16).toString('base64');
  const accept = createHash('sha1').update(`${key}${ACCEPT_SUFFIX}`).digest('base64');
  const upgrade = {
    connection: 'Upgrade',
    upgrade: 'websocket',
    'sec-websocket-key': key,
    'sec-websocket-version': '13',
  };
  return new Promise((resolve) => {
    const request = (target.protocol === 'https:' ? httpsRequest : httpRequest)({
      ...target,
      path,
      headers: { ...headers, ...upgrade },
      agent: false,
      timeout: HANDSHAKE_MS,
    });
    const fail = (): void => {
      resolve(undefined);
      request.destroy();
    };
    request.on('socket', (socket) => socket.unref());
    request.on('upgrade', (response, socket, head) => {
      socket.setNoDelay().unshift(head);
      if (response.headers['sec-websocket-accept'] !== accept) socket.destroy();
      resolve(socket.destroyed ? undefined : socket);
    });
    request.on('response', fail).on('timeout', fail).on('error', fail).on('close', onAbort(signal, fail)).end();
  });
}

/**
 * Encodes a message as one frame. The mask is zero, which saves both sides a pass over the payload. A random mask only
 * keeps a proxy from mistaking a payload for HTTP, and the client's JSON has no line breaks.
 */
export function encodeFrame(payload: string | Buffer, opcode: number = OPCODE.text): Buffer {
  const length = Buffer.byteLength(payload);
  const field = length < LENGTH_16 ? length : length <= 0xffff ? LENGTH_16 : LENGTH_64;
  const start = headerBytesOf(field) + MASK_BYTES;
  const frame = Buffer.allocUnsafe(start + length).fill(0, 0, start);
  frame[0] = FINAL | opcode;
  frame[1] = MASKED | field;
  if (field === LENGTH_16) frame.writeUInt16BE(length, 2);
  if (field === LENGTH_64) frame.writeBigUInt64BE(BigInt(length), 2);
  if (typeof payload === 'string') frame.write(payload, start);
  else payload.copy(frame, start);
  return frame;
}

export interface FrameHandlers {
  /** Receives the messages as one stream of text, in arbitrary pieces. */
  text(piece: string): void;
  /** Sends the answer to a ping. */
  reply(frame: Buffer): void;
  close(): void;
}

/** Returns a function that takes the received bytes. It buffers only an incomplete header or control frame. */
export function frameReader(handlers: FrameHandlers): (chunk: Buffer) => void {
  const decoder = new StringDecoder();
  let rest: Buffer = Buffer.alloc(0);
  let textBytesLeft = 0;
  const take = (count: number): Buffer => {
    const taken = rest.subarray(0, count);
    rest = rest.subarray(count);
    return taken;
  };
  /** Returns false if more bytes are needed. */
  const startFrame = (): boolean => {
    const opcode = rest.readUInt8(0) & 0x0f;
    const field = (rest[1] ?? 0) & ~MASKED;
    const isControl = opcode >= OPCODE.close;
    const size = headerBytesOf(field) + (isControl ? field : 0);
    if (rest.length < size) return false;
    const bytes = take(size).subarray(2);
    if (opcode === OPCODE.close) handlers.close();
    else if (opcode === OPCODE.ping) handlers.reply(encodeFrame(bytes, OPCODE.pong));
    else if (!isControl) textBytesLeft = field < LENGTH_16 ? field : bytes.reduce((sum, byte) => sum * 256 + byte);
    return true;
  };
  return (chunk) => {
    rest = rest.length === 0 ? chunk : Buffer.concat([rest, chunk]);
    while (rest.length > 0) {
      if (textBytesLeft === 0 && !startFrame()) return;
      const piece = take(textBytesLeft);
      textBytesLeft -= piece.length;
      handlers.text(decoder.write(piece));
    }
  };
}

function headerBytesOf(lengthField: number): number {
  return lengthField === LENGTH_64 ? 10 : lengthField === LENGTH_16 ? 4 : 2;
}
