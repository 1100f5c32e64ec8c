/** Idle timeouts and connection handling. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { request as httpRequest } from 'node:http';
import { connect } from 'node:net';
import { text } from 'node:stream/consumers';
import { setTimeout as delay } from 'node:timers/promises';
import { test } from 'node:test';
import { ApiError } from '../../../../../../main/contract/api-error.ts';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { startHttp } from '../../../../../../main/server/api/http/http-server.ts';
import { openListener } from '../../../../../../main/server/api/http/listener.ts';
import { filesToSpare } from '../../../../../../main/base/runtime/open-files.ts';
import { TIMEOUT } from '../../../../../patience.ts';

/** Longer than the scheduling delays of a busy machine. */
const IDLE_MS = 1_500;
const REPORT = { partitions: 1, exchanged: 1, differing: 0, repaired: 0 };

async function withServer(
  run: (port: number) => Promise<void>,
  idleTimeoutMs = IDLE_MS,
  call: (...args: Parameters<Dispatch['call']>) => Promise<unknown> = () => delay(2 * IDLE_MS, REPORT),
): Promise<void> {
  const dispatch = { call, require: () => undefined, onEvent: () => () => undefined } as unknown as Dispatch;
  const server = await startHttp({
    dispatch,
    backend: {} as never,
    serveFile: () => undefined as never,
    listen: { host: '127.0.0.1', port: 0 },
    guard: () => ({ checkSource: () => undefined, checkToken: () => undefined }) as never,
    onUnexpected: () => undefined,
    idleTimeoutMs,
  });
  try {
    await run(server.port);
  } finally {
    await server.stop();
  }
}

// @tier ci, portable
test('AE-11 a repair may take longer than the idle timeout', () =>
  withServer(async (port) => {
    const answer = await fetch(`http://127.0.0.1:${port}/v1/repair`, { method: 'POST' });
    assert.deepEqual(await answer.json(), REPORT);
  }));

test('a query’s signal aborts when its client disconnects', TIMEOUT, () => {
  const started = Promise.withResolvers<AbortSignal | undefined>();
  const result = Promise.withResolvers<never>();
  return withServer(
    async (port) => {
      const socket = connect(port, '127.0.0.1');
      socket.write('GET /v1/buckets/b/records HTTP/1.1\r\nHost: here\r\n\r\n');
      const signal = await started.promise;
      socket.destroy();
      assert.ok(signal?.aborted === false);
      await once(signal, 'abort');
      result.reject(signal.reason);
      assert.ok(signal.reason instanceof ApiError);
    },
    60_000,
    (_name, _params, _phone, _grant, signal) => {
      started.resolve(signal);
      return result.promise;
    },
  );
});

// @tier ci
test('a client that reads only after uploading gets the error', TIMEOUT, () =>
  withServer(async (port) => {
    const body = Buffer.alloc(32 * 1024 * 1024);
    for (const target of [
      'PUT /v1/nowhere',
      'PUT /v1/buckets/b/keys/k?w=1&w=2',
      'POST /v1/buckets/b/import?dryrun=true',
    ]) {
      const socket = connect(port, '127.0.0.1').pause();
      socket.write(`${target} HTTP/1.1\r\nHost: here\r\nConnection: close\r\nContent-Length: ${body.length}\r\n\r\n`);
      await new Promise<void>((resolve, reject) => socket.write(body, (error) => (error ? reject(error) : resolve())));
      assert.match(await text(socket), /\{"code":"(?:BAD_REQUEST|NOT_FOUND)"/, target);
    }
  }, 60_000),
);

test('a request that offers HTTP/2 is answered', TIMEOUT, () =>
  withServer(
    async (port) => {
      const socket = connect(port, '127.0.0.1');
      socket.write(
        'POST /v1/repair HTTP/1.1\r\nHost: here\r\nConnection: Upgrade, HTTP2-Settings\r\nUpgrade: h2c\r\nHTTP2-Settings: AAMAAABk\r\nContent-Length: 2\r\n\r\n{}',
      );
      socket.once('data', () =>
        socket.write('POST /v1/repair HTTP/1.1\r\nHost: here\r\nContent-Length: 0\r\nConnection: close\r\n\r\n'),
      );
      assert.equal((await text(socket)).match(/HTTP\/1\.1 200 OK/g)?.length, 2);
    },
    IDLE_MS,
    () => Promise.resolve(REPORT),
  ),
);

// @tier ci
test('SC-4 a client that stops midway is cut off', TIMEOUT, () =>
  withServer(async (port) => {
    const silent = connect(port, '127.0.0.1');
    const half = httpRequest({
      port,
      method: 'PUT',
      path: '/v1/buckets/b/keys/k',
      headers: { 'content-length': '10' },
    });
    half.write('12345');
    silent.resume();
    await Promise.all([
      new Promise((resolve) => silent.once('close', resolve)),
      new Promise((resolve) => half.once('error', resolve)),
    ]);
  }),
);

test('an unsendable response closes only its own connection', TIMEOUT, async () => {
  const unexpected: unknown[] = [];
  const listener = await openListener({
    listen: { host: '127.0.0.1', port: 0 },
    connectionsMax: 10,
    headerBytesMax: 1_024,
    onUnexpected: (error) => unexpected.push(error),
    serve: () => ({
      request(request, response) {
        // A response with a Content-Length cannot have trailers.
        if (request.url === '/unsendable') response.setHeader('Trailer', 'X-Count');
        return Promise.reject(new ApiError('NOT_FOUND', 'nothing here'));
      },
      upgrade: () => undefined,
      stop: () => undefined,
    }),
  });
  try {
    await assert.rejects(fetch(`http://127.0.0.1:${listener.port}/unsendable`));
    assert.equal(unexpected.length, 1);
    assert.equal((await fetch(`http://127.0.0.1:${listener.port}/`)).status, 404);
  } finally {
    await listener.stop();
  }
});

// @tier ci
test('each of 1,500 connections at once is answered', TIMEOUT, async () => {
  const crowd = 1_500;
  const everybody = Promise.withResolvers<void>();
  let come = 0;
  const count = (): void => {
    come += 1;
    if (come === crowd) everybody.resolve();
  };
  const answerTogether = async (): Promise<unknown> => {
    count();
    await everybody.promise;
    return REPORT;
  };
  await withServer(
    async (port) => {
      const answers = await Promise.all(
        Array.from({ length: crowd }, () => {
          const socket = connect(port, '127.0.0.1');
          // Count rejected clients too, so that the test does not wait for them.
          socket.once('close', count);
          socket.write('POST /v1/repair HTTP/1.1\r\nHost: here\r\nContent-Length: 0\r\nConnection: close\r\n\r\n');
          return text(socket).catch(String);
        }),
      );
      assert.deepEqual(
        answers.filter((answer) => !answer.startsWith('HTTP/1.1 200 ')),
        [],
      );
    },
    60_000,
    answerTogether,
  );
});

test('connections leave file descriptors for the store and peers', () => {
  assert.deepEqual(
    [1_024, 4_096, 20_000, Infinity].map((limit) => filesToSpare(limit)),
    [512, 2_048, 17_952, Infinity],
  );
});
