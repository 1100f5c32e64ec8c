/** Opens a WebSocket. The build puts this module and `ws` into a file of their own. */
import { connect, type Socket } from 'node:net';
import { WebSocket } from 'ws';
import { onAbort } from './abort.ts';
import type { Endpoint } from './endpoint.ts';

const HANDSHAKE_MS = 5_000;
/** The wait for the member's Close frame keeps the process alive. */
const CLOSE_MS = 500;

export interface OpenWebSocket {
  readonly webSocket: WebSocket;
  /** The underlying connection, because `ws` has neither `unref` nor an idle timeout. */
  readonly socket: Socket;
}

/** Rejects if the upgrade fails. The socket does not keep the process alive. */
export function openWebSocket(
  { name, target, headers }: Endpoint,
  path: string,
  signal: AbortSignal,
): Promise<OpenWebSocket> {
  const { socketPath, ca } = target;
  const options = {
    headers,
    ca,
    perMessageDeflate: false,
    handshakeTimeout: HANDSHAKE_MS,
    closeTimeout: CLOSE_MS,
    // A `ws+unix:` URL cannot hold every path.
    ...(socketPath !== undefined && { createConnection: () => connect({ path: socketPath, timeout: HANDSHAKE_MS }) }),
  };
  return new Promise((resolve, reject) => {
    signal.throwIfAborted();
    const webSocket = new WebSocket((socketPath === undefined ? name : 'ws://localhost') + path, {
      ...options,
      finishRequest(request) {
        const unsubscribe = onAbort(signal, () => request.destroy());
        request.on('socket', (socket) => socket.unref());
        request.on('close', unsubscribe).end();
      },
    });
    webSocket.on('error', reject);
    webSocket.on('upgrade', ({ socket }) => webSocket.on('open', () => resolve({ webSocket, socket })));
  });
}
