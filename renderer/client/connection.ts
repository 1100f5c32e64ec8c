/**
 * The transport between the window and the member. The desktop app uses a MessagePort, which the preload script hands
 * over again after each engine restart. A browser uses a same-origin WebSocket and reconnects with backoff.
 */
import type { ClientFrame, ServerFrame } from '../../main/contract/index.ts';
import { isPhonePage, socketUrl, takePreconnection, type Preconnection, type CallFrame } from './preconnect.ts';
import { NO_KEY_CODE, onNextCode, takeCode } from './phone-code.ts';
import type { PhoneDialler } from './phone-dialler.ts';
import type { TextSocket } from './text-socket.ts';

/** `refused` means that this phone's key is invalid and the user must scan a new code. */
export type ConnectionState = 'connecting' | 'open' | 'lost' | 'refused';

export interface ConnectionHandlers {
  readonly onFrame: (frame: ServerFrame) => void;
  readonly onState: (state: ConnectionState) => void;
}

export interface Connection {
  /** Returns false if the connection is not open. */
  send(frame: ClientFrame): boolean;
  retryNow(): void;
  /** Requests that the preconnect has already sent. Their responses are delivered right after the `open` state. */
  readonly sentEarly: readonly CallFrame[];
}

declare global {
  interface Window {
    readonly ringleaf?: { readonly desktop?: boolean };
  }
}

/**
 * The window acknowledges events in batches of this size. The member pauses after a few hundred unacknowledged ones.
 */
const ACK_EVERY = 64;
const BACKOFF_FIRST_MS = 250;
const BACKOFF_MAX_MS = 5_000;
/** A socket that does not respond within this time is considered dead. */
const PROBE_TIMEOUT_MS = 5_000;

export function openConnection(handlers: ConnectionHandlers): Connection {
  return window.ringleaf?.desktop === true ? portConnection(handlers) : socketConnection(handlers);
}

function portConnection({ onFrame, onState }: ConnectionHandlers): Connection {
  let port: MessagePort | undefined;
  const announce = (): void => window.postMessage({ type: 'ringleaf-ready' }, '/');

  window.addEventListener('message', (event: MessageEvent<unknown>) => {
    const newPort = event.ports[0];
    if (event.source !== window || !isPortMessage(event.data) || newPort === undefined) return;
    port?.close();
    port = newPort;
    let taken = 0;
    newPort.onmessage = (message: MessageEvent<ServerFrame>) => {
      onFrame(message.data);
      if (!('event' in message.data)) return;
      taken += 1;
      if (taken % ACK_EVERY === 0) newPort.postMessage({ taken } satisfies ClientFrame);
    };
    newPort.addEventListener('close', () => {
      if (port !== newPort) return;
      port = undefined;
      onState('lost');
    });
    onState('open');
  });
  announce();

  return {
    send(frame) {
      port?.postMessage(frame);
      return port !== undefined;
    },
    retryNow: announce,
    sentEarly: [],
  };
}

function isPortMessage(data: unknown): boolean {
  return typeof data === 'object' && data !== null && 'type' in data && data.type === 'ringleaf-port';
}

function socketConnection({ onFrame, onState }: ConnectionHandlers): Connection {
  const url = socketUrl();
  const taken = takePreconnection();
  const first = taken?.isClosed === true ? undefined : taken;
  const code = takeCode();
  let phone: PhoneDialler | undefined;
  let isDialling = false;
  let isRefused = false;
  let heard = 0;
  onNextCode(() => window.location.reload());
  let socket: TextSocket | undefined;
  let backoffMs = BACKOFF_FIRST_MS;
  let timer: ReturnType<typeof setTimeout> | undefined;

  const lose = (): void => {
    socket = undefined;
    onState('lost');
    timer = setTimeout(dial, backoffMs);
    backoffMs = Math.min(backoffMs * 2, BACKOFF_MAX_MS);
  };
  const refuse = (): void => {
    socket = undefined;
    isRefused = true;
    onState('refused');
  };
  const dial = (): void => {
    clearTimeout(timer);
    if (isRefused || isDialling) return;
    if (!isPhonePage()) return attach(new WebSocket(url));
    isDialling = true;
    void import('./phone-dialler.ts')
      .then(({ phoneDialler }) => (phone ??= phoneDialler(url, code)).dial())
      .then((dialled) => (dialled === undefined ? refuse() : attach(dialled)), lose)
      .finally(() => (isDialling = false));
  };
  const receive = (text: string): void => {
    heard += 1;
    onFrame(JSON.parse(text) as ServerFrame);
  };
  const attach = (dialled: TextSocket): void => {
    socket = dialled;
    dialled.onopen = () => {
      backoffMs = BACKOFF_FIRST_MS;
      onState('open');
    };
    dialled.onmessage = (message) => receive(message.data);
    dialled.onclose = ({ code: reason }) => {
      if (socket !== dialled) return;
      if (reason === NO_KEY_CODE) refuse();
      else lose();
    };
  };
  const takeOver = ({ socket: dialled, received: before }: Preconnection): void => {
    attach(dialled);
    if (dialled.readyState !== WebSocket.OPEN) return;
    // Report `open` first, so that the caller registers its calls before the buffered responses are delivered.
    queueMicrotask(() => {
      onState('open');
      before.forEach(receive);
    });
  };
  if (first !== undefined) takeOver(first);
  else dial();

  /** After a phone wakes up, its socket may be dead without having fired `close`. */
  document.addEventListener('visibilitychange', () => {
    if (document.hidden) return;
    if (socket === undefined) return dial();
    if (socket.readyState !== WebSocket.OPEN) return;
    const [asked, before] = [socket, heard];
    // No call has id 0, so the client ignores the response.
    asked.send(JSON.stringify({ id: 0, call: 'status', params: {} } satisfies ClientFrame));
    setTimeout(() => {
      if (socket !== asked || heard !== before) return;
      asked.close();
      lose();
    }, PROBE_TIMEOUT_MS);
  });

  return {
    send(frame) {
      if (socket?.readyState !== WebSocket.OPEN) return false;
      socket.send(JSON.stringify(frame));
      return true;
    },
    retryNow() {
      if (socket === undefined) dial();
    },
    sentEarly: first?.requests ?? [],
  };
}
