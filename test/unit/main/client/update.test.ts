/** `update` under contention, and after lost answers. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { connect } from '../../../../main/client/index.ts';
import { accept, connectToFake, widen } from './fake-member.ts';
import { servedMember } from './served-member.ts';

const address = await servedMember();

test('concurrent updates by several clients of one member all count', async () => {
  const clients = await Promise.all([1, 2, 3].map(() => connect(address)));
  const stocks = clients.map((client) => client.bucket<number>('stock'));
  await Promise.all(
    stocks.map(async (stock) => {
      for (let count = 0; count < 10; count += 1) await stock.update('bolt', (left = 100) => left - 1);
    }),
  );
  const { siblings } = await stocks[0]!.read('bolt');
  assert.deepEqual(
    siblings.map(({ value }) => value),
    [70],
  );
  for (const client of clients) client.close();
});

test('an update starts again after a creation, a change and a deletion', async () => {
  await using client = await connect(address);
  await using other = await connect(address);
  const theirs = other.bucket<string>('restarts', { overwrite: true });
  const rivals = [() => theirs.put('k', 'created'), () => theirs.put('k', 'changed'), () => theirs.delete('k')];
  const seen: unknown[] = [];
  const result = await client.bucket<string>('restarts').update('k', async (value) => {
    await rivals[seen.push(value) - 1]?.();
    return `round ${seen.length}`;
  });
  assert.deepEqual(seen, [undefined, 'created', 'changed', undefined]);
  assert.deepEqual([result, await theirs.get('k')], ['round 4', 'round 4']);
});

// @tier ci
test('an update of a file starts again with other contents', async () => {
  await using client = await connect(address);
  await using other = await connect(address);
  const files = client.bucket('files', { as: 'stream' });
  const contents = (round: number) => Buffer.alloc(1_500_000 - round, round);
  let rounds = 0;
  await files.update('k', async () => {
    if ((rounds += 1) === 1) await other.bucket('files').put('k', 'rival');
    return Readable.from([contents(rounds)]);
  });
  assert.ok(contents(2).equals(await buffer((await files.get('k'))!)));
});

test('after an unknown outcome, an update repeats its write, and does not call `change` again', async (t) => {
  const ids = new Set<unknown>();
  const { client, requests } = await connectToFake(t, (response, count) => {
    if (response.req.method === 'PUT') ids.add(response.req.headers['idempotency-key']);
    if (count === 4) response.destroy();
    else (count === 2 ? widen : accept)(response, count);
  });
  const change = t.mock.fn((value = 0) => value * 10);
  assert.equal(await client.bucket<number>('b', { r: 'all' }).update('k', change), 30);
  assert.deepEqual(requests, [
    'GET',
    'PUT after-1 widen=true&r=all',
    'GET',
    'PUT after-3 widen=true&r=all',
    'PUT after-3',
  ]);
  assert.deepEqual([change.mock.callCount(), ids.size], [2, 1]);
});

test('an update stays guarded after a refusal that has stored nothing', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) => {
    if (count === 2) response.writeHead(429).end(JSON.stringify({ code: 'OVERLOADED', message: '' }));
    else (count === 3 ? widen : accept)(response, count);
  });
  assert.equal(await client.bucket<number>('b').update('k', (value = 0) => value * 10), 40);
  assert.deepEqual(requests.slice(2), ['PUT after-1 widen=true', 'GET', 'PUT after-4 widen=true']);
});

test('the refusal of a retry fails an update, because the first attempt may be stored', async (t) => {
  const { client } = await connectToFake(t, (response, count) =>
    count === 2 ? response.destroy() : (count === 3 ? widen : accept)(response, count),
  );
  const change = t.mock.fn(() => 1);
  await assert.rejects(client.bucket('b').update('k', change), { code: 'PRECONDITION_FAILED', writeId: /./ });
  assert.equal(change.mock.callCount(), 1);
});

test('an update that always loses fails without writing', async (t) => {
  const { client, requests } = await connectToFake(t, (response, count) =>
    (response.req.url!.includes('widen') ? widen : accept)(response, count),
  );
  await assert.rejects(
    client.bucket('b').update('k', () => 1),
    { code: 'PRECONDITION_FAILED', message: /Nothing was written/, writeId: undefined },
  );
  assert.deepEqual([requests.length, requests.at(-1)], [64, 'PUT after-63 widen=true']);
});
