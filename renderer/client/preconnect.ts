/**
 * Dials the member while the rest of the window's code is still on its way, and asks what every window asks first:
 *
 *     page ── this file ── dial ── questions ┄┄┄ answers
 *         └── all other code, ten times as long ──────────► the link takes over: `link.ts`
 *
 * So it is a chunk of its own (`vite.config.ts`), which `dial.ts` starts, and imports nothing.
 */
import type { CallName, ClientFrame } from '../../main/contract/index.ts';

export type Question = Extract<ClientFrame, { readonly id: number }>;

export interface FirstDial {
  readonly socket: WebSocket;
  /** Sent as soon as the socket is open. */
  readonly asked: readonly Question[];
  /** Frames that have come. */
  readonly heard: readonly string[];
  /** The reason, once the socket is closed. */
  closedWith: number | undefined;
}

/** Rows of the first page of a list. */
export const PAGE_ROWS = 200;
/** The first page of the inbox. */
export const CONFLICTS_SHOWN = 200;
export const PLACE = 'ringleaf.place';
const TOKEN = 'ringleaf.token';

let first: FirstDial | undefined;

/** For the link, once: a socket that was lost is dialled again by the link. */
export function takeFirstDial(): FirstDial | undefined {
  const taken = first;
  first = undefined;
  return taken;
}

/** The token leaves the address bar at once, so that it is in no history and no screenshot. */
export function socketUrl(): string {
  const address = new URL(window.location.href);
  const given = address.searchParams.get('token');
  if (given !== null) {
    sessionStorage.setItem(TOKEN, given);
    address.searchParams.delete('token');
    history.replaceState(history.state, '', address);
  }
  const url = new URL('/v1/socket', window.location.href);
  url.protocol = url.protocol === 'https:' ? 'wss:' : 'ws:';
  url.searchParams.set('token', given ?? sessionStorage.getItem(TOKEN) ?? '');
  return url.href;
}

export function dialFirst(): void {
  // The desktop hands over a port, and a phone gives in its code before anything else.
  if (window.ringleaf?.desktop === true || window.location.hash.startsWith('#phone=')) return;
  const socket = new WebSocket(socketUrl());
  const asked = firstQuestions(window.location.hash || (localStorage.getItem(PLACE) ?? ''));
  const heard: string[] = [];
  const dialled: FirstDial = { socket, asked, heard, closedWith: undefined };
  socket.addEventListener('open', () => asked.forEach((question) => socket.send(JSON.stringify(question))), {
    once: true,
  });
  socket.onmessage = ({ data }: MessageEvent<string>) => void heard.push(data);
  socket.onclose = ({ code }) => void (dialled.closedWith = code);
  first = dialled;
}

/** As the window asks them itself: `app.svelte.ts`. @param hash Of the address that it opens with. */
export function firstQuestions(hash: string): readonly Question[] {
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

/** Of the list that the window opens with. Another one asks for itself. */
function bucketIn(hash: string): string | undefined {
  try {
    return decodeURIComponent(/^#\/keys\/([^/]+)/.exec(hash)?.[1] ?? '') || undefined;
  } catch {
    return undefined;
  }
}
