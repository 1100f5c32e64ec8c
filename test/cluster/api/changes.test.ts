// @tier ci
/** The change feed of a real member: streams, the command line, and kills. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFile, writeFile } from 'node:fs/promises';
import { get, type IncomingMessage } from 'node:http';
import { join } from 'node:path';
import type { Readable } from 'node:stream';
import { after, before, test, type TestContext } from 'node:test';
import type { ChangePage } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, startMember, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { answered, writeUntilDead } from '../harness/team-steps.ts';

const root = await temporaryDir();
const dir = join(root, 'ada');
let member: ServingMember;

before(async () => {
  member = await startMember(dir, 'ada', ['--create-team', 'Test', '--partitions', '8']);
});
after(async () => {
  await member.kill();
  await removeDir(root);
});

const changes = (query: string) => member.ask('GET', `/v1/changes?${query}`);
const now = async (): Promise<string> => (await changes('since=now')).json().cursor;

async function put(bucket: string, key: string): Promise<void> {
  const request = { body: key, headers: { 'content-type': 'text/plain', 'idempotency-key': key } };
  const answer = await answered(() => member.ask('PUT', `/v1/buckets/${bucket}/keys/${key}`, request));
  assert.ok(answer.status < 300, answer.text);
}

/** Returns a function that waits for a pattern, and returns all text so far. */
function reading(stream: Readable): (pattern: RegExp) => Promise<string> {
  let text = '';
  stream.on('data', (chunk) => (text += String(chunk))).on('error', () => undefined);
  return (pattern) => soon(async () => assert.match(text, pattern)).then(() => text);
}

async function watch(t: TestContext, query: string, headers = {}) {
  const request = get(`${member.url}/v1/watch?${query}`, {
    headers: { authorization: `Bearer ${member.token}`, ...headers },
  });
  const [response] = (await once(request, 'response')) as [IncomingMessage];
  t.after(() => response.destroy());
  return reading(response);
}

test('a stream continues from its cursor or from Last-Event-ID, within its scope', TIMEOUT, async (t) => {
  const since = await now();
  await put('stream', 'before');
  const shows = await watch(t, `since=${since}`, { 'x-scope': JSON.stringify({ buckets: ['stream'], write: false }) });
  const event = /event: put\ndata: {"bucket":"stream","key":"before","cursor":"(.+)"}\nid: \1\n\n/;
  const id = event.exec(await shows(event))?.[1];
  await put('hidden', 'secret');
  await put('stream', 'live');
  assert.doesNotMatch(await shows(/"live"/), /"secret"/);
  const resumed = await watch(t, `bucket=stream&since=${since}`, { 'last-event-id': id });
  assert.doesNotMatch(await resumed(/"live"/), /"before"/);
  assert.equal((await member.ask('HEAD', '/v1/watch?since=now')).status, 200);
  assert.equal((await member.ask('GET', '/v1/watch?since=wrong')).status, 410);
});

test('cursor and after mean since, which wins over them', TIMEOUT, async (t) => {
  const start = await now();
  await put('named', 'missed');
  const keysOf = async (query: string) =>
    ((await changes(`bucket=named&${query}`)).json() as ChangePage).changes.map(({ key }) => key);
  for (const name of ['cursor', 'after']) {
    assert.deepEqual(await keysOf(`${name}=${start}`), ['missed']);
    assert.deepEqual(await keysOf(`${name}=wrong&since=${start}`), ['missed']);
    assert.deepEqual(await keysOf(`${name}=${start}&since=now`), []);
    assert.deepEqual(await keysOf(`${name}=`), []);
    assert.equal((await changes(`${name}=wrong`)).status, 410);
    const shows = await watch(t, `bucket=named&${name}=${start}`);
    await shows(/"missed"/);
  }
});

test('a kill under writes leaves no stored key out of the feed', TIMEOUT, async () => {
  let page: ChangePage = { changes: [], cursor: await now(), more: true };
  const acknowledged = new Map<string, string>();
  const writers = ['a', 'b', 'c'].map((name) =>
    writeUntilDead(member, `/v1/buckets/killed/keys/${name}`, acknowledged),
  );
  await soon(async () => assert.ok(acknowledged.size >= 30));
  await member.kill();
  await Promise.all(writers);
  member = await startLocalMember(dir, 'ada');
  const logged = new Set<string>();
  while (page.more) {
    page = (await changes(`bucket=killed&limit=20&since=${page.cursor}`)).json();
    for (const { key } of page.changes) logged.add(key);
  }
  const { keys } = (await answered(() => member.ask('GET', '/v1/buckets/killed/keys?limit=1000'))).json();
  assert.ok(logged.size >= acknowledged.size);
  assert.deepEqual(
    [...logged].sort().slice(0, 1_000),
    keys.map(({ key }: { key: string }) => key),
  );
});

test('watch --cursor-file prints what happened while it was not running', TIMEOUT, async (t) => {
  const file = join(root, 'cursor');
  const run = () => {
    const child = spawn(process.execPath, [LAUNCHER, 'watch', 'script', '--cursor-file', file, '--data-dir', dir]);
    const closed = once(child, 'close');
    const kill = () => (child.kill('SIGKILL'), closed);
    t.after(kill);
    return { closed, kill, prints: reading(child.stdout), warns: reading(child.stderr) };
  };
  const first = run();
  await first.prints(/watching/);
  await put('script', 'one');
  await first.prints(/"one"/);
  await soon(async () => assert.equal(await readFile(file, 'utf8'), `${await now()}\n`));
  await first.kill();
  await put('script', 'two');
  const second = run();
  assert.doesNotMatch(await second.prints(/"two"/), /"one"/);
  await second.kill();
  await writeFile(file, 'wrong');
  const third = run();
  await third.warns(/the cursor has expired/);
  assert.deepEqual([(await third.closed)[0], await readFile(file, 'utf8')], [2, 'wrong']);
});
