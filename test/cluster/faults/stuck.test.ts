// @tier ci
/** What a real member and its teammates report while its disk hangs, or its process is stopped. */
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import type { DoctorReport, MemberInfo } from '../../../main/contract/index.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { SKIP } from '../../systems.ts';
import { runCommand } from '../harness/commands.ts';
import { startLocalTeam } from '../harness/local-members.ts';
import {
  LAUNCHER,
  removeDir,
  type RunningMember,
  soon,
  startMember,
  temporaryDir,
  type ServingMember,
} from '../harness/member-harness.ts';
import { allSeeAll, copyAt } from '../harness/team-steps.ts';

const OPTIONS = { ...TIMEOUT, skip: SKIP.withoutShell };
const BLOCKABLE = [process.execPath, '--import', new URL('../harness/blocked-pool.ts', import.meta.url).href];

let dir: string;
let hung: RunningMember;
const members: ServingMember[] = [];
const member = (index: number): ServingMember => members[index] ?? assert.fail();

before(async () => {
  dir = await temporaryDir();
  members.push(...(await startLocalTeam(dir, 2)));
  const { invite } = (await member(0).ask('POST', '/v1/invites')).json();
  hung = await startMember(join(dir, 'm3'), 'm3', ['--join', invite], LAUNCHER, BLOCKABLE);
  members.push(hung);
  for (const one of members)
    await soon(async () => {
      const states = (await membersAt(one)).map(({ status, liveness }) => `${status} ${liveness}`);
      assert.deepEqual(states, ['up alive', 'up alive', 'up alive']);
    });
}, TIMEOUT);

after(async () => {
  await Promise.all(members.map((one) => one.kill()));
  await removeDir(dir);
});

const ask = (at: ServingMember, path: string) => at.ask('GET', path, { signal: AbortSignal.timeout(10_000) });
const membersAt = async (at: ServingMember): Promise<MemberInfo[]> => (await ask(at, '/v1/members')).json();
const symptomsAt = async (at: ServingMember) => (await membersAt(at)).find(({ name }) => name === 'm3')?.symptoms ?? [];
const findingsAt = async (at: ServingMember): Promise<string[]> =>
  ((await ask(at, '/v1/doctor')).json() as DoctorReport).findings.map(({ id }) => id);

test('one hung member of three fails no request', OPTIONS, async (t) => {
  const paths = [0, 1, 2, 3].map((round) => `/v1/buckets/b/keys/hung-${round}`);
  hung.child.kill('SIGSTOP');
  t.after(() => hung.child.kill('SIGCONT'));
  for (const [round, path] of paths.entries()) {
    const put = await member(round % 2).ask('PUT', path, { body: `${round}` });
    const get = await member(1 - (round % 2)).ask('GET', path);
    assert.deepEqual([put.status, get.status, get.text], [200, 200, `${round}`]);
  }
  hung.child.kill('SIGCONT');
  for (const path of paths) await soon(async () => assert.equal(await copyAt(member(0), hung.memberId, path), 1));
  await allSeeAll(members);
});

test(
  'a member whose thread pool is blocked reports a hung disk, loses its clients and recovers',
  OPTIONS,
  async (t) => {
    const healthy = member(0);
    const client = await connect({ members: [hung, healthy].map(({ url, token }) => ({ url, token })) });
    t.after(() => client.close());
    const bucket = client.bucket<number>('counts');
    await bucket.put('k', 0, { w: 'all', retryForMs: PATIENCE_MS });

    const fifo = join(dir, 'pool');
    execFileSync('mkfifo', [fifo]);
    hung.child.kill('SIGUSR2');
    await soon(async () => assert.match(hung.log(), /The pool is blocked/));
    // These two read the disk's free space, and answer before the hang is known.
    const [early] = await Promise.all([ask(hung, '/metrics'), findingsAt(hung)]);
    assert.match(early.text, /^ringleaf_disk_free_bytes nan$/im);

    await bucket.update('k', (count = 0) => count + 1, { retryForMs: PATIENCE_MS });
    await soon(async () => {
      const readiness = await ask(hung, '/readyz');
      assert.deepEqual([readiness.status, readiness.json().status], [503, 'disk-hung']);
    });
    await bucket.put('later', 0, { retryForMs: PATIENCE_MS });
    assert.equal((await ask(healthy, '/v1/buckets/counts/keys/later')).headers['x-written-by'], healthy.memberId);
    assert.equal((await ask(hung, '/healthz')).status, 200);
    const { text } = await ask(hung, '/metrics');
    for (const line of [/^ringleaf_ready 0$/m, /^ringleaf_disk_hung 1$/m]) assert.match(text, line);
    const doctor = await runCommand(hung.dataDir, ['doctor']);
    assert.equal(doctor.code, 4);
    assert.match(doctor.stdout, /^PROBLEM +The disk isn’t responding/);
    await soon(async () => assert.deepEqual(await symptomsAt(healthy), ['disk-hung']));

    const writer = openSync(fifo, 'r+');
    t.after(() => closeSync(writer));
    await soon(async () => assert.equal((await ask(hung, '/readyz')).status, 200));
    await soon(async () => assert.match((await ask(hung, '/metrics')).text, /^ringleaf_disk_free_bytes \d/m));
    await soon(async () => assert.ok(!(await symptomsAt(healthy)).includes('disk-hung')));
    await soon(async () => assert.equal((await ask(hung, '/v1/buckets/counts/keys/k?r=all')).text, '1'));
  },
);

test('teammates report a stopped process as silent', OPTIONS, async () => {
  hung.child.kill('SIGSTOP');
  await soon(async () => assert.ok((await findingsAt(member(0))).includes('dial-silent')));
  assert.deepEqual(await symptomsAt(member(0)), ['silent']);
  hung.child.kill('SIGCONT');
  await soon(async () => assert.ok(!(await findingsAt(member(0))).includes('dial-silent')));
  assert.ok(!(await symptomsAt(member(0))).includes('silent'));
});
