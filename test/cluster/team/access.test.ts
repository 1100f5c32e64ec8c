// @tier full
/** Tests access on real members, over HTTP and the command line. The tests build on each other. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { promisify } from 'node:util';
import type { KeptChanges, MemberInfo, Sibling, Status } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { LAUNCHER, removeDir, samePlace, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import type { Answer, RunningMember } from '../harness/member-harness.ts';
import { answered } from '../harness/team-steps.ts';

type Name = 'ada' | 'ben' | 'cleo' | 'late';

const NOTES = '/v1/buckets/notes';
const STOCK = '/v1/buckets/stock';
const FILM = randomBytes(3 * 1024 * 1024);
const SCAN = randomBytes(2 * 1024 * 1024);
const dir = await temporaryDir();
const members = new Map<Name, RunningMember>();
after(async () => {
  await Promise.all([...members.values()].map((member) => member.kill()));
  await removeDir(dir);
});

const at = (name: Name): RunningMember => members.get(name) ?? assert.fail(name);

async function start(name: Name, args: readonly string[] = samePlace(at(name))): Promise<void> {
  members.set(name, await startMember(join(dir, name), name, args));
}

/** @param line The method and the target. @param body Sent as JSON unless it is text or bytes. */
async function send(name: Name, line: string, body?: object | string, status = 200, headers = {}): Promise<Answer> {
  const [method = '', path = ''] = line.split(' ');
  const isJson = typeof body === 'object' && !Buffer.isBuffer(body);
  const type = isJson ? 'application/json' : typeof body === 'string' ? 'text/markdown' : undefined;
  const request = {
    headers: { 'content-type': type, ...headers },
    ...(body !== undefined && { body: isJson ? JSON.stringify(body) : body }),
  };
  const answer = await answered(() => at(name).ask(method, path, request));
  // A write that only this device has is answered with 202.
  assert.equal(answer.status === 202 ? 200 : answer.status, status, `${name} ${line}: ${answer.text.slice(0, 300)}`);
  return answer;
}

/** Reads once, so that a 503 fails. */
async function read(name: Name, path: string): Promise<Answer> {
  const answer = await at(name).ask('GET', path);
  assert.equal(answer.status, 200, `${name} ${path}: ${answer.text.slice(0, 300)}`);
  return answer;
}

const statusOf = async (name: Name): Promise<Status> => (await read(name, '/v1/status')).json();
const contextOf = async (name: Name, path: string) => ({
  'x-causal-context': String((await send(name, `GET ${path}?r=1`)).headers['x-causal-context']),
});

async function cli(name: Name, ...words: readonly string[]): Promise<string> {
  const line = [LAUNCHER, ...words, '--data-dir', at(name).dataDir];
  return (await promisify(execFile)(process.execPath, line, { maxBuffer: 64 * 1024 * 1024 })).stdout;
}

/** Waits until each of the named members sees them all online, with this access. */
function settled(expected: Partial<Record<Name, string>>): Promise<unknown> {
  return soon(async () => {
    for (const viewer of members.keys()) {
      if (!(viewer in expected)) continue;
      const all: readonly MemberInfo[] = (await read(viewer, '/v1/members')).json();
      const ready = all.filter((one) => one.status === 'up' && one.liveness === 'alive' && !one.handingOver);
      assert.deepEqual(Object.fromEntries(ready.map(({ name, access }) => [name, access])), expected, viewer);
      assert.ok((await statusOf(viewer)).teamAccess.hasCopy);
    }
  });
}

function assertQuietLog(name: Name): void {
  assert.doesNotMatch(at(name).log(), /"level":"?(?:warn|error|40|50)/);
}

test('access is switched on for good, and an earlier invite admits an editor', TIMEOUT, async () => {
  await start('ada', ['--create-team', 'Workshop', '--partitions', '16']);
  const invite = async (): Promise<string> => (await send('ada', 'POST /v1/invites')).json().invite;
  const early = await invite();
  assert.match((await send('ada', 'POST /v1/invites', { access: 'reader' }, 400)).text, /Turn on permissions/);
  await send('ada', `PUT /v1/members/${at('ada').memberId}/access`, { access: 'reader' }, 400);

  assert.match(await cli('ada', 'access', 'on'), /access is on/);
  assert.match((await send('ada', 'PUT /v1/access', { enabled: false }, 400)).text, /can’t be turned off/);
  await start('ben', ['--join', early]);
  await settled({ ada: 'admin', ben: 'editor' });
});

test('an editor changes records and folders, but not the team', TIMEOUT, async () => {
  await send('ben', `PUT ${NOTES}`, { n: 'all', merging: 'auto' });
  await send('ben', `PUT ${NOTES}`, { n: 1 }, 403);
  for (const [key, text] of Object.entries({ Plan: 'Oak table #wood [[Old]]', Old: 'late', Draft: 'draft' }))
    await send('ben', `PUT ${NOTES}/keys/${key}.md?w=all`, text);
  await send('ben', `PUT ${NOTES}/keys/film.bin?w=all`, FILM);
  await send('ben', `PUT ${STOCK}/keys/Screws?w=all`, { count: 10 });
  await send('ben', `PUT ${STOCK}`, { merging: 'auto' }, 403);
  await send('ada', `PUT ${STOCK}`, { merging: 'auto' });
  await send('ben', `PUT ${STOCK}/columns`, { columns: [{ field: 'count', label: 'Count', kind: 'count' }] });
  await send('ben', 'POST /v1/invites', {}, 403);
  await send('ben', `POST /v1/members/${at('ada').memberId}/remove`, {}, 403);
  await send('ben', `PUT /v1/members/${at('ben').memberId}/access`, { access: 'admin' }, 403);
  await send('ada', `PUT /v1/members/${at('ada').memberId}/access`, { access: 'editor' }, 400);
  await send('ada', 'POST /v1/leave', {}, 400);
});

test('an invite says what it grants, and its reader cannot write', TIMEOUT, async () => {
  const invite = (await cli('ada', 'invite', '--access', 'reader')).trim();
  assert.equal((await send('ben', 'POST /v1/invites/read', { invite })).json().access, 'reader');
  assert.equal((await read('ada', '/v1/invites')).json()[0].access, 'reader');
  await start('cleo', ['--join', invite]);
  await send('cleo', `PUT ${NOTES}/keys/New.md`, 'new', 403);
  await settled({ ada: 'admin', ben: 'editor', cleo: 'reader' });
  await send('cleo', `PUT ${NOTES}/keys/scan.bin`, SCAN, 403);
  await send('cleo', `PATCH ${STOCK}/keys/Screws`, { add: { count: 1 } }, 403);
  await send('cleo', `POST ${NOTES}/batch`, { puts: [{ key: 'New.md', value: 'new' }] }, 403);
  assert.equal((await send('cleo', `POST ${NOTES}/batch`, { gets: ['Plan.md'] })).json().gets[0].status, 200);
  assert.deepEqual((await send('cleo', `POST ${STOCK}/ids`, { keys: ['Screws'] })).json().ids, [null]);
  await assert.rejects(cli('cleo', 'put', 'notes', 'New.md', 'new'), { code: 1, stderr: /read-only access.*ada/ });
  assert.match(await cli('cleo', 'access'), /cleo \(this device\) .*reader/);
  const { closing, warnings } = await statusOf('cleo');
  assert.deepEqual([closing.verdict, warnings], ['safe', []]);
  assert.equal((await read('cleo', '/v1/doctor')).json().findings[0].id, 'all-well');
});

test('a reader reads everything offline', TIMEOUT, async () => {
  const [id] = (await send('ada', `POST ${STOCK}/ids`, { keys: ['Screws'] })).json().ids;
  await send('ada', `PATCH ${STOCK}/keys/Screws`, { add: { count: -1 } });
  await send('ada', `PUT ${NOTES}/keys/Last.md`, 'sentinel');
  await soon(async () => assert.equal((await read('cleo', '/v1/search?q=sentinel')).json().hits.length, 1));
  await Promise.all([at('ada').stop(), at('ben').stop(), at('cleo').stop()]);
  await start('cleo');
  const plan = await read('cleo', `${NOTES}/keys/Plan.md`);
  assert.deepEqual([plan.text, plan.headers['x-maybe-stale']], ['Oak table #wood [[Old]]', 'true']);
  assert.ok((await read('cleo', `${NOTES}/keys/film.bin`)).bytes.equals(FILM));
  const expected = {
    '/v1/buckets': /"notes","stock"\]\}/,
    [`${NOTES}/keys`]: /Draft.*Last.*Old.*Plan.*film/,
    [`${STOCK}/keys/Screws/history`]: /count.*10/,
    [`${NOTES}/keys/Old.md/links`]: /backlinks.*Plan/,
    [`${NOTES}/keys/film.bin/local`]: /"here"/,
    [`${NOTES}/keys/Plan.md/placement`]: /primaries/,
    [`${NOTES}/export?format=zip`]: /Plan\.md/,
    [`${STOCK}/keys/Screws`]: /"count":9/,
    [`${STOCK}/keys/Screws/movements`]: /"amount":-1/,
    [`${STOCK}/columns`]: /"Count"/,
    [`${STOCK}/export?format=csv`]: /Screws.9/,
    [`/v1/ids/${id}`]: /Screws/,
    '/v1/search?q=oak': /Plan\.md/,
    '/v1/tags': /wood/,
    '/v1/titles': /Draft/,
    '/v1/conflicts': /^\{"conflicts":\[\]\}$/,
    '/v1/due': /items/,
    '/v1/trash': /"items":0/,
    '/v1/space': /notes/,
    '/v1/export': /Oak table/,
  };
  const failures: string[] = [];
  for (const [path, pattern] of Object.entries(expected)) {
    const { status, text } = await at('cleo').ask('GET', path);
    if (status !== 200 || !pattern.test(text) || /"partial":\[\d/.test(text))
      failures.push(`${path} ${status} ${text.slice(0, 250)}`);
  }
  assert.deepEqual(failures, []);
  await send('cleo', `GET ${NOTES}/keys/Missing.md`, undefined, 404);
  assert.ok((await statusOf('cleo')).closing.isSafe);
  assertQuietLog('cleo');
  await at('cleo').stop();
});

test('an editor imports what a device wrote before it heard of its demotion', TIMEOUT, async () => {
  await start('ben');
  const alone = '?w=any';
  await send(
    'ben',
    `PUT ${NOTES}/keys/Plan.md${alone}`,
    'Ash table',
    200,
    await contextOf('ben', `${NOTES}/keys/Plan.md`),
  );
  await send(
    'ben',
    `DELETE ${NOTES}/keys/Old.md${alone}`,
    undefined,
    200,
    await contextOf('ben', `${NOTES}/keys/Old.md`),
  );
  await send('ben', `PUT ${NOTES}/keys/scan.bin${alone}`, SCAN);
  await send('ben', `PATCH ${STOCK}/keys/Screws${alone}`, { add: { count: -2 } });
  await send('ben', 'POST /v1/move', {
    from: { bucket: 'notes', key: 'Draft.md' },
    to: { bucket: 'notes', key: 'Final.md' },
  });
  await send('ben', 'PUT /v1/buckets/ideas', { n: 'all', historyDays: 7 });
  await send('ben', `PUT /v1/buckets/ideas/keys/Lamp.md${alone}`, 'lamp');
  await at('ben').stop();
  await start('ada');
  assert.match(await cli('ada', 'access', 'ben', 'reader'), /ben: reader, handing over/);
  await start('ben');
  await settled({ ada: 'admin', ben: 'reader' });

  const { changes }: KeptChanges = (await read('ben', '/v1/kept')).json();
  assert.deepEqual(
    changes.map(({ key, deleted }) => (deleted ? `-${key}` : key)),
    ['Lamp.md', '-Draft.md', 'Final.md', '-Old.md', 'Plan.md', 'scan.bin', 'Screws'],
  );
  await soon(async () => {
    const { teamAccess, hints, closing } = await statusOf('ben');
    assert.deepEqual([teamAccess.kept, hints, closing.verdict], [7, {}, 'safe']);
  });
  await soon(async () => {
    assert.equal((await read('ben', '/v1/search?q=oak')).json().hits.length, 1);
    assert.match((await read('ben', '/v1/titles')).text, /^(?!.*(?:Final|Lamp)).*Draft/);
  });
  assert.doesNotMatch((await read('ben', '/metrics')).text, new RegExp(`hints.*${at('ben').memberId}`));
  assert.match((await read('ben', '/v1/export')).text, /Ash table/);
  for (const name of ['ada', 'ben'] as const)
    assert.match((await send(name, `GET ${NOTES}/keys/Plan.md`)).text, /^Oak/);

  const file = join(dir, 'kept.jsonl');
  await cli('ben', 'kept', '--file', file);
  await at('ben').stop();
  assert.match(await cli('ben', 'export', '--from', at('ben').dataDir), /Ash table/);
  await start('ben');
  assert.equal(JSON.parse(await cli('ada', 'import', file, '--json')).failures, 0);
  assert.equal((await read('ada', `${NOTES}/keys/Plan.md`)).text, 'Ash table');
  assert.ok((await read('ada', `${NOTES}/keys/scan.bin`)).bytes.equals(SCAN));
  assert.equal((await read('ada', `${STOCK}/keys/Screws`)).json().count, 7);
  assert.match((await read('ada', `${STOCK}/keys/Screws/movements`)).text, /"amount":-2/);
  assert.equal((await send('ada', `GET ${NOTES}/keys/Draft.md`, undefined, 404)).json().movedTo.key, 'Final.md');
  assert.equal((await read('ada', '/v1/buckets/ideas')).json().historyDays, 7);
  await soon(async () => assert.equal((await statusOf('ben')).teamAccess.kept, 0));
});

test('nobody waits for an offline reader, which forgets emptied versions on its return', TIMEOUT, async () => {
  await send('ada', 'DELETE /v1/trash');
  await soon(async () => assert.equal((await read('ada', '/v1/trash/emptying')).json().emptying, null));
  assert.ok((await statusOf('ada')).closing.isSafe);
  await start('cleo');
  await settled({ ada: 'admin', ben: 'reader', cleo: 'reader' });
  await soon(async () => assert.equal((await read('cleo', '/v1/search?q=ash')).json().hits.length, 1));
  await send('cleo', 'POST /v1/repair');
  await Promise.all([at('ada').stop(), at('ben').stop()]);
  await soon(async () =>
    assert.doesNotMatch((await at('cleo').ask('GET', `${NOTES}/keys/Old.md/history`)).text, /"old"/),
  );
  await start('ada');
});

test('a reader’s mirror keeps a save on disk, and stores it after a promotion', TIMEOUT, async () => {
  await settled({ ada: 'admin', cleo: 'reader' });
  const [folder, path] = [join(dir, 'mirror'), '/v1/buckets/ideas/keys/Lamp.md'];
  await cli('cleo', 'mirror', 'ideas', folder);
  await writeFile(join(folder, 'Lamp.md'), 'brass lamp');
  await soon(async () => assert.match((await read('cleo', '/v1/mirrors')).text, /FORBIDDEN/));
  await send('ada', `PUT ${path}`, 'steel lamp', 200, await contextOf('ada', path));
  await send('ada', 'PUT /v1/buckets/ideas/keys/Shelf.md', 'shelf');
  await soon(async () => assert.equal(await readFile(join(folder, 'Shelf.md'), 'utf8'), 'shelf'));
  assert.equal(await readFile(join(folder, 'Lamp.md'), 'utf8'), 'brass lamp');
  assertQuietLog('cleo');

  await cli('ada', 'access', 'cleo', 'admin');
  await settled({ ada: 'admin', cleo: 'admin' });
  await soon(async () => {
    const { siblings } = (await at('ada').ask('GET', path, { headers: { accept: 'application/json' } })).json();
    assert.deepEqual(siblings.map(({ value }: Sibling) => value).toSorted(), ['brass lamp', 'steel lamp']);
  });
  await send('cleo', `PUT ${NOTES}/keys/New.md?w=all`, 'new');
});

test('the invite of a device that is no longer an administrator is refused', TIMEOUT, async () => {
  const { invite } = (await send('ada', 'POST /v1/invites', { access: 'admin' })).json();
  await send('ada', `PUT /v1/members/${at('ada').memberId}/access`, { access: 'editor' });
  members.set('late', await startMember(join(dir, 'late'), 'late'));
  assert.equal((await send('late', 'POST /v1/join', { invite }, 403)).json().code, 'INVITE_REFUSED');
});

test('a leaving device that is demoted by force offers the store with its last write', TIMEOUT, async () => {
  await settled({ ada: 'editor', cleo: 'admin' });
  await at('cleo').stop();
  await send('ada', `PUT ${NOTES}/keys/Farewell.md?w=any`, 'only here');
  assert.equal((await send('ada', 'POST /v1/leave', { timeoutMs: 100 })).json().status, 'leaving');
  await at('ada').stop();
  await start('cleo');
  await send('cleo', `PUT /v1/members/${at('ada').memberId}/access`, { access: 'reader', force: true });
  await start('ada');
  await soon(async () =>
    assert.deepEqual((await statusOf('ada')).setAside, [{ folder: 'store.left-1', team: 'Workshop' }]),
  );
  assert.match(await cli('ada', 'export', '--from', join(at('ada').dataDir, 'store.left-1')), /only here/);
});
