/** A phone's life cycle from code to revocation, over a real listener on 127.0.0.1. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { connect } from 'node:net';
import { test } from 'node:test';
import { WebSocket } from 'ws';
import type { ApiEvent, CallName } from '../../../../../../main/contract/index.ts';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { CODE_LIVES_MS, KEY_IDLE_MS } from '../../../../../../main/server/api/phone/phone-keys.ts';
import { OwnPhones, type SavedPhones } from '../../../../../../main/server/api/phone/own-phones.ts';
import { ask, soon } from '../../../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../../../patience.ts';
import {
  callAsPhone,
  openPhonePage,
  pairPhone,
  parseLink,
  scanLink,
  socketUrlAt,
} from '../../../../../phone-client.ts';
import {
  HANDSHAKE_TIMEOUT_MS,
  hashSecret,
  PAIRING_PROOF,
  PHONE_PROTOCOL,
  startHandshake,
} from '../../../../../../main/shared/noise/phone-protocol.ts';
import { TextChannel } from '../../../../../../main/shared/noise/text-channel.ts';
import { testScope, VirtualClock } from '../../../../../virtual-time.ts';
import { systemClock } from '../../../../../../main/base/runtime/clock.ts';
import type { Scope } from '../../../../../../main/base/runtime/scope.ts';

class Desk {
  readonly handlers = new Set<(event: ApiEvent) => void>();
  readonly #teamHandlers = new Set<() => void>();
  teamId: string | undefined = 'team-1';
  wallMs = Date.parse('2026-05-04T09:00Z');
  kept: string | undefined;
  isDiskFull = false;
  readonly timers = new VirtualClock();
  readonly #running: Scope[] = [];

  async start(): Promise<OwnPhones> {
    const scope = testScope({
      ...systemClock,
      wallMs: () => this.wallMs,
      after: (ms, run) => this.timers.after(ms, run),
    });
    const phones = new OwnPhones(scope, {
      file: {
        value: this.kept === undefined ? undefined : (JSON.parse(this.kept) as SavedPhones),
        unreadable: () => [],
        write: async (value) => {
          if (this.isDiskFull) throw new Error('ENOSPC');
          this.kept = JSON.stringify(value);
        },
      },
      at: { host: '127.0.0.1', port: 0 },
    });
    const dispatch = {
      call: (name: CallName) => Promise.resolve({ called: name }),
      onEvent: (handler: (event: ApiEvent) => void) => {
        this.handlers.add(handler);
        return () => this.handlers.delete(handler);
      },
      onTeam: (handler: () => void) => {
        this.#teamHandlers.add(handler);
        return () => this.#teamHandlers.delete(handler);
      },
    } as unknown as Dispatch;
    const serveFile = (_segments: readonly string[], response: { end(text: string): void }): Promise<void> =>
      Promise.resolve(response.end('page'));
    await phones.begin({ dispatch, serveFile, teamId: () => this.teamId });
    this.#running.push(scope);
    return phones;
  }

  tell(event: ApiEvent): void {
    if (event.type === 'team') for (const handler of this.#teamHandlers) handler();
    for (const handler of this.handlers) handler(event);
  }

  async stop(): Promise<void> {
    await Promise.all(this.#running.map((scope) => scope.stop()));
  }
}

async function withDesk(run: (desk: Desk, phones: OwnPhones) => Promise<void>): Promise<void> {
  const desk = new Desk();
  try {
    await run(desk, await desk.start());
  } finally {
    await desk.stop();
  }
}

const hostOf = (port: number): string => `127.0.0.1:${port}`;
const ANSWER = { id: 1, result: { called: 'keys' } };

async function comeIn(
  phones: OwnPhones,
  name = 'Ada’s phone',
): Promise<{ readonly port: number; readonly key: string; readonly phoneId: string }> {
  const { url, phoneId } = await phones.add({ name });
  return { port: parseLink(url).port, key: await pairPhone(url), phoneId };
}

/** Opens a socket on which the test sends each message itself. */
async function openRaw(port: number, protocols = [PHONE_PROTOCOL], headers = {}) {
  const socket = new WebSocket(socketUrlAt(port), protocols, { headers });
  const closed = new Promise<number>((resolve) => socket.once('close', resolve));
  await once(socket, 'open');
  return { socket, closed };
}

/** Runs the handshake up to the proof. */
async function shakeHands(port: number, secretHash: Uint8Array) {
  const { socket, closed } = await openRaw(port);
  const handshake = startHandshake(secretHash);
  const first = handshake.write();
  socket.send(first);
  handshake.read((await once(socket, 'message'))[0]);
  const channel = new TextChannel(handshake.split());
  const send = (text: string): void => channel.encrypt(text).forEach((message) => socket.send(message));
  return { socket, closed, first, channel, send };
}

test('nothing listens before a phone is added and after the last one', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    assert.equal(desk.handlers.size, 0, 'no event handler may remain');
    assert.deepEqual(phones.list(), { address: null, trouble: null, hosts: ['127.0.0.1'], phones: [] });
    const { phoneId, port } = await comeIn(phones);
    assert.equal(phones.list().address, `http://${hostOf(port)}`);
    assert.equal((await phones.remove(phoneId)).address, null);
    await assert.rejects(ask(port, 'GET', '/'), { code: 'ECONNREFUSED' });
  }),
);

test('a code lets one phone in, once, within ten minutes', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const first = (await phones.add({ name: 'One' })).url;
    const { port, code } = parseLink(first);
    assert.equal(await callAsPhone(port, code), 4_401, 'a code is no key');
    const keys = (await Promise.all([scanLink(first), scanLink(first)])).flatMap((key) => key ?? []);
    assert.equal(keys.length, 1);
    assert.equal(await scanLink(first), undefined);
    const late = (await phones.add({ name: 'Two' })).url;
    desk.wallMs += CODE_LIVES_MS;
    assert.equal(await scanLink(late), undefined);
    assert.deepEqual(
      phones.list().phones.map(({ name }) => name),
      ['One'],
    );
    assert.doesNotMatch(String(desk.kept), new RegExp(`${code}|${keys.join()}`));
  }),
);

test('removing a phone closes its open page immediately', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, key, phoneId } = await comeIn(phones);
    await comeIn(phones, 'Another');
    assert.deepEqual(await callAsPhone(port, key), ANSWER);
    const page = await openPhonePage(port, key);
    await soon(() =>
      Promise.resolve(
        assert.deepEqual(
          phones.list().phones.map(({ isHere }) => isHere),
          [true, false],
        ),
      ),
    );
    assert.equal((await phones.remove(phoneId)).phones.length, 1);
    assert.equal(await page.closed, 4_401);
    assert.equal(await callAsPhone(port, key), 4_401);
    await assert.rejects(phones.remove(phoneId), { code: 'NOT_FOUND' });
    const again = await desk.start();
    assert.deepEqual(
      again.list().phones.map(({ name }) => name),
      ['Another'],
    );
  }),
);

test('a revocation that cannot be saved is reported', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, key, phoneId } = await comeIn(phones);
    desk.isDiskFull = true;
    await assert.rejects(phones.remove(phoneId), { code: 'STORE_READ_ONLY' });
    assert.equal(await callAsPhone(port, key), 4_401);
    desk.isDiskFull = false;
  }),
);

test('a key survives restarts, but not 30 idle days or another team', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, key } = await comeIn(phones);
    await desk.stop();
    desk.wallMs += KEY_IDLE_MS - 1;
    const second = await desk.start();
    assert.equal(second.list().address, `http://${hostOf(port)}`, 'the address must not change');
    assert.deepEqual(await callAsPhone(port, key), ANSWER);
    await soon(() => Promise.resolve(assert.equal(second.list().phones[0]?.isHere, false)));
    desk.wallMs += KEY_IDLE_MS;
    assert.equal(await callAsPhone(port, key), 4_401);

    const other = await comeIn(second);
    desk.teamId = 'team-2';
    desk.tell({ type: 'team' });
    assert.deepEqual(second.list().phones, []);
    await soon(() => assert.rejects(ask(other.port, 'GET', '/')));
    assert.deepEqual((await desk.start()).list().phones, []);
  }),
);

test('a page that stays open for months keeps its key', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, key } = await comeIn(phones);
    const page = await openPhonePage(port, key);
    await page.call('keys');
    for (let month = 1; month <= 3; month += 1) {
      desk.wallMs += KEY_IDLE_MS - 1;
      assert.deepEqual(await page.call('keys'), ANSWER);
    }
    await soon(() =>
      Promise.resolve(
        assert.match(String(desk.kept), new RegExp(`"seenAt":${desk.wallMs}\\b`), 'the last use must be persisted'),
      ),
    );

    // Simulates a month of sleep with the socket still open.
    desk.wallMs += KEY_IDLE_MS;
    desk.tell({ type: 'members' });
    assert.equal(await page.closed, 4_401);
    assert.deepEqual(phones.list().phones, []);
  }),
);

test('only its own address is served, and no other route', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port, phoneId, key } = await comeIn(phones);
    const host = hostOf(port);
    const cookie = `ringleaf-phone-${port}=${phoneId}.${key}; __Host-ringleaf-phone-${port}=${phoneId}.${key}`;
    const page = await ask(port, 'GET', '/', { headers: { host, cookie } });
    assert.deepEqual([page.text, page.headers['set-cookie']], ['page', undefined]);
    for (const path of ['/v1/status', '/v1/export', '/v1/buckets/b/keys/k', '/v1/phones']) {
      assert.equal(
        (await ask(port, 'GET', path, { headers: { host, cookie, authorization: 'Bearer secret' } })).status,
        404,
        path,
      );
    }
    assert.equal(
      (await ask(port, 'PUT', '/v1/buckets/b/keys/k', { headers: { host, cookie }, body: 'x' })).status,
      405,
    );
    assert.equal((await ask(port, 'GET', '/', { headers: { host: `evil.example:${port}` } })).status, 403);
    const body = JSON.stringify({ code: parseLink((await phones.add({ name: 'Two' })).url).code });
    assert.equal((await ask(port, 'POST', '/v1/phone', { headers: { host }, body })).status, 405);
    await assert.rejects(openRaw(port, [PHONE_PROTOCOL], { origin: 'http://evil.example' }), /403/);
    assert.equal(await (await openRaw(port, [], { cookie })).closed, 4_401);
  }),
);

test('a repeated pairing neither gets a key nor uses up the code', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { url } = await phones.add({ name: 'One' });
    const { port, code } = parseLink(url);
    const interrupted = await shakeHands(port, hashSecret(code));
    const { socket, closed } = await openRaw(port);
    for (const message of [interrupted.first, ...interrupted.channel.encrypt(PAIRING_PROOF)]) socket.send(message);
    assert.equal(await closed, 4_401);
    assert.deepEqual(await callAsPhone(port, await pairPhone(url)), ANSWER);
  }),
);

test('the stored hash of a key admits nobody', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port, key } = await comeIn(phones);
    const stored = Buffer.from(hashSecret(key));
    for (const proof of [PAIRING_PROOF, stored.toString('hex')]) {
      const { send, closed } = await shakeHands(port, stored);
      send(proof);
      assert.equal(await closed, 4_401);
    }
  }),
);

test('a socket that proves no key in time is closed', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, key } = await comeIn(phones);
    const page = await openPhonePage(port, key);
    await page.call('keys');
    const silent = [await openRaw(port), await shakeHands(port, hashSecret(key))];
    await desk.timers.advance(HANDSHAKE_TIMEOUT_MS);
    assert.deepEqual(await Promise.all(silent.map(({ closed }) => closed)), [1_006, 1_006]);
    assert.deepEqual(await page.call('keys'), ANSWER);
  }),
);

test('a malformed, oversized or repeated message ends the socket', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port, key } = await comeIn(phones);
    const call = JSON.stringify({ id: 1, call: 'keys', params: {} });
    for (const first of [call, Buffer.alloc(0), Buffer.alloc(48), Buffer.alloc(100_000)]) {
      const { socket, closed } = await openRaw(port);
      socket.on('message', () => assert.fail('the member answered'));
      socket.send(first);
      await closed;
    }
    const repeating = await shakeHands(port, hashSecret(key));
    repeating.send(key);
    const [message] = repeating.channel.encrypt(call);
    repeating.socket.send(message!);
    await once(repeating.socket, 'message');
    repeating.socket.send(message!);
    assert.equal(await repeating.closed, 1_006);

    const page = await openPhonePage(port, key);
    assert.deepEqual(await page.call('keys', { text: 'x'.repeat(8_000_000) }), ANSWER);
    assert.equal(await page.call('keys', { text: 'x'.repeat(9_000_000) }), 1_006);
  }),
);

test('ten wrong codes block an address', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { url } = await phones.add({ name: 'One' });
    for (let tries = 0; tries < 10; tries += 1) assert.equal(await scanLink(`${url}wrong`), undefined);
    await assert.rejects(openRaw(parseLink(url).port), /429/);
  }),
);

test('one address cannot take all connections', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port } = parseLink((await phones.add({ name: 'One' })).url);
    const sockets = Array.from({ length: 30 }, () => connect(port, '127.0.0.1').on('error', () => undefined));
    await soon(() => Promise.resolve(assert.equal(sockets.filter(({ destroyed }) => destroyed).length, 6)));
    for (const socket of sockets) socket.destroy();
  }),
);

test('an unsaved revocation is saved at shutdown', TIMEOUT, async () => {
  const desk = new Desk();
  const phones = await desk.start();
  const { phoneId } = await comeIn(phones);
  desk.isDiskFull = true;
  await assert.rejects(phones.remove(phoneId));
  desk.isDiskFull = false;
  await desk.stop();
  assert.deepEqual((await desk.start()).list().phones, []);
  await desk.stop();
});
