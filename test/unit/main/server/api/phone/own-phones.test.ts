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
import { testScope } from '../../../../../virtual-time.ts';
import { systemClock } from '../../../../../../main/base/runtime/clock.ts';
import type { Scope } from '../../../../../../main/base/runtime/scope.ts';

class Desk {
  readonly handlers = new Set<(event: ApiEvent) => void>();
  readonly #teamHandlers = new Set<() => void>();
  teamId: string | undefined = 'team-1';
  wallMs = Date.parse('2026-05-04T09:00Z');
  kept: string | undefined;
  isDiskFull = false;
  readonly #running: Scope[] = [];

  async start(): Promise<OwnPhones> {
    const scope = testScope({ ...systemClock, wallMs: () => this.wallMs });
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

interface Way {
  readonly port: number;
  readonly code: string;
}

function wayOf(url: string): Way {
  const { port, hash } = new URL(url);
  return { port: Number(port), code: hash.replace('#phone=', '') };
}

const hostOf = (port: number): string => `127.0.0.1:${port}`;
const giveCode = ({ port, code }: Way, headers: Readonly<Record<string, string>> = {}): ReturnType<typeof ask> =>
  ask(port, 'POST', '/v1/phone', { headers: { host: hostOf(port), ...headers }, body: JSON.stringify({ code }) });

async function comeIn(
  phones: OwnPhones,
  name = 'Ada’s phone',
): Promise<{ readonly port: number; readonly cookie: string; readonly phoneId: string }> {
  const { url, phoneId } = await phones.add({ name });
  const answer = await giveCode(wayOf(url));
  assert.equal(answer.status, 200, answer.text);
  const set = answer.headers['set-cookie']?.[0] ?? '';
  assert.match(set, /; Path=\/; Max-Age=2592000; HttpOnly; SameSite=Strict$/);
  return { port: wayOf(url).port, cookie: set.split(';')[0] ?? '', phoneId };
}

/** Returns the socket's response to a call, or its close code. */
async function callOver(port: number, headers: Readonly<Record<string, string>>): Promise<unknown> {
  const socket = new WebSocket(`ws://${hostOf(port)}/v1/socket`, { headers });
  try {
    socket.on('open', () => socket.send(JSON.stringify({ id: 1, call: 'keys', params: {} })));
    return await Promise.race([
      once(socket, 'message').then(([data]) => JSON.parse(String(data)) as unknown),
      once(socket, 'close').then(([code]) => code as unknown),
    ]);
  } finally {
    socket.terminate();
  }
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
    const first = wayOf((await phones.add({ name: 'One' })).url);
    assert.equal((await giveCode(first)).status, 200);
    assert.equal((await giveCode(first)).status, 401);
    const late = wayOf((await phones.add({ name: 'Two' })).url);
    desk.wallMs += CODE_LIVES_MS;
    assert.equal((await giveCode(late)).status, 401);
    assert.deepEqual(
      phones.list().phones.map(({ name }) => name),
      ['One'],
    );
    assert.doesNotMatch(String(desk.kept), new RegExp(first.code));
  }),
);

test('removing a phone closes its open page immediately', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, cookie, phoneId } = await comeIn(phones);
    await comeIn(phones, 'Another');
    assert.deepEqual(await callOver(port, { cookie }), { id: 1, result: { called: 'keys' } });
    const page = new WebSocket(`ws://${hostOf(port)}/v1/socket`, { headers: { cookie } });
    await once(page, 'open');
    await soon(() =>
      Promise.resolve(
        assert.deepEqual(
          phones.list().phones.map(({ isHere }) => isHere),
          [true, false],
        ),
      ),
    );
    const closed = once(page, 'close');
    assert.equal((await phones.remove(phoneId)).phones.length, 1);
    assert.equal((await closed)[0], 4_401);
    assert.equal(await callOver(port, { cookie }), 4_401);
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
    const { port, cookie, phoneId } = await comeIn(phones);
    desk.isDiskFull = true;
    await assert.rejects(phones.remove(phoneId), { code: 'STORE_READ_ONLY' });
    assert.equal(await callOver(port, { cookie }), 4_401);
    desk.isDiskFull = false;
  }),
);

test('a key survives restarts, but not 30 idle days or another team', TIMEOUT, () =>
  withDesk(async (desk, phones) => {
    const { port, cookie } = await comeIn(phones);
    await desk.stop();
    desk.wallMs += KEY_IDLE_MS - 1;
    const second = await desk.start();
    assert.equal(second.list().address, `http://${hostOf(port)}`, 'the address must not change');
    assert.deepEqual(await callOver(port, { cookie }), { id: 1, result: { called: 'keys' } });
    await soon(() => Promise.resolve(assert.equal(second.list().phones[0]?.isHere, false)));
    desk.wallMs += KEY_IDLE_MS;
    assert.equal(await callOver(port, { cookie }), 4_401);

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
    const { port, cookie } = await comeIn(phones);
    const page = new WebSocket(`ws://${hostOf(port)}/v1/socket`, { headers: { cookie } });
    await once(page, 'open');
    for (let month = 1; month <= 3; month += 1) {
      desk.wallMs += KEY_IDLE_MS - 1;
      page.send(JSON.stringify({ id: month, call: 'keys', params: {} }));
      const [data] = await once(page, 'message');
      assert.deepEqual(JSON.parse(String(data)), { id: month, result: { called: 'keys' } });
    }
    await soon(() =>
      Promise.resolve(
        assert.match(String(desk.kept), new RegExp(`"seenAt":${desk.wallMs}\\b`), 'the last use must be persisted'),
      ),
    );

    // Simulates a month of sleep with the socket still open.
    desk.wallMs += KEY_IDLE_MS;
    const closed = once(page, 'close');
    desk.tell({ type: 'members' });
    assert.equal((await closed)[0], 4_401);
    assert.deepEqual(phones.list().phones, []);
  }),
);

test('only its own address is served, and no other route', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port, cookie } = await comeIn(phones);
    const host = hostOf(port);
    const page = await ask(port, 'GET', '/', { headers: { host, cookie } });
    assert.deepEqual([page.text, page.headers['set-cookie']?.length], ['page', 1]);
    assert.equal((await ask(port, 'HEAD', '/', { headers: { host, cookie } })).headers['set-cookie']?.length, 1);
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
    const way = wayOf((await phones.add({ name: 'Two' })).url);
    assert.equal((await giveCode(way, { origin: 'http://evil.example' })).status, 403);
    assert.equal((await giveCode({ ...way, code: 'x'.repeat(2_000) })).status, 413);
    await assert.rejects(callOver(port, { cookie, origin: 'http://evil.example' }), /403/);
    assert.equal(await callOver(port, {}), 4_401);
  }),
);

test('ten wrong codes block an address', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const way = wayOf((await phones.add({ name: 'One' })).url);
    const wrong = { ...way, code: 'guessed' };
    for (let tries = 0; tries < 10; tries += 1) assert.equal((await giveCode(wrong)).status, 401);
    assert.equal((await giveCode(way)).status, 429);
  }),
);

test('one address cannot take all connections', TIMEOUT, () =>
  withDesk(async (_desk, phones) => {
    const { port } = wayOf((await phones.add({ name: 'One' })).url);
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
