/** The WebSocket connection on a phone that sleeps or loses its key. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { openConnection } from '../../../../renderer/client/connection.ts';

class FakeSocket {
  static readonly OPEN = 1;
  static readonly all: FakeSocket[] = [];
  readyState = FakeSocket.OPEN;
  readonly sent: string[] = [];
  onopen: () => void = () => undefined;
  onmessage: (message: { readonly data: string }) => void = () => undefined;
  onclose: (event: { readonly code: number }) => void = () => undefined;

  constructor() {
    FakeSocket.all.push(this);
  }

  send(text: string): void {
    this.sent.push(text);
  }

  close(): void {
    this.readyState = 3;
  }
}

function openPage() {
  FakeSocket.all.length = 0;
  const location = { href: 'http://192.168.1.20:27000/', hash: '', pathname: '/' };
  const document = Object.assign(new EventTarget(), { hidden: false });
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
