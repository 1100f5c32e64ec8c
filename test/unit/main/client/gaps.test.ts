/** Reads whose answers are marked, or omit something. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { StoreBucket } from '../../../../main/client/index.ts';
import { accept, connectToFake } from './fake-member.ts';

const MEMBERS = [{ memberId: 'id-1', name: 'Ben’s laptop', status: 'up', liveness: 'dead' }];
const STALE = { maybeStale: true, away: ['id-1'], owners: 5 };
const VALUE = { context: 'c', siblings: [{ value: '1', encoding: 'utf8' }] };

type Read = (bucket: StoreBucket<unknown>, options: object) => Promise<unknown>;
const LISTS: readonly Read[] = [
  (bucket, options) => bucket.list(options).next(),
  (bucket, options) => bucket.entries(options).next(),
  (bucket, options) => bucket.conflicts(options).next(),
  (bucket, options) => bucket.query(options).next(),
];
const READS: readonly Read[] = [
  ...LISTS,
  (bucket, options) => bucket.get('k', options),
  (bucket, options) => bucket.get('absent', options),
  (bucket, options) => bucket.read('k', options),
  (bucket, options) => bucket.history('k', options),
  (bucket, options) => bucket.history('absent', options),
  (bucket, options) => bucket.update('k', () => 2, options),
  async (bucket, options) => {
    const [get] = (await bucket.batch({ gets: ['k'] }, options)).gets;
    if (get?.ok === false) throw get.error;
  },
];

/** Every answer about a bucket has these marks. Without `members`, the token may not list them. */
async function markedClient(t: TestContext, marks: object, members?: readonly object[]) {
  const { client } = await connectToFake(t, (response) => {
    const url = response.req.url!;
    const send = (status: number, body: object) => response.writeHead(status).end(JSON.stringify(body));
    const lists = { keys: [{ key: 'k' }], conflicts: [], records: [], warnings: [], versions: [] };
    if (url === '/v1/members') send(members ? 200 : 403, members ?? { code: 'FORBIDDEN' });
    else if (url.includes('/absent')) send(404, { code: 'NOT_FOUND', ...marks });
    else send(200, { ...VALUE, ...lists, gets: [{ status: 200, ...VALUE, ...marks }], ...marks });
  });
  return (defaults: object = {}) => client.bucket('b', { retryForMs: 0, ...defaults });
}

test('a marked read fails, and names the missing devices and the option', async (t) => {
  const bucket = await markedClient(t, STALE, MEMBERS);
  const details = { maybeStale: true, away: ['id-1'] };
  for (const read of READS)
    for (const options of [{}, { r: 3, w: 'all' }, { allowStale: false, r: 'one' }])
      await assert.rejects(
        read(bucket(), options),
        { code: 'QUORUM_UNREACHABLE', message: /Ben’s laptop.*allowStale: true/, details },
        String(read),
      );
  await assert.rejects((await markedClient(t, STALE))().get('k'), { code: 'QUORUM_UNREACHABLE', message: /id-1/ });
});

test('options that ask for less accept a marked read, in a call or a handle', async (t) => {
  const bucket = await markedClient(t, STALE, MEMBERS);
  for (const options of [{ allowStale: true }, { fallback: true }, { sloppy: true }, { w: 'any' }, { r: 2 }])
    for (const read of READS) {
      await read(bucket(), options);
      await read(bucket(options), {});
    }
  for (const read of LISTS) await read(bucket(), { allowPartial: true });
});

test('a handle that writes to fallbacks also reads from them', async (t) => {
  const asked: boolean[] = [];
  const { client } = await connectToFake(t, (response, count) => {
    if (count > 0) asked.push(response.req.url!.includes('sloppy=true'));
    accept(response, count);
  });
  for (const options of [{ w: 'any' }, { fallback: true }, {}, { w: 'any', sloppy: false }] as const)
    await client.bucket('b', options).get('k');
  assert.deepEqual(asked, [true, true, false, false]);
});

test('a write does not fail for a mark', async (t) => {
  const bucket = await markedClient(t, STALE, MEMBERS);
  assert.equal((await bucket().put('k', 1, { ifAbsent: true })).maybeStale, true);
  assert.equal((await bucket().put('k', 1, { overwrite: true })).maybeStale, true);
});

test('only `allowPartial` accepts a list without some partitions', async (t) => {
  const bucket = await markedClient(t, { partial: [3] }, MEMBERS);
  const refused = { code: 'QUORUM_UNREACHABLE', message: /Ben’s laptop.*allowPartial: true/ };
  for (const read of LISTS) {
    await assert.rejects(read(bucket(), { allowStale: true }), refused);
    await read(bucket(), { allowPartial: true });
  }
});

test('a query that drops records and a truncated history fail without a retry', async (t) => {
  const warnings = [{ code: 'FORMULA_ERROR', message: 'Division by zero.', omits: true }];
  const patient = { retryForMs: Infinity };
  const queried = (await markedClient(t, { warnings }))(patient);
  await assert.rejects(queried.query().next(), { code: 'PARTIAL_RESULT', message: /Division by zero.*allowPartial/ });
  await queried.query({ allowPartial: true }).next();
  const cut = (await markedClient(t, { partial: { silent: [], cut: true } }))(patient);
  await assert.rejects(cut.history('k'), { code: 'PARTIAL_RESULT' });
  assert.equal((await cut.history('k', { allowPartial: true })).partial, true);
});
