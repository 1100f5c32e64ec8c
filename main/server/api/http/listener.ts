/** The base of every HTTP listener: connection limits, timeouts and responses to malformed requests. */
import type { IncomingMessage, Server, ServerOptions, ServerResponse } from 'node:http';
import type { Duplex } from 'node:stream';
import type { Socket } from 'node:net';
import { ApiError } from '../../../contract/api-error.ts';
import type { Certificate } from '../tls/certificate.ts';
import { createServer, loadHttps } from './node-http.ts';
import { sendError } from './exchange.ts';

export interface Listener {
  readonly port: number;
  stop(): Promise<void>;
}

export interface Serving {
  /** A rejection becomes an error response. */
  request(request: IncomingMessage, response: ServerResponse): Promise<void>;
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void;
  stop(): void;
}

export interface ListenerInit {
  readonly listen: { readonly path: string } | { readonly host: string; readonly port: number };
  /** Serves only HTTPS, with this loaded certificate. */
  readonly certificate?: Certificate | undefined;
  /** Called once with the bound port. */
  readonly serve: (port: number) => Serving;
  readonly onUnexpected: (error: unknown) => void;
  readonly onConnection?: (socket: Socket) => void;
  readonly connectionsMax: number;
  /** The limit per remote address. Unlimited by default. */
  readonly connectionsOfOneMax?: number;
  readonly headerBytesMax: number;
  /** Shorter in tests. */
  readonly idleTimeoutMs?: number;
}

/** Above this many connections, keep-alive is disabled to make room for waiting clients. */
const CROWD = 1_024;
/** The accept queue's length. The operating system may cap it. */
const BACKLOG = 4_096;
const HEADERS_TIMEOUT_MS = 10_000;
const KEEP_ALIVE_MS = 10_000;
/** Closes a connection that is idle while waiting for the client. Watchers get heartbeats more often than this. */
export const IDLE_TIMEOUT_MS = 120_000;

/** @throws the listener's error, such as `EADDRINUSE`. */
export async function openListener(init: ListenerInit): Promise<Listener> {
  const options: ServerOptions = {
    maxHeaderSize: init.headerBytesMax,
    headersTimeout: HEADERS_TIMEOUT_MS,
    // Java's client offers HTTP/2 with its first request, which must be served normally.
    shouldUpgradeCallback: ({ headers }) => headers.upgrade?.toLowerCase() === 'websocket',
  };
  const server = init.certificate === undefined ? createServer(options) : createTlsServer(options, init.certificate);
  server.maxConnections = init.connectionsMax;
  server.keepAliveTimeout = KEEP_ALIVE_MS;
  // Imports may take long, so requests have no overall deadline. Body reads have their own.
  server.requestTimeout = 0;
  server.setTimeout(init.idleTimeoutMs ?? IDLE_TIMEOUT_MS);
  const served = new WeakMap<Socket, Served>();
  const connections = trackConnections(server, init.connectionsOfOneMax ?? Infinity);
  if (init.onConnection !== undefined) server.on('connection', init.onConnection);
  server.on('timeout', (socket: Socket) => {
    if (!isOurTurn(served.get(socket))) socket.destroy();
  });
  const port = await listen(server, init.listen);
  const serving = init.serve(port);

  server.on('request', (request, response) => {
    served.set(request.socket, { request, response });
    if (connections.size > CROWD) response.shouldKeepAlive = false;
    serving.request(request, response).catch((error: unknown) => {
      if (!(error instanceof ApiError)) init.onUnexpected(error);
      try {
        sendError(response, error);
      } catch (unsendable) {
        // A header that was set earlier may be incompatible with the error response.
        init.onUnexpected(unsendable);
        response.destroy();
      }
    });
  });
  server.on('upgrade', (request, socket, head) => serving.upgrade(request, socket, head));
  server.on('clientError', refuseGarbage);

  return {
    port,
    async stop() {
      serving.stop();
      const closed = new Promise((resolve) => server.close(resolve));
      server.closeIdleConnections();
      // `closeAllConnections()` would miss those that have not finished a TLS handshake.
      setTimeout(() => connections.forEach((socket) => socket.destroy()), 1_000).unref();
      await closed;
    },
  };
}

function createTlsServer(options: ServerOptions, certificate: Certificate): Server {
  const server = loadHttps().createServer({ ...options, handshakeTimeout: HEADERS_TIMEOUT_MS });
  const useCertificate = (): void => server.setSecureContext({ ...certificate.pem });
  server.once('listening', () => {
    useCertificate();
    server.once('close', certificate.onRenewal(useCertificate));
  });
  // Node passes a failed handshake on to `clientError`, whose response could never be sent.
  server.prependListener('tlsClientError', (_error, socket) => socket.destroy());
  return server;
}

/** Enforces the limit per remote address. @returns the live set of open connections. */
function trackConnections(server: Server, ofOneMax: number): ReadonlySet<Socket> {
  const byAddress = new Map<string, number>();
  const all = new Set<Socket>();
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress ?? '';
    const ofOne = (byAddress.get(address) ?? 0) + 1;
    if (ofOne > ofOneMax) return void socket.destroy();
    byAddress.set(address, ofOne);
    all.add(socket);
    socket.once('close', () => {
      all.delete(socket);
      const left = (byAddress.get(address) ?? 1) - 1;
      if (left === 0) byAddress.delete(address);
      else byAddress.set(address, left);
    });
  });
  return all;
}

/** The latest request of a connection. */
interface Served {
  readonly request: IncomingMessage;
  readonly response: ServerResponse;
}

/**
 * True while a complete request awaits its response, or the next part of it. Such a connection never times out, since a
 * repair or a joined call may take long.
 */
function isOurTurn(served: Served | undefined): boolean {
  if (served?.request.complete !== true) return false;
  const { headersSent, writableEnded, writableLength } = served.response;
  return !headersSent || (!writableEnded && writableLength === 0);
}

/** Answers a malformed, oversized or slow request with the usual JSON error, and closes the connection. */
function refuseGarbage(error: NodeJS.ErrnoException, socket: NodeJS.WritableStream & Partial<Socket>): void {
  const status = error.code === 'HPE_HEADER_OVERFLOW' ? 431 : error.code === 'ERR_HTTP_REQUEST_TIMEOUT' ? 408 : 400;
  const body = JSON.stringify({
    code: 'BAD_REQUEST',
    message: 'The request is not valid HTTP, too large or too slow.',
  });
  if (error.code === 'ECONNRESET' || socket.writable === false) socket.destroy?.();
  else
    socket.end(
      `HTTP/1.1 ${status} Refused\r\nContent-Type: application/json\r\nContent-Length: ${body.length}\r\nConnection: close\r\n\r\n${body}`,
    );
}

function listen(server: Server, where: ListenerInit['listen']): Promise<number> {
  return new Promise((resolve, reject) => {
    server.once('error', reject);
    server.listen({ ...where, backlog: BACKLOG }, () => {
      server.removeListener('error', reject);
      const address = server.address();
      resolve(typeof address === 'object' && address !== null ? address.port : 0);
    });
  });
}

/** The URL of a TCP listener. */
export function listenerUrl(host: string, port: number, certificate: Certificate | undefined): string {
  return `${certificate === undefined ? 'http' : 'https'}://${bracketed(host)}:${port}`;
}

/** Formats a host for a URL. */
function bracketed(host: string): string {
  return host.includes(':') ? `[${host}]` : host;
}
