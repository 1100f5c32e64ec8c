/** A phone on plain HTTP without a browser. It runs the page's own handshake. */
import assert from 'node:assert/strict';
import { NoiseSocket } from '../renderer/client/noise-socket.ts';
import { redeemCode } from '../renderer/client/phone-dialler.ts';

export const socketUrlAt = (port: number): string => `ws://127.0.0.1:${port}/v1/socket`;

/** Splits the link in a QR code. */
export function parseLink(url: string): { readonly port: number; readonly code: string } {
  const { port, hash } = new URL(url);
  return { port: Number(port), code: hash.replace('#phone=', '') };
}

/** Scans a link. Returns the phone's key, or `undefined` if the code is refused. */
export function scanLink(url: string): Promise<string | undefined> {
  const { port, code } = parseLink(url);
  return redeemCode(socketUrlAt(port), code);
}

export interface PhonePage {
  /** Resolves with the close code. */
  readonly closed: Promise<number>;
  /** Resolves with the next frame, or with the close code. */
  call(name: string, params?: object): Promise<unknown>;
  close(): void;
}

/** Resolves once the socket is open or closed. */
export async function openPhonePage(port: number, key: string): Promise<PhonePage> {
  const socket = new NoiseSocket(socketUrlAt(port), key, key);
  const closed = new Promise<number>((resolve) => (socket.onclose = ({ code }) => resolve(code)));
  await Promise.race([closed, new Promise((resolve) => (socket.onopen = resolve))]);
  return {
    closed,
    call(name, params = {}) {
      const frame = new Promise((resolve) => (socket.onmessage = ({ data }) => resolve(JSON.parse(data))));
      if (socket.readyState === WebSocket.OPEN) socket.send(JSON.stringify({ id: 1, call: name, params }));
      return Promise.race([frame, closed]);
    },
    close: () => socket.close(),
  };
}

/** Makes one call on a new socket. Resolves with the response, or with the close code. */
export async function callAsPhone(port: number, key: string): Promise<unknown> {
  const page = await openPhonePage(port, key);
  return page.call('keys').finally(() => page.close());
}

/** Like `scanLink`, but the code must be accepted. */
export async function pairPhone(url: string): Promise<string> {
  return (await scanLink(url)) ?? assert.fail('the code was refused');
}
