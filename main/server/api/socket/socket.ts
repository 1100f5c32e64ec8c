/** The WebSocket endpoint for browsers, at `/v1/socket?token=…`. Frames are JSON text. */
import type { IncomingMessage } from 'node:http';
import type { Duplex } from 'node:stream';
import { WebSocketServer, type WebSocket } from 'ws';
import { errorBody, statusOf } from '../../../contract/api-error.ts';
import { parseTarget } from '../http/exchange.ts';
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

export type Admission = Admitted | Dismissed;

interface Admitted {
  /** The calls and events available to this client. */
  readonly dispatch: SessionDispatch;
  /**
   * Called when the socket opens.
   * @param end Closes the socket immediately.
   * @returns a function to call when the socket has closed.
   */
  readonly onOpen?: (end: (reason: Dismissal) => void) => () => void;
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
const ENVELOPE_BYTES = 1024;
/** A dismissed client is not authenticated, so it must not make the member buffer a whole call. */
const DISMISSED_FRAME_BYTES_MAX = 64 * 1024;
/** A socket with more unread data is closed. */
const QUEUED_BYTES_MAX = 32 * 1024 * 1024;
const SOCKETS_MAX = 64;
const PING_MS = 30_000;
/** How long a dismissed client has to complete the closing handshake. */
const FAREWELL_MS = 500;

export function createSocketEndpoint({ admit, callBytesMax, onUnexpected }: SocketEndpointInit): SocketEndpoint {
  const maxPayload = callBytesMax + ENVELOPE_BYTES;
  const server = new WebSocketServer({ noServer: true, maxPayload, perMessageDeflate: false });
  const dismissing = new WebSocketServer({
    noServer: true,
    maxPayload: DISMISSED_FRAME_BYTES_MAX,
    perMessageDeflate: false,
  });
  const answered = new WeakSet<WebSocket>();
  const ping = setInterval(() => {
    for (const client of server.clients) {
      if (!answered.delete(client)) client.terminate();
      else client.ping();
    }
  }, PING_MS);
  ping.unref();

  const serve = (client: WebSocket, { dispatch, onOpen }: Admitted): void => {
    const session = openSession(
      dispatch,
      (frame) => {
        if (client.bufferedAmount > QUEUED_BYTES_MAX) client.terminate();
        // A string would be measured twice before it is encoded.
        else client.send(Buffer.from(JSON.stringify(frame)), { binary: false });
      },
      onUnexpected,
    );
    answered.add(client);
    client.on('pong', () => answered.add(client));
    client.on('message', (data, isBinary) => {
      const frame = isBinary ? undefined : parse(String(data));
      if (frame === undefined) client.close(1003, 'JSON text frames only');
      else session.receive(frame);
    });
    client.on('error', () => client.terminate());
    const onClose = onOpen?.((reason) => {
      session.close();
      dismiss(client, reason);
    });
    client.on('close', () => {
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
        if (server.clients.size + dismissing.clients.size >= SOCKETS_MAX) return refuseUpgrade(socket, 429);
        if ('dismissal' in admission)
          dismissing.handleUpgrade(request, socket, head, (client) => dismiss(client, admission.dismissal));
        else server.handleUpgrade(request, socket, head, (client) => serve(client, admission));
      } catch (error) {
        refuseUpgrade(socket, statusOf(errorBody(error).code));
      }
    },
    stop() {
      clearInterval(ping);
      for (const client of server.clients) client.close(1001);
      setTimeout(() => {
        for (const client of server.clients) client.terminate();
      }, 500).unref();
      server.close();
      dismissing.close();
    },
  };
}

function dismiss(client: WebSocket, { code, words }: Dismissal): void {
  client.on('error', () => client.terminate());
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
