/** The WebSocket connection on a phone that sleeps or loses its key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openConnection } from '../../../../renderer/client/connection.ts';
import { NoiseSocket } from '../../../../renderer/client/noise-socket.ts';
import { phoneDialler } from '../../../../renderer/client/phone-dialler.ts';
import { HANDSHAKE_BYTES } from '../../../../main/shared/noise/handshake.ts';
import { HANDSHAKE_TIMEOUT_MS } from '../../../../main/shared/noise/phone-protocol.ts';

class FakeSocket {
  static readonly OPEN = 1;
  static readonly all: FakeSocket[] = [];
  readyState = FakeSocket.OPEN;
  readonly sent: unknown[] = [];
  onopen: () => void = () => undefined;
  onmessage: (message: { readonly data: unknown }) => void = () => undefined;
  onclose: (event: { readonly code: number }) => void = () => undefined;

  constructor() {
    FakeSocket.all.push(this);
  }

  send(data: unknown): void {
    this.sent.push(data);
  }

  close(): void {
    this.readyState = 3;
  }
}

function openPage() {
  FakeSocket.all.length = 0;
  const location = { href: 'http://192.168.1.20:27000/', hash: '', pathname: '/' };
  const document = Object.assign(new EventTarget(), { hidden: false, documentElement: { hasAttribute: () => false } });
  Object.assign(globalThis, {
    document,
    WebSocket: FakeSocket,
    sessionStorage: { getItem: () => null },
    window: Object.assign(new EventTarget(), { location }),
  });
  const states: string[] = [];
  openConnection({ onFrame: () => undefined, onState: (state) => states.push(state) });
  const lookAgain = (): void => void document.dispatchEvent(new Event('visibilitychange'));
  return { states, lookAgain };
}

test('a page that wakes up replaces a dead socket', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { states, lookAgain } = openPage();
  const [first] = FakeSocket.all;
  first?.onopen();
  lookAgain();
  first?.onmessage({ data: '{"id":0,"result":{}}' });
  t.mock.timers.tick(5_000);
  assert.deepEqual(states, ['open'], 'a responsive socket must stay open');
  lookAgain();
  t.mock.timers.tick(5_000);
  assert.deepEqual(states, ['open', 'lost']);
  t.mock.timers.tick(250);
  assert.equal(FakeSocket.all.length, 2);
});

test('a page without a valid key does not reconnect', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const { states, lookAgain } = openPage();
  FakeSocket.all[0]?.onopen();
  FakeSocket.all[0]?.onclose({ code: 4_401 });
  lookAgain();
  t.mock.timers.tick(60_000);
  assert.deepEqual([states, FakeSocket.all.length], [['open', 'refused'], 1]);
});

test('a phone sends no proof to a server that does not know its key, or does not answer', (t) => {
  t.mock.timers.enable({ apis: ['setTimeout'] });
  Object.assign(globalThis, { WebSocket: FakeSocket });
  for (const answer of [
    (raw: FakeSocket) => raw.onmessage({ data: crypto.getRandomValues(new Uint8Array(HANDSHAKE_BYTES)).buffer }),
    (raw: FakeSocket) => raw.onmessage({ data: '{"event":{"type":"members"}}' }),
    () => t.mock.timers.tick(HANDSHAKE_TIMEOUT_MS),
  ]) {
    const socket = new NoiseSocket('ws://127.0.0.1:1/v1/socket', 'key', 'key');
    const events: string[] = [];
    socket.onopen = socket.onmessage = socket.onclose = ({ type }: Event) => void events.push(type);
    const raw = FakeSocket.all.at(-1)!;
    raw.onopen();
    assert.notEqual(socket.readyState, FakeSocket.OPEN);
    answer(raw);
    assert.deepEqual([events, raw.sent.length], [['close'], 1]);
  }
});

test('a page on HTTPS that stays open renews its cookie once a day', async (t) => {
  t.mock.timers.enable({ apis: ['setInterval', 'Date'] });
  const minute = 60_000;
  const { mock } = t.mock.method(globalThis, 'fetch', () => Promise.reject(new Error('offline')));
  phoneDialler('wss://office.test/v1/socket', null);
  for (let passed = 0; passed < 24 * 60; passed += 1) t.mock.timers.tick(minute);
  assert.deepEqual(
    mock.calls.map(({ arguments: asked }) => asked),
    [['/', { method: 'HEAD' }]],
  );
  await new Promise((resolve) => setImmediate(resolve));
  t.mock.timers.tick(minute);
  assert.equal(mock.callCount(), 2, 'a failed renewal must be retried');
});
