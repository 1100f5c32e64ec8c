/**
 * One baseline process behind Node's HTTP server, forked by `peers.ts`. The key is the path and the value is the body.
 */
import { ClassicLevel } from 'classic-level';
import { createServer } from 'node:http';
import type { IncomingMessage, ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { FloorMember } from './floor.ts';

const KEY_CHARS = 16;

const [dir = ''] = process.argv.slice(2);
const db = new ClassicLevel<string, Uint8Array>(dir, { valueEncoding: 'view' });
await db.open();
const member = new FloorMember(db);
const peerPort = await member.listen();

async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
  const key = (request.url ?? '').slice(1).padEnd(KEY_CHARS, '-');
  let body: Uint8Array = new Uint8Array();
  if (request.method === 'PUT') {
    const chunks: Buffer[] = [];
    for await (const chunk of request as AsyncIterable<Buffer>) chunks.push(chunk);
    await member.put(key, Buffer.concat(chunks));
  } else {
    await member.get(key);
    body = db.getSync(key) ?? body;
  }
  response.writeHead(200, { 'Content-Length': body.length }).end(body);
}

const server = createServer((request, response) => void answer(request, response));
server.listen(0, '127.0.0.1', () => process.send?.({ http: (server.address() as AddressInfo).port, peer: peerPort }));
process.on('message', (peers: readonly number[]) => void member.connect(peers).then(() => process.send?.('ready')));
