import assert from 'node:assert/strict';
import { test } from 'node:test';
import { accept, connectToFake, widen } from './fake-member.ts';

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
