/** Records the bytes between a browser and one loopback port of a test's member, as its network would carry them. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { TestContext } from 'node:test';

/** One TCP connection. */
export interface Recorded {
  readonly sent: Buffer[];
  readonly received: Buffer[];
}

export interface Recorder {
  /** The `proxy` option of a browser context. */
  readonly proxy: { readonly server: string };
  readonly connections: readonly Recorded[];
}

interface Frame {
  readonly opcode: number;
  readonly raw: Buffer;
  readonly payload: Buffer;
}

const LOOPBACK = '127.0.0.1';
const SOCKS_NO_AUTHENTICATION = Uint8Array.of(5, 0);
const SOCKS_CONNECTED = Uint8Array.of(5, 0, 0, 1, 0, 0, 0, 0, 0, 0);
const CLOSE_OPCODE = 8;

/** Starts a SOCKS proxy that connects only to `port`. A plain relay would change the page's origin. */
export async function startRecorder(t: TestContext, port: number): Promise<Recorder> {
  const connections: Recorded[] = [];
  const sockets: Socket[] = [];
  const pipe = (from: Socket, to: Socket, chunks: Buffer[]): void => {
    from.on('data', (chunk: Buffer) => chunks.push(chunk)).on('error', () => to.destroy());
    from.pipe(to);
  };
  const server = createServer((browser) => {
    sockets.push(browser.on('error', () => undefined));
    browser.once('data', () => {
      browser.write(SOCKS_NO_AUTHENTICATION);
      browser.once('data', (request: Buffer) => {
        if (request.readUInt16BE(request.length - 2) !== port) return void browser.destroy();
        const member = connect(port, LOOPBACK);
        const recorded: Recorded = { sent: [], received: [] };
        sockets.push(member);
        connections.push(recorded);
        browser.write(SOCKS_CONNECTED);
        pipe(browser, member, recorded.sent);
        pipe(member, browser, recorded.received);
      });
    });
  });
  await once(server.listen(0, LOOPBACK), 'listening');
  t.after(() => {
    server.close();
    for (const socket of sockets) socket.destroy();
  });
  return { proxy: { server: `socks5://${LOOPBACK}:${(server.address() as AddressInfo).port}` }, connections };
}

export interface Replayed extends Recorded {
  isClosed: boolean;
}

/** Sends the browser's side of a connection again. Only the member closes the new connection. */
export function replay(t: TestContext, port: number, { sent }: Recorded): Replayed {
  const bytes = Buffer.concat(sent);
  const { head, frames } = parse(bytes);
  const again = isWebSocket(sent)
    ? [head, ...frames.filter(({ opcode }) => opcode !== CLOSE_OPCODE).map(({ raw }) => raw)]
    : [bytes, Buffer.from(`HEAD / HTTP/1.1\r\nHost: ${LOOPBACK}:${port}\r\nConnection: close\r\n\r\n`)];
  const replayed: Replayed = { sent: again, received: [], isClosed: false };
  const socket = connect(port, LOOPBACK)
    .on('data', (chunk: Buffer) => replayed.received.push(chunk))
    .on('error', () => undefined)
    .on('close', () => (replayed.isClosed = true));
  socket.write(Buffer.concat(again));
  t.after(() => socket.destroy());
  return replayed;
}

export function isWebSocket(chunks: readonly Buffer[]): boolean {
  return /^upgrade: websocket/im.test(String(parseHead(Buffer.concat(chunks))));
}

/** The names of the secrets that appear in the traffic: as they are, in unmasked frames, or in base64. */
export function leaksIn(
  connections: readonly Recorded[],
  secrets: Readonly<Record<string, string | Buffer>>,
): readonly string[] {
  const views = connections
    .flatMap(({ sent, received }) => [sent, received])
    .flatMap((chunks) => {
      const bytes = Buffer.concat(chunks);
      return [bytes, Buffer.concat(parse(bytes).frames.map(({ payload }) => payload))];
    })
    .flatMap((bytes) => [bytes, decodeBase64(bytes)]);
  return Object.entries(secrets).flatMap(([name, secret]) => {
    assert.ok(secret.length >= 8, `${name} is too short to tell from chance`);
    return views.some((view) => view.includes(secret)) ? [name] : [];
  });
}

/** Decodes each run of base64 or base64url at all four alignments. */
function decodeBase64(bytes: Buffer): Buffer {
  const runs = bytes.toString('latin1').match(/[\w+/-]{11,}/g) ?? [];
  return Buffer.concat(runs.flatMap((run) => [0, 1, 2, 3].map((skip) => Buffer.from(run.slice(skip), 'base64'))));
}

function parseHead(bytes: Buffer): Buffer {
  return bytes.subarray(0, bytes.indexOf('\r\n\r\n') + 4);
}

/** Splits one direction into its HTTP head and its WebSocket frames (RFC 6455, section 5.2), and unmasks those. */
function parse(bytes: Buffer): { readonly head: Buffer; readonly frames: readonly Frame[] } {
  const head = parseHead(bytes);
  const frames: Frame[] = [];
  for (let at = isWebSocket([head]) ? head.length : bytes.length; at + 2 <= bytes.length;) {
    const short = bytes[at + 1]! & 0x7f;
    const lengthBytes = { 126: 2, 127: 8 }[short] ?? 0;
    const maskAt = at + 2 + lengthBytes;
    const start = maskAt + (bytes[at + 1]! & 0x80 ? 4 : 0);
    if (start > bytes.length) break;
    const length = lengthBytes === 0 ? short : Number.parseInt(bytes.toString('hex', at + 2, maskAt), 16);
    const mask = bytes.subarray(maskAt, start);
    const payload = Buffer.from(bytes.subarray(start, start + length).map((byte, i) => byte ^ (mask[i % 4] ?? 0)));
    frames.push({ opcode: bytes[at]! & 0x0f, raw: bytes.subarray(at, start + length), payload });
    at = start + length;
  }
  return { head, frames };
}
