import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { test } from 'node:test';
import { connect } from '../../../../main/client/index.ts';

test('an overwrite reads once, and only its first attempt lets the member widen that context', async (t) => {
  const requests: string[] = [];
  const server = createServer(({ method, url, headers }, response) => {
    const query = method === 'GET' ? '' : url!.split('?')[1];
    if (url!.includes('/keys/')) requests.push([method, headers['x-causal-context'], query].join(' ').trim());
    if (requests.length % 3 === 2) response.destroy();
    else response.end(JSON.stringify({ context: `after-${requests.length}`, siblings: [{}] }));
  }).listen(0, '127.0.0.1');
  t.after(() => server.close());
  await once(server, 'listening');
  const client = await connect({ url: `http://127.0.0.1:${(server.address() as AddressInfo).port}`, token: 't' });
  t.after(() => client.close());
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
