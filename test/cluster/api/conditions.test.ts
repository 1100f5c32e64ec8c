// @tier full: unusual networks, load or rare administration
/** Conditional writes through HTTP, the client and the command line of one member. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { writeFile } from 'node:fs/promises';
import { type IncomingMessage, request } from 'node:http';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import type { ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { startProxy } from '../harness/faulty-proxy.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { removeDir, socketOf, temporaryDir, until, type ServingMember } from '../harness/member-harness.ts';

const KEYS = '/v1/buckets/b/keys';
const MIB = 1024 * 1024;
const ABSENT = { 'if-none-match': '*' };
const FAILED = { code: 'PRECONDITION_FAILED', status: 412 };

let dir: string;
let member: ServingMember;
before(async () => {
  dir = await temporaryDir();
  member = await startLocalMember(dir, 'm1', ['--create-team', 'Test', '--partitions', '16']);
});
after(async () => {
  await member?.stop();
  await removeDir(dir);
});

const put = (key: string, body: string | Buffer, headers: Record<string, string> = {}) =>
  member.ask('PUT', `${KEYS}/${key}`, { body, headers });
const get = (key: string, accept = '*/*') => member.ask('GET', `${KEYS}/${key}`, { headers: { accept } });

test('every write obeys both headers as RFC 9110 says', TIMEOUT, async () => {
  const cases = [
    ['if-match', 'TAG', 200],
    ['if-match', '"a,b" ,, W/"c",TAG', 200],
    ['if-match', '*', 200],
    ['if-match', 'W/TAG', 412],
    ['if-match', '"other"', 412],
    ['if-match', '"*"', 412],
    ['if-none-match', '"other"', 200],
    ['if-none-match', '*', 412],
    ['if-none-match', '"other", TAG', 412],
    ['if-none-match', 'W/TAG', 412],
    ['if-match', '', 400],
    ['if-match', '*, TAG', 400],
    ['if-match', '"open', 400],
    ['if-match', 'BARE', 200],
    ['if-match', '"a", b,BARE', 200],
    ['if-match', 'W/BARE', 412],
    ['if-match', 'other', 412],
    ['if-none-match', 'BARE', 412],
  ] as const;
  for (const [method, body] of Object.entries({ PUT: '{"n":1}', PATCH: '{"set":{"n":1}}', DELETE: '' }))
    for (const [index, [header, tags, status]] of cases.entries()) {
      const key = `${method}-${index}.json`;
      await put(key, '{"n":0}');
      const { etag } = (await get(key, 'application/json')).json();
      const headers = { [header]: tags.replace(/TAG|BARE/, (form) => (form === 'TAG' ? etag : etag.slice(1, -1))) };
      const answer = await member.ask(method, `${KEYS}/${key}`, { body, headers });
      assert.equal(answer.status, status, `${method} ${header}: ${tags}`);
      const now = await get(key);
      if (status !== 200) assert.deepEqual([now.text, now.headers.etag], ['{"n":0}', etag]);
      else if (method === 'DELETE') assert.equal(now.status, 404);
      else
        assert.deepEqual(
          [now.text, answer.headers.etag, answer.json().etag],
          ['{"n":1}', ...Array(2).fill(now.headers.etag)],
        );
    }
  assert.equal((await put('missing', 'x', { 'if-match': '*' })).status, 412);
  assert.equal((await member.ask('DELETE', `${KEYS}/missing`, { headers: ABSENT })).status, 404);
});

// @tier ci
test('a read with If-Match never returns another version', TIMEOUT, async () => {
  for (const size of [8, 2 * MIB]) {
    const key = `download-${size}`;
    const old = (await put(key, 'A'.repeat(size), ABSENT)).json().etag;
    const { etag } = (await put(key, 'B'.repeat(size), { 'if-match': old })).json();
    const statusOf = async (tag: string, method = 'GET', headers = {}, query = '') =>
      (await member.ask(method, `${KEYS}/${key}${query}`, { headers: { 'if-match': tag, ...headers } })).status;
    for (const [method, headers, status] of [
      ['GET', { range: 'bytes=4-7' }, 206],
      ['GET', {}, 200],
      ['HEAD', {}, 200],
      ['GET', { accept: 'application/json' }, 200],
      ['GET', { 'if-none-match': etag }, 304],
    ] as const) {
      for (const tag of [old, `W/${etag}`]) assert.equal(await statusOf(tag, method, headers), 412);
      for (const tag of [etag, '*', '']) assert.equal(await statusOf(tag, method, headers), status);
    }
    const version = `?version=${encodeURIComponent(old.slice(1, -1))}`;
    assert.deepEqual([await statusOf(old, 'GET', {}, version), await statusOf(etag, 'GET', {}, version)], [200, 412]);
    await put(key, 'sibling');
    assert.deepEqual([await statusOf(etag), await statusOf('*')], [412, 300]);
  }
  assert.equal((await member.ask('GET', `${KEYS}/missing`, { headers: { 'if-match': '"a"' } })).status, 404);
});

// @tier ci
test('a program that polls gets storedAt from lists and reads', TIMEOUT, async (t) => {
  const client = await connect({ dataDir: member.dataDir });
  t.after(() => client.close());
  await put('unmoved', '1');
  const move = { from: { bucket: 'b', key: 'unmoved' }, to: { bucket: 'b', key: 'moved' } };
  await member.ask('POST', '/v1/move', { body: JSON.stringify(move) });
  const listed = async (query = '') => (await member.ask('GET', `${KEYS}?prefix=moved${query}`)).json().keys[0];
  const { writtenAt, storedAt } = await listed();
  assert.ok(storedAt > writtenAt);
  assert.equal((await listed('&storedAt=false')).storedAt, undefined);
  for (const method of ['GET', 'HEAD'])
    assert.equal((await member.ask(method, `${KEYS}/moved`)).headers['x-stored-at'], storedAt);
  assert.equal((await client.bucket('b').read('moved')).siblings[0]?.storedAt, storedAt);
});

test('If-Match: * with a context replaces only what the context covers', TIMEOUT, async () => {
  const { context } = (await put('both', 'seen')).json();
  await put('both', 'unseen');
  assert.equal((await put('both', 'new', { 'if-match': '*', 'x-causal-context': context })).json().siblings, 2);
});

test('a file is checked before its upload and before its manifest', TIMEOUT, async () => {
  const file = randomBytes(3 * MIB);
  const received = async (id: string) => (await member.ask('GET', `${KEYS}/file/upload?upload=${id}`)).json().received;
  const create = () => put('file', file, { ...ABSENT, 'idempotency-key': 'winner' });
  const { etag } = (await create()).json();
  assert.equal((await create()).json().etag, etag);
  assert.equal((await put('file', randomBytes(3 * MIB), { ...ABSENT, 'idempotency-key': 'early' })).status, 412);
  assert.equal(await received('early'), 0);

  const headers = { host: 'localhost', 'if-match': etag, 'idempotency-key': 'slow' };
  const slow = request({ socketPath: socketOf(member.dataDir), method: 'PUT', path: `${KEYS}/file`, headers });
  const answered = once(slow, 'response') as Promise<[IncomingMessage]>;
  slow.write(randomBytes(8 * MIB));
  await until('the upload has begun', async () => (await received('slow')) > 0);
  assert.equal((await put('file', 'quick', { 'if-match': etag })).status, 200);
  slow.end();
  assert.equal((await answered)[0].resume().statusCode, 412);
  assert.equal((await get('file')).text, 'quick');
});

test('the client writes conditionally, also in batches and after a lost answer', TIMEOUT, async (t) => {
  const proxy = await startProxy(member.port);
  const client = await connect({ url: proxy.url, token: member.token });
  t.after(() => (client.close(), proxy.stop()));
  const bucket = client.bucket<number>('client');
  const racers = await Promise.allSettled(Array.from({ length: 64 }, (_, n) => bucket.put('k', n, { ifAbsent: true })));
  const outcomes = racers.map((racer) => (racer.status === 'fulfilled' ? 200 : racer.reason.status));
  assert.deepEqual(outcomes.sort(), [200, ...Array(63).fill(412)]);

  const { etag: stale } = await bucket.read('k');
  proxy.inject('drop');
  const { etag } = await bucket.put('k', 100, { ifMatch: stale });
  assert.equal(proxy.requests.length, 2);
  await assert.rejects(bucket.delete('k', { ifMatch: stale }), FAILED);

  const { puts, deletes, gets } = await bucket.batch({
    puts: [
      { key: 'new', value: 1, ifAbsent: true },
      { key: 'new', value: 2, ifAbsent: true },
      { key: 'k', value: 3, ifMatch: '"open' },
    ],
    deletes: [{ key: 'k', ifMatch: etag }],
    gets: ['new', 'k'],
  });
  const codes = [...puts, ...deletes].map((result) => (result.ok ? 'ok' : result.error.code));
  assert.deepEqual(codes, ['ok', FAILED.code, 'BAD_REQUEST', 'ok']);
  assert.deepEqual(gets, [
    { key: 'new', ok: true, value: 1, etag: puts[0]?.ok === true && puts[0].etag },
    { key: 'k', ok: true, value: undefined },
  ]);
});

test('a false condition ends a command with 6', TIMEOUT, async () => {
  const cli = (command: string, ...words: string[]) => run(member.dataDir, command, 'cli', 'k.json', ...words);
  const large = join(dir, 'large');
  await writeFile(large, randomBytes(3 * MIB));
  const [, first = ''] = /^etag "(.+)"$/m.exec((await cli('put', '{}', '--if-absent')).out) ?? [];
  assert.equal((await cli('patch', '--set', 'n=1', `--if-match=${first}`)).code, 0);
  const refused = await Promise.all([
    cli('put', '--file', large, '--if-absent'),
    cli('del', `--if-match=${first}`),
    cli('resolve', '{}', `--if-match=${first}`),
  ]);
  assert.deepEqual(
    refused.map(({ code }) => code),
    [6, 6, 1],
  );
  assert.equal((await cli('del', '--if-match', JSON.parse((await cli('get', '--json')).out).etag)).code, 0);
});

test('the client and the command line edit one sibling, and keep it apart', TIMEOUT, async (t) => {
  const client = await connect({ dataDir: member.dataDir });
  t.after(() => client.close());
  const notes = client.bucket('b', { as: 'text' });
  const ringleaf = (...words: string[]) => run(member.dataDir, ...words);
  await put('sides', 'ada', { 'idempotency-key': `apart-${'0'.repeat(24)}` });
  await put('sides', 'ben');
  // Concurrent calls would share a request.
  const [{ siblings }] = await Promise.all([
    notes.read('sides', { contexts: true }),
    notes.read('none', { contexts: true }),
  ]);
  await notes.put('sides', 'ada 2', {
    context: siblings.find(({ value }) => value === 'ada')?.context,
    keepApart: true,
  });
  const { out } = await ringleaf('get', 'b', 'sides', '--contexts');
  const [, context = ''] = /context (\S+)\nada 2/.exec(out) ?? [];
  await ringleaf('put', 'b', 'sides', 'ada 3', `--context=${context}`, '--keep-apart');
  const after = JSON.parse((await get('sides')).text) as ReadResult;
  assert.deepEqual(after.siblings.map(({ value, origin }) => `${value} ${origin}`).toSorted(), [
    'ada 3 apart',
    'ben undefined',
  ]);
});
