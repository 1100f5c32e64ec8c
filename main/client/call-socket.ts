/** Carries joined calls over a WebSocket. `main/server/api/socket/client-socket.ts` describes the messages. */
import type { Socket } from 'node:net';
import type { WebSocket } from 'ws';
import { systemClock, type Cancel, type Clock } from '../base/runtime/clock.ts';
import type { JoinedAnswer } from '../contract/index.ts';
import { CLIENT_SOCKET_PATH, JOINED_CALLS_MAX, SEND_SINGLY, SOCKET_MESSAGE_BYTES_MAX } from '../shared/joined-calls.ts';
import { onAbort } from './abort.ts';
import { isSameEndpoint, type Endpoint } from './endpoint.ts';
import { lineReader } from './json.ts';
import { openWebSocket, type OpenWebSocket } from './websocket.ts';

/** A socket opens after this many requests, so that a short script saves the handshake. */
const REQUESTS_BEFORE_SOCKET = 8;
/** How long the client uses only HTTP after a socket has failed, or could not carry a call. */
const PAUSE_MS = 30_000;
/** Matches HTTP's keep-alive. A connection that has been idle for longer may have been dropped unnoticed. */
const IDLE_MS = 10_000;
const NORMAL_CLOSURE = 1000;

/** Opens a socket to the member in use, in the background. No call waits for it. */
export class CallSockets {
  readonly #closing: AbortSignal;
  readonly #clock: Clock;
  #socket: CallSocket | undefined;
  #requests = 0;
  #pausedUntilMs = -Infinity;

  constructor(closing: AbortSignal, clock = systemClock) {
    this.#closing = closing;
    this.#clock = clock;
    onAbort(closing, () => this.#socket?.drain());
  }

  /** Returns the socket for the next request, or `undefined` if that request must use HTTP. */
  acquire(endpoint: Endpoint): CallSocket | undefined {
    const socket = this.#socket;
    if (socket?.isDraining === false && isSameEndpoint(socket.endpoint, endpoint))
      return socket.isReady ? socket : undefined;
    socket?.drain();
    this.#socket = undefined;
    this.#requests += 1;
    if (this.#requests >= REQUESTS_BEFORE_SOCKET && this.#clock.nowMs() >= this.#pausedUntilMs)
      void this.#open(endpoint);
    return undefined;
  }

  async #open(endpoint: Endpoint): Promise<void> {
    const pause = (): void => void (this.#pausedUntilMs = this.#clock.nowMs() + PAUSE_MS);
    pause();
    // The HTTP request reports an invalid token or address.
    const socket = await openWebSocket(endpoint, CLIENT_SOCKET_PATH, this.#closing).catch(() => undefined);
    if (socket === undefined) return;
    this.#requests = 0;
    this.#pausedUntilMs = -Infinity;
    this.#socket = new CallSocket(socket, endpoint, this.#clock, pause);
    if (this.#closing.aborted) this.#socket.drain();
  }
}

export interface SocketRequest {
  readonly bucket: string;
  /** The query string of the HTTP route. */
  readonly query: string;
  readonly calls: readonly object[];
  /** The request fails if none of its calls is answered for this long. */
  readonly silenceMs: number;
  receive(answer: Partial<JoinedAnswer>): void;
  /** Called once: after the last answer, or with the cause of a failure. */
  end(cause?: Error): void;
}

interface Running {
  readonly request: SocketRequest;
  unanswered: number;
  heardMs: number;
  cancelTimer: Cancel;
}

export class CallSocket {
  readonly endpoint: Endpoint;
  /** The member has answered a ping. A proxy may pass the upgrade, and then no frames. */
  isReady = false;
  #isDraining = false;
  readonly #webSocket: WebSocket;
  readonly #socket: Socket;
  readonly #clock: Clock;
  readonly #onUnusable: () => void;
  /** By the index of the first call, which is a multiple of `JOINED_CALLS_MAX`. */
  readonly #running = new Map<number, Running>();
  #nextIndex = 0;

  constructor({ webSocket, socket }: OpenWebSocket, endpoint: Endpoint, clock: Clock, onUnusable: () => void) {
    this.#webSocket = webSocket;
    this.#socket = socket;
    this.endpoint = endpoint;
    this.#clock = clock;
    this.#onUnusable = onUnusable;
    const fail = (cause: Error): void => {
      if (!this.isReady || this.#running.size > 0) onUnusable();
      this.drain();
      for (const first of this.#running.keys()) this.#end(first, cause);
    };
    // node:http reports a closed connection with the same error.
    const close = (): void => fail(Object.assign(new Error('socket hang up'), { code: 'ECONNRESET' }));
    const read = lineReader((line) => this.#receive(line ?? {}));
    socket.setTimeout(IDLE_MS, () => this.drain()).on('error', fail);
    webSocket.on('error', fail).on('close', close);
    webSocket.on('pong', () => (this.isReady = true));
    webSocket.on('message', (message: Buffer) => {
      try {
        read(message.toString());
      } catch (error) {
        fail(error as Error);
      }
    });
    webSocket.ping();
  }

  /** The socket takes no further requests, and closes when the running ones have ended. */
  get isDraining(): boolean {
    return this.#isDraining || this.#webSocket.readyState !== this.#webSocket.OPEN;
  }

  /** @returns a function that abandons the request, or `undefined` if the request is too large and was not sent. */
  send(request: SocketRequest): Cancel | undefined {
    const { bucket, query, calls, silenceMs } = request;
    const first = this.#nextIndex;
    const message = Buffer.from(JSON.stringify({ first, bucket, query, calls }));
    if (message.length > SOCKET_MESSAGE_BYTES_MAX) {
      this.#giveUp();
      return undefined;
    }
    const clock = this.#clock;
    const abandon = (): void => this.#end(first, new Error('no answer'));
    const checkSilence = (): void => {
      const leftMs = running.heardMs + silenceMs - clock.nowMs();
      if (leftMs > 0) running.cancelTimer = clock.after(leftMs, checkSilence);
      else abandon();
    };
    const cancelTimer = clock.after(silenceMs, checkSilence);
    const running: Running = { request, unanswered: calls.length, heardMs: clock.nowMs(), cancelTimer };
    this.#nextIndex += JOINED_CALLS_MAX;
    this.#running.set(first, running);
    this.#socket.ref();
    this.#webSocket.send(message, { binary: false });
    return abandon;
  }

  drain(): void {
    this.#isDraining = true;
    if (this.#running.size === 0) this.#webSocket.close(NORMAL_CLOSURE);
  }

  #giveUp(): void {
    this.#onUnusable();
    this.drain();
  }

  #receive(answer: Partial<JoinedAnswer>): void {
    const index = Number(answer.index) % JOINED_CALLS_MAX;
    const first = Number(answer.index) - index;
    const running = this.#running.get(first);
    if (running === undefined) return;
    if (answer.status === SEND_SINGLY) this.#giveUp();
    running.heardMs = this.#clock.nowMs();
    running.unanswered -= 1;
    running.request.receive({ ...answer, index });
    if (running.unanswered === 0) this.#end(first);
  }

  #end(first: number, cause?: Error): void {
    const running = this.#running.get(first);
    if (running === undefined) return;
    this.#running.delete(first);
    running.cancelTimer();
    // The connection of an abandoned request may be dead. As with HTTP, later requests use another.
    if (cause !== undefined || this.isDraining) this.drain();
    else if (this.#running.size === 0) this.#socket.unref();
    running.request.end(cause);
  }
}
