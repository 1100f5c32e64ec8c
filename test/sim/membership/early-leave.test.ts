/** A member leaves before its join has ended. Each script also runs with a mutant, which must fail it. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Node } from '../../../p2p/node/node.ts';
import { Lab } from '../world/lab.ts';

const STRICT = { bucket: 'notes', sloppy: false } as const;
const KEYS = Array.from({ length: 12 }, (_, index) => `k${index}`);
const OWNERS = ['ada', 'ben', 'cleo'];

type Mutate = (node: Node) => void;

/** The mutant: from this moment, the member takes itself for a former owner. */
const forget: Mutate = (node) =>
  void Object.defineProperty(node.membership.members, 'isLeavingEarly', { get: () => false, set: () => undefined });

/** Abe's join cannot end, because only Ada is on. His id is the team's lowest. */
function stalledJoin(): Lab {
  const lab = new Lab({ up: OWNERS, partitions: 8 });
  for (const name of ['ben', 'cleo']) lab.member(name).crash();
  lab.join('abe');
  lab.run(10_000);
  for (const key of KEYS) assert.equal(lab.put('notes', `own-${key}`, key, 'abe', { w: 1 })?.kind, 'written');
  assert.equal(lab.status('abe'), 'joining');
  return lab;
}

function restart(lab: Lab, name: string): void {
  lab.member(name).crash();
  lab.member(name).start();
  lab.run(5_000);
}

function assertFound(lab: Lab, reader: string, keys: readonly string[]): void {
  for (const key of keys) {
    const outcome = lab.ask(reader, { kind: 'get', ...STRICT, key });
    assert.ok(outcome?.kind === 'read' && outcome.siblings.length === 1, `${reader} misses ${key}`);
  }
}

function assertOutsideRing(lab: Lab): void {
  for (const name of ['ada', 'abe']) assert.ok(!lab.core(name).team.placement.get('abe'), 'abe is an owner');
}

function writeWhileLeaving(mutate?: Mutate): void {
  const lab = stalledJoin();
  mutate?.(lab.member('abe').node!);
  lab.leave('abe');
  lab.run(5_000);
  const put = { kind: 'put', ...STRICT, value: Uint8Array.of(1), contentType: 'text/plain' } as const;
  const acknowledged = KEYS.filter((key) => lab.ask('abe', { ...put, key })?.kind === 'written');
  for (const name of ['ada', 'abe']) lab.member(name).crash();
  for (const name of ['ben', 'cleo']) lab.member(name).start();
  lab.run(5_000);
  assertFound(lab, 'ben', acknowledged);
}

test('MB-19 an early leaver forms no write quorum that the owners would miss', () => {
  writeWhileLeaving();
  assert.throws(() => writeWhileLeaving(forget), /ben misses/);
});

function leaveAcrossRestart(mutate?: Mutate): void {
  const lab = stalledJoin();
  lab.leave('abe');
  lab.run(5_000);
  assertOutsideRing(lab);
  restart(lab, 'abe');
  assert.equal(lab.status('abe'), 'leaving');
  assertOutsideRing(lab);

  lab.member('ada').crash();
  assert.equal(lab.put('notes', 'alone', 'text', 'abe', { w: 1, sloppy: true })?.kind, 'written');
  // Ada has coordinated the other keys.
  const held = [...lab.keys.values()].filter((ref) => lab.holders(ref).includes('abe')).map(({ key }) => key);
  assert.ok(held.length > 1 && held.includes('alone'));
  mutate?.(lab.member('abe').node!);
  for (const name of ['ben', 'cleo']) lab.member(name).start();
  const { team } = lab.core('ben');
  lab.until('abe has left', () => team.roster.get('abe')?.status === 'left');
  lab.member('abe').crash();
  assertFound(lab, 'ben', held);
  assert.ok(!team.hasHandedOver('abe'), 'abe vouches for partitions');
}

test('MB-19 an early leaver stays outside the ring across a restart, and hands over its own writes', () => {
  leaveAcrossRestart();
  assert.throws(() => leaveAcrossRestart(forget), /abe vouches/);
});

function stayBehind(mutate?: Mutate): void {
  const lab = new Lab({ up: ['ada'], partitions: 8 });
  lab.fill('notes', KEYS.length);
  lab.join('abe');
  while (lab.status('abe') === undefined && lab.queue.nowMs < 60_000) lab.run(1);
  for (const name of ['abe', 'ada']) lab.leave(name);
  const node = lab.member('abe').node!;
  const { members } = node.membership;
  assert.deepEqual([members.status, lab.status('ada')], ['leaving', 'leaving']);
  mutate?.(node);
  lab.until('abe stays', () => members.status !== 'leaving');
  assert.equal(members.status, 'joining', 'abe skips his join');
  assert.equal(node.core.team.roster.get('abe')?.weight, 1);
  lab.until('abe has taken over', () => members.status === 'up' && node.core.team.hasHandedOver('ada'));
  assertFound(lab, 'abe', KEYS);
}

test('MB-19 an early leaver that has to stay resumes its join', () => {
  stayBehind();
  assert.throws(() => stayBehind(forget), /skips his join/);
});

function leaveAfterWipe(mutate?: Mutate): void {
  const lab = new Lab({ up: OWNERS, partitions: 8 });
  lab.member('cleo').crash();
  lab.fill('notes', KEYS.length);
  lab.member('ada').crash();
  lab.wipe('ben');
  lab.member('ben').start();
  lab.run(1_000);
  mutate?.(lab.member('ben').node!);
  lab.leave('ben');
  lab.member('cleo').start();
  const { roster, lostStores } = lab.core('cleo').team;
  lab.until('cleo hears of the leave', () => roster.get('ben')?.status === 'leaving');
  assert.deepEqual([...lostStores.lost], ['ben'], 'the loss is unnoticed');
}

test('MB-19 an emptied owner that leaves counts as a lost store, also to a member that missed its join', () => {
  leaveAfterWipe();
  assert.throws(() => leaveAfterWipe(forget), /unnoticed/);
});
