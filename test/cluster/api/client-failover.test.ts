// @tier ci
/** The client with several members, of which one is killed, hangs, leaves or is removed. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import { connect, type Address } from '../../../main/client/index.ts';
import { issueCertificate, saveCertificate, testAuthority } from '../../certificates.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { untilOnSocket } from '../harness/client-socket.ts';
import { startLocalMember, startLocalTeam } from '../harness/local-members.ts';
import {
  removeDir,
  samePlace,
  soon,
  startMember,
  temporaryDir,
  until,
  type ServingMember,
  formTeamWith,
} from '../harness/member-harness.ts';
import type { RunningMember } from '../harness/member-harness.ts';

const root = testAuthority();
const FOUNDING = ['--create-team', 'Test', '--partitions', '8'];
const ALONE = { r: 'one', w: 'any' } as const;
/** More writes than a version lists as replaced. */
const MANY = 12;

/** @param startFirst Starts the first member, which needs a process for a real kill or a signal. */
async function setUp(t: TestContext, startFirst = startLocalMember) {
  const dir = await temporaryDir();
  const start = (dataDir: string, name: string, args: readonly string[]) =>
    (name === 'm1' ? startFirst : startLocalMember)(dataDir, name, args);
  const members = (await formTeamWith(start, dir, 2, FOUNDING)) as [ServingMember, ServingMember];
  t.after(async () => {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  });
  const killed = new Set<ServingMember>();
  const kill = (at: 0 | 1): Promise<void> => {
    killed.add(members[at]);
    return members[at].kill();
  };
  const restart = async (at: 0 | 1): Promise<void> => {
    members[at] = await start(members[at].dataDir, `m${at + 1}`, samePlace(members[at]));
  };
  const clientOf = async (...addresses: Address[]) => {
    const client = await connect({ members: addresses, ca: root.cert, retryForMs: PATIENCE_MS });
    t.after(() => client.close());
    return client;
  };
  /** An HTTPS proxy that can withhold the answers to writes. It answers checks itself, so load causes no switch. */
  const proxyOf = async (at: 0 | 1) => {
    const server = createServer(issueCertificate(root), (request, response) => {
      const pass = async (): Promise<unknown> => {
        const { method = '', url = '' } = request;
        const member = members[at];
        if (!proxy.isUp || killed.has(member)) return response.destroy();
        if (url === '/v1/team-id') return response.end(JSON.stringify({ teamId: member.teamId }));
        const headers = { ...(request.headers as Record<string, string>), host: undefined, connection: undefined };
        const answer = await member.ask(method, url, { headers, body: await buffer(request) });
        return (proxy.withholds && method !== 'GET') || response.writeHead(answer.status).end(answer.bytes);
      };
      pass().catch(() => response.destroy());
    });
    await once(server.listen(0, '127.0.0.1'), 'listening');
    t.after(() => server.close().closeAllConnections());
    const url = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const proxy = { url, token: members[at].token, isUp: true, withholds: false };
    return proxy;
  };
  return { members, kill, restart, clientOf, proxyOf };
}

test('writes that only a killed member had stored count once when it returns', TIMEOUT, async (t) => {
  const { members, kill, restart, clientOf, proxyOf } = await setUp(t, startMember);
  const [first, second] = [await proxyOf(0), await proxyOf(1)];
  const client = await clientOf(first, second);
  const bucket = client.session().bucket<number>('b', ALONE);
  const valuesAt = async (key: string, r: string) => {
    const headers = { accept: 'application/json' };
    const answer = await members[0].ask('GET', `/v1/buckets/b/keys/${key}?r=${r}`, { headers });
    return answer.status >= 400 ? answer.status : answer.json().siblings.map(({ value }: { value: string }) => value);
  };
  await members[0].ask('PUT', '/v1/buckets/b', { body: '{"merging":"auto"}' });
  await soon(async () => assert.equal((await members[1].ask('GET', '/v1/buckets/b')).json().merging, 'auto'));
  for (const key of ['update', 'put', 'delete', 'batch', 'moved']) await bucket.put(key, 0, { w: 'all' });
  const patch = (at: 0 | 1, writeId: string, query: string) =>
    soon(async () => {
      const request = { headers: { 'idempotency-key': writeId }, body: '{"add":{"n":-1}}' };
      const answer = await members[at].ask('PATCH', `/v1/buckets/b/keys/count?${query}`, request);
      assert.ok(answer.status < 300, answer.text);
    });
  await client.bucket('b').put('count', { n: 10 }, { w: 'all' });
  await patch(0, 'before', 'w=all');
  await kill(1);
  await patch(0, 'retried', 'w=any');
  first.withholds = true;
  const updating = bucket.update('update', (count = 0) => count + 1);
  await soon(async () => assert.deepEqual(await valuesAt('update', 'one'), ['1']));
  const writing = Promise.all([
    bucket.batch({ puts: [{ key: 'batch', value: 1 }] }),
    ...['put', 'new', 'moved'].map((key) => bucket.put(key, 1)),
    bucket.put('absent', 1, { ifAbsent: true }),
    bucket.delete('delete'),
    updating,
  ]);
  const keys = ['update', 'put', 'batch', 'new', 'absent', 'delete', 'moved'];
  for (const key of keys)
    await soon(async () => assert.deepEqual(await valuesAt(key, 'one'), key === 'delete' ? 404 : ['1']));
  await kill(0);
  await restart(1);
  assert.equal((await writing)[0].puts[0]?.ok, true);

  for (let round = 0; round < MANY; round += 1)
    await Promise.all(keys.map((key) => bucket.update(key, (count = 1) => count + 1)));
  await patch(1, 'retried', 'w=any&failover=1');
  const move = { from: { bucket: 'b', key: 'moved' }, to: { bucket: 'b', key: 'target' } };
  const moved = await members[1].ask('POST', '/v1/move', { body: JSON.stringify(move) });
  assert.equal(moved.status, 200, moved.text);
  await restart(0);
  await soon(async () => {
    for (const key of [...keys, 'target'])
      assert.deepEqual([key, await valuesAt(key, 'all')], [key, key === 'moved' ? 404 : [`${1 + MANY}`]]);
    assert.deepEqual(await valuesAt('count', 'all'), ['{"n":8}']);
  });
});

test('a retry that the next member cannot recognize has an unknown outcome', TIMEOUT, async (t) => {
  const { members, clientOf, proxyOf } = await setUp(t);
  const first = await proxyOf(0);
  const bucket = (await clientOf(first, await proxyOf(1))).bucket<number>('b', { w: 'all', timeoutMs: 60_000 });
  const other = (await clientOf(members[1])).bucket<number>('b', { w: 'all' });
  first.withholds = true;
  const unknown = { code: 'OUTCOME_UNKNOWN', writeId: /./ };
  const writing = Promise.all([
    bucket.batch({ puts: [{ key: 'batch', value: 1 }] }),
    assert.rejects(bucket.put('put', 1), unknown),
    assert.rejects(bucket.put('absent', 1, { ifAbsent: true }), unknown),
  ]);
  const keys = ['batch', 'put', 'absent'];
  for (const key of keys) await soon(async () => assert.equal(await other.get(key), 1));
  for (let round = 0; round < MANY; round += 1)
    await Promise.all(keys.map((key) => other.update(key, (count = 0) => count + 1)));
  first.isUp = false;
  const [{ puts }] = await writing;
  assert.deepEqual(
    puts.map((put) => put.ok || put.error.code),
    [unknown.code],
  );
  for (const key of keys) assert.equal(await bucket.get(key), 1 + MANY);
});

test('calls with scoped tokens leave a member that hangs', TIMEOUT, async (t) => {
  const { members, clientOf } = await setUp(t, startMember);
  const { child } = members[0] as RunningMember;
  const scope = { name: 'script', buckets: ['b'], write: true };
  const addresses = members.map(async (one) => ({
    url: one.url,
    ...(await (await clientOf(one)).tokens.create(scope)),
  }));
  const bucket = (await clientOf(...(await Promise.all(addresses)))).session().bucket<number>('b', ALONE);
  await bucket.put('k', 0, { w: 'all' });
  child.kill('SIGSTOP');
  await bucket.put('k', 1);
  await bucket.put('k', 2);
  child.kill('SIGCONT');
  assert.equal(await bucket.get('k', { r: 'all' }), 2);
});

test('a client reads no old values from a removed member', TIMEOUT, async (t) => {
  const { members, clientOf } = await setUp(t);
  const [removed, kept] = members;
  const bucketAt = async () => (await clientOf(...members)).bucket<number>('b');
  const [reader, writer, other] = [await bucketAt(), await bucketAt(), (await clientOf(kept)).bucket<number>('b')];
  await writer.put('k', 10, { w: 'all' });
  assert.equal((await kept.ask('POST', `/v1/members/${removed.memberId}/remove`)).status, 200);
  await soon(async () => assert.equal((await removed.ask('GET', '/readyz')).json().status, 'removed'));
  await other.update('k', () => 20);
  assert.equal(await reader.get('k', { r: 'all', retryForMs: 0 }), 20);
  await Promise.all(['x', 'y'].map((key) => writer.put(key, 1)));
  assert.deepEqual([await other.get('x'), await other.get('y')], [1, 1]);
  await kept.kill();
  await assert.rejects(reader.get('k', { retryForMs: 0 }), { code: 'NO_CONNECTION' });
  await assert.rejects(reader.get('k', { retryForMs: 0 }), { code: 'NO_CONNECTION' });
});

test('a client moves on from a member that was made a reader', TIMEOUT, async (t) => {
  const { members, clientOf } = await setUp(t);
  const [admin, reader] = members;
  const bucket = (await clientOf(reader, admin)).session().bucket<number>('b', ALONE);
  await bucket.put('k', 1, { w: 'all' });
  assert.equal((await admin.ask('PUT', '/v1/access', { body: '{"enabled":true}' })).status, 200);
  const demoted = await admin.ask('PUT', `/v1/members/${reader.memberId}/access`, { body: '{"access":"reader"}' });
  assert.equal(demoted.status, 200, demoted.text);
  await soon(async () => assert.equal((await reader.ask('GET', '/v1/status')).json().teamAccess.own, 'reader'));
  await bucket.put('k', 2);
  await soon(async () => assert.equal((await reader.ask('GET', '/v1/buckets/b/keys/k?r=one')).text, '2'));
  await admin.kill();
  assert.equal(await bucket.get('k'), 2);
  await assert.rejects(bucket.put('k', 3), { code: 'FORBIDDEN' });
});

test('each write counts once while its member leaves', TIMEOUT, async (t) => {
  const { members, clientOf } = await setUp(t);
  const bucket = (await clientOf(...members)).bucket<number>('b');
  const keys = ['x', 'y', 'z'];
  let rounds = 0;
  const count = async (): Promise<void> => {
    await Promise.all(keys.map((key) => bucket.update(key, (value = 0) => value + 1)));
    rounds += 1;
  };
  await count();
  const leaving = members[0].ask('POST', '/v1/leave');
  await until('the member has left', async () => {
    await count();
    return (await members[0].ask('GET', '/readyz')).json().status === 'no-team';
  });
  await leaving;
  await count();
  for (const key of keys) assert.equal(await bucket.get(key), rounds);
});

test('a feed resumes after a kill, and its cursor expires at another member', TIMEOUT, async (t) => {
  const { members, restart, clientOf } = await setUp(t, startMember);
  const client = await connect({ locate: () => members[0] });
  t.after(() => client.close());
  const other = (await clientOf(members[1])).bucket('b');
  const feed = client.bucket('b').watch({ since: 'now', allowPartial: true });
  const { cursor } = (await feed.next()).value ?? assert.fail();
  await members[0].kill();
  await restart(0);
  await other.put('k', 1, { w: 'all' });
  await soon(async () => assert.equal((await feed.next()).value?.key, 'k'));
  const both = (await clientOf(...members)).bucket('b');
  await members[0].kill();
  await assert.rejects(both.watch({ since: cursor, allowPartial: true }).next(), { code: 'CURSOR_EXPIRED' });
});

test('an attempt that arrives long after its retry is refused', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const [member = assert.fail()] = await startLocalTeam(dir, 1);
  t.after(() => member.kill().then(() => removeDir(dir)));
  const client = await connect({ locate: () => member });
  t.after(() => client.close());
  assert.equal((await member.ask('PUT', '/v1/buckets/lww', { body: '{"resolution":"lww"}' })).status, 200);
  for (const name of ['lww', 'siblings']) {
    const request = { headers: { 'idempotency-key': 'late' }, body: '0' };
    const attempt = async (query = '') =>
      (await member.ask('PUT', `/v1/buckets/${name}/keys/k${query}`, request)).status;
    const bucket = client.bucket<number>(name);
    assert.deepEqual([await attempt('?failover=2'), await attempt()], [200, 200]);
    for (let round = 0; round < MANY; round += 1) await bucket.update('k', (count = 0) => count + 1);
    for (const query of ['', '?failover=1', '?failover=2', '?failover=3'])
      assert.deepEqual([name, query, await attempt(query), await bucket.get('k')], [name, query, 400, MANY]);
  }
});

test('the client follows the feed of a member that serves HTTPS itself', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const { certFile, keyFile } = saveCertificate(dir, issueCertificate(root));
  const args = [...FOUNDING, '--tls-cert', certFile, '--tls-key', keyFile];
  const member = await startLocalMember(join(dir, 'm1'), 'm1', args);
  t.after(() => member.kill().then(() => removeDir(dir)));
  const { url, token } = member;
  await assert.rejects(connect({ url, token }), { code: 'NO_CONNECTION' });
  const client = await connect({ url, token, ca: root.cert });
  t.after(() => client.close());
  await untilOnSocket(client);
  const bucket = client.bucket<number>('b');
  const feed = bucket.watch({ since: 'now', allowPartial: true });
  await feed.next();
  await bucket.put('k', 1);
  await soon(async () => assert.equal((await feed.next()).value?.key, 'k'));
  const reads = ['k', 'missing', 'other'].map((key) => bucket.get(key, { ownCopy: true }));
  assert.deepEqual(await Promise.all(reads), [1, undefined, undefined]);
  const listed: string[] = [];
  for await (const { key } of bucket.list({ ownCopy: true })) listed.push(key);
  assert.deepEqual(listed, ['k']);
  await client.tokens.create({ name: 'Prometheus', metrics: true });
  assert.equal((await client.tokens.list())[0]?.metrics, true);
});
