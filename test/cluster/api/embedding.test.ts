// @tier full: each case starts its own members
/** Uses `ringleaf/member` and `ringleaf/testing` from the build, as a program does. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { cp, mkdir, readdir, symlink, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import type * as ClientModule from '../../../main/client/index.ts';
import type { MemberInfo, Placement } from '../../../main/contract/index.ts';
import type * as MemberModule from '../../../main/embed/member.ts';
import type * as TestingModule from '../../../main/embed/testing.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { removeDir, soon, temporaryDir } from '../harness/member-harness.ts';
import { toArray } from './client-store.ts';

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

/** Saves the page's first example in this language, in a project that has the package. */
async function writeExample(dir: string, wanted: string): Promise<void> {
  await mkdir(join(dir, 'node_modules'), { recursive: true });
  await symlink(ROOT, join(dir, 'node_modules/ringleaf'), 'junction');
  const { text } = blocksOf(pageAt('docs/reference/embedding.md')).find(({ language }) => language === wanted)!;
  await writeFile(join(dir, 'example.mjs'), text);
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

  await Promise.all([notes.put('a', 2, { overwrite: true }), member[Symbol.asyncDispose](), member.close()]);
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

test('the first example writes right after its join, on busy cores, and runs again', TIMEOUT, async (t) => {
  const { dir, start } = await workspace(t);
  const runExample = (name: string) =>
    run(process.execPath, ['example.mjs'], { cwd: join(dir, name), timeout: PATIENCE_MS });
  const runs = ['a', 'b', 'c'].map(async (name) => {
    await writeExample(join(dir, name), 'ts');
    await runExample(name);
  });
  await Promise.allSettled(runs);
  await Promise.all(runs);
  await runExample('a');
  const shop = await start('a/shop');
  const office = await start('a/office', { peer: shop.listen });
  assert.deepEqual(await office.client.bucket('carts').get('alice', { r: 'all' }), ['milk']);
});

test('a start waits for the first sync up to a bound, and never for a quorum', TIMEOUT, async (t) => {
  const { dir, start } = await workspace(t);
  const log: string[] = [];
  const b = { machine: 'b', onLog: (line: string) => log.push(line) };
  const write = ({ client }: MemberModule.Member) => client.bucket('notes').put('a', 1, { w: 'any' });
  const founder = await start('a', SMALL);
  const joiner = await start('b', { ...b, join: await founder.invite() });
  await write(joiner);
  await Promise.all([founder.close(), joiner.close()]);
  await (await start('b', b)).close();
  assert.doesNotMatch(log.join(), /first sync/);

  await cp(join(dir, 'b'), join(dir, 'restored'), { recursive: true });
  const alone = await start('restored', b);
  await fails(write(alone), 'QUARANTINED');
  await alone.close();
  assert.match(log.join(), /first sync/);
  await write(await start('restored', { ...b, peer: (await start('a')).listen }));
});

test('the small server handles a restart, parallel requests and absent keys', TIMEOUT, async (t) => {
  const { dir } = await workspace(t);
  await writeExample(dir, 'js');
  for (const value of ['first', 'second']) {
    const env = { ...process.env, PORT: '0' };
    const server = spawn(process.execPath, ['example.mjs'], { cwd: dir, env, stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(server, 'exit');
    try {
      const [origin] = (await once(createInterface({ input: server.stdout }), 'line')) as [string];
      const send = async (method: string, key: string) => {
        const response = await fetch(`${origin}/${key}`, { method, body: method === 'PUT' ? value : null });
        return (await response.text()) || response.status;
      };
      assert.deepEqual([await send('PUT', 'kept'), await send('GET', 'kept')], [204, value]);
      for (const [method, answer] of [
        ['DELETE', 204],
        ['PUT', 204],
        ['GET', value],
        ['DELETE', 204],
        ['GET', 404],
      ] as const)
        assert.deepEqual(await Promise.all([1, 2, 3].map(() => send(method, 'k'))), [answer, answer, answer]);
    } finally {
      server.kill();
      await exited;
    }
    assert.equal(server.exitCode, 0);
  }
});

test('closing stores pending writes up to a bound, and refuses the rest at once', TIMEOUT, async (t) => {
  const { start } = await workspace(t);
  const member = await start('a', SMALL);
  const notes = member.client.session().bucket('notes', { overwrite: true });
  const watch = member.client.bucket('quiet').watch();
  await watch.next();
  await notes.put('patched', {});
  await notes.put('deleted', 1);
  const keys = Array.from({ length: 100 }, (_, index) => `key-${index}`);
  // The update goes on only after the watch has ended and new calls were refused.
  const refused = watch.next().then(async ({ done }) => {
    assert.ok(done);
    for (const call of [() => notes.put('late', 1), () => notes.get('late'), () => member.invite()])
      await fails(call(), 'CLOSED');
  });
  await Promise.all([
    ...keys.map((key) => member.client.bucket('notes').put(key, 1)),
    notes.update('updated', () => refused.then(() => 1)),
    notes.batch({ puts: [{ key: 'batched', value: 1 }] }),
    notes.patch('patched', { set: { a: 1 } }),
    notes.update('ordered', () => ({})),
    notes.put('ordered', { put: 1 }),
    notes.patch('ordered', { set: { patch: 1 } }),
    notes.delete('deleted'),
    notes.settings.set({ historyDays: 3 }),
    member.client.bucket('notes', { as: 'stream' }).put('streamed', Readable.from(['1'])),
    fails(notes.get('read'), 'CLOSED'),
    fails(
      notes.update('stuck', () => new Promise(() => undefined)),
      'CLOSED',
    ),
    member.close(),
  ]);
  const { client } = await start('a');
  const stored = (await toArray(client.bucket('notes').list())).map(({ key }) => key);
  assert.deepEqual(stored, [...keys, 'updated', 'batched', 'patched', 'ordered', 'streamed'].sort());
  assert.deepEqual(await client.bucket('notes').get('patched'), { a: 1 });
  assert.deepEqual(await client.bucket('notes').get('ordered'), { put: 1, patch: 1 });
  assert.equal((await client.bucket('notes').settings.get()).historyDays, 3);
  const dropped = client.bucket('notes').put('dropped', 1);
  client.close();
  await fails(dropped, 'CLOSED');
});

// @tier ci
test('after a crash, calls are retried until a late restart', TIMEOUT, async (t) => {
  const { start } = await workspace(t);
  const member = await start('a', SMALL);
  const notes = member.client.bucket('notes');
  const files = member.client.bucket('files', { as: 'stream' });
  await files.put('a', Readable.from([Buffer.alloc(2 ** 20 + 1)]));
  const file = await files.get('a', { retryForMs: 0 });
  const warnings: string[] = [];
  const watch = notes.watch({ onWarning: ({ code }) => warnings.push(code) });
  await watch.next();
  const event = watch.next();
  process.kill(member.pid, 'SIGKILL');
  const pending = Promise.all([notes.put('b', 1), notes.get('d'), notes.batch({ gets: ['d'] })]);
  await member.exited;
  // The put's retries delay the restart by 6 to 8 s.
  for (const call of [() => notes.put('a', 1, { retryForMs: 8_000 }), () => toArray(file!)])
    await fails(call(), 'NO_CONNECTION', /exited unexpectedly.*startMember/s);
  await soon(async () => assert.deepEqual(warnings, ['NO_CONNECTION']));
  const [second, [, , batch]] = await Promise.all([start('a'), pending]);
  assert.deepEqual([batch.gets[0]!.ok, await notes.get('b')], [true, 1]);
  assert.deepEqual((await event).value, { type: 'missed' });
  process.kill(second.pid, 'SIGKILL');
  await Promise.all([notes.put('c', 1), second.exited.then(() => start('a'))]);
});

// @tier ci
test('a bundled program is told to keep the package external', TIMEOUT, async (t) => {
  const { dir } = await workspace(t);
  const { build } = await import('vite');
  const input = join(dir, 'program.js');
  await writeFile(
    input,
    `import { startMember } from ${JSON.stringify(join(ROOT, 'dist/client/member.js'))};
    startMember({ dataDir: 'data' }).catch((error) => console.log(error.message));`,
  );
  for (const [format, file] of [
    ['cjs', 'out.cjs'],
    ['es', 'out.mjs'],
  ] as const) {
    // On this platform, CommonJS gets an empty `import.meta`, as it does from esbuild.
    const rolldownOptions = { input, platform: 'neutral', output: { format, entryFileNames: file } } as const;
    await build({ root: dir, configFile: false, logLevel: 'silent', build: { ssr: true, rolldownOptions } });
    const { stdout } = await run(process.execPath, [join('dist', file)], { cwd: dir, timeout: PATIENCE_MS });
    assert.match(stdout, /--external:ringleaf/);
  }
});

test('a cluster with a folder of its own', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const cluster = await startCluster({ members: 2, partitions: 8, dir });
  t.after(() => cluster.close().then(() => removeDir(dir)));
  const [a, b] = cluster.members;

  await t.test('an overwrite does not take a doubtful miss for an absence', async () => {
    await cluster.partition([a]);
    await b.client.bucket('notes').put('a', 1, { w: 'any' });
    const notes = a.client.bucket('notes', { overwrite: true, w: 'any', retryForMs: 0 });
    await fails(notes.delete('a'), 'QUORUM_UNREACHABLE');
    assert.equal((await notes.batch({ deletes: ['a'] })).deletes[0]!.ok, false);
    assert.equal((await notes.put('a', 2)).maybeStale, true);
  });

  await t.test('a call to a crashed or stopped member advises a restart', async () => {
    await cluster.heal();
    const notes = b.client.bucket('notes');
    await cluster.stop(b);
    await fails(notes.get('b', { retryForMs: 0 }), 'NO_CONNECTION', /cluster\.restart/);
    await Promise.all([notes.get('b'), cluster.restart(b)]);
    process.kill(b.pid, 'SIGKILL');
    await soon(async () => assert.equal(b.state, 'stopped'));
    await fails(notes.get('b', { retryForMs: 0 }), 'NO_CONNECTION', /exited unexpectedly.*cluster\.restart/s);
  });

  await t.test('closing keeps all members running for pending writes', async () => {
    await cluster.restart(b);
    await Promise.all([a.client.bucket('notes').update('c', () => 1, { w: 'all' }), cluster.close()]);
  });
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
