// @tier full: unusual networks, load or rare administration
// @needs namespaces
/**
 * Tests pairing with a nearby team, and that the six words expose a man in the middle. Each device runs in its own
 * network namespace.
 */
import assert from 'node:assert/strict';
import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { after, before, test } from 'node:test';
import { fileURLToPath } from 'node:url';
import type { DoorInfo, NeighbourInfo, NeighboursInfo } from '../../../main/contract/index.ts';
import { provideNamespaces } from '../../provide/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { removeDir, soon, startMemberIn, temporaryDir, type SeatedMember } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const IMPOSTOR = fileURLToPath(new URL('impostor.ts', import.meta.url));
const NAMES = { team: 'Orchard', person: 'Anna Berg' };

let dir: string;
let lab: NamespaceLab;
let anna: SeatedMember;
let ben: SeatedMember;
let impostor: ChildProcess | undefined;

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab(['m1', 'm2', 'm3'].map((name) => ({ name, subnet: 0 })));
  const start = (name: string, args: readonly string[]) =>
    startMemberIn(lab.prefix(name), join(dir, name), name, ['--no-dht', ...args]);
  [anna, ben] = await Promise.all([
    start('m1', ['--create-team', NAMES.team, '--partitions', '8', '--person', NAMES.person]),
    start('m2', ['--person', 'Ben Ito']),
  ]);
}, TIMEOUT);
after(async () => {
  impostor?.kill('SIGKILL');
  await Promise.all([anna, ben].map((member) => member?.kill()));
  lab?.destroy();
  await removeDir(dir);
});

const doorOf = async (): Promise<DoorInfo> => (await anna.ask('GET', '/v1/door')).json();
const nearby = async (): Promise<NeighboursInfo> => (await ben.ask('GET', '/v1/neighbours')).json();

/** Waits until Ben has discovered the given neighbour, and returns all his neighbours. */
async function found(id: string): Promise<readonly NeighbourInfo[]> {
  let neighbours: readonly NeighbourInfo[] = [];
  await soon(async () => {
    ({ neighbours } = await nearby());
    assert.ok(neighbours.some((one) => one.id === id));
  });
  return neighbours;
}

async function askFor(id: string): Promise<readonly string[]> {
  const asked = await ben.ask('POST', `/v1/neighbours/${id}/ask`, { body: '{"confirms":false}' });
  assert.equal(asked.status, 200, asked.text);
  const { state, words } = (asked.json() as NeighboursInfo).asked ?? assert.fail('expected a pairing request');
  assert.deepEqual([state, words.length], ['comparing', 6]);
  return words;
}

async function answer(isWelcome: boolean): Promise<void> {
  const { asking } = await doorOf();
  const answered = await anna.ask('POST', '/v1/door/answer', {
    body: JSON.stringify({ member: asking?.memberId, isWelcome }),
  });
  assert.equal(answered.status, 200, answered.text);
}

test('MB-161 SC-161 pairing through an impostor shows different six words', TIMEOUT, async () => {
  assert.deepEqual(await nearby(), { isLooking: true, neighbours: [], asked: null });
  assert.equal((await anna.ask('PUT', '/v1/door', { body: '{}' })).status, 200);
  assert.deepEqual(await found(anna.memberId), [{ id: anna.memberId, ...NAMES }]);
  const [command = '', ...args] = [...lab.prefix('m3'), process.execPath, IMPOSTOR];
  impostor = spawn(command, args, { stdio: ['ignore', 'pipe', 'inherit'] });
  const [line] = (await once(impostor.stdout ?? assert.fail('no output'), 'data')) as [Buffer];
  const id = String(line).trim();
  assert.deepEqual(
    (await found(id)).map(({ team, person }) => ({ team, person })),
    [NAMES, NAMES],
    'the impostor must advertise the same names',
  );

  const words = await askFor(id);
  await soon(async () => assert.notEqual((await doorOf()).asking, null));
  const { asking } = await doorOf();
  assert.deepEqual([asking?.name, asking?.person, asking?.memberId === ben.memberId], ['m2', 'Ben Ito', false]);
  assert.notDeepEqual(asking?.words, words);
  await answer(false);
  await soon(async () => assert.match((await nearby()).asked?.message ?? '', /request was declined/));
  assert.equal((await ben.ask('GET', '/v1/status')).json().team, null);
});

test('MB-161 SC-160 a device joins when the neighbour accepts its request', TIMEOUT, async () => {
  await found(anna.memberId);
  const words = await askFor(anna.memberId);
  await soon(async () =>
    assert.deepEqual((await doorOf()).asking, { memberId: ben.memberId, name: 'm2', person: 'Ben Ito', words }),
  );
  await answer(true);
  await allSeeAll([anna, ben]);
  assert.equal((await ben.ask('GET', '/v1/neighbours')).status, 409);
  const invites: { used: { by: string } | null }[] = (await anna.ask('GET', '/v1/invites')).json();
  assert.deepEqual(
    invites.map(({ used }) => used?.by),
    [ben.memberId],
  );
  assert.equal((await anna.ask('DELETE', '/v1/door')).json().openUntil, null);
});
