/**
 * Serves a member's API and Vite's modules from one origin, as the window expects. The proxy applies the member's own
 * Host and Origin check before it rewrites those headers, and the member still checks the token.
 */
import { once } from 'node:events';
import { type ClientRequest, createServer, type IncomingMessage, request as httpRequest, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { finished } from 'node:stream';
import { sourceCheck } from '../server/api/http/guard.ts';
import { LINKS_DIR } from '../data/files/file-links.ts';

export const LOOPBACK = '127.0.0.1';
const MEMBER_PATH = new RegExp(`^/(?:v1|metrics|healthz|readyz|${LINKS_DIR})(?:[/?]|$)`);

export interface ProxyInit {
  /** 0 picks a free port. */
  readonly port: number;
  readonly vitePort: number;
  /** Called for every request, because the port may change when the member restarts. */
  readonly memberPort: () => number;
}

export async function startProxy({ port: wantedPort, vitePort, memberPort }: ProxyInit): Promise<Server> {
  const server = createServer().listen(wantedPort, LOOPBACK);
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const checkSource = sourceCheck(LOOPBACK, port);

  /** @returns `undefined` if the request has a foreign Host or Origin. */
  const forward = (request: IncomingMessage): ClientRequest | undefined => {
    try {
      checkSource(request);
    } catch {
      return undefined;
    }
    const { method, url: path = '/', headers } = request;
    const target = MEMBER_PATH.test(path) ? memberPort() : vitePort;
    const host = `${LOOPBACK}:${target}`;
    const origin = headers.origin === undefined ? {} : { origin: `http://${host}` };
    return httpRequest({ host: LOOPBACK, port: target, method, path, headers: { ...headers, host, ...origin } });
  };

  server.on('request', (request, response) => {
    const upstream = forward(request);
    if (upstream === undefined) return void response.writeHead(403).end();
    upstream.on('error', () => response.destroy());
    upstream.on('response', (reply) => {
      reply.on('error', () => response.destroy()).pipe(response.writeHead(reply.statusCode ?? 502, reply.headers));
    });
    response.on('close', () => upstream.destroy());
    request.pipe(upstream);
  });

  server.on('upgrade', (request, socket) => {
    const close = (): void => void socket.destroy();
    socket.on('error', close);
    const upstream = forward(request);
    if (upstream === undefined) return close();
    upstream.on('error', close).on('response', close);
    upstream.on('upgrade', ({ headers }, upstreamSocket, head) => {
      const lines = Object.entries(headers).map(([name, value]) => `${name}: ${value}\r\n`);
      socket.write(`HTTP/1.1 101 Switching Protocols\r\n${lines.join('')}\r\n`);
      socket.write(head);
      upstreamSocket.on('error', close).on('close', close).pipe(socket).pipe(upstreamSocket);
      finished(socket, () => upstreamSocket.destroy());
    });
    upstream.end();
  });
  return server;
}
