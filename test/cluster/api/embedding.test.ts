// @tier full: each case starts its own members
/** Uses `ringleaf/member` and `ringleaf/testing` from the build, as a program does. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import type * as ClientModule from '../../../main/client/index.ts';
import type { MemberInfo, Placement } from '../../../main/contract/index.ts';
import type * as MemberModule from '../../../main/embed/member.ts';
import type * as TestingModule from '../../../main/embed/testing.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { removeDir, soon, temporaryDir } from '../harness/member-harness.ts';

if (process.env['TEST_LAUNCHER'] === undefined)
  await (await import('../../../main/scripts/build.ts')).build({ only: ['main', 'client'] });

const load = <Module>(name: string): Promise<Module> => import(name) as Promise<Module>;
const { RingleafError } = await load<typeof ClientModule>('ringleaf');
const { startMember } = await load<typeof MemberModule>('ringleaf/member');
const { startCluster } = await load<typeof TestingModule>('ringleaf/testing');

const run = promisify(execFile);
const SMALL = { partitions: 8, http: '127.0.0.1:0' };

/** Returns a folder, and a function that starts members in it. The test's end removes both. */
async function workspace(t: TestContext) {
  const dir = await temporaryDir();
  const members: MemberModule.Member[] = [];
  t.after(async () => {
    await Promise.all(members.map((member) => member.close()));
    await removeDir(dir);
  });
  const start = async (name: string, options: Partial<MemberModule.MemberOptions> = {}) => {
    const member = await startMember({ dataDir: join(dir, name), ...options });
    members.push(member);
    return member;
  };
  return { dir, start };
}

async function ask<T>({ ui }: MemberModule.MemberDetails, method: string, path: string, body?: object): Promise<T> {
  const headers = {
    authorization: `Bearer ${new URL(ui!).searchParams.get('token')}`,
    'content-type': 'application/json',
  };
  const response = await fetch(new URL(path, ui!), { method, headers, body: body ? JSON.stringify(body) : null });
  const text = await response.text();
  assert.ok(response.ok, text);
  return JSON.parse(text) as T;
}

async function fails(work: Promise<unknown>, code: string, message = /./): Promise<void> {
  await assert.rejects(work, { code, message });
  await assert.rejects(work, RingleafError);
}

// @tier ci
test(
  'the README’s cart ignores its host’s settings, prints only its result, and leaves nothing',
  TIMEOUT,
  async (t) => {
    const { dir } = await workspace(t);
    const cart = blocksOf(pageAt('README.md')).find(({ language }) => language === 'js')!.text;
    const env = {
      ...process.env,
      ...Object.fromEntries(['TMPDIR', 'TEMP', 'HOME', 'RINGLEAF_DATA_DIR'].map((name) => [name, dir])),
      RINGLEAF_JOIN: 'no invite',
      RINGLEAF_LOG_LEVEL: 'debug',
      NODE_OPTIONS: '--input-type=module',
    };
    const output = await run(process.execPath, ['-e', cart], { cwd: ROOT, env, timeout: PATIENCE_MS });
    assert.deepEqual(output, { stdout: "[ 'bread', 'milk', 'tea' ]\n", stderr: '' });
    assert.deepEqual(await readdir(dir), []);
  },
);

// @tier quick
test('an empty folder becomes a team of one on loopback, and its member leaves the host alone', TIMEOUT, async (t) => {
  const { start } = await workspace(t);
  const listeners = () => process.eventNames().map((name) => [name, process.listenerCount(name)]);
  const before = listeners();
  const member = await start('a');
  assert.deepEqual(listeners(), before);
  assert.match(member.listen.join(), /^\/ip4\/127\.0\.0\.1\/tcp\/\d+\/p2p\/\w+$/);
  assert.equal(member.http, null);
  const notes = member.client.bucket('notes');
  await notes.put('a', 1);
  assert.equal(await notes.get('a'), 1);
  assert.notEqual(await member.invite(), await member.invite());
  await fails(member.invite({ expiresInS: 0 }), 'BAD_REQUEST', /expiresInS/);

  await Promise.all([member[Symbol.asyncDispose](), member.close()]);
  assert.throws(() => process.kill(member.pid, 0), { code: 'ESRCH' });
  assert.equal(await member.exited, undefined);
  await member.close();
  await fails(notes.get('a'), 'CLOSED');
  await fails(member.invite(), 'CLOSED');
});

// @tier quick
test('unknown and mistyped options are refused before anything starts', async (t) => {
  const { dir: dataDir } = await workspace(t);
  for (const [start, options, message] of [
    [startMember, undefined, /takes an object/],
    [startMember, {}, /needs the option dataDir/],
    [startMember, { dataDir: '' }, /^dataDir must be/],
    [startMember, { dataDir, peers: [] }, /no option "peers".* peer,/],
    [startMember, { dataDir, relay: 'false' }, /^relay must be a boolean/],
    [startMember, { dataDir, listen: [4001] }, /^listen must be/],
    [startCluster, 3, /takes an object/],
    [startCluster, { members: 0 }, /^members must be/],
    [startCluster, { members: 2.5 }, /^members must be/],
    [startCluster, { members: [{ dataDir }] }, /no option "dataDir"/],
  ] as const)
    await assert.rejects((start as (given: unknown) => Promise<unknown>)(options), { name: 'TypeError', message });
  assert.deepEqual(await readdir(dataDir), []);
});

test('a failed start says why and releases its folder, and a folder keeps its team', TIMEOUT, async (t) => {
  const { start } = await workspace(t);
  const a = await start('a', SMALL);
  await a.client.bucket('notes').put('a', 1);
  await fails(start('a'), 'TEAM_UNAVAILABLE', /already running on .* another dataDir/);
  await assert.rejects(start('b', { httpHost: 'a b' }), { name: 'TypeError', message: /^httpHost: "a b"/ });
  await fails(start('b', { dataDir: import.meta.filename }), 'TEAM_UNAVAILABLE', /another folder with "dataDir"/);
  await fails(start('b', { join: 'no invite' }), 'INVITE_INVALID');
  await fails(start('b', { http: new URL(a.http!).host }), 'TEAM_UNAVAILABLE', /cannot listen/);
  await fails(start('b', { listen: a.listen }), 'CANNOT_LISTEN');
  const b = await start('b', { join: await a.invite() });
  assert.equal(await b.client.bucket('notes').get('a'), 1);
  await b.close();

  const long = 'long'.repeat(26);
  const other = await start(long, { partitions: 8 });
  await other.client.bucket('notes').put('a', 2);
  await fails(start(long), 'TEAM_UNAVAILABLE', /already running/);
  const log: string[] = [];
  const again = await start('b', { join: await other.invite(), onLog: (line) => log.push(line) });
  assert.deepEqual([again.teamId, again.memberId], [a.teamId, b.memberId]);
  process.kill(again.pid, 'SIGKILL');
  assert.match(String(await again.exited), /exited unexpectedly/);
  assert.match(log.join(), /stays in its team/);
});

test('an encrypted folder opens only with its passphrase', TIMEOUT, async (t) => {
  const { start } = await workspace(t);
  const passphrase = 'correct horse battery';
  const plain = await start('a', SMALL);
  await plain.client.bucket('notes').put('a', 1);
  await ask(plain, 'PUT', '/v1/key-protection', { passphrase });
  const { words } = await ask<{ words: string }>(plain, 'PUT', '/v1/data-encryption', { enabled: true });
  await ask(plain, 'PUT', '/v1/data-encryption', { enabled: true, words });
  await soon(async () =>
    assert.partialDeepStrictEqual(await ask(plain, 'GET', '/v1/data-encryption'), { enabled: true, converting: null }),
  );
  await plain.close();
  await fails(start('a'), 'TEAM_UNAVAILABLE', /Pass the option passphrase/);
  await fails(start('a', { passphrase: 'wrong' }), 'TEAM_UNAVAILABLE', /incorrect/);
  assert.equal(await (await start('a', { passphrase })).client.bucket('notes').get('a'), 1);
});

test('a killed host leaves no member and no temporary folder', TIMEOUT, async (t) => {
  const { dir, start } = await workspace(t);
  const program = `
    const member = await (await import('ringleaf/member')).startMember(${JSON.stringify({ ...SMALL, dataDir: join(dir, 'a') })});
    const cluster = await (await import('ringleaf/testing')).startCluster({ members: 3 });
    await cluster.stop(cluster.members[2]);
    console.log(JSON.stringify([member, ...cluster.members]));`;
  const host = spawn(process.execPath, ['--input-type=module', '-e', program], {
    cwd: ROOT,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  t.after(() => host.kill('SIGKILL'));
  const [line] = (await once(createInterface({ input: host.stdout }), 'line')) as [string];
  const members = JSON.parse(line) as MemberModule.MemberDetails[];
  await fails(start('a'), 'TEAM_UNAVAILABLE', /already running/);
  host.kill('SIGKILL');
  await soon(async () => {
    for (const { http } of members) await assert.rejects(fetch(http!));
    assert.equal(existsSync(dirname(members[1]!.dataDir)), false);
  });
  await soon(async () => assert.equal((await start('a')).teamId, members[0]!.teamId));
});

test('a cluster does not wait for a member that was removed or has left', TIMEOUT, async (t) => {
  const cluster = await startCluster({ members: 3, partitions: 8 });
  t.after(() => cluster.close());
  const [a, b, c] = cluster.members;
  await ask(b, 'POST', `/v1/members/${a.memberId}/remove`, {});
  await cluster.settle();
  await cluster.restart(a);
  assert.equal(a.teamId, b.teamId, 'the founder must not create another team');

  await cluster.partition([c]);
  await b.client.bucket('notes').put('a', 1, { w: 'any' });
  await cluster.heal();
  await cluster.settle();
  await cluster.partition([c]);
  assert.equal(await c.client.bucket('notes').get('a', { r: 1 }), 1);

  await cluster.heal();
  await ask(c, 'POST', '/v1/leave', {});
  await cluster.settle();
});

test('a cluster with more members than copies', TIMEOUT, async (t) => {
  const [cluster, other] = await Promise.all([
    startCluster({ members: 5 }),
    startCluster({ members: [{ name: 'solo' }] }),
  ]);
  t.after(() => Promise.all([cluster.close(), other.close()]));
  const [a, b, c, d, e] = cluster.members;
  const bucketOf = ({ client }: TestingModule.ClusterMember, name: string) =>
    client.bucket(name, { w: 'any', retryForMs: 0 });
  const keys = Array.from({ length: 12 }, (_, index) => `key-${index}`);

  await t.test('its members are distinct machines, apart from other clusters', async () => {
    const members = await ask<MemberInfo[]>(e, 'GET', '/v1/members');
    assert.equal(new Set(members.filter(({ status }) => status === 'up').map(({ machine }) => machine)).size, 5);
    assert.notEqual(other.members[0].teamId, a.teamId);
    await assert.rejects(cluster.stop(other.members[0]), TypeError);
    await assert.rejects(cluster.partition([a], [a, b]), TypeError);
    await assert.rejects(cluster.partition(a as never), /arrays of members/);
  });

  await t.test('a partition blocks data and gossip in both directions, also after a restart', async () => {
    await ask(a, 'PUT', '/v1/buckets/all', { n: 'all' });
    await cluster.settle();
    await cluster.partition([a, b], [c]);
    for (const member of [a, c, d]) await bucketOf(member, 'all').put('side', member.name);
    await ask(c, 'PUT', '/v1/buckets/pairs', { n: 2 });
    await cluster.restart(c);
    await cluster.settle();
    const sides = await Promise.all(cluster.members.map((member) => bucketOf(member, 'all').get('side', { r: 1 })));
    assert.deepEqual(sides, [a.name, a.name, c.name, d.name, d.name]);
    assert.partialDeepStrictEqual(await ask(a, 'GET', '/v1/buckets/pairs'), { n: 3 });
  });

  await t.test('after settling, all primaries have all siblings, and no hint is left', async () => {
    for (const key of keys) for (const member of [a, c, d]) await bucketOf(member, 'some').put(key, member.name);
    await cluster.stop(e);
    await cluster.heal();
    await cluster.settle();
    assert.equal(e.state, 'stopped');
    await cluster.restart(e);
    await cluster.settle();
    for (const member of cluster.members) {
      assert.ok((await ask<MemberInfo[]>(member, 'GET', '/v1/members')).every(({ hintsFor }) => hintsFor === 0));
      assert.partialDeepStrictEqual(await ask(member, 'GET', '/v1/buckets/pairs'), { n: 2 });
    }
    for (const key of keys) {
      const { primaries, holders } = await ask<Placement>(b, 'GET', `/v1/buckets/some/keys/${key}/placement`);
      assert.deepEqual(
        primaries.map((id) => holders.find(({ member }) => member === id)?.dots.length),
        [3, 3, 3],
      );
    }
  });

  await t.test('settling includes automatic merges', async () => {
    await ask(a, 'PUT', '/v1/buckets/stock', { n: 'all', merging: 'auto' });
    await ask(a, 'PUT', '/v1/buckets/stock/title', { title: 'Stock' });
    await bucketOf(a, 'stock').put('bolt', { count: 0 });
    await bucketOf(a, 'stock').put('nut', {});
    await cluster.settle();
    await cluster.partition([a]);
    for (const member of [a, b]) {
      await bucketOf(member, 'stock').patch('bolt', { add: { count: 1 } });
      await bucketOf(member, 'stock').patch('nut', { set: { [member.name]: true } });
    }
    await cluster.heal();
    await cluster.settle();
    assert.deepEqual(await bucketOf(e, 'stock').get('bolt'), { count: 2 });
    assert.deepEqual(await bucketOf(e, 'stock').get('nut'), { [a.name]: true, [b.name]: true });
  });

  await t.test('settling names a member that hangs, or has crashed', async () => {
    process.kill(e.pid, 'SIGSTOP');
    await fails(cluster.settle({ timeoutMs: 100 }), 'TEAM_UNAVAILABLE', /member-5 has not answered/);
    process.kill(e.pid, 'SIGKILL');
    await soon(async () => assert.equal(e.state, 'stopped'));
    await fails(cluster.settle(), 'NO_CONNECTION', /member-5: .* exited unexpectedly/);
  });

  await t.test('closing interrupts a restart, and deletes the data', async () => {
    const restarting = fails(cluster.restart(e), 'CLOSED');
    await new Promise(setImmediate);
    await Promise.all([cluster.close(), cluster.close(), restarting]);
    assert.ok(cluster.members.every(({ state }) => state === 'stopped'));
    assert.equal(existsSync(dirname(a.dataDir)), false);
    await fails(cluster.heal(), 'CLOSED');
  });
});
