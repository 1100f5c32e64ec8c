// @tier ci
/** The commands and MCP against five members, while devices are off or removed. The tests run in order. */
import assert from 'node:assert/strict';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { startLocalTeam } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, soon, temporaryDir, type ServingMember } from '../harness/member-harness.ts';
import { answered } from '../harness/team-steps.ts';
import { connectAssistant } from './assistant.ts';

const ROWS = 300;
const EXPORTS = [[], ['--format', 'csv'], ['--format', 'zip']];

let dir: string;
let team: ServingMember[] = [];

const member = (index: number) => team[index] ?? assert.fail();
const ringleaf = (...words: string[]) => runCommand(member(0).dataDir, words);
const send = (method: string, path: string, body: object) =>
  answered(() =>
    member(0).ask(method, path, { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) }),
  );
const readsOf = (bucket: string) => [
  ['get', bucket, 'row-1'],
  ['history', bucket, 'row-1'],
  ['ls', bucket],
  ['query', bucket],
  ['batch', bucket, join(dir, 'gets.json')],
];

before(async () => {
  dir = await temporaryDir();
  writeFileSync(join(dir, 'gets.json'), '{"gets":["row-1"]}');
  team = await startLocalTeam(dir, 5);
  await send('PUT', '/v1/buckets/folder', { n: 'all', w: 2, merging: 'auto' });
  await send('PUT', '/v1/buckets/program', { n: 'all', w: 2 });
  await soon(async () => {
    for (const one of team) {
      assert.equal((await one.ask('GET', '/v1/buckets/program')).json().n, 'all');
      assert.equal((await one.ask('GET', '/v1/status')).json().transfers.owed, 0);
    }
  });
  const puts = Array.from({ length: ROWS }, (_, index) => ({
    key: `row-${index}`,
    value: JSON.stringify({ count: index, name: 'bolt' }),
    contentType: 'application/json',
  }));
  await send('POST', '/v1/buckets/folder/batch?w=all', { puts });
  await send('POST', '/v1/buckets/program/batch?w=all', { puts: puts.slice(0, 2) });
}, TIMEOUT);

after(async () => {
  await Promise.all(team.map((one) => one.kill()));
  await removeDir(dir);
});

test('a pipe gets every row, and a query that drops rows fails', TIMEOUT, async () => {
  for (const words of [
    ['ls', 'folder'],
    ['query', 'folder'],
    ['search', 'bolt', '--bucket', 'folder'],
  ])
    await soon(async () => assert.equal((await ringleaf(...words)).stdout.trimEnd().split('\n').length, 1 + ROWS));
  const query = ['query', 'folder', '--where', '1 / [count] > 0'];
  const refused = await ringleaf(...query);
  assert.deepEqual([refused.code, refused.stdout], [4, '']);
  assert.match(refused.stderr, /“row-0”.*--reachable/);
  assert.equal((await ringleaf(...query, '--reachable')).stdout.trimEnd().split('\n').length, ROWS);
});

test('a watch of a bucket that this member stores in part fails', TIMEOUT, async () => {
  const { code, stderr } = await ringleaf('watch', 'carts');
  assert.equal(code, 1);
  assert.match(stderr, /--partial/);
});

test('with two devices shut down, a folder reads as usual', TIMEOUT, async () => {
  for (const index of [4, 3]) await member(index).stop();
  await soon(async () => assert.equal((await member(0).ask('GET', '/v1/status')).json().counts.alive, 3));
  for (const words of [...readsOf('folder'), ...EXPORTS.map((format) => ['export', 'folder', ...format])]) {
    const { code, stderr } = await ringleaf(...words);
    assert.deepEqual([code, stderr], [0, ''], words.join(' '));
  }
  assert.equal((await ringleaf('export', 'folder', '--format', 'files', '--dir', join(dir, 'folder'))).code, 0);
  assert.equal((await ringleaf('get', 'folder', 'absent')).code, 2);
});

test("with two devices off, a program's bucket fails unless an option accepts that", TIMEOUT, async () => {
  const [file, files] = [join(dir, 'export'), join(dir, 'program')];
  writeFileSync(file, 'earlier');
  const exports = [
    ...EXPORTS.map((format) => ['export', 'program', ...format, '--file', file]),
    ['export', 'program', '--format', 'files', '--dir', files],
  ];
  for (const words of [...readsOf('program'), ...exports]) {
    const { code, stdout, stderr } = await ringleaf(...words);
    assert.equal(code, 4, words.join(' '));
    assert.match(stderr, /couldn't reach m4, m5\..*--reachable/);
    assert.doesNotMatch(stdout, /bolt|row-0/);
  }
  assert.deepEqual([readFileSync(file, 'utf8'), existsSync(files)], ['earlier', false]);
  for (const words of [...readsOf('program'), ...exports])
    assert.equal((await ringleaf(...words, '--reachable')).code, 0, words.join(' '));
  assert.equal((await ringleaf('get', 'program', 'row-1', '--r', '2')).code, 0);
  assert.equal((await ringleaf('get', 'program', 'row-1', '--r', '3')).code, 4);
  assert.equal((await ringleaf('del', 'program', 'row-0')).code, 0);
  const { status, headers } = await member(0).ask('GET', '/v1/buckets/program/keys/row-1');
  assert.deepEqual([status, headers['x-maybe-stale']], [200, 'true']);
});

test("an assistant's marked read fails unless it passes allowStale", TIMEOUT, async (t) => {
  const scope = ['--bucket', 'program', '--bucket', 'folder'];
  const assistant = await connectAssistant([
    process.execPath,
    LAUNCHER,
    'mcp',
    '--data-dir',
    member(0).dataDir,
    ...scope,
  ]);
  t.after(() => assistant.client.close());
  for (const [tool, input] of Object.entries({ read: { key: 'row-1' }, list: {}, query: {} })) {
    const { isError, text } = await assistant.attempt(tool, { bucket: 'program', ...input });
    assert.equal(isError, true, tool);
    assert.match(text, /QUORUM_UNREACHABLE.*couldn't reach m4, m5\..*allowStale: true/);
    await assistant.use(tool, { bucket: 'program', ...input, allowStale: true });
    await assistant.use(tool, { bucket: 'folder', ...input });
  }
});

test('every read at a removed member fails', TIMEOUT, async () => {
  assert.equal((await runCommand(member(1).dataDir, ['remove', 'm1', '--force'])).code, 0);
  await soon(async () => assert.equal((await member(0).ask('GET', '/v1/status')).json().membership.status, 'removed'));
  const lists = [['ls'], ['conflicts'], ['search', 'bolt'], ['titles'], ['export', 'folder']];
  lists.push(['comments', 'folder', 'row-1'], ['movements', 'folder', 'row-1']);
  for (const words of [...readsOf('folder'), ...lists, ['get', 'folder', 'absent'], ['watch', 'folder']]) {
    const { code, stderr } = await ringleaf(...words);
    assert.equal(code, 4, words.join(' '));
    assert.match(stderr, /no longer in the team/);
  }
  for (const words of [...readsOf('folder'), ...lists])
    assert.equal((await ringleaf(...words, '--reachable')).code, 0, words.join(' '));
});
