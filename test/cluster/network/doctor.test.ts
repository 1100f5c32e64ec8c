// @tier full: unusual networks, load or rare administration
/**
 * Tests the network doctor with real members on loopback: an absent peer, a wrong address, the right address, and no
 * running member.
 */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import type { DialResult, DoctorFacts, DoctorReport, MemberInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import {
  freePort,
  LAUNCHER,
  otherPlace,
  removeDir,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';

let dir: string;
let members: RunningMember[] = [];
const others: RunningMember[] = [];

before(async () => {
  dir = await temporaryDir();
  members = await startTeam(dir, 2);
}, TIMEOUT);

after(async () => {
  await Promise.all([...members, ...others].map((member) => member.kill()));
  await removeDir(dir);
});

const member = (index: number): RunningMember => members[index] ?? assert.fail();
const plain = (address = ''): string => address.replace(/\/p2p\/.*/, '');
const portOf = (one: RunningMember): string => /\/tcp\/(\d+)/.exec(one.listen[0] ?? '')?.[1] ?? '0';

async function doctor(of: RunningMember): Promise<DoctorReport> {
  return (await of.ask('GET', '/v1/doctor')).json() as DoctorReport;
}

const idsOf = ({ findings }: DoctorReport): readonly string[] => findings.map(({ id }) => id);

async function dial(of: RunningMember, address: string): Promise<DialResult> {
  const answer = await of.ask('POST', '/v1/dial', {
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ address }),
  });
  assert.equal(answer.status, 200, answer.text);
  return answer.json() as DialResult;
}

async function run(...args: string[]): Promise<{ code: number; out: string }> {
  const child = spawn(process.execPath, [LAUNCHER, ...args], { stdio: ['ignore', 'pipe', 'ignore'] });
  const code = new Promise<number>((resolve) => child.once('close', (ended) => resolve(ended ?? -1)));
  const out = await text(child.stdout);
  return { code: await code, out };
}

test('a healthy team shows round trips, clocks and releases', TIMEOUT, async () => {
  const known = async (): Promise<MemberInfo> =>
    ((await member(0).ask('GET', '/v1/members')).json() as MemberInfo[]).find(({ self }) => !self) ?? assert.fail();
  // Retry, because a slow round trip gives a poor estimate of the clock offset.
  await soon(async () => {
    const { roundTripMs, clockOffsetMs, release } = await known();
    assert.ok(roundTripMs !== null && roundTripMs >= 0 && roundTripMs < 5_000, String(roundTripMs));
    assert.ok(Math.abs(clockOffsetMs ?? Number.NaN) < 1_000, String(clockOffsetMs));
    assert.match(release ?? '', /^\d+\.\d+\.\d+/);
    const report = await doctor(member(0));
    assert.deepEqual(
      [report.verdict, idsOf(report).includes('all-well')],
      ['ok', true],
      JSON.stringify(report.findings),
    );
    const cli = await run('doctor', '--data-dir', member(0).dataDir);
    assert.equal(cli.code, 0);
    assert.match(cli.out, /^ok +No problems found[^]*m2 +alive +\d+\.\d ms +same +\d+\.\d+\.\d+/m);
  });
  assert.deepEqual(JSON.parse((await run('doctor', '--json', '--data-dir', member(0).dataDir)).out).verdict, 'ok');
});

test('dialling manually reaches a member only at the right address', TIMEOUT, async () => {
  const gone = member(1);
  await gone.kill();
  await until('the doctor reports that no peer is reachable', async () =>
    idsOf(await doctor(member(0))).includes('nobody-reached'),
  );
  await until('the dial was refused', async () => idsOf(await doctor(member(0))).includes('dial-refused'));
  const report = await doctor(member(0));
  assert.equal(report.verdict, 'problem');
  assert.ok(idsOf(report).includes('mdns-off'));
  assert.match(JSON.stringify(report.findings), /m2: last seen \d+ (s|min) ago; refused the connection/);
  assert.equal((await run('doctor', '--data-dir', member(0).dataDir)).code, 4);

  const nowhere = `127.0.0.1:${await freePort()}`;
  const refused = await dial(member(0), nowhere);
  assert.deepEqual([refused.outcome, refused.kept, refused.member], ['refused', true, null]);
  const stranger = await startMember(join(dir, 'stranger'), 'stranger', [
    '--create-team',
    'Other',
    '--partitions',
    '8',
  ]);
  others.push(stranger);
  const turned = await dial(member(0), `127.0.0.1:${portOf(stranger)}`);
  assert.deepEqual([turned.outcome, turned.kept], ['turned-away', false]);
  assert.match(turned.words, /another team/);
  await until('the other team has detected the dial', async () => idsOf(await doctor(stranger)).includes('other-team'));
  assert.equal((await dial(member(0), `127.0.0.1:${portOf(member(0))}`)).outcome, 'self');

  // Restart both on new ports. Without mDNS they cannot find each other.
  await member(0).stop();
  members[0] = await startMember(member(0).dataDir, 'm1', await otherPlace());
  const back = await startMember(gone.dataDir, 'm2', await otherPlace());
  members[1] = back;
  await until('the two members are disconnected', async () => idsOf(await doctor(back)).includes('nobody-reached'));
  const reached = await dial(member(0), plain(back.listen[0]));
  assert.deepEqual([reached.outcome, reached.memberName, reached.kept], ['reached', 'm2', true]);
  await until('the doctor reports no problem', async () => idsOf(await doctor(member(0))).includes('all-well'));

  const { keptAddresses } = (await doctor(member(0))).facts as DoctorFacts;
  assert.equal(keptAddresses.length, 2);
  const forgotten = await member(0).ask('POST', '/v1/dial/forget', { body: JSON.stringify({ address: nowhere }) });
  assert.deepEqual(forgotten.json(), { keptAddresses: [plain(back.listen[0])] });
  const dataDir = member(0).dataDir;
  await member(0).stop();
  members[0] = await startMember(dataDir, 'm1');
  assert.deepEqual(
    ((await doctor(member(0))).facts as DoctorFacts).keptAddresses,
    [plain(back.listen[0])],
    'the address must survive a restart',
  );
  const cli = await run('dial', plain(back.listen[0]), '--data-dir', dataDir);
  assert.equal(cli.code, 0, cli.out);
  for (const address of ['', 'desk', '0.0.0.0:1', '/ip4/127.0.0.1/udp/1']) {
    assert.equal((await member(0).ask('POST', '/v1/dial', { body: JSON.stringify({ address }) })).status, 400, address);
  }
});

test('without a running member, doctor describes the folder and exits with 5', TIMEOUT, async () => {
  const idsOn = async (dataDir: string): Promise<readonly string[]> => {
    const { code, out } = await run('doctor', '--json', '--data-dir', dataDir);
    assert.equal(code, 5);
    return idsOf(JSON.parse(out) as DoctorReport);
  };
  assert.deepEqual(await idsOn(join(dir, 'nothing-here')), ['folder-missing', 'not-running']);
  const stopped = member(1);
  stopped.child.kill('SIGSTOP');
  assert.deepEqual(await idsOn(stopped.dataDir), ['member-silent']);
  stopped.child.kill('SIGCONT');
  await stopped.kill();
  assert.deepEqual(await idsOn(stopped.dataDir), ['not-running']);
  const without = await startMember(join(dir, 'no-team'), 'none');
  others.push(without);
  const report = await doctor(without);
  assert.deepEqual([report.verdict, idsOf(report)], ['ok', ['all-well', 'no-team']]);
  assert.equal(
    (await without.ask('POST', '/v1/dial', { body: JSON.stringify({ address: '127.0.0.1:1' }) })).json().code,
    'NO_TEAM',
  );
});
