/** TR-34 to TR-36: a member leaves a team with folders while most devices are offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { WriteQuorumSpec } from '../../../p2p/types.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { Lab, type LabOptions } from '../world/lab.ts';

const NAMES = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay', 'gus', 'hal', 'ida', 'jo', 'kim', 'lea'];
const PARTITIONS = 8;
const bucket = 'notes';
const REF = keyRef(bucket, 'k', PARTITIONS);

interface Office extends Pick<LabOptions, 'tampers' | 'config'> {
  readonly size: number;
  readonly online: number;
  readonly w?: WriteQuorumSpec;
}

/** Starts a team with a folder, and stops all but its first members. */
function office({ size, online, w = 2, ...options }: Office): Lab {
  const lab = new Lab({ up: NAMES.slice(0, size), buckets: { notes: 'all' }, partitions: PARTITIONS, ...options });
  lab.ask('ada', { kind: 'set-bucket', bucket, settings: { w } });
  lab.run(2_000);
  keepOnline(lab, NAMES.slice(0, online));
  return lab;
}

function keepOnline(lab: Lab, names: readonly string[]): void {
  for (const [name, member] of lab.members) if (member.isRunning && !names.includes(name)) member.crash();
  for (const name of names) if (!lab.member(name).isRunning) lab.member(name).start();
  lab.run(3_000);
}

function write(lab: Lab, by: string, key: string, texts: readonly string[]): void {
  let context: string | undefined;
  for (const text of texts) {
    const outcome = lab.put(bucket, key, text, by, { w: 'any', ...(context !== undefined && { context }) });
    assert.equal(outcome?.kind, 'written');
    context = outcome.context;
  }
}

function untilLeft(lab: Lab, name: string): void {
  lab.until(`${name} has left`, () => lab.core(name).team.departed === 'left');
}

function assertWaits(lab: Lab, name: string, names: readonly string[]): void {
  lab.run(25_000);
  assert.equal(lab.core(name).team.departed, undefined);
  assert.deepEqual(lab.member(name).node?.membership.members.departures.waitingFor(), names);
}

test('TR-34 a member leaves while 8 of 12 are offline, and those never deny its write', () => {
  const lab = office({ size: 12, online: 4 });
  const returning = NAMES.slice(4);
  assert.equal(lab.put(bucket, 'k', 'text', 'dan')?.kind, 'written');
  lab.leave('dan');
  untilLeft(lab, 'dan');
  const assertMarked = (): void => {
    for (const name of returning) {
      assert.equal(lab.ask(name, { kind: 'get', bucket, key: 'k' })?.kind, 'unreachable');
      const read = lab.ask(name, { kind: 'get', bucket, key: 'k', r: 'one' });
      assert.ok(read?.kind === 'read' && read.isMaybeStale);
      const list = lab.ask(name, { kind: 'list', bucket, prefix: '', limit: 10 });
      assert.ok(list?.kind === 'listed' && list.away?.includes('ada'));
    }
  };
  const record = lab.core('dan').team.roster.get('dan') ?? assert.fail();
  keepOnline(lab, returning);
  assertMarked();
  // News of the departure may arrive before the data.
  for (const name of returning) lab.member(name).node?.membership.members.offer('ada', [record]);
  lab.until('the ring has shrunk', () => lab.core('eve').team.placement.machineCount === 11);
  assertMarked();
  keepOnline(lab, ['ada', ...returning]);
  lab.until('all members have the key', () => lab.holders(REF).length === 12);
});

test('TR-34 two members leave at once, and hand over the versions and hinted writes that only they have', () => {
  const lab = office({ size: 6, online: 4 });
  const leavers = ['cleo', 'dan'];
  for (const name of leavers) {
    keepOnline(lab, [name]);
    write(lab, name, name, ['first', 'second', 'third']);
    lab.leave(name);
    lab.run(1_000);
  }
  keepOnline(lab, ['ada', ...leavers]);
  for (const name of leavers) assertWaits(lab, name, ['ben', 'eve', 'fay']);
  lab.member('ben').start();
  for (const name of leavers) untilLeft(lab, name);
  keepOnline(lab, ['ben', 'eve', 'fay']);
  lab.until('the keys are replicated', () => [...lab.keys.values()].every((ref) => lab.holders(ref).includes('fay')));
  for (const name of ['ada', 'ben'])
    for (const id of lab.keys.keys()) assert.equal(lab.member(name).disk.versionsOf(id).length, 2);
});

for (const [w, needed] of [
  ['one', 2],
  [3, 3],
  ['quorum', 3],
  ['all', 5],
  [9, 5],
] as const) {
  // @tier ci, portable
  test(`TR-34 with w = ${w}, a leave needs ${needed} of the other five members`, () => {
    const lab = office({ size: 6, online: needed, w });
    write(lab, 'ada', 'k', ['text']);
    lab.leave('ada');
    assertWaits(lab, 'ada', NAMES.slice(needed, 6));
    lab.member('fay').start();
    untilLeft(lab, 'ada');
    assert.equal(lab.holders(REF).length, needed + 1);
  });
}

const UNFIT: Readonly<Record<string, NonNullable<Tamper['message']>>> = {
  'answers no version offers': (message) => (message.kind === 'versions-offer' ? undefined : message),
  'fails to take the versions': (message) =>
    message.kind === 'versions-offer' && message.keys.length > 0 ? undefined : message,
  'has another ring': (message) =>
    message.kind === 'tree-top' ? { ...message, view: message.view.map((byte) => byte ^ 1) } : message,
};

for (const [flaw, message] of Object.entries(UNFIT)) {
  // @tier ci, portable
  test(`TR-35 a member that ${flaw} neither counts nor blocks the leave`, () => {
    const lab = office({ size: 5, online: 3, tampers: { cleo: { message } } });
    write(lab, 'ada', 'k', ['first', 'second']);
    lab.leave('ada');
    lab.run(40_000);
    assert.equal(lab.status('ada'), 'leaving');
    lab.member('dan').start();
    untilLeft(lab, 'ada');
  });
}

test('TR-35 a member counts only once it has fetched its partitions', () => {
  const lab = office({ size: 4, online: 3 });
  write(lab, 'ada', 'k', ['text']);
  const { partitionFetcher } = lab.member('cleo').node?.handoff ?? assert.fail();
  partitionFetcher.isPending = () => true;
  lab.leave('ada');
  assertWaits(lab, 'ada', ['dan']);
  partitionFetcher.isPending = () => false;
  untilLeft(lab, 'ada');
});

test('TR-35 a member that loses its disk during the final round does not count', () => {
  const lab = office({ size: 5, online: 3 });
  write(lab, 'ada', 'k', ['text']);
  lab.onMessage = (from, to, message) => {
    if (from !== 'ada' || to !== 'cleo' || message.kind !== 'tree-top' || message.scope.bucket === undefined) return;
    lab.onMessage = () => undefined;
    lab.wipe('ben');
    lab.member('ben').start();
  };
  lab.leave('ada');
  lab.run(30_000);
  assert.deepEqual([lab.status('ada'), lab.status('ben')], ['leaving', 'joining']);
});

test('TR-36 a key with a numeric n waits for its future owners, and the leave names only them', () => {
  const lab = office({ size: 8, online: 8 });
  const ref = keyRef('parts', 'k', PARTITIONS);
  const [leaver = '', ...others] = lab.primaries(ref);
  write(lab, leaver, 'k', ['text']);
  lab.put('parts', 'k', 'text', leaver, { w: 'all' });
  const { fallbacks } = lab.core(leaver).team.preferenceList(ref);
  const online = [leaver, ...others.slice(1), ...fallbacks.slice(-1)];
  keepOnline(lab, online);
  lab.leave(leaver);
  const { primaries } = lab.core(leaver).team.pendingPlacement.preferenceList(ref.partition, 3);
  assertWaits(lab, leaver, primaries.filter((name) => !online.includes(name)).toSorted());
  keepOnline(lab, [leaver, ...others, ...primaries]);
  untilLeft(lab, leaver);
});
