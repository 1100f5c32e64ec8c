import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, get, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { after, test } from 'node:test';
import { WebSocket, WebSocketServer } from 'ws';
import { LOOPBACK, startProxy } from '../../../../main/scripts/dev-proxy.ts';

const member = createServer().listen(0, LOOPBACK);
await once(member, 'listening');
const memberPort = (member.address() as AddressInfo).port;
const sockets = new WebSocketServer({ server: member });
const proxy = await startProxy({ port: 0, vitePort: memberPort, memberPort: () => memberPort });
const host = `${LOOPBACK}:${(proxy.address() as AddressInfo).port}`;
after(() => [proxy, member].forEach((server) => server.close().closeAllConnections()));

test('a response that arrives after the browser has left is dropped', async () => {
  const request = get(`http://${host}/v1/slow`).on('error', () => undefined);
  const [[browserSide], [, response]] = (await Promise.all([once(proxy, 'connection'), once(member, 'request')])) as [
    [Socket],
    [IncomingMessage, ServerResponse],
  ];
  const closed = new Promise((resolve) => response.req.socket.once('close', resolve));
  request.destroy();
  await once(browserSide, 'close');
  response.write('late');
  await closed;
});

test('a WebSocket is relayed with the member’s origin, and closes when the member resets it', async () => {
  const browser = new WebSocket(`ws://${host}/v1/socket`, { origin: `http://${host}` });
  const [socket, request] = (await once(sockets, 'connection')) as [WebSocket, IncomingMessage];
  assert.equal(request.headers.origin, `http://${LOOPBACK}:${memberPort}`);
  socket.send('hello');
  assert.equal(String((await once(browser, 'message'))[0]), 'hello');
  request.socket.resetAndDestroy();
  await once(browser, 'close');
});

test('a WebSocket from a foreign origin is refused', async () => {
  const browser = new WebSocket(`ws://${host}/v1/socket`, { origin: 'http://example.test' });
  await assert.rejects(once(browser, 'open'), /socket hang up/);
});
