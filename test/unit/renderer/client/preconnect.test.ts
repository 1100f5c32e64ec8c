/** Requests sent before the window's code has loaded, and the delivery of their responses. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { connectWindowClient } from '../../../../renderer/client/client.ts';
import { preconnect, startupRequests } from '../../../../renderer/client/preconnect.ts';
import type { ConnectionState } from '../../../../renderer/client/connection.ts';

interface Sent {
  readonly id: number;
  readonly call: string;
  readonly params: unknown;
}

class FakeSocket extends EventTarget {
  static readonly CONNECTING = 0;
  static readonly OPEN = 1;
  static last: FakeSocket;
  readyState = FakeSocket.CONNECTING;
  readonly sent: Sent[] = [];
  onopen: (() => void) | null = null;
  onmessage: ((event: { readonly data: string }) => void) | null = null;
  onclose: ((event: { readonly code: number }) => void) | null = null;

  constructor() {
    super();
    FakeSocket.last = this;
  }

  send(text: string): void {
    this.sent.push(JSON.parse(text) as Sent);
  }

  open(): void {
    this.readyState = FakeSocket.OPEN;
    this.dispatchEvent(new Event('open'));
    this.onopen?.();
  }

  answer(id: number, result: unknown): void {
    this.onmessage?.({ data: JSON.stringify({ id, result }) });
  }
}

const documentElement = { hasAttribute: (_name: string) => false };
const memory = { getItem: () => null, setItem: () => undefined };
Object.assign(globalThis, {
  WebSocket: FakeSocket,
  document: Object.assign(new EventTarget(), { documentElement }),
  history: { state: null, replaceState: () => undefined },
  sessionStorage: memory,
  localStorage: memory,
  window: Object.assign(new EventTarget(), {
    location: { href: 'http://127.0.0.1:1/?token=secret#/keys/stock', hash: '#/keys/stock', pathname: '/' },
  }),
});

const FIRST_ROWS = { bucket: 'stock', limit: 200, here: true } as const;

/** Like the window, fetches rows as soon as the connection is open. */
function openWindow(): {
  readonly states: ConnectionState[];
  readonly rows: Promise<unknown>[];
  readonly client: ReturnType<typeof connectWindowClient>;
} {
  const client = connectWindowClient();
  const states: ConnectionState[] = [];
  const rows: Promise<unknown>[] = [];
  client.onConnection((state) => {
    states.push(state);
    if (state === 'open') rows.push(client.keys(FIRST_ROWS));
  });
  return { states, rows, client };
}

test('a response that arrived early is delivered to the first call', async () => {
  preconnect();
  const socket = FakeSocket.last;
  socket.open();
  const asked = socket.sent.find(({ call }) => call === 'keys');
  assert.deepEqual(asked?.params, FIRST_ROWS);
  socket.answer(asked.id, { keys: ['early'] });
  const { states, rows, client } = openWindow();
  await Promise.resolve();
  assert.deepEqual(states, ['connecting', 'open']);
  assert.deepEqual(await Promise.all(rows), [{ keys: ['early'] }]);
  assert.equal(FakeSocket.last, socket, 'the socket must be reused');

  const later = client.keys(FIRST_ROWS);
  const again = socket.sent.at(-1);
  assert.ok(
    again !== undefined && again.call === 'keys' && again.id > asked.id,
    'a later call must send a new request',
  );
  socket.answer(again.id, { keys: ['late'] });
  assert.deepEqual(await later, { keys: ['late'] });
});

test('a pending request is not sent twice', async () => {
  preconnect();
  const socket = FakeSocket.last;
  const { rows } = openWindow();
  socket.open();
  const asked = socket.sent.filter(({ call }) => call === 'keys');
  assert.equal(asked.length, 1);
  socket.answer(asked[0]?.id ?? 0, { keys: [] });
  assert.deepEqual(await Promise.all(rows), [{ keys: [] }]);
});

test('a socket that was lost is dialled again', async () => {
  preconnect();
  const lost = FakeSocket.last;
  lost.onclose?.({ code: 1_006 });
  const { rows } = openWindow();
  const socket = FakeSocket.last;
  assert.notEqual(socket, lost);
  socket.open();
  const asked = socket.sent.filter(({ call }) => call === 'keys');
  assert.equal(asked.length, 1);
  socket.answer(asked[0]?.id ?? 0, { keys: [] });
  assert.deepEqual(await Promise.all(rows), [{ keys: [] }]);
});

test('a phone’s page sends nothing early', (t) => {
  t.mock.method(documentElement, 'hasAttribute', (name: string) => name === 'data-phone');
  const before = FakeSocket.last;
  preconnect();
  assert.equal(FakeSocket.last, before);
});

test('the prefetched bucket is the one in the URL', () => {
  const bucketsIn = (hash: string): unknown[] =>
    startupRequests(hash).flatMap(({ call, params }) =>
      call === 'keys' ? [(params as { readonly bucket: string }).bucket] : [],
    );
  assert.deepEqual(['#/keys/a%20b/c', '#/keys', '#/team', '', '#/keys/%'].map(bucketsIn), [['a b'], [], [], [], []]);
});
