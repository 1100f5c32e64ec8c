// @tier ci
/** QP-106: a write acknowledged by a lost store and an offline owner is not reported as missing. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Command, Outcome } from '../../../../p2p/kernel/commands.ts';
import { Lab } from '../../../sim/world/lab.ts';

const AWAY_MS = 40_000;
const PLAN = { kind: 'get', bucket: 'notes', key: 'plan' } as const;
const OLD = { kind: 'get', bucket: 'notes', key: 'old' } as const;
const NONE = { kind: 'get', bucket: 'notes', key: 'none' } as const;
const LIST = { kind: 'list', bucket: 'notes', prefix: '', limit: 10 } as const;

/**
 * A fully replicated folder in which only Ada and Ben have the plan and the latest text of an old record. Both are
 * offline.
 */
function teamWithoutWriters(up: readonly string[]): Lab {
  const lab = new Lab({ up, buckets: { notes: 'all' } });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w: 2 } });
  lab.put('notes', 'old', 'first');
  lab.run(5_000);
  const old = lab.ask('ada', OLD);
  const others = up.filter((name) => name !== 'ada' && name !== 'ben');
  for (const name of others) lab.member(name).crash();
  lab.run(AWAY_MS);
  assert.equal(lab.put('notes', 'plan', 'the plan')?.kind, 'written');
  assert.equal(
    old?.kind === 'read' && lab.put('notes', 'old', 'second', 'ada', { context: old.context })?.kind,
    'written',
  );
  lab.run(2_000);
  for (const name of ['ada', 'ben']) lab.member(name).crash();
  for (const name of others) lab.member(name).start();
  lab.run(AWAY_MS);
  return lab;
}

function textOf(outcome: Outcome | undefined): string {
  if (outcome?.kind === 'read')
    return `${outcome.siblings.map(({ value }) => new TextDecoder().decode(value)).join(' | ') || 'nothing'}${outcome.isMaybeStale ? `, maybe stale, without ${outcome.away?.join(' ')}` : ''}`;
  if (outcome?.kind === 'listed')
    return `${outcome.entries.map(({ key }) => key).join(' ')}${outcome.away === undefined ? '' : `, without ${outcome.away.join(' ')}`}`;
  return outcome?.kind === 'unreachable' ? `refused without ${outcome.silent?.join(' ')}` : `${outcome?.kind}`;
}

const textsAt = (lab: Lab, name: string, commands: readonly Command[]): readonly string[] =>
  commands.map((command) => textOf(lab.ask(name, command)));
const WITHOUT_BEN = ['refused without ben', 'first, maybe stale, without ben', 'old, without ben', 'old, without ben'];
const ASKED = [PLAN, OLD, LIST, { ...LIST, isHere: true }];

test('QP-106 removing a device does not make its records appear missing', () => {
  const lab = teamWithoutWriters(['ada', 'ben', 'cleo', 'dan']);
  assert.equal(lab.ask('dan', { kind: 'remove-member', member: 'ada' })?.kind, 'removed');
  lab.run(60_000);
  for (const name of ['dan', 'cleo']) assert.deepEqual(textsAt(lab, name, ASKED), WITHOUT_BEN, name);
  lab.member('dan').crash();
  lab.member('dan').start();
  lab.run(5_000);
  assert.deepEqual(textsAt(lab, 'dan', ASKED), WITHOUT_BEN, 'the result must survive a restart');

  lab.member('ben').start();
  lab.run(30_000);
  const whole = ['the plan', 'second', 'old plan'];
  assert.deepEqual(textsAt(lab, 'dan', [PLAN, OLD, LIST]), whole);
  lab.member('ben').crash();
  lab.run(AWAY_MS);
  assert.deepEqual(
    textsAt(lab, 'dan', [PLAN, OLD, LIST, NONE]),
    [...whole, 'nothing'],
    'reads must be conclusive after anti-entropy with all remaining owners',
  );
});

test('QP-106 a wiped store does not report its former records as missing', () => {
  const lab = teamWithoutWriters(['ada', 'ben', 'cleo', 'dan', 'eve']);
  // Ada contacts no peer before her disk is wiped.
  lab.member('ada').start();
  lab.wipe('ada');
  lab.member('ada').start();
  lab.run(60_000);
  for (const name of ['dan', 'ada']) assert.deepEqual(textsAt(lab, name, [PLAN]), ['refused without ben'], name);
  lab.member('ben').start();
  lab.run(30_000);
  assert.deepEqual(textsAt(lab, 'ada', [PLAN, NONE]), ['the plan', 'nothing']);
});

test('QP-106 reads are not marked stale if all remaining owners are online', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 'all' } });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w: 2 } });
  lab.put('notes', 'old', 'first');
  lab.member('ada').crash();
  lab.run(AWAY_MS);
  lab.ask('dan', { kind: 'remove-member', member: 'ada' });
  assert.deepEqual(textsAt(lab, 'dan', [OLD, LIST, NONE]), ['first', 'old', 'nothing']);
  lab.run(10_000);
  lab.member('ben').crash();
  lab.run(AWAY_MS);
  assert.deepEqual(textsAt(lab, 'dan', [OLD, LIST, NONE]), ['first', 'old', 'nothing']);
});

/** A fully replicated folder with one record that every member has. */
function teamOfFive(): Lab {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'], buckets: { notes: 'all' } });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w: 2 } });
  lab.put('notes', 'old', 'first');
  lab.run(5_000);
  return lab;
}

test('QP-106 a new device ignores a loss that its peers have settled', () => {
  const lab = teamOfFive();
  lab.member('eve').crash();
  lab.run(AWAY_MS);
  assert.equal(lab.ask('ada', { kind: 'remove-member', member: 'eve' })?.kind, 'removed');
  lab.run(60_000);
  lab.member('dan').crash();
  lab.run(AWAY_MS);
  lab.join('gus');
  lab.until('gus is up', () => lab.status('gus') === 'up');
  lab.run(120_000);
  assert.deepEqual(textsAt(lab, 'gus', [OLD, LIST, NONE]), ['first', 'old', 'nothing']);
});

test('QP-106 a loss is settled indirectly, through a peer that synced', () => {
  const lab = teamOfFive();
  const shut = (name: string): void => {
    lab.member(name).crash();
    lab.run(AWAY_MS);
  };
  shut('ben');
  assert.equal(lab.put('notes', 'plan', 'the plan', 'ada')?.kind, 'written');
  shut('eve');
  assert.equal(lab.ask('ada', { kind: 'remove-member', member: 'eve' })?.kind, 'removed');
  lab.run(60_000);
  assert.deepEqual(textsAt(lab, 'ada', [OLD, NONE]), ['first, maybe stale, without ben', 'refused without ben']);
  shut('ada');
  lab.member('ben').start();
  lab.run(60_000);
  shut('ben');
  lab.member('ada').start();
  lab.run(120_000);
  assert.deepEqual(textsAt(lab, 'ada', [PLAN, OLD, NONE]), ['the plan', 'first', 'nothing']);
});

test('QP-106 a voluntary leave does not count as a lost store', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'], buckets: { notes: 'all' } });
  lab.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w: 2 } });
  lab.put('notes', 'old', 'first');
  lab.leave('ada');
  lab.run(60_000);
  assert.equal(lab.core('dan').team.roster.get('ada')?.status, 'left');
  assert.equal(lab.core('dan').team.lostStores.count, 0);
});
