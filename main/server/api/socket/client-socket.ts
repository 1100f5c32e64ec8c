/**
 * The WebSocket of the package's client. It carries the requests of the HTTP route for joined calls, and no events.
 *
 *     client   {first, bucket, query, calls}     one request in each message
 *     member   {index, status, body}\n …         `index` is `first` plus the call's position
 *
 * The socket has no refusals of its own. It answers the calls of a request that it will not run with `SEND_SINGLY`, and
 * HTTP then refuses, delays or serves each of them.
 */
import type { IncomingMessage } from 'node:http';
import * as v from 'valibot';
import { WebSocketServer, type WebSocket } from 'ws';
import { parseJson } from '../../../base/formats/parse.ts';
import { integer } from '../../../base/formats/schemas.ts';
import { ApiError, errorBody, statusOf } from '../../../contract/api-error.ts';
import { SEND_SINGLY, SOCKET_MESSAGE_BYTES_MAX } from '../../../shared/joined-calls.ts';
import type { Dispatch } from '../dispatch.ts';
import { IDLE_TIMEOUT_MS } from '../http/listener.ts';
import { findUnknown } from '../http/parameters.ts';
import { AnswerLines, JOINED_QUERY, joinedCalls, runJoined } from '../joined-calls.ts';
import { refuseUpgrade, type SocketEndpoint } from './socket.ts';

export interface ClientSocketsInit {
  readonly dispatch: Dispatch;
  /** Checks the upgrade request, and checks it again for each message. @throws ApiError */
  readonly admit: (request: IncomingMessage) => void;
  readonly onUnexpected: (error: unknown) => void;
}

/** Further clients use HTTP. Windows have their own limit. */
const CLIENT_SOCKETS_MAX = 64;
/** The client itself runs at most `JOINED_CALLS_MAX`, besides aborted calls. */
const RUNNING_CALLS_MAX = 256;
/** While this much is unsent, the socket declines new requests and the results of reads. */
const BUSY_BYTES = 1024 * 1024;
/** A socket with more unsent data is closed. */
const UNSENT_BYTES_MAX = 4 * 1024 * 1024;

const ACCEPTED = { query: Object.keys(JOINED_QUERY), body: [] };
const socketRequest = v.strictObject({ first: integer(0), bucket: v.string(), query: v.string(), calls: joinedCalls });

export function createClientSockets(init: ClientSocketsInit): SocketEndpoint {
  const server = new WebSocketServer({
    noServer: true,
    maxPayload: SOCKET_MESSAGE_BYTES_MAX,
    perMessageDeflate: false,
  });
  const sessions = new Set<ClientSession>();
  return {
    upgrade(request, socket, head) {
      socket.on('error', () => socket.destroy());
      try {
        init.admit(request);
        if (sessions.size >= CLIENT_SOCKETS_MAX) return refuseUpgrade(socket, 429);
        server.handleUpgrade(request, socket, head, (client) => {
          const session = new ClientSession(client, request, init);
          sessions.add(session);
          client.on('close', () => sessions.delete(session));
        });
      } catch (error) {
        refuseUpgrade(socket, statusOf(errorBody(error).code));
      }
    },
    stop() {
      for (const session of sessions) session.stop();
      server.close();
    },
  };
}

class ClientSession {
  readonly #client: WebSocket;
  readonly #upgrade: IncomingMessage;
  readonly #init: ClientSocketsInit;
  readonly #lines: AnswerLines;
  readonly #closed = new AbortController();
  #runningCalls = 0;
  #isStopping = false;

  constructor(client: WebSocket, upgrade: IncomingMessage, init: ClientSocketsInit) {
    this.#client = client;
    this.#upgrade = upgrade;
    this.#init = init;
    const limitUnsent = (): void => {
      if (client.bufferedAmount > UNSENT_BYTES_MAX) client.terminate();
    };
    this.#lines = new AnswerLines({
      write(chunk) {
        client.send(chunk, { binary: false });
        limitUnsent();
      },
      readCharsMax: () => (client.bufferedAmount < BUSY_BYTES ? SOCKET_MESSAGE_BYTES_MAX : 0),
    });
    // `ws` answers each ping.
    client.on('ping', limitUnsent).on('error', () => client.terminate());
    client.on('close', () => this.#closed.abort());
    client.on('message', (data) => {
      this.#serve(String(data)).catch((error: unknown) => {
        init.onUnexpected(error);
        client.terminate();
      });
    });
    // As with HTTP, a connection that waits for the member does not time out.
    upgrade.socket.setTimeout(IDLE_TIMEOUT_MS).on('timeout', () => {
      if (this.#runningCalls === 0) client.terminate();
    });
  }

  /** Running calls get their answers until the listener closes its connections. */
  stop(): void {
    this.#isStopping = true;
    if (this.#runningCalls === 0) this.#client.close(1001);
  }

  async #serve(message: string): Promise<void> {
    if (this.#client.readyState !== this.#client.OPEN) return;
    const parsed = v.safeParse(socketRequest, parseJson(message), { abortEarly: true });
    if (!parsed.success) return this.#client.close(1003, 'Joined calls only');
    const { first, bucket, calls } = parsed.output;
    const query = new URLSearchParams(parsed.output.query);
    if (findUnknown(query, ACCEPTED) === undefined && this.#accepts(calls.length)) {
      const request = { first, bucket, query, calls, signal: this.#closed.signal };
      this.#runningCalls += calls.length;
      for (const error of await runJoined(this.#init.dispatch, request, this.#lines)) this.#init.onUnexpected(error);
      this.#runningCalls -= calls.length;
    } else for (const position of calls.keys()) this.#lines.send({ index: first + position, status: SEND_SINGLY });
    this.#lines.flush();
    if (this.#isStopping) this.stop();
  }

  #accepts(calls: number): boolean {
    try {
      this.#init.admit(this.#upgrade);
    } catch (error) {
      if (error instanceof ApiError) return false;
      throw error;
    }
    const isBusy = this.#runningCalls + calls > RUNNING_CALLS_MAX || this.#client.bufferedAmount >= BUSY_BYTES;
    return !isBusy && !this.#isStopping;
  }
}
