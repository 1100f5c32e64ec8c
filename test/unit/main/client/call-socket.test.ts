// @tier ci
/** The client's WebSocket, against the member's listener and a dispatcher whose writes end when the test says so. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { getEventListeners, once } from 'node:events';
import { createServer, type IncomingMessage } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Duplex } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { runInNewContext } from 'node:vm';
import { WebSocket, WebSocketServer } from 'ws';
import { CallSockets } from '../../../../main/client/call-socket.ts';
import { locatorsOf } from '../../../../main/client/endpoint.ts';
import { connect, type ConnectOptions } from '../../../../main/client/index.ts';
import { ApiError } from '../../../../main/contract/api-error.ts';
import { tcpGuard } from '../../../../main/server/api/http/guard.ts';
import { startHttp } from '../../../../main/server/api/http/http-server.ts';
import { TOKEN_PREFIX } from '../../../../main/server/api/tokens/tokens.ts';
import { CallGate } from '../../../../main/server/encryption/gate.ts';
import { CLIENT_SOCKET_PATH, SOCKET_MESSAGE_BYTES_MAX } from '../../../../main/shared/joined-calls.ts';
import { isOnSocket, untilOnSocket } from '../../../cluster/harness/client-socket.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../../patience.ts';
import { testScope, VirtualClock } from '../../../virtual-time.ts';

interface Held {
  readonly key: string;
  readonly writeId: string;
  readonly failover?: number;
  end(error?: Error): void;
}

/** A numeric key has a value of that length. */
async function serve(t: TestContext) {
  const state = { status: 'up', token: 'token', reads: 0, subscriptions: 0 };
  const held: Held[] = [];
  const logged: unknown[] = [];
  const requests = new Set<IncomingMessage>();
  const gate = new CallGate();
  const server = await startHttp({
    dispatch: {
      async read({ key }: Held) {
        state.reads += 1;
        const siblings = Number(key) > 0 ? [{ value: 'x'.repeat(Number(key)), encoding: 'utf8' }] : [];
        return { outcome: { siblings: [] }, result: async () => ({ context: 'c', siblings }) };
      },
      write: (params: Held) =>
        new Promise((resolve, reject) => {
          held.push({ ...params, end: (error) => (error ? reject(error) : resolve({ context: params.key })) });
        }),
      call: async () => ({ teamId: 'ours' }),
      require: () => undefined,
      onEvent: () => ((state.subscriptions += 1), () => undefined),
      tokens: { authenticate: () => ({}) },
    } as never,
    backend: {
      gate,
      scope: testScope(new VirtualClock()),
      counts: () => ({}),
      engine: () => ({ standing: () => state, condition: () => ({}) }),
    } as never,
    serveFile: () => undefined as never,
    listen: { host: '127.0.0.1', port: 0 },
    guard(port) {
      const current = () => tcpGuard({ host: '127.0.0.1', port, token: state.token });
      return { ...current(), checkToken: (request) => (requests.add(request), current().checkToken(request)) };
    },
    onUnexpected: (error) => logged.push(error),
  });
  t.after(() => server.stop());
  const address = { url: server.address, token: state.token };
  const arrived = (count: number) => soon(async () => assert.equal(held.length, count));
  const lastSocket = () => [...requests].findLast(({ url }) => url === CLIENT_SOCKET_PATH)!.socket;
  const open = async (headers = {}, path = CLIENT_SOCKET_PATH) => {
    const socket = new WebSocket(server.address + path, { headers: { authorization: 'Bearer token', ...headers } });
    t.after(() => socket.terminate());
    await once(socket, 'open');
    return socket;
  };
  return { server, address, state, gate, held, logged, requests, arrived, lastSocket, open };
}

async function onSocket(t: TestContext, options: ConnectOptions) {
  const client = await connect(options);
  t.after(() => client.close());
  await untilOnSocket(client);
  return { client, bucket: client.bucket('b', { as: 'text' }) };
}

const message = (count: number, call: object): string =>
  JSON.stringify({ first: 0, bucket: 'b', query: '', calls: Array.from({ length: count }, () => call) });

// @tier quick
test('a slow, failed or aborted call does not affect the others on its socket', TIMEOUT, async (t) => {
  const { address, held, logged, arrived, lastSocket } = await serve(t);
  const { client, bucket } = await onSocket(t, { ...address, retryForMs: 0 });
  const [slow, bug, busy] = ['slow', 'bug', 'busy'].map((key) => bucket.put(key, ''));
  await arrived(3);
  held[1]!.end(new Error('a bug'));
  await assert.rejects(bug!, { code: 'INTERNAL', status: 500 });
  held[2]!.end(new ApiError('OVERLOADED', 'Busy.'));
  await assert.rejects(busy!, { status: 429, retryAfterMs: 1_000, writeId: held[2]!.writeId });
  assert.ok(await isOnSocket(client));

  const [stop, socket] = [new AbortController(), lastSocket()];
  const aborted = bucket.put('aborted', '', { signal: stop.signal });
  await arrived(4);
  stop.abort(new Error('enough'));
  await assert.rejects(aborted, /enough/);
  held[0]!.end();
  assert.equal((await slow!).context, 'slow');
  assert.match(String(logged), /a bug/);
  await soon(async () => assert.ok(socket.destroyed));

  await untilOnSocket(client);
  const closed = bucket.put('closed', '');
  await arrived(5);
  client.close();
  await assert.rejects(closed, { code: 'CLOSED' });
  await soon(async () => assert.ok(lastSocket().destroyed));
});

test('the client masks its frames, and ends with a Close frame', TIMEOUT, async (t) => {
  const { address, lastSocket } = await serve(t);
  const { client, bucket } = await onSocket(t, address);
  const chunks: Buffer[] = [];
  const socket = lastSocket().prependListener('data', (chunk: Buffer) => chunks.push(Buffer.from(chunk)));
  await bucket.get('a readable key');
  assert.doesNotMatch(String(Buffer.concat(chunks.splice(0))), /a readable key/);
  client.close();
  await once(socket, 'close');
  const frame = Buffer.concat(chunks);
  assert.deepEqual([frame[0], frame.readUInt16BE(2) ^ frame.readUInt16BE(6)], [0x88, 1000]);
});

test('a call ignores fake timers, takes bytes of another realm, and releases its signal', TIMEOUT, async (t) => {
  const { address, held, arrived, lastSocket } = await serve(t);
  const { client } = await onSocket(t, { ...address, retryForMs: 0 });
  const { signal } = new AbortController();
  t.mock.timers.enable({ apis: ['setTimeout'] });
  const put = client
    .bucket('b', { as: 'bytes' })
    .put('k', runInNewContext('new Uint8Array(1)') as Uint8Array, { signal });
  await once(lastSocket(), 'data');
  t.mock.timers.tick(3_600_000);
  t.mock.timers.reset();
  await arrived(1);
  held[0]!.end();
  await put;
  assert.deepEqual(getEventListeners(signal, 'abort'), []);
});

test('after a lost socket, each call follows its own retry limit', TIMEOUT, async (t) => {
  const { address, held, arrived, lastSocket } = await serve(t);
  const { bucket } = await onSocket(t, address);
  const [retried, failed] = [bucket.put('a', ''), bucket.put('b', '', { retryForMs: 0 })];
  await arrived(2);
  lastSocket().destroy();
  await assert.rejects(failed, { code: 'NO_CONNECTION', writeId: held[1]!.writeId });
  await arrived(3);
  assert.equal(held[2]!.writeId, held[0]!.writeId);
  held[2]!.end();
  await retried;
});

test('a token that is no longer valid stops working on an open socket', TIMEOUT, async (t) => {
  const { address, state } = await serve(t);
  const fixed = await onSocket(t, address);
  const located = await onSocket(t, { locate: () => ({ ...address, token: state.token }), retryForMs: 0 });
  state.token = 'another';
  await assert.rejects(fixed.bucket.get('1'), { code: 'UNAUTHORIZED', status: 401 });
  assert.equal(await located.bucket.get('1'), 'x');
});

test('new and running calls leave a member that becomes unfit', TIMEOUT, async (t) => {
  const [a, b] = [await serve(t), await serve(t)];
  const { bucket } = await onSocket(t, { members: [a.address, b.address] });
  const running = bucket.put('running', '');
  await a.arrived(1);
  a.state.status = 'leaving';
  const later = bucket.put('later', '', { retryForMs: 0 });
  await b.arrived(2);
  for (const write of b.held) write.end();
  await Promise.all([running, later]);
  assert.equal(a.held.length, 1);
  const failovers = Object.fromEntries(b.held.map(({ key, failover }) => [key, failover]));
  assert.deepEqual(failovers, { running: 1, later: undefined });
});

test('a call waits for a conversion, and a stopping member answers running calls', TIMEOUT, async (t) => {
  const { server, address, gate, held, requests, arrived } = await serve(t);
  const { bucket } = await onSocket(t, { ...address, retryForMs: 0 });
  const running = bucket.put('running', '');
  await arrived(1);
  await gate.close();
  const waiting = bucket.get('1');
  await soon(async () => assert.match([...requests].at(-1)!.url!, /keys\/1/));
  gate.open();
  assert.equal(await waiting, 'x');
  const stopped = server.stop();
  held[0]!.end();
  await Promise.all([running, stopped]);
});

test('large requests and answers use HTTP', TIMEOUT, async (t) => {
  const { address, state, held, arrived } = await serve(t);
  const [reader, writer] = [await onSocket(t, address), await onSocket(t, { ...address, retryForMs: 0 })];
  state.reads = 0;
  for (const reads of [2, 3]) {
    assert.equal((await reader.bucket.get('300000'))?.length, 300_000);
    assert.equal(state.reads, reads);
  }
  const writes = Array.from({ length: 20 }, (_, at) => writer.bucket.put(`${at}`, 'x'.repeat(16_000)));
  await arrived(20);
  for (const write of held) write.end();
  await Promise.all(writes);
});

test('a request times out after its own silence, while others are answered', TIMEOUT, async (t) => {
  const { address, held, arrived } = await serve(t);
  const [clock, endpoint] = [new VirtualClock(), await locatorsOf(address)[0]!()];
  const sockets = new CallSockets(t.signal, clock);
  await soon(async () => assert.ok(sockets.acquire(endpoint)));
  const events: string[] = [];
  for (const bucket of ['silent', 'answered'])
    sockets
      .acquire(endpoint)!
      .send({
        bucket,
        query: '',
        calls: ['a', 'b'].map((key) => ({ method: 'PUT', key })),
        silenceMs: 100,
        receive: ({ index }) => events.push(`${bucket} ${index}`),
        end: (cause) => events.push(`${bucket}: ${cause?.message}`),
      });
  await arrived(4);
  await clock.advance(60);
  held[3]!.end();
  await soon(async () => assert.deepEqual(events, ['answered 1']));
  await clock.advance(99);
  assert.deepEqual(events.slice(1), ['silent: no answer']);
  await clock.advance(1);
  assert.deepEqual(events.slice(2), ['answered: no answer']);
});

test('calls stay on HTTP if the upgrade is refused, hangs, or leads nowhere', TIMEOUT, async (t) => {
  const mute = new WebSocketServer({ noServer: true, autoPong: false });
  const faults: ((socket: Duplex, request: IncomingMessage) => unknown)[] = [
    (socket) => socket.end('HTTP/1.1 404 Refused\r\nContent-Length: 0\r\n\r\n'),
    (socket) => socket.write('HTTP/1.1 101 OK\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n\r\n'),
    (socket) => socket.destroy(),
    () => undefined,
    (socket, request) => mute.handleUpgrade(request, socket, Buffer.alloc(0), () => undefined),
  ];
  for (const fault of faults) {
    const upgrades: Duplex[] = [];
    const server = createServer((_, response) => response.end('{"context":"","siblings":[]}'));
    server.on('upgrade', (request, socket) => {
      upgrades.push(
        socket
          .on('error', () => undefined)
          .on('end', () => socket.destroy())
          .resume(),
      );
      fault(socket, request);
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.after(() => server.close().closeAllConnections());
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const client = await connect({ url, token: 'token', retryForMs: 0 });
    for (let round = 0; round < 3; round += 1) {
      assert.equal(await isOnSocket(client), false);
      await soon(async () => assert.equal(upgrades.length, 1));
    }
    client.close();
    await soon(async () => assert.ok(upgrades[0]!.destroyed));
  }
});

test('a socket keeps a program running only during a call', TIMEOUT, async (t) => {
  const { address } = await serve(t);
  const program = `
    import { subscribe } from 'node:diagnostics_channel';
    import { connect } from ${JSON.stringify(import.meta.resolve('../../../../main/client/index.ts'))};
    const bucket = (await connect(${JSON.stringify(address)})).bucket('b');
    let sinceHttp = 0;
    subscribe('http.client.request.start', () => (sinceHttp = 0));
    for (; sinceHttp < 3; sinceHttp += 1) await bucket.get('k');
    console.log(process.getActiveResourcesInfo().filter((name) => /TCP|Timeout/.test(name)));`;
  const { stdout } = await promisify(execFile)(process.execPath, ['--input-type=module', '-e', program], TIMEOUT);
  assert.equal(stdout.trim(), '[]');
});

test('a socket needs the full token, gets no events, and takes no window’s place', TIMEOUT, async (t) => {
  const { state, open } = await serve(t);
  await assert.rejects(open({ authorization: 'Bearer wrong' }), /401/);
  for (const headers of [{ origin: 'null' }, { 'x-scope': '{}' }, { authorization: `Bearer ${TOKEN_PREFIX}x` }])
    await assert.rejects(open(headers), /403/);
  await Promise.all(Array.from({ length: 64 }, () => open()));
  await assert.rejects(open(), /429/);
  assert.equal(state.subscriptions, 0);
  await open({}, '/v1/socket?token=token');
});

test('a member bounds the messages, running calls and unsent answers of a socket', TIMEOUT, async (t) => {
  const { held, logged, open, lastSocket } = await serve(t);
  const put = { method: 'PUT', key: 'k' };
  for (const invalid of ['{', 'null', message(65, put), message(1, put).padEnd(SOCKET_MESSAGE_BYTES_MAX + 1)]) {
    const socket = await open();
    socket.send(invalid);
    await once(socket, 'close');
  }
  const busy = await open();
  for (const count of [64, 64, 64, 64, 1]) busy.send(message(count, put));
  assert.deepEqual(JSON.parse(String((await once(busy, 'message'))[0])), { index: 0, status: 303 });
  assert.equal(held.length, 256);
  for (const write of held) write.end();

  const stalled = await open();
  const socket = lastSocket();
  socket.cork();
  stalled.send(message(64, { method: 'GET', key: '100000' }));
  await soon(async () => assert.ok(socket.writableLength > 2 ** 20));
  assert.ok(socket.writableLength < 2 * 2 ** 20);
  for (let count = 0; count < 2_000; count += 1) stalled.send(message(64, put));
  await once(stalled, 'close');
  assert.deepEqual([held.length, logged], [256, []]);
});
