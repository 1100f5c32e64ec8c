/** Tests moves and the other jobs on real members, over HTTP and from the command line. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import type { HistoryResult, Job, KeyPage } from '../../../main/contract/index.ts';
import { eachLimit } from '../../../main/shared/each-limit.ts';
import { TIMEOUT } from '../../patience.ts';
import { runCommand } from '../harness/commands.ts';
import { samePlace, soon, startMember, until, type Answer, type RunningMember } from '../harness/member-harness.ts';
import { useSharedTeam } from '../harness/shared-team.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

/** The buckets of the files that used the team before this one. */
let otherBuckets: readonly string[] = [];

const members = useSharedTeam(async () => {
  otherBuckets = await listBuckets();
  const settings = JSON.stringify({ n: 'all', merging: 'auto' });
  assert.equal((await ada().ask('PUT', '/v1/buckets/notes', { body: settings })).status, 200);
  await soon(async () => assert.equal((await ben().ask('GET', '/v1/buckets/notes')).json().merging, 'auto'));
});

const ada = (): RunningMember => members[0] ?? assert.fail();
const ben = (): RunningMember => members[1] ?? assert.fail();
const path = (key: string, bucket = 'notes'): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
const read = (key: string, bucket?: string, by = ada()) => answered(() => by.ask('GET', path(key, bucket)));
const post = (to: string, body: object = {}, by = ada()) => by.ask('POST', to, { body: JSON.stringify(body) });
const listBuckets = async (): Promise<string[]> => (await ada().ask('GET', '/v1/buckets')).json().buckets;
const cli = (...words: readonly string[]) => runCommand(ada().dataDir, words);

async function write(key: string, body: string | Uint8Array, type = 'text/markdown'): Promise<void> {
  const context = (await read(key)).headers['x-causal-context']?.toString();
  await writeToAll(ada(), path(key), { headers: { 'content-type': type, 'x-causal-context': context }, body });
}

function move(from: string, to: string, folder = false, by = ada()): Promise<Answer> {
  return post('/v1/move', { from: { bucket: 'notes', key: from }, to: { bucket: 'notes', key: to }, folder }, by);
}

async function keysIn(prefix: string): Promise<readonly string[]> {
  const page = await answered(() => ada().ask('GET', `/v1/buckets/notes/keys?limit=1000&prefix=${prefix}`));
  return (page.json() as KeyPage).keys.map(({ key }) => key);
}

async function restart(index: number): Promise<void> {
  const old = members[index] ?? assert.fail();
  members[index] = await startMember(old.dataDir, `m${index + 1}`, samePlace(old));
}

test('a moved note keeps its history, and links to it follow', TIMEOUT, async () => {
  await write('Release 1.2.md', 'first');
  await write('Release 1.2.md', 'second');
  await write('Index.md', 'See [[Release 1.2#Dates|the dates]].');
  const { moved, relinked, failures } = (await move('Release 1.2.md', 'Plans/Launch.md')).json();
  assert.deepEqual({ moved, relinked, failures }, { moved: 1, relinked: 1, failures: [] });
  assert.equal((await read('Index.md')).text, 'See [[Launch#Dates|the dates]].');
  assert.equal((await cli('mv', 'notes', 'Plans/Launch.md', 'archive', 'Old.md')).code, 0);
  const old = await read('Release 1.2.md');
  assert.deepEqual([old.status, old.json().movedTo], [404, { bucket: 'archive', key: 'Old.md' }]);
  const { versions } = (await ada().ask('GET', `${path('Old.md', 'archive')}/history`)).json() as HistoryResult;
  assert.deepEqual(
    versions.map(({ value, at }) => [value, at?.key]),
    [
      ['second', 'Plans/Launch.md'],
      ['second', 'Release 1.2.md'],
      ['first', 'Release 1.2.md'],
    ],
  );
  assert.equal((await ada().ask('GET', `${path('Old.md', 'archive')}?version=${versions[2]?.dot}`)).text, 'first');
  assert.equal((await ada().ask('GET', '/v1/buckets/archive')).json().merging, 'auto');
  assert.deepEqual(await listBuckets(), [...otherBuckets, 'archive', 'notes'].sort());
  const listed = (await ada().ask('GET', '/v1/buckets/notes/keys?deleted=true&prefix=Release')).json() as KeyPage;
  assert.equal(listed.keys[0]?.moved, true);
  assert.equal((await post(`${path('Release 1.2.md')}/undelete`)).status, 404);
});

// @tier full
test('a move that cannot work names its cause and changes nothing', TIMEOUT, async () => {
  await write('bad/a.md', 'a');
  await write('bad/b.md', 'b');
  for (const [from, to, folder, status, code] of [
    ['bad/a.md', 'bad/b.md', false, 409, 'KEY_EXISTS'],
    ['bad/none.md', 'bad/c.md', false, 404, 'NOT_FOUND'],
    ['none/', 'other/', true, 404, 'NOT_FOUND'],
    ['bad/a.md', 'bad/a.md', false, 400, 'BAD_REQUEST'],
    ['bad/a.md', '', false, 400, 'BAD_REQUEST'],
    ['bad/', 'bad/inner/', true, 400, 'BAD_REQUEST'],
    ['bad/', `${'x'.repeat(1_022)}/`, true, 400, 'BAD_REQUEST'],
  ] as const) {
    const answer = await move(from, to, folder);
    assert.deepEqual([answer.status, answer.json().code], [status, code], `${from} to ${to}`);
  }
  assert.deepEqual(await keysIn('bad'), ['bad/a.md', 'bad/b.md']);
  assert.equal((await cli('mv', 'notes', 'bad/none.md', 'notes', 'bad/c.md')).code, 2);
});

// @tier full
test('attachments and large files move with their note, and an undo moves them back', TIMEOUT, async () => {
  const file = randomBytes(1_500_000);
  await write('desk/scan.bin', file, 'application/octet-stream');
  await write('desk/logo.png', 'logo', 'image/png');
  await write('desk/Letter.md', '[scan](scan.bin) ![](logo.png)');
  await write('desk/Card.md', '![](logo.png)');
  const { moved, job } = (await move('desk/Letter.md', 'shelf/Letter.md')).json();
  assert.equal(moved, 2);
  assert.deepEqual(await keysIn('shelf'), ['shelf/Letter.md', 'shelf/scan.bin']);
  assert.equal((await read('shelf/Letter.md')).text, '[scan](scan.bin) ![](../desk/logo.png)');
  assert.ok((await read('shelf/scan.bin', 'notes', ben())).bytes.equals(file));
  assert.equal((await cli('jobs', 'undo', job)).code, 0);
  assert.deepEqual(await keysIn('shelf'), []);
  assert.deepEqual(await keysIn('desk'), ['desk/Card.md', 'desk/Letter.md', 'desk/logo.png', 'desk/scan.bin']);
});

// @tier full
test('a restore keeps the new titles and uses the history from before the move', TIMEOUT, async () => {
  await write('draft/a.md', 'good');
  const at = new Date().toISOString();
  await until('the clock has advanced', () => Promise.resolve(new Date().toISOString() > at));
  await write('draft/a.md', 'bad');
  assert.equal((await move('draft/', 'draft 2/', true)).status, 200);
  const report = (await post(`/v1/buckets/notes/restore?prefix=draft&at=${at}`)).json();
  assert.deepEqual([report.restored, report.unknowns], [1, 0]);
  assert.deepEqual(await keysIn('draft'), ['draft 2/a.md']);
  assert.equal((await read('draft 2/a.md')).text, 'good');
});

// @tier full
test('a folder is deleted with one undo, and a note is duplicated', TIMEOUT, async () => {
  await write('junk/a.md', 'a');
  assert.equal((await cli('duplicate', 'notes', 'junk/a.md')).stdout, 'junk/a 2.md\n');
  assert.match((await cli('duplicate-folder', 'notes', 'spare')).stdout, /^done (\d+) of \1; bucket spare; job \w+\n$/);
  assert.equal((await cli('del-all', 'spare', '')).code, 0);
  const { id, done } = JSON.parse((await cli('del-all', 'notes', 'junk/', '--json')).stdout) as Job;
  assert.deepEqual([done, await keysIn('junk')], [2, []]);
  assert.equal((await cli('jobs', 'undo', id)).code, 0);
  assert.deepEqual([await keysIn('junk'), (await read('junk/a 2.md')).text], [['junk/a 2.md', 'junk/a.md'], 'a']);
});

// @tier full
test('a job can be stopped, and is finished after kill -9', TIMEOUT, async () => {
  const names = Array.from({ length: 300 }, (_, index) => `n${index}.md`);
  await eachLimit(names, 16, (name) => write(`big/${name}`, name));
  await write('Big.md', names.map((name) => `[${name}](big/${name})`).join('\n'));
  const items = [{ from: { bucket: 'notes', key: 'big/' }, to: { bucket: 'notes', key: 'huge/' }, folder: true }];
  const stopped = (await post(`/v1/jobs/${(await post('/v1/moves', { items })).json().id}/stop`)).json() as Job;
  const early = await keysIn('huge');
  assert.deepEqual([stopped.state, stopped.done], ['stopped', early.length]);
  const link = (name: string): string => `[${name}](${early.includes(`huge/${name}`) ? 'huge' : 'big'}/${name})`;
  assert.equal((await read('Big.md')).text, names.map(link).join('\n'));

  await post('/v1/moves', { items });
  await ada().kill();
  await restart(0);
  await allSeeAll(members);
  const [resumed] = (await ada().ask('GET', '/v1/jobs')).json().jobs as Job[];
  const ended = (await ada().ask('GET', `/v1/jobs/${resumed?.id}/result`)).json() as Job;
  assert.deepEqual([ended.state, ended.failures], ['done', []]);
  assert.deepEqual([await keysIn('big/'), (await keysIn('huge')).length], [[], names.length]);
  assert.equal((await read('Big.md')).text, names.map((name) => `[${name}](huge/${name})`).join('\n'));
});

// @tier full
test('of two notes that move onto one key, the second stays', TIMEOUT, async () => {
  const items = ['left', 'right'].map((side) => ({
    from: { bucket: 'notes', key: `${side}/x.md` },
    to: { bucket: 'notes', key: 'middle/x.md' },
  }));
  for (const { from } of items) await write(from.key, from.key);
  const job = (
    await ada().ask('GET', `/v1/jobs/${(await post('/v1/moves', { items })).json().id}/result`)
  ).json() as Job;
  assert.deepEqual([job.done, job.failures.map(({ code }) => code)], [1, ['KEY_EXISTS']]);
  assert.equal((await read('middle/x.md')).status, 200);
});

// @tier full
test('a restore neither breaks rewritten links nor replaces a note that took a title', TIMEOUT, async () => {
  await write('then/Plan.md', 'old plan');
  await write('then/Sketch.md', 'sketch');
  await write('then/List.md', '[[then/Sketch]]');
  const at = new Date().toISOString();
  await until('the clock has advanced', () => Promise.resolve(new Date().toISOString() > at));
  assert.equal((await cli('del', 'notes', 'then/Plan.md')).code, 0);
  assert.equal((await move('then/Sketch.md', 'then/Plan.md')).status, 200);
  const report = (await post(`/v1/buckets/notes/restore?prefix=then/&at=${at}`)).json();
  assert.deepEqual([report.restored, report.unknown], [0, ['then/Plan.md']]);
  assert.deepEqual([(await read('then/Plan.md')).text, (await read('then/List.md')).text], ['sketch', '[[then/Plan]]']);
});

// @tier full
test('an undo restores only what the deletion removed', TIMEOUT, async () => {
  await write('reused/a.md', 'secret');
  assert.equal((await cli('del', 'notes', 'reused/a.md')).code, 0);
  await writeToAll(ada(), path('reused/a.md'), { body: 'new' });
  const { id } = JSON.parse((await cli('del-all', 'notes', 'reused/', '--json')).stdout) as Job;
  assert.equal((await cli('jobs', 'undo', id)).code, 0);
  assert.equal((await read('reused/a.md')).text, 'new');
});

// @tier full
test('rewriting links keeps every other byte of a text that is not UTF-8', TIMEOUT, async () => {
  const bytesWith = (link: string): Buffer => Buffer.from(`\xcf\xf0\xe8\xe2\xe5\xf2 [[${link}]]`, 'latin1');
  await write('Greeting.md', bytesWith('Moscow'));
  await write('Moscow.md', 'city');
  assert.equal((await move('Moscow.md', 'Kazan.md')).json().relinked, 1);
  assert.equal((await move('Kazan.md', 'Köln.md')).json().linksIncomplete, true);
  assert.deepEqual((await read('Greeting.md')).bytes, bytesWith('Kazan'));
});

// @tier full
test('a backup keeps moved keys apart from deleted ones', TIMEOUT, async () => {
  await write('Saved.md', 'text');
  assert.equal((await move('Saved.md', 'Kept.md')).status, 200);
  const backup = await answered(() => ada().ask('GET', '/v1/export'));
  const other = await startMember(join(ada().dataDir, '..', 'other'), 'other', ['--create-team', 'Other']);
  try {
    assert.equal((await other.ask('POST', '/v1/import', { body: backup.bytes })).json().failures, 0);
    assert.equal((await read('Kept.md', 'notes', other)).text, 'text');
    const { keys } = (await other.ask('GET', '/v1/buckets/notes/keys?deleted=true&prefix=Saved')).json() as KeyPage;
    assert.equal(keys[0]?.moved, true);
    assert.equal((await move('Kept.md', 'Saved.md', false, other)).status, 200);
  } finally {
    await other.kill();
  }
});

// @tier full
test('a late edit is listed as a conflict only where it cannot follow', TIMEOUT, async () => {
  for (const bucket of ['notes', 'manual']) {
    const headers = { 'content-type': 'text/markdown' };
    const first = await writeToAll(ada(), path('Late.md', bucket), { headers, body: 'one' });
    await post('/v1/move', { from: { bucket, key: 'Late.md' }, to: { bucket, key: 'Later.md' } });
    const context = String(first.headers['x-causal-context']);
    await writeToAll(ada(), path('Late.md', bucket), {
      headers: { ...headers, 'x-causal-context': context },
      body: 'two',
    });
    const { conflicts } = (await ada().ask('GET', `/v1/conflicts?bucket=${bucket}`)).json();
    const { keys } = (await ada().ask('GET', `/v1/buckets/${bucket}/keys?prefix=Late.md`)).json();
    assert.deepEqual([conflicts.length, keys.length], bucket === 'manual' ? [1, 1] : [0, 0], bucket);
    if (bucket === 'manual') {
      const conflict = await read('Late.md', bucket);
      assert.equal(conflict.json().movedTo, undefined);
      const seen = { 'x-causal-context': String(conflict.headers['x-causal-context']) };
      await writeToAll(ada(), path('Late.md', bucket), { headers: seen }, 'DELETE');
    }
  }
});

// @tier full
test('a sentence that was added apart follows a rename', TIMEOUT, async () => {
  await write('Trip.md', 'Pack.\n');
  await ben().stop();
  assert.equal((await move('Trip.md', 'Journey.md')).status, 200);
  await ada().stop();
  await restart(1);
  const context = String((await ben().ask('GET', `${path('Trip.md')}?r=1`)).headers['x-causal-context']);
  const edit = { headers: { 'content-type': 'text/markdown', 'x-causal-context': context }, body: 'Pack.\n\nGo.\n' };
  assert.equal((await ben().ask('PUT', `${path('Trip.md')}?w=any`, edit)).status, 202);
  await restart(0);
  await soon(async () => {
    assert.equal((await read('Journey.md', 'notes', ben())).text, 'Pack.\n\nGo.\n');
    assert.equal((await read('Trip.md')).json().movedTo?.key, 'Journey.md');
    assert.deepEqual((await ada().ask('GET', '/v1/conflicts')).json().conflicts, []);
  });
});
