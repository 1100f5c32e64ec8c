// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Runs the real code of earlier releases beside this one: that of 8983cfe2, unless a test names another. */
import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { after, afterEach, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { DoctorReport } from '../../../main/contract/status/doctor-report.ts';
import type { LevelInfo } from '../../../main/contract/index.ts';
import { stablePort } from '../../../main/base/device/listen-ports.ts';
import { provideRelease } from '../../provide/release.ts';
import { accepted, differenceLines } from '../../replay/accepted.ts';
import { differences } from '../../replay/compare.ts';
import type { Json } from '../../replay/normalize.ts';
import { play, Product } from '../../replay/player.ts';
import { readAnswers, readScripts, RELEASES } from '../../replay/script.ts';
import { databaseBytes, partFilesOf } from '../../unit/storage/parts/part-samples.ts';
import {
  LAUNCHER,
  removeDir,
  samePlace,
  soon,
  startMember,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const COLLECTING = fileURLToPath(new URL('released-collector.ts', import.meta.url));
const FOUNDING = ['--create-team', 'Test', '--partitions', '16'];
const FILES = '/v1/buckets/films/keys';
const BYTES = randomBytes(3_000_000);

let dir: string;
let released: string;
let running: RunningMember[] = [];
before(async () => {
  dir = await temporaryDir();
  released = join(await provideRelease('8983cfe2'), 'main/ringleaf.js');
});
afterEach(async () => {
  await Promise.all(running.map((member) => member.kill()));
  running = [];
});
after(() => removeDir(dir));

async function start(name: string, args: readonly string[], launcher = LAUNCHER): Promise<RunningMember> {
  const member = await startMember(join(dir, name), name, args, launcher);
  running.push(member);
  return member;
}

const inviteOf = async (member: RunningMember): Promise<string> =>
  (await member.ask('POST', '/v1/invites')).json().invite;
const levelAt = async (member: RunningMember): Promise<LevelInfo> =>
  (await member.ask('GET', '/v1/status')).json().level;
const behindAt = async (member: RunningMember): Promise<string[]> =>
  (await levelAt(member)).behind.map(({ name }) => name);

async function findingsAt(member: RunningMember): Promise<readonly string[]> {
  const { findings }: DoctorReport = (await member.ask('GET', '/v1/doctor')).json();
  return findings.filter(({ layer }) => layer === 'release').map(({ id }) => id);
}

async function assertOpens(member: RunningMember, key: string, query = ''): Promise<void> {
  const read = await answered(() => member.ask('GET', `${FILES}/${key}${query}`));
  assert.ok(read.bytes.equals(BYTES), `${key}: ${read.status}, ${read.bytes.length} bytes`);
}

/** The first segments of the keys of all parts: `part` in format 1, `chunk` in format 2. */
async function partFamilies(member: RunningMember): Promise<readonly string[]> {
  const { text } = await answered(() => member.ask('GET', '/v1/export'));
  assert.doesNotMatch(text, /ringleaf-level/);
  return [...new Set([...text.matchAll(/file-parts","key":"(\w+)\//g)].map(([, family = '']) => family))].toSorted();
}

test('MB-170 MB-174 a mixed team writes files that both releases open, until the older member is updated', async () => {
  const ada = await start('ada', FOUNDING);
  const old = await start('old', ['--join', await inviteOf(ada)], released);
  await allSeeAll([ada, old]);
  await writeToAll(ada, `${FILES}/by-ada`, { body: BYTES });
  await writeToAll(old, `${FILES}/by-old`, { body: BYTES });
  await assertOpens(old, 'by-ada');
  await assertOpens(ada, 'by-old');
  assert.deepEqual(await partFamilies(ada), ['part']);
  assert.deepEqual([await behindAt(ada), await findingsAt(ada)], [['old'], ['update-awaited']]);
  for (const member of [ada, old]) assert.deepEqual((await member.ask('GET', '/v1/buckets')).json().buckets, ['films']);

  await old.stop();
  const updated = await start('old', samePlace(old));
  await soon(async () => assert.deepEqual(await behindAt(ada), []));
  await allSeeAll([ada, updated]);
  assert.equal((await levelAt(ada)).current, 0);
  await writeToAll(ada, `${FILES}/later`, { body: BYTES });
  assert.deepEqual(await partFamilies(ada), ['chunk', 'part']);
  for (const key of ['by-ada', 'by-old', 'later']) await assertOpens(updated, key);

  await soon(async () => assert.equal((await levelAt(updated)).current, 2));
  await Promise.all([ada.stop(), updated.stop()]);
  assert.equal((await levelAt(await start('old', []))).current, 2);
});

for (const script of readScripts().filter(({ name }) => name.startsWith('client')))
  for (const commit of script.releases)
    test(`the client of ${commit} gets its recorded answers to "${script.name}" from this member`, async (t) => {
      const product = new Product(await provideRelease(commit), LAUNCHER);
      t.after(() => product.close());
      const recorded = readAnswers(commit, script.name);
      const found = differenceLines(script.name, recorded, await play(product, script));
      const unexplained = found.filter((line) => !accepted.includes(line));
      assert.deepEqual(unexplained, []);
    });

for (const commit of RELEASES)
  test(`MB-9 CV-15 beside release ${commit}, histories are whole and only a hung member is suspected`, async () => {
    const launcher = join(await provideRelease(commit), 'main/ringleaf.js');
    const old = await start(`old-${commit}`, FOUNDING, launcher);
    const ada = await start(`ada-${commit}`, ['--join', await inviteOf(old)]);
    const ben = await start(`ben-${commit}`, ['--join', await inviteOf(old)]);
    await allSeeAll([old, ada, ben]);
    const path = '/v1/buckets/notes/keys/plan';
    const { context } = (await writeToAll(ada, path, { body: 'one' })).json();
    await writeToAll(ada, path, { body: 'two', headers: { 'x-causal-context': context } });
    await soon(async () => {
      for (const member of [old, ada]) {
        const { versions, partial } = (await member.ask('GET', `${path}/history`)).json();
        assert.deepEqual([versions?.length, partial], [1, undefined]);
      }
    });
    ben.child.kill('SIGSTOP');
    await soon(async () => {
      for (const member of [old, ada]) {
        const members: { memberId: string; liveness: string }[] = (await member.ask('GET', '/v1/members')).json();
        const suspected = members.filter(({ liveness }) => liveness !== 'alive').map(({ memberId }) => memberId);
        assert.deepEqual(suspected, [ben.memberId]);
      }
    });
    ben.child.kill('SIGCONT');
    await allSeeAll([old, ada, ben]);
  });

for (const [commit, level] of [
  ['d6e6b334', 2],
  ['b5f3b76e', 3],
  ['fcc70895', 3],
  ['b900e349', 3],
  ['3da84f3d', 3],
  ['ef85be6e', 3],
] as const)
  test(`beside release ${commit}, each member continues the other’s work at level ${level}, and restores its backup`, () =>
    continuesWork(commit, level));

async function continuesWork(commit: string, level: number): Promise<void> {
  const launcher = join(await provideRelease(commit), 'main/ringleaf.js');
  const send = async (member: RunningMember, method: string, path: string, json?: object, more = {}) => {
    const headers = { 'content-type': 'application/json', 'idempotency-key': randomUUID(), ...more };
    const answer = await answered(() => member.ask(method, `/v1/${path}`, { headers, body: JSON.stringify(json) }));
    assert.equal(answer.status, 200, `${method} ${path}: ${answer.text}`);
    return answer.json();
  };
  const shows = (member: RunningMember, path: string, expected: Json): Promise<void> =>
    soon(async () => assert.deepEqual(differences(expected, await send(member, 'GET', `buckets/${path}`)), []));
  const current = await start(`current-${commit}`, FOUNDING);
  await send(current, 'PUT', 'buckets/first/title', { title: 'Level 2' });
  const previous = await start(`previous-${commit}`, ['--join', await inviteOf(current)], launcher);
  await allSeeAll([current, previous]);

  for (const [bucket, one, other, restoring] of [
    ['shed', current, previous, launcher],
    ['yard', previous, current, LAUNCHER],
  ] as const) {
    const [folder, drill] = [`buckets/${bucket}`, `buckets/${bucket}/keys/Drill`];
    await send(one, 'PUT', folder, { merging: 'auto', n: 'all' });
    await shows(other, bucket, { merging: 'auto' });
    await send(one, 'PUT', `${folder}/title`, { title: `The ${bucket}` });
    const { etag } = await send(one, 'PUT', drill, { n: 10 }, { 'if-none-match': '*' });
    await send(other, 'PATCH', drill, { add: { n: -1 } }, { 'if-match': etag });
    await send(one, 'POST', `${drill}/comments`, { text: 'Blunt' });
    await send(other, 'POST', 'move', { from: { bucket, key: 'Drill' }, to: { bucket, key: 'Borer' } });
    await shows(one, `${bucket}/keys/Borer`, { n: 9 });
    await send(one, 'PATCH', `${folder}/keys/Borer`, { add: { n: -2 } });

    await send(one, 'PUT', `${folder}/keys/Pass`, { until: '2020-05-01' });
    await send(one, 'PUT', `${folder}/expiry`, { field: 'until' });
    await soon(async () => {
      await send(other, 'POST', `${folder}/expiry/run`);
      assert.equal((await one.ask('GET', `/v1/${folder}/keys/Pass`)).status, 404);
    });
    await send(one, 'POST', `${folder}/keys/Pass/undelete`);
    await send(other, 'PATCH', `${folder}/keys/Pass`, { set: { n: 1 } });
    for (const member of [one, other]) assert.equal((await send(member, 'POST', `${folder}/expiry/run`)).deleted, 0);

    const restored = await start(`restored-${bucket}-${commit}`, FOUNDING, restoring);
    const body = (await answered(() => one.ask('GET', '/v1/export'))).bytes;
    assert.equal((await restored.ask('POST', '/v1/import', { body })).json().failures, 0);
    for (const member of [one, other, restored]) {
      await shows(member, `${bucket}/title`, { title: `The ${bucket}` });
      await shows(member, `${bucket}/expiry`, { field: 'until' });
      await shows(member, `${bucket}/keys/Borer/comments`, { comments: [{ text: 'Blunt' }] });
      await shows(member, `${bucket}/records`, { records: [7, 1].map((n) => ({ values: { n }, siblings: 1 })) });
    }
    await restored.stop();
  }
  for (const member of [current, previous])
    await soon(async () => assert.equal((await levelAt(member)).current, level));
}

test('MB-172 an older release cannot join once the level is raised, and joins by the same invite when updated', async () => {
  const ben = await start('ben', FOUNDING);
  const earlier = await inviteOf(ben);
  await writeToAll(ben, `${FILES}/first`, { body: BYTES });
  const guest = await start('guest', [], released);
  const joinBy = async (member: RunningMember, invite: string): Promise<string> =>
    (await member.ask('POST', '/v1/join', { body: JSON.stringify({ invite }) })).text;
  assert.match(await joinBy(guest, await inviteOf(ben)), /made by another version of Ringleaf/);
  assert.match(await joinBy(guest, earlier), /INVITE_REFUSED/);
  const [, refusing] = (await ben.ask('GET', '/v1/invites')).json();
  assert.deepEqual([refusing.used, typeof refusing.tooOldAt], [null, 'string']);
  assert.deepEqual(await findingsAt(ben), ['joiner-too-old']);

  await guest.stop();
  const updated = await start('guest', ['--join', earlier]);
  await allSeeAll([ben, updated]);
  assert.deepEqual(await findingsAt(ben), []);
  await assertOpens(updated, 'first');
});

test('an older release and a mixed team refuse a backup of a file that is cut by content', async () => {
  const source = await start('source', FOUNDING);
  await writeToAll(source, `${FILES}/film`, { body: BYTES });
  await writeToAll(source, `${FILES}/note`, { body: 'Hello' });
  const backup = {
    body: (await source.ask('GET', '/v1/export')).bytes,
    headers: { 'content-type': 'application/x-ndjson' },
  };
  await source.stop();
  const older = await start('older', FOUNDING, released);
  const byOlder = (await older.ask('POST', '/v1/import', backup)).json();
  assert.deepEqual([byOlder.written, byOlder.failures], [1, 1]);
  assert.match(byOlder.failed[0].error.message, /encoding/);

  const newer = await start('newer', ['--join', await inviteOf(older)]);
  await allSeeAll([older, newer]);
  const byNewer = (await newer.ask('POST', '/v1/import', backup)).json();
  assert.deepEqual([byNewer.present, byNewer.failures], [1, 1]);
  assert.match(byNewer.failed[0].error.message, /Update Ringleaf on older/);
  assert.equal((await older.ask('GET', `${FILES}/film`)).status, 404);
});

test('MB-171 an older member that was admitted apart keeps files cut by content intact', async () => {
  let cy = await start('cy', FOUNDING);
  let dan = await start('dan', ['--join', await inviteOf(cy)]);
  await allSeeAll([cy, dan]);
  await dan.stop();
  assert.equal((await cy.ask('PUT', `${FILES}/fetched?w=any`, { body: BYTES })).status, 202);
  assert.equal((await levelAt(cy)).current, 2);
  await cy.stop();
  dan = await start('dan', samePlace(dan));
  let apart = await start('apart', ['--join', await inviteOf(dan)], released);
  cy = await start('cy', samePlace(cy));
  await allSeeAll([cy, dan, apart]);
  await soon(async () => assert.deepEqual([await behindAt(dan), await findingsAt(dan)], [['apart'], ['too-old']]));

  // An abandoned upload in format 1 shows that the released collector does delete parts.
  const upload = { 'idempotency-key': 'abandoned' };
  const received = async (): Promise<number> =>
    (await answered(() => apart.ask('GET', `${FILES}/abandoned/upload`, { headers: upload }))).json().received;
  await apart.ask('PUT', `${FILES}/abandoned`, {
    body: BYTES.subarray(0, 2_000_000),
    headers: {
      ...upload,
      'content-range': `bytes 0-${BYTES.length - 1}/${BYTES.length}`,
      'transfer-encoding': 'chunked',
    },
  });
  assert.ok((await received()) > 0);
  await apart.stop();
  assert.equal((await answered(() => cy.ask('PUT', `${FILES}/repaired`, { body: BYTES }))).status, 200);
  apart = await start('apart', samePlace(apart), COLLECTING);
  await allSeeAll([cy, dan, apart]);
  await until('the older member agrees with the others', async () => {
    const { differing, leftOut } = (await apart.ask('POST', '/v1/repair')).json();
    return differing === 0 && leftOut === undefined;
  });
  await until('the abandoned upload is collected', async () => (await received()) === 0);
  const sweeps = (): number => apart.log().split('swept\n').length;
  const sweepsBefore = sweeps();
  await until('the collector has swept three more times', () => Promise.resolve(sweeps() >= sweepsBefore + 3));
  for (const key of ['fetched', 'repaired']) await assertOpens(dan, key);

  await Promise.all([cy.stop(), dan.stop(), apart.stop()]);
  const alone = await start('apart', []);
  for (const key of ['fetched', 'repaired']) await assertOpens(alone, key, '?r=1');
});

test('ST-161 ST-132 the files of an older release migrate, and that release then refuses the folder', async () => {
  const old = await start('migrating', FOUNDING, released);
  await writeToAll(old, `${FILES}/film`, { body: BYTES });
  await old.stop();
  const [updated, store] = [await start('migrating', []), join(dir, 'migrating', 'store')];
  await soon(async () => assert.deepEqual([partFilesOf(store).length, databaseBytes(store) < 100_000], [6, true]));
  await assertOpens(updated, 'film');
  await updated.stop();
  await assert.rejects(start('migrating', [], released), /version 3, this program reads up to 2: update the program/);
  await assertOpens(await start('migrating', []), 'film');
});

test('the release joins a team with a relay and reads its record', async () => {
  const address = `/ip4/127.0.0.1/tcp/${await stablePort('127.0.0.1', undefined)}`;
  const relay = await start('relay-of-relayed', [...FOUNDING, '--relay', '--listen', address, '--announce', address]);
  const inviter = await start('inviter-of-relayed', ['--join', await inviteOf(relay)]);
  const old = await start('old-of-relayed', ['--join', await inviteOf(inviter)], released);
  await allSeeAll([relay, inviter, old]);
  assert.equal((await writeToAll(old, '/v1/buckets/b/keys/k', { body: 'old' })).json().acks, 3);
});
