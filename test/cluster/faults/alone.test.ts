// @tier ci
/** The options that let one of three members work alone, over HTTP, from the command line and in the client. */
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { startLocalTeam } from '../harness/local-members.ts';
import { removeDir, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import type { Answer } from '../harness/member-harness.ts';
import { writeToAll } from '../harness/team-steps.ts';

const FILE = 'x'.repeat(1024 * 1024 + 1);
const JSON_TYPE = { 'content-type': 'application/json' };

let dir = '';
let members: ServingMember[] = [];
let fileDot = '';
let earlierDot = '';

const ada = (): ServingMember => members[0] ?? assert.fail();
const path = (key: string): string => `/v1/buckets/b/keys/${key}`;
const get = (key: string): Promise<Answer> => ada().ask('GET', path(key));
const cli = (...args: string[]) => runCommand(ada().dataDir, args);

before(async () => {
  dir = await temporaryDir();
  members = await startLocalTeam(dir, 3);
  for (const key of ['http', 'cli', 'client', 'deleted'])
    await writeToAll(ada(), path(key), { headers: JSON_TYPE, body: '{"n":1,"old":true}' });
  for (const key of ['file', 'replaced']) await writeToAll(ada(), path(key), { body: FILE });
  const [file, replaced] = [await get('file?r=one'), await get('replaced?r=one')];
  [fileDot, earlierDot] = [JSON.parse(String(file.headers['etag'])), JSON.parse(String(replaced.headers['etag']))];
  const headers = { 'x-causal-context': String(replaced.headers['x-causal-context']) };
  await writeToAll(ada(), path('replaced'), { headers, body: 'short' });
  await Promise.all(members.slice(1).map((member) => member.stop()));
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((member) => member.kill()));
  await removeDir(dir);
});

test('QP-130 PATCH is accepted alone whenever PUT is', TIMEOUT, async () => {
  for (const query of ['', '?w=any', '?w=one', '?w=1', '?fallback=true']) {
    const { status } = await ada().ask('PUT', path(`beside${query}`));
    assert.equal(status === 503, query === '');
    for (const body of ['{"set":{"t":"a"}}', '{"unset":["old"]}', '{"add":{"n":2}}']) {
      const answer = await ada().ask('PATCH', path(`http${query}`), { body });
      assert.equal(answer.status, status, `${query} ${body}: ${answer.text}`);
      assert.doesNotMatch(answer.text, /r=one/);
    }
  }
  assert.deepEqual((await get('http?r=one')).json(), { n: 9, t: 'a' });
});

test('QP-130 commands that read before they write work alone with --w any', TIMEOUT, async () => {
  for (const words of [
    ['patch', 'b', 'cli', '--set', 't=a', '--unset', 'old', '--add', 'n=2'],
    ['del', 'b', 'deleted'],
  ]) {
    const { code, stderr } = await cli(...words, '--w', 'any');
    assert.equal(code, 0, stderr);
  }
  assert.deepEqual((await get('cli?r=one')).json(), { n: 3, t: 'a' });
  assert.equal((await get('deleted?r=one')).status, 404);
});

test('QP-130 the client updates alone with w: any, unless r is given', TIMEOUT, async (t) => {
  const client = await connect({ dataDir: ada().dataDir, retryForMs: 0 });
  t.after(() => client.close());
  const bucket = client.bucket<{ n: number }>('b', { w: 'any' });
  const increment = (value?: { n: number }) => ({ n: (value?.n ?? 0) + 1 });
  await assert.rejects(bucket.update('client', increment, { r: 'quorum' }), { code: 'QUORUM_UNREACHABLE' });
  await assert.rejects(bucket.get('client'), { code: 'QUORUM_UNREACHABLE' });
  assert.deepEqual(await bucket.update('client', increment), { n: 2 });
});

test('QP-131 a version of a file is read alone with r=one', TIMEOUT, async () => {
  for (const target of [
    `file?version=${fileDot}&r=one`,
    `replaced?version=${earlierDot}&r=one`,
    `replaced?version=${earlierDot}&here=true`,
  ]) {
    const { status, text } = await get(target);
    assert.deepEqual([status, text.length], [200, FILE.length], target);
  }
  assert.equal((await get(`replaced?version=${earlierDot}&r=quorum`)).status, 503);
});

test('QP-131 the client reads a file alone with r: one', TIMEOUT, async (t) => {
  const client = await connect({ dataDir: ada().dataDir, retryForMs: 0 });
  t.after(() => client.close());
  const bucket = client.bucket('b', { as: 'text', r: 'one' });
  assert.equal((await bucket.get('file'))?.length, FILE.length);
  const [got] = (await bucket.batch({ gets: ['file'] })).gets;
  assert.equal(got?.ok === true && got.value?.length, FILE.length);
});

test('QP-107 a refused read names the option that reads anyway', TIMEOUT, async () => {
  const { code, needed, acks, message } = (await get('replaced')).json();
  assert.deepEqual([code, needed, acks], ['QUORUM_UNREACHABLE', 2, 1]);
  assert.equal(
    message,
    'Not enough devices responded (1 of 2 needed). Use r=one to read what the reachable devices have.',
  );
  const batch = await ada().ask('POST', '/v1/buckets/b/batch', { body: '{"gets":["replaced"]}' });
  assert.equal(batch.json().gets[0].message, message);
  assert.equal((await get('replaced?r=one')).text, 'short');
  const refused = await cli('get', 'b', 'replaced');
  assert.equal(refused.code, 4);
  assert.match(refused.stderr, / Use --r one to read /);
  assert.equal((await cli('get', 'b', 'replaced', '--r', 'one')).stdout, 'short');
});

test('a refused write names the option that writes anyway', TIMEOUT, async () => {
  const refused = await cli('put', 'b', 'advised', 'x');
  assert.equal(refused.code, 4);
  assert.match(refused.stderr, / use --fallback to write /);
  assert.equal((await cli('put', 'b', 'advised', 'x', '--fallback')).code, 0);
});

test('QP-132 a table is imported alone with fallback, and exported with reachable', TIMEOUT, async () => {
  const table = { headers: { 'content-type': 'text/csv' }, body: 'key,count\nnails,3\n' };
  const report = await ada().ask('POST', '/v1/buckets/table/import?fallback=true', table);
  assert.equal(report.json().written, 1, report.text);
  assert.match((await ada().ask('GET', '/v1/buckets/table/export?reachable=true')).text, /nails,3/);
});
