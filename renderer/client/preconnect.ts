/**
 * Connects to the member and sends the startup requests while the rest of the window's code is still loading:
 *
 *     page ── this file ── connect ── requests ┄┄┄ responses
 *         └── all other code, ten times as large ──────────► `connection.ts` takes over
 *
 * For that, this file is a separate chunk (`vite.config.ts`), started by `dial.ts`, and has no runtime imports.
 */
import type { CallName, ClientFrame } from '../../main/contract/index.ts';

export type CallFrame = Extract<ClientFrame, { readonly id: number }>;

export interface Preconnection {
  readonly socket: WebSocket;
  /** Sent as soon as the socket is open. */
  readonly requests: readonly CallFrame[];
  /** Frames received so far. */
  readonly received: readonly string[];
  isClosed: boolean;
}

/** The page size of a folder's list. */
export const PAGE_ROWS = 200;
/** The page size of the conflict inbox. */
export const CONFLICTS_SHOWN = 200;
export const LAST_ROUTE_KEY = 'ringleaf.place';
const TOKEN = 'ringleaf.token';

let first: Preconnection | undefined;

/** The id of the further team that this page shows. Empty for the first team. */
export function shownTeam(): string {
  return /[?&]team=([\da-f]{8})\b/.exec(globalThis.location?.search ?? '')?.[1] ?? '';
}

/** The name of a storage item that each team has for itself. */
export function perTeam(name: string): string {
  return shownTeam() === '' ? name : `${name}@${shownTeam()}`;
}

/** Whether the phone server has served this page. */
export function isPhonePage(): boolean {
  return document.documentElement.hasAttribute('data-phone');
}

/** Hands the socket over once. After that, `connection.ts` reconnects by itself. */
export function takePreconnection(): Preconnection | undefined {
  const taken = first;
  first = undefined;
  return taken;
}

/** Moves the token from the URL to sessionStorage, so that it stays out of the browser history and of screenshots. */
export function socketUrl(): string {
  const address = new URL(window.location.href);
  const given = address.searchParams.get('token');
  if (given !== null) {
    sessionStorage.setItem(TOKEN, given);
    address.searchParams.delete('token');
    history.replaceState(history.state, '', address);
  }
  const url = new URL('/v1/socket', window.location.href);
  url.search = address.search;
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  url.searchParams.set('token', given ?? sessionStorage.getItem(TOKEN) ?? '');
  return url.href;
}

/** Whether this is a browser's page whose address had no token. */
export function lacksToken(): boolean {
  return window.ringleaf?.desktop !== true && !isPhonePage() && sessionStorage.getItem(TOKEN) === null;
}

export function preconnect(): void {
  // The desktop app uses a MessagePort, and a phone must send nothing before it has proved its key.
  if (window.ringleaf?.desktop === true || isPhonePage()) return;
  const socket = new WebSocket(socketUrl());
  const asked = startupRequests(window.location.hash || (localStorage.getItem(perTeam(LAST_ROUTE_KEY)) ?? ''));
  const heard: string[] = [];
  const dialled: Preconnection = { socket, requests: asked, received: heard, isClosed: false };
  socket.addEventListener('open', () => asked.forEach((question) => socket.send(JSON.stringify(question))), {
    once: true,
  });
  socket.onmessage = ({ data }: MessageEvent<string>) => void heard.push(data);
  socket.onclose = () => void (dialled.isClosed = true);
  first = dialled;
}

/** Must match the calls that `App` makes at startup. @param hash The route that the window opens with. */
export function startupRequests(hash: string): readonly CallFrame[] {
  const bucket = bucketIn(hash);
  const questions: readonly (readonly [CallName, object])[] = [
    ['status', {}],
    ...(bucket === undefined ? [] : [['keys', { bucket, limit: PAGE_ROWS, here: true }] as const]),
    ['members', {}],
    ['buckets', {}],
    ['conflicts', { limit: CONFLICTS_SHOWN }],
  ];
  return questions.map(([call, params], index) => ({ id: index + 1, call, params }));
}

/** The bucket shown at startup; other lists fetch their own rows. */
function bucketIn(hash: string): string | undefined {
  try {
    return decodeURIComponent(/^#\/keys\/([^/?]+)/.exec(hash)?.[1] ?? '') || undefined;
  } catch {
    return undefined;
  }
}
