/** The WebSocket endpoint for browsers, at `/v1/socket`. Frames are JSON text, which a challenge may encrypt. */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { errorBody, statusOf } from '../../../contract/api-error.ts';
import { parseTarget } from '../http/exchange.ts';
import { openWindows } from '../../../base/runtime/open-windows.ts';
import { openSession, type SessionDispatch } from './frames.ts';

export interface SocketEndpoint {
  upgrade(request: IncomingMessage, socket: Duplex, head: Buffer): void;
  stop(): void;
}

export interface SocketEndpointInit {
  /** Authenticates the upgrade request. @throws ApiError to reject it. */
  readonly admit: (request: IncomingMessage, query: URLSearchParams) => Admission;
  /** The JSON of one call's parameters. A larger frame closes the socket. */
  readonly callBytesMax: number;
  readonly onUnexpected: (error: unknown) => void;
}

export type Admission = Admitted | Challenged | Dismissed;

export interface Admitted {
  /** The calls and events available to this client. */
  readonly dispatch: SessionDispatch;
  /**
   * Called when the socket opens.
   * @param end Closes the socket immediately.
   * @returns a function to call when the socket has closed.
   */
  readonly onOpen?: (end: (reason: Dismissal) => void) => () => void;
}

/** The client must authenticate on the open socket. */
interface Challenged {
  readonly challenge: Challenge;
}

/** Calls `serve` once the client has authenticated, and closes the socket otherwise. */
export type Challenge = (client: WebSocket, serve: (admitted: Admitted, wire: Wire) => void) => void;

/** Carries the JSON of frames in a socket's messages. */
export interface Wire {
  send(text: string): void;
  onText(handler: (text: string) => void): void;
}

/** Opens the socket only to close it with this reason, because a page cannot see why a handshake failed. */
interface Dismissed {
  readonly dismissal: Dismissal;
}

export interface Dismissal {
  /** 4,000 to 4,999. */
  readonly code: number;
  readonly words: string;
}

/** Room in a frame for a call's name and id. */
export const ENVELOPE_BYTES = 1024;
/** A client without credentials in its request must not make the member buffer a whole call. A Noise message fits. */
const ANONYMOUS_MESSAGE_BYTES_MAX = 64 * 1024;
/** A socket with more unread data is closed. */
const QUEUED_BYTES_MAX = 32 * 1024 * 1024;
/** Only authenticated sockets count. The listener limits the others. */
const SOCKETS_MAX = 64;
const PING_MS = 30_000;
/** How long a client has to complete the closing handshake. */
const FAREWELL_MS = 500;

export function createSocketEndpoint({ admit, callBytesMax, onUnexpected }: SocketEndpointInit): SocketEndpoint {
  const maxPayload = callBytesMax + ENVELOPE_BYTES;
  const server = new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });
  const anonymous = new WebSocketServer({
    noServer: true,
    maxPayload: ANONYMOUS_MESSAGE_BYTES_MAX,
    perMessageDeflate: false,
  });
  const served = new Set<WebSocket>();
  const answered = new WeakSet<WebSocket>();
  const ping = setInterval(() => {
    for (const client of served) {
      if (!answered.delete(client)) client.terminate();
      else client.ping();
    }
  }, PING_MS);
  ping.unref();

  const serve = (client: WebSocket, { dispatch, onOpen }: Admitted, wire: Wire): void => {
    const session = openSession(
      dispatch,
      (frame) => {
        if (client.bufferedAmount > QUEUED_BYTES_MAX) client.terminate();
        else wire.send(JSON.stringify(frame));
      },
      onUnexpected,
    );
    served.add(client);
    openWindows.track(client);
    answered.add(client);
    client.on('pong', () => answered.add(client));
    wire.onText((text) => {
      const frame = parse(text);
      if (frame === undefined) refuseFrame(client);
      else session.receive(frame);
    });
    const onClose = onOpen?.((reason) => {
      session.close();
      dismiss(client, reason);
    });
    client.on('close', () => {
      served.delete(client);
      session.close();
      onClose?.();
    });
  };

  return {
    upgrade(request, socket, head) {
      socket.on('error', () => socket.destroy());
      try {
        const { segments, query } = parseTarget(request.url ?? '');
        if (segments.join('/') !== 'v1/socket') return refuseUpgrade(socket, 404);
        const admission = admit(request, query);
        if (served.size >= SOCKETS_MAX) return refuseUpgrade(socket, 429);
        ('dispatch' in admission ? server : anonymous).handleUpgrade(request, socket, head, (client) => {
          client.on('error', () => client.terminate());
          if ('dismissal' in admission) dismiss(client, admission.dismissal);
          else if ('challenge' in admission) admission.challenge(client, (...proven) => serve(client, ...proven));
          else serve(client, admission, plainWire(client));
        });
      } catch (error) {
        refuseUpgrade(socket, statusOf(errorBody(error).code));
      }
    },
    stop() {
      clearInterval(ping);
      const clients = [...server.clients, ...anonymous.clients];
      for (const client of clients) client.close(1001);
      setTimeout(() => clients.forEach((client) => client.terminate()), FAREWELL_MS).unref();
      server.close();
      anonymous.close();
    },
  };
}

function plainWire(client: WebSocket): Wire {
  return {
    // A string would be measured twice before it is encoded.
    send: (text) => client.send(Buffer.from(text), { binary: false }),
    onText: (handler) =>
      void client.on('message', (data, isBinary) => (isBinary ? refuseFrame(client) : handler(String(data)))),
  };
}

function refuseFrame(client: WebSocket): void {
  client.close(1003, 'JSON text frames only');
}

export function dismiss(client: WebSocket, { code, words }: Dismissal): void {
  client.close(code, words);
  setTimeout(() => client.terminate(), FAREWELL_MS).unref();
}

export function refuseUpgrade(socket: Duplex, status: number): void {
  socket.end(`HTTP/1.1 ${status} Refused\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
}

function parse(text: string): object | undefined {
  try {
    const frame: unknown = JSON.parse(text);
    return typeof frame === 'object' && frame !== null ? frame : undefined;
  } catch {
    return undefined;
  }
}
