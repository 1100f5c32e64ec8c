/** Limits on the memory that HTTP requests use. */
import assert from 'node:assert/strict';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { PassThrough } from 'node:stream';
import { test } from 'node:test';
import type { Dispatch } from '../../../../../../main/server/api/dispatch.ts';
import { BODIES_BYTES_MAX, readBody, readJsonObject } from '../../../../../../main/server/api/http/exchange.ts';
import { allRoutes } from '../../../../../../main/server/api/http/routes/index.ts';
import type { Watchers } from '../../../../../../main/server/api/http/watch.ts';

const MEBIBYTE = 1024 * 1024;

function requestOf(headers: Readonly<Record<string, string>>): IncomingMessage & PassThrough {
  return Object.assign(new PassThrough(), { headers, complete: true }) as unknown as IncomingMessage & PassThrough;
}

test('oversized parameters are reported as a body, not as a value', async () => {
  const request = requestOf({ 'content-length': '65537' });
  request.end();
  await assert.rejects(readJsonObject(request, 65_536), {
    code: 'VALUE_TOO_LARGE',
    message: 'The body must be at most 65536 bytes.',
  });
});

test('QP-18 request bodies share one memory budget and release it', async () => {
  const open = Array.from({ length: BODIES_BYTES_MAX / MEBIBYTE }, () =>
    requestOf({ 'content-length': `${MEBIBYTE}` }),
  );
  const read = open.map((request) => readBody(request, MEBIBYTE));
  await assert.rejects(readBody(requestOf({ 'content-length': '1000' }), MEBIBYTE), { code: 'OVERLOADED' });
  await assert.rejects(
    readBody(requestOf({}), MEBIBYTE),
    { code: 'OVERLOADED' },
    'a body without a length must reserve memory too',
  );
  const [first, second, ...others] = open;
  first?.end('x');
  second?.destroy(new Error('gone'));
  await Promise.allSettled(read.slice(0, 2));
  const two = [requestOf({}), requestOf({ 'content-length': '1' })];
  const more = two.map((request) => readBody(request, MEBIBYTE));
  for (const request of [...two, ...others]) request.end('y');
  assert.deepEqual(
    (await Promise.all([...more, ...read.slice(2)])).map(String),
    [...two, ...others].map(() => 'y'),
  );
});

test('QP-18 a body without a length reserves memory as it arrives', async () => {
  const requests = [requestOf({}), requestOf({}), requestOf({})] as const;
  const [first, second, small] = requests.map((request) => readBody(request, BODIES_BYTES_MAX));
  requests[0].write(Buffer.alloc(BODIES_BYTES_MAX / 2));
  requests[1].write(Buffer.alloc(BODIES_BYTES_MAX / 2));
  await assert.rejects(async () => second, { code: 'OVERLOADED' });
  for (const request of requests) request.end();
  assert.deepEqual([(await first)?.length, (await small)?.length], [BODIES_BYTES_MAX / 2, 0]);
});

test('QP-18 concurrent exports and imports are limited', async () => {
  const never = {
    engine: () => ({ execute: () => new Promise(() => undefined), standing: () => ({ access: 'admin' }) }),
    level: () => undefined,
    session: () => ({}),
  } as unknown as Dispatch;
  const route = allRoutes(never, {} as never, {} as Watchers).find(({ path }) => path === '/v1/export');
  assert.ok(route !== undefined);
  const start = (): unknown =>
    route.handle(
      {
        query: new URLSearchParams(),
        response: {} as ServerResponse,
        request: requestOf({}),
        segments: [],
        method: 'GET',
      },
      {},
    );
  for (let transfer = 0; transfer < 4; transfer += 1) void start();
  await assert.rejects(async () => start(), { code: 'OVERLOADED' });
});
