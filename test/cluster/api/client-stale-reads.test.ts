// @tier ci
/** The client at a removed member, which marks every read as maybe stale. */
import assert from 'node:assert/strict';
import { after, before, describe, it } from 'node:test';
import { connect, type StoreClient } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { startLocalTeam } from '../harness/local-members.ts';
import { removeDir, soon, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { toArray } from './client-store.ts';

const REFUSED = { code: 'QUORUM_UNREACHABLE', details: { maybeStale: true } };
const ONCE = { retryForMs: 0 };
const STRICT = { allowStale: false, ...ONCE };

describe('a client of a removed member', TIMEOUT, () => {
  let dir: string;
  let kept: ServingMember;
  let removed: ServingMember;
  let current: StoreClient;
  let client: StoreClient;

  before(async () => {
    dir = await temporaryDir();
    [kept, removed] = (await startLocalTeam(dir, 2)) as [ServingMember, ServingMember];
    current = await connect({ dataDir: kept.dataDir });
    client = await connect({ dataDir: removed.dataDir, onWarning: ({ message }) => assert.fail(message) });
    const bucket = current.bucket('b', { overwrite: true });
    for (const key of ['changed', 'deleted']) await bucket.put(key, 'old', { w: 'all' });
    await bucket.delete('deleted', { w: 'all' });
    assert.equal((await kept.ask('POST', `/v1/members/${removed.memberId}/remove`)).status, 200);
    await soon(async () => assert.equal((await removed.ask('GET', '/readyz')).json().status, 'removed'));
    for (const key of ['changed', 'deleted', 'created']) await bucket.put(key, 'new');
  });
  after(async () => {
    for (const one of [current, client]) one?.close();
    await Promise.all([kept?.kill(), removed?.kill()]);
    await removeDir(dir);
  });

  it('`allowStale: true` gets old values, and a batch marks them', async () => {
    const bucket = client.bucket('b', { r: 'quorum', allowStale: true });
    assert.deepEqual([await bucket.get('changed'), await bucket.get('created')], ['old', undefined]);
    const { gets } = await bucket.batch({ gets: ['changed', 'deleted', 'created'] });
    assert.deepEqual(
      gets.map((get) => get.ok && [get.value, get.maybeStale]),
      ['old', undefined, undefined].map((value) => [value, true]),
    );
  });

  it('a value and an absence are refused, by default and with `allowStale: false`', async () => {
    for (const [bucket, options] of [
      [client.bucket('b'), ONCE],
      [client.bucket('b', { r: 'one' }), STRICT],
      [client.bucket('b', { ...STRICT, r: 'quorum' }), {}],
    ] as const)
      for (const key of ['changed', 'deleted', 'created']) {
        await assert.rejects(bucket.get(key, options), REFUSED);
        await assert.rejects(bucket.read(key, options), REFUSED);
        await assert.rejects(
          bucket.update(key, () => assert.fail('changed a stale value'), options),
          REFUSED,
        );
        await assert.rejects(bucket.entries({ ...options, prefix: key }).next(), REFUSED);
        const [get] = (await bucket.batch({ gets: [key] }, options)).gets;
        assert.deepEqual(get?.ok === false && { code: get.error.code, details: get.error.details }, REFUSED);
      }
  });

  it('lists, queries, histories and watches are refused, with the cause and the option', async () => {
    const bucket = client.bucket('b', ONCE);
    const refused = { ...REFUSED, message: /no longer in the team.*allowStale: true/ };
    for (const list of [bucket.list, bucket.conflicts, bucket.query]) await assert.rejects(list().next(), refused);
    await assert.rejects(bucket.history('changed'), refused);
    for (const watch of [bucket.watch(), bucket.watch({ since: 'now' })])
      await assert.rejects(watch.next(), { code: 'PARTIAL_FEED', message: /allowPartial: true/ });
  });

  it('`allowPartial` with `allowStale: false` lets `entries` miss keys, but not return stale values', async () => {
    const options = { ...STRICT, allowPartial: true, onWarning: () => undefined };
    assert.deepEqual(await toArray(client.bucket('b').entries({ ...options, prefix: 'created' })), []);
    await assert.rejects(client.bucket('b').entries(options).next(), REFUSED);
  });

  it('a call overrides the bucket’s `allowStale`', async () => {
    const codes: string[] = [];
    const bucket = client.bucket('b', { ...STRICT, onWarning: ({ code }) => codes.push(code) });
    const stale = { allowStale: true };
    assert.equal(await bucket.get('changed', stale), 'old');
    assert.equal((await bucket.history('deleted', stale)).versions[0]?.value, 'old');
    assert.deepEqual([(await toArray(bucket.list(stale))).length, await toArray(bucket.conflicts(stale))], [1, []]);
    assert.deepEqual(new Set(codes), new Set(['MAYBE_STALE']));
  });

  it('the remaining member’s reads are neither marked nor refused', async () => {
    const bucket = current.bucket('b', STRICT);
    await soon(async () => {
      assert.deepEqual([await bucket.get('changed'), await bucket.get('absent')], ['new', undefined]);
      assert.equal((await toArray(bucket.entries())).length, 3);
      const { gets } = await bucket.batch({ gets: ['absent'] });
      assert.deepEqual(gets, [{ key: 'absent', ok: true, value: undefined }]);
    });
  });
});
