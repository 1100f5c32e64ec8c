/** Tells whether a client has moved its calls from HTTP to its WebSocket. */
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import type { ClientRequest } from 'node:http';
import type { Client } from '../../../main/client/index.ts';
import { until } from './member-harness.ts';

const CHANNEL = 'http.client.request.start';
const BUCKET = 'socket-probe';

/** Makes enough reads to open a socket. Returns true if none of them used HTTP. */
export async function isOnSocket(client: Client): Promise<boolean> {
  let usedHttp = false;
  const observe = (message: unknown): void => {
    usedHttp ||= (message as { request: ClientRequest }).request.path.includes(BUCKET);
  };
  subscribe(CHANNEL, observe);
  try {
    for (let count = 0; count < 8; count += 1) await client.bucket(BUCKET).get('absent');
  } finally {
    unsubscribe(CHANNEL, observe);
  }
  return !usedHttp;
}

export async function untilOnSocket(client: Client): Promise<void> {
  await until('the client uses its WebSocket', () => isOnSocket(client));
}
