// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Runs the real code of release b48c349a in one team with this one. Each test continues the team of the last. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { DoctorReport } from '../../../main/contract/status/doctor-report.ts';
import type { KeyName, LevelInfo } from '../../../main/contract/index.ts';
import { provideRelease } from '../../provide/release.ts';
import { LAUNCHER, removeDir, samePlace, soon, startMember, temporaryDir } from '../harness/member-harness.ts';
import type { Answer, RunningMember } from '../harness/member-harness.ts';
import { allSeeAll, answered } from '../harness/team-steps.ts';

const FOUNDING = ['--create-team', 'Test', '--partitions', '8'];
const dir = await temporaryDir();
const released = join(await provideRelease('b48c349a'), 'main/ringleaf.js');
const running = new Map<string, RunningMember>();
const team = ['ada', 'ben'];
/** The permanent ids, by the first titles of their records. */
const labels: Record<string, string> = {};
let oldBackup = '';

after(async () => {
  await Promise.all([...running.values()].map((member) => member.kill()));
  await removeDir(dir);
});

const at = (name: string): RunningMember => running.get(name) ?? assert.fail(`${name} was not started`);
const pathOf = (key: string, bucket = 'shop'): string => `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
const get = (name: string, path: string): Promise<Answer> => answered(() => at(name).ask('GET', path));
const levelAt = async (name: string): Promise<LevelInfo> => (await get(name, '/v1/status')).json().level;
const invite = async (): Promise<string> => (await send('ada', 'POST', '/v1/invites', {})).json().invite;

async function start(name: string, args: readonly string[], launcher = LAUNCHER): Promise<void> {
  running.set(name, await startMember(join(dir, name), name, args, launcher));
}

async function restart(name: string, launcher = LAUNCHER): Promise<void> {
  await start(name, samePlace(at(name)), launcher);
}

async function send(name: string, method: string, path: string, body?: object | string, more = {}): Promise<Answer> {
  const headers = { 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...more };
  const text = typeof body === 'object' ? JSON.stringify(body) : body;
  const answer = await answered(() => at(name).ask(method, path, { headers, ...(text && { body: text }) }));
  assert.ok(answer.status < 300, `${method} ${path}: ${answer.text}`);
  return answer;
}

/** Replaces what the key has. Without `n`, it deletes the key. */
async function write(name: string, key: string, n?: number): Promise<void> {
  const read = await get(name, pathOf(key));
  const headers = { 'x-causal-context': read.headers['x-causal-context'] ?? read.json().context };
  await send(name, n === undefined ? 'DELETE' : 'PUT', pathOf(key), n === undefined ? n : { n }, headers);
}

function take(name: string, key: string, amount: number, query = ''): Promise<Answer> {
  return send(name, 'PATCH', pathOf(key) + query, { add: { n: -amount } });
}

async function move(name: string, from: string, to: string): Promise<void> {
  const item = { from: { bucket: 'shop', key: from }, to: { bucket: 'shop', key: to } };
  const answer = await send(name, 'POST', '/v1/move', { ...item, ...(from.endsWith('/') && { folder: true }) });
  assert.deepEqual(answer.json().failures, []);
}

async function restore(name: string, backup: string, query = ''): Promise<void> {
  const answer = await send(name, 'POST', `/v1/import${query}`, backup, { 'content-type': 'application/x-ndjson' });
  assert.equal(answer.json().failures, 0, answer.text);
}

/**
 * Waits until the members show exactly this stock, and the labels and the links of the list lead to these keys.
 * @param places The keys of the drill and the saw.
 */
function expect(stock: Record<string, number>, places: readonly string[], names = team): Promise<void> {
  return soon(async () => {
    for (const name of names) {
      const { links }: { links: { to: KeyName | null }[] } = (
        await get(name, `${pathOf('List.md', 'notes')}/links`)
      ).json();
      assert.deepEqual(
        { name, stock: await stockAt(name), labels: await labelledAt(name), links: links.map(({ to }) => to?.key) },
        { name, stock, labels: places, links: places },
      );
    }
  });
}

async function stockAt(name: string): Promise<Record<string, unknown>> {
  const stock: Record<string, unknown> = {};
  for (const { key } of (await get(name, '/v1/buckets/shop/keys')).json().keys as KeyName[]) {
    const read = await get(name, pathOf(key));
    stock[key] = read.status === 200 ? read.json().n : read.text;
  }
  return stock;
}

async function labelledAt(name: string): Promise<readonly (string | undefined)[]> {
  const answer = await send(name, 'POST', '/v1/ids', { ids: Object.values(labels) });
  return (answer.json().records as (KeyName | null)[]).map((record) => record?.key);
}

async function levelFindingsAt(name: string): Promise<DoctorReport['findings']> {
  const { findings }: DoctorReport = (await get(name, '/v1/doctor')).json();
  return findings.filter(({ layer, id }) => layer === 'release' && id !== 'other-release');
}

test('beside an editor of 0.3, labels, links and counts follow the moves of either release at level 1', async () => {
  await start('ada', FOUNDING);
  await start('ben', ['--join', await invite()], released);
  await allSeeAll(team.map(at));
  for (const bucket of ['shop', 'notes']) {
    await send('ben', 'PUT', `/v1/buckets/${bucket}`, { merging: 'auto', n: 'all' });
    await soon(async () => assert.match((await get('ada', `/v1/buckets/${bucket}`)).text, /"auto"/));
  }
  for (const [name, key, n] of [
    ['ben', 'Tools/Drill', 100],
    ['ada', 'Tools/Saw', 50],
  ] as const) {
    await write(name, key, n);
    [labels[key]] = (await send(name, 'POST', '/v1/buckets/shop/ids', { keys: [key] })).json().ids;
    await take(name, key, 10);
  }
  const list = '[[/shop/Tools/Drill]] and [[/shop/Tools/Saw]]';
  await send('ben', 'PUT', pathOf('List.md', 'notes'), list, { 'content-type': 'text/markdown' });
  await expect({ 'Tools/Drill': 90, 'Tools/Saw': 40 }, ['Tools/Drill', 'Tools/Saw']);
  for (const [name, from, to, drill, saw] of [
    ['ada', 'Tools/Drill', 'Tools/Borer', 'Tools/Borer', 'Tools/Saw'],
    ['ben', 'Tools/Saw', 'Tools/Jigsaw', 'Tools/Borer', 'Tools/Jigsaw'],
    ['ben', 'Tools/', 'Shed/', 'Shed/Borer', 'Shed/Jigsaw'],
  ] as const) {
    await move(name, from, to);
    await expect({ [drill]: 90, [saw]: 40 }, [drill, saw]);
  }

  await at('ben').stop();
  await move('ada', 'Shed/', 'Hall/');
  await take('ada', 'Hall/Borer', 5, '?w=any');
  await at('ada').stop();
  await restart('ben', released);
  await take('ben', 'Shed/Borer', 15, '?w=any&r=one');
  await restart('ada');
  await allSeeAll(team.map(at));
  await write('ada', 'Scrap', 1);
  await write('ada', 'Scrap');
  await expect({ 'Hall/Borer': 70, 'Hall/Jigsaw': 40 }, ['Hall/Borer', 'Hall/Jigsaw']);
  for (const name of team) assert.equal((await levelAt(name)).current, 1);
});

test('each release restores the backup of the other, into the mixed team and into a new one', async () => {
  oldBackup = (await get('ben', '/v1/export')).text;
  for (const [backup, name, launcher] of [
    [oldBackup, 'ada', LAUNCHER],
    [(await get('ada', '/v1/export')).text, 'ben', released],
  ] as const) {
    const other = `${name}-anew`;
    await start(other, FOUNDING, launcher);
    for (const one of [name, other]) await restore(one, backup);
    await expect({ 'Hall/Borer': 70, 'Hall/Jigsaw': 40 }, ['Hall/Borer', 'Hall/Jigsaw'], [...team, other]);
    await at(other).stop();
  }
});

test('MB-174 a team at level 1 admits another device of 0.3, and names only what waits for an update', async () => {
  await send('ada', 'PUT', '/v1/access', { enabled: true });
  const asReader = (await send('ada', 'POST', '/v1/invites', { access: 'reader' })).json().invite;
  await start('cleo', ['--join', asReader], released);
  team.push('cleo');
  await expect({ 'Hall/Borer': 70, 'Hall/Jigsaw': 40 }, ['Hall/Borer', 'Hall/Jigsaw']);
  const behind = [{ memberId: at('ben').memberId, name: 'ben', understood: 1 }];
  assert.deepEqual(await levelAt('ada'), { current: 1, understood: 4, behind, refusedAt: null });
  const [note, ...others] = await levelFindingsAt('ada');
  assert.deepEqual([note?.severity, others, await levelFindingsAt('ben')], ['note', [], []]);
  assert.match(note?.seen.join() ?? '', /renaming a folder/);
});

test('after the update, old labels, links and counts survive reused titles, also at a reader of 0.3', async () => {
  await at('ben').stop();
  await restart('ben');
  await soon(async () => assert.deepEqual((await levelAt('ada')).behind, []));
  assert.equal((await levelAt('ada')).current, 1);
  await move('ada', 'Hall/Borer', 'Hall/Auger');
  await soon(async () => assert.equal((await levelAt('ben')).current, 3));
  await write('ben', 'Hall/Borer', 3);
  await take('ben', 'Hall/Borer', 1);
  await Promise.all(['ada', 'ben'].map((name) => take(name, 'Hall/Auger', 5)));
  await expect({ 'Hall/Auger': 60, 'Hall/Borer': 2, 'Hall/Jigsaw': 40 }, ['Hall/Auger', 'Hall/Jigsaw']);
  await move('ben', 'Hall/', 'Yard/');
  await send('ada', 'PUT', '/v1/buckets/shop/title', { title: 'Workshop' });
  await expect({ 'Yard/Auger': 60, 'Yard/Borer': 2, 'Yard/Jigsaw': 40 }, ['Yard/Auger', 'Yard/Jigsaw']);
  assert.deepEqual(await levelFindingsAt('ada'), []);
});

test('a backup of 0.3 finds its records after renames, and spares the new one under an old title', async () => {
  const places = ['Yard/Auger', 'Yard/Jigsaw'];
  await restore('ada', oldBackup);
  await expect({ 'Yard/Auger': 60, 'Yard/Borer': 2, 'Yard/Jigsaw': 40 }, places);
  await restore('ada', oldBackup, '?bringBack=true');
  await expect({ 'Yard/Auger': 70, 'Yard/Borer': 2, 'Yard/Jigsaw': 40 }, places);
});

test('a reader of 0.3 shows a new record without the late taking and the label of the deleted one', async () => {
  await Promise.all(['ada', 'cleo'].map((name) => at(name).stop()));
  await take('ben', 'Yard/Auger', 30, '?w=any');
  await at('ben').stop();
  await restart('ada');
  const path = pathOf('Yard/Auger');
  const seen = (await get('ada', `${path}?r=one`)).headers['x-causal-context'];
  const { context } = (await send('ada', 'DELETE', `${path}?w=any`, undefined, { 'x-causal-context': seen })).json();
  await send('ada', 'PUT', `${path}?w=any`, { n: 5 }, { 'x-causal-context': context });
  await Promise.all([restart('ben'), restart('cleo', released)]);
  // The deletion had not seen the taking, so the record survives under a free key.
  const stock = { 'Yard/Auger': 5, 'Yard/Auger 2': 40, 'Yard/Borer': 2, 'Yard/Jigsaw': 40 };
  const labelled = ['Yard/Auger 2', 'Yard/Jigsaw'];
  const shows = (expected: object): Promise<void> =>
    soon(async () => {
      for (const name of team)
        assert.deepEqual([name, await stockAt(name), await labelledAt(name)], [name, expected, labelled]);
    });
  await shows(stock);
  await take('ada', 'Yard/Auger', 1);
  await shows({ ...stock, 'Yard/Auger': 4 });
});

test('MB-172 a device of 0.3 cannot join a team at level 2', async () => {
  await start('late', [], released);
  const answer = await at('late').ask('POST', '/v1/join', { body: JSON.stringify({ invite: await invite() }) });
  assert.match(answer.text, /made by another version of Ringleaf/);
});
