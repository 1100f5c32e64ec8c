import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test, type TestContext } from 'node:test';
import { connect } from '../../../../main/client/index.ts';

/** Lists the requests for keys. @param answer Gets the number of these requests so far. */
async function connectToFake(t: TestContext, answer: (response: ServerResponse, count: number) => void) {
  const requests: string[] = [];
  const server = createServer(({ method, url, headers }, response) => {
    const query = method === 'GET' ? '' : url!.split('?')[1];
    if (url!.includes('/keys/')) requests.push([method, headers['x-causal-context'], query].join(' ').trim());
    answer(response, requests.length);
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const client = await connect({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: 't' });
  t.after(() => client.close());
  return { client, requests };
}

const accept = (response: ServerResponse, count: number) =>
  response.end(JSON.stringify({ context: `after-${count}`, siblings: [{}] }));
const widen = (response: ServerResponse, count: number) =>
  response.writeHead(412).end(JSON.stringify({ code: 'PRECONDITION_FAILED', message: '', context: `wider-${count}` }));

test('an overwrite reads once, and only its first attempt lets the member widen that context', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) =>
    count % 3 === 2 ? response.destroy() : accept(response, count),
  );
  const bucket = client.bucket('b', { overwrite: true });
  await bucket.put('k', 1);
  await client.bucket('b', { overwrite: true, r: 'all' }).delete('k');
  assert.deepEqual(requests, [
    'GET',
    'PUT after-1 widen=true',
    'PUT after-1',
    'GET',
    'DELETE after-4 widen=true&r=all',
    'DELETE after-4',
  ]);
});

test('a retry keeps the last context that the member has offered', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) =>
    count === 3 ? response.destroy() : (count === 2 ? widen : accept)(response, count),
  );
  await client.bucket('b', { overwrite: true }).put('k', 1);
  assert.deepEqual(requests, ['GET', 'PUT after-1 widen=true', 'PUT wider-2 widen=true', 'PUT wider-2']);
});

test('an overwrite that always loses ends as an ordinary write', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) =>
    (response.req.url!.includes('widen') ? widen : accept)(response, count),
  );
  await client.bucket('b', { overwrite: true }).put('k', 1);
  assert.deepEqual(requests.slice(-2), ['PUT wider-32 widen=true', 'PUT wider-33']);
});
