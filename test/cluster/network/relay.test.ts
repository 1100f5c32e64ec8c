// @tier full: unusual networks, load or rare administration
// @needs namespaces
/** A server in the office relays for Ada and Ben, who are at home behind different routers. The tests build on each other. */
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { DoctorReport, MemberInfo, RelayInfo } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { removeDir, soon, startMemberIn, temporaryDir, until, type SeatedMember } from '../harness/member-harness.ts';
import { NatLab, OFFICE_NAME } from './nat-lab.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const SHORT_RESERVATIONS = fileURLToPath(new URL('short-reservations.ts', import.meta.url));
/** Three lifetimes. */
const RENEWALS = 12;

let dir: string;
let lab: NatLab;
let server: SeatedMember;
let ada: SeatedMember;
let ben: SeatedMember;
const started: SeatedMember[] = [];

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NatLab();
  lab.place('server', 'office');
  lab.place('ada', 'office');
  lab.place('ben', 'home2');
  server = await start('server', '--create-team', 'Test', '--partitions', '16');
  [ada, ben] = await Promise.all([start('ada', '--join', (await invite(server)).invite), start('ben')]);
  await allSeeAll([server, ada]);
}, TIMEOUT);
after(async () => {
  await Promise.all(started.map((member) => member.kill()));
  lab?.destroy();
  await removeDir(dir);
});

describe('working from home', () => {
  test('the switch makes a relay without a restart', TIMEOUT, async () => {
    await setRelay({ enabled: true });
    assert.equal((await findingsAt(server))['relay-no-address'], 'warning');
    const { port, announced } = await setRelay({ enabled: true, address: OFFICE_NAME });
    assert.deepEqual(announced, [`/dns/${OFFICE_NAME}/tcp/${port}`]);
    assert.deepEqual(await warningsAt(server), []);
    lab.forward(port ?? 0, 'server');
    await soon(async () => assert.equal((await relayAt(server)).reservations, 1));
    await soon(async () => assert.equal((await seenBy(ada, server)).address?.includes(`/tcp/${port}`), true));
    await until('ada knows the public address', async () => JSON.stringify(await doctorAt(ada)).includes(OFFICE_NAME));
  });

  test('RL-5 a device joins by link while inviter and joiner are behind different routers', TIMEOUT, async () => {
    lab.place('ada', 'home1');
    await soon(async () => assert.match((await seenBy(server, ada)).address ?? '', /198\.20\.0\.2/));
    await soon(async () => assert.equal((await relayAt(server)).reservations, 1));
    const withdrawn = await invite(ada);
    await ada.ask('DELETE', `/v1/invites/${withdrawn.inviteId}`);
    await soon(async () => assert.equal((await joinAt(ben, withdrawn.invite)).json().code, 'INVITE_REFUSED'));
    const joined = await joinAt(ben, (await invite(ada)).invite);
    assert.equal(joined.status, 200, joined.text);
    await allSeeAll([server, ada, ben]);
  });

  test('writes, typing and files pass between two homes', TIMEOUT, async () => {
    await areRelayed();
    assert.deepEqual((await seenBy(ada, server)).connection, { kind: 'direct' });
    assert.equal((await seenBy(ada, server)).relay, true);
    await allTake('first');

    const unsaved = { over: [], cursor: 3 };
    const type = async (member: SeatedMember, window: string): Promise<{ window: string }[]> =>
      (
        await member.ask('PUT', '/v1/buckets/b/keys/first/typing', { body: JSON.stringify({ window, unsaved }) })
      ).json();
    await type(ada, 'ada');
    await soon(async () => assert.equal((await type(ben, 'ben'))[0]?.window, 'ada'));

    const bytes = randomBytes(12 * 1024 * 1024);
    await writeToAll(ada, '/v1/buckets/b/keys/film', { body: bytes });
    assert.ok((await answered(() => ben.ask('GET', '/v1/buckets/b/keys/film'))).bytes.equals(bytes));
    assert.deepEqual(await warningsAt(ben), []);
    assert.equal((await findingsAt(ben))['relayed'], 'note');
  });

  test('RL-3 a circuit outlasts renewals of the reservations', TIMEOUT, async () => {
    await areRelayed();
    const count = (member: SeatedMember, line: string): number => member.log().split(`${line}\n`).length;
    const [reserved, lost] = [count(ada, 'reserved'), count(ada, `lost ${ben.memberId}`)];
    await until('the reservation was renewed', async () => count(ada, 'reserved') >= reserved + RENEWALS);
    assert.equal(count(ada, `lost ${ben.memberId}`), lost);
    await allTake('renewed');
  });

  test('RL-4 the homes meet again when a dead relay returns', TIMEOUT, async () => {
    const { port } = await relayAt(server);
    await server.kill();
    await soon(async () => assert.equal((await findingsAt(ada))['relay-unreachable'], 'warning'));
    assert.equal((await seenBy(ada, ben)).connection, null);
    server = await start('server');
    assert.deepEqual(await relayAt(server).then((relay) => [relay.enabled, relay.port]), [true, port]);
    await areRelayed();
    await allTake('returned');
  });

  test('RL-4 members connect directly in the office, and through the relay after leaving it', TIMEOUT, async () => {
    lab.place('ada', 'office');
    await soon(async () => assert.match((await seenBy(server, ada)).address ?? '', /10\.87\.0\./));
    await areRelayed();
    lab.place('ben', 'office');
    await soon(async () => {
      assert.deepEqual((await seenBy(ada, ben)).connection, { kind: 'direct' });
      assert.deepEqual((await seenBy(ben, ada)).connection, { kind: 'direct' });
      assert.equal((await relayAt(server)).circuits, 0);
    });
    await allTake('office');
    lab.place('ben', 'home2');
    await areRelayed();
    await allTake('home');
  });

  test('RL-6 a removed device loses its reservation and its circuits', TIMEOUT, async () => {
    await server.ask('POST', `/v1/members/${ben.memberId}/remove`);
    await soon(async () => {
      const { reservations, circuits } = await relayAt(server);
      assert.deepEqual([reservations, circuits], [1, 0]);
    });
  });
});

async function start(name: string, ...args: readonly string[]): Promise<SeatedMember> {
  const member = await startMemberIn(lab.prefix(name), join(dir, name), name, args, SHORT_RESERVATIONS);
  started.push(member);
  return member;
}

async function invite(at: SeatedMember): Promise<{ invite: string; inviteId: string }> {
  return (await at.ask('POST', '/v1/invites')).json();
}

function joinAt(member: SeatedMember, text: string): ReturnType<SeatedMember['ask']> {
  return member.ask('POST', '/v1/join', { body: JSON.stringify({ invite: text }) });
}

async function setRelay(change: object): Promise<RelayInfo> {
  return (await server.ask('PUT', '/v1/relay', { body: JSON.stringify(change) })).json();
}

async function relayAt(member: SeatedMember): Promise<RelayInfo> {
  return (await member.ask('GET', '/v1/relay')).json();
}

async function doctorAt(member: SeatedMember): Promise<DoctorReport> {
  return (await member.ask('GET', '/v1/doctor')).json();
}

/** The severity of each finding, by id. */
async function findingsAt(member: SeatedMember): Promise<Record<string, string>> {
  return Object.fromEntries((await doctorAt(member)).findings.map(({ id, severity }) => [id, severity]));
}

async function warningsAt(member: SeatedMember): Promise<readonly string[]> {
  const { findings } = await doctorAt(member);
  const warnings = findings.filter(({ severity }) => severity === 'warning' || severity === 'problem');
  return warnings.filter(({ layer }) => layer !== 'disk').map(({ id }) => id);
}

async function seenBy(viewer: SeatedMember, member: SeatedMember): Promise<MemberInfo> {
  const members: MemberInfo[] = (await viewer.ask('GET', '/v1/members')).json();
  const name = member.dataDir.slice(dir.length + 1);
  return members.find((one) => one.name === name) ?? assert.fail(`${name} is not known`);
}

async function areRelayed(): Promise<void> {
  const relayed = { kind: 'relayed', via: server.memberId };
  await soon(async () => {
    for (const { connection, liveness } of [await seenBy(ada, ben), await seenBy(ben, ada)])
      assert.deepEqual([connection, liveness], [relayed, 'alive']);
  });
}

async function allTake(key: string): Promise<void> {
  const path = `/v1/buckets/b/keys/${key}`;
  assert.equal((await writeToAll(ada, path, { body: key })).json().acks, 3);
  assert.equal((await answered(() => ben.ask('GET', path))).text, key);
}
