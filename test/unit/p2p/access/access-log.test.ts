/** AX-2 to AX-8: which statements count, and which are taken from a peer. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeStatement, encodeStatement, signStatement } from '../../../../p2p/access/statement.ts';
import { MalformedError } from '../../../../p2p/bytes/byte-reader.ts';
import { fakeSigner } from '../../../sim/world/fake-signer.ts';
import type { Name } from './logs.ts';
import { ENABLE, grant, logOf, Logs, NAMES, TEAM } from './logs.ts';

/** A team in which the first of `admins` has switched access on. */
function teamWith(...[first, ...others]: readonly [Name, ...Name[]]): Logs {
  const logs = new Logs();
  logs.sign(first, ENABLE);
  for (const member of others) logs.sign(first, grant(member, 'admin'));
  logs.meet();
  return logs;
}

function assertAll(logs: Logs, expected: string): void {
  logs.meet();
  for (const name of NAMES) assert.equal(logs.seenBy(name), expected, name);
}

test('AX-2 everybody is an administrator until access is switched on', () => {
  assert.equal(new Logs().ada.of('dan'), 'admin');
  assertAll(teamWith('ben'), 'editor admin editor editor');
});

test("AX-2 an editor's grants and removals are not taken", () => {
  const logs = teamWith('ben');
  logs.sign('ada', grant('ada', 'admin'));
  logs.sign('ada', { kind: 'remove', member: 'ben' });
  assert.equal(logs.send('ada', 'ben'), 0);
  assert.equal(logs.seenBy('ada'), 'editor admin editor editor');
});

test('AX-2 of two that demote each other, the senior stays', () => {
  const logs = teamWith('ben', 'ada');
  logs.sign('ben', grant('ada', 'reader'));
  logs.sign('ben', grant('dan', 'admin'));
  logs.sign('ada', grant('ben', 'reader'));
  assertAll(logs, 'admin reader editor editor');
});

test('AX-2 a statement that the demoting administrator knew stays', () => {
  const logs = teamWith('ada', 'ben');
  logs.sign('ben', grant('dan', 'reader'));
  logs.send('ben', 'ada');
  logs.sign('ada', grant('ben', 'editor'));
  assertAll(logs, 'admin editor editor reader');
});

test('AX-2 a confirmation does not decide a conflict between administrators', () => {
  const logs = teamWith('ben', 'cleo');
  logs.sign('cleo', grant('ben', 'reader'));
  logs.sign('cleo', grant('ada', 'reader'));
  logs.send('cleo', 'ada');
  logs.confirm('ada');
  logs.sign('ben', grant('cleo', 'editor'));
  assertAll(logs, 'editor admin editor editor');
});

test('AX-1 of two administrators that step down apart, one stays', () => {
  const logs = teamWith('ada', 'ben');
  logs.sign('ada', grant('ada', 'editor'));
  logs.sign('ben', grant('ben', 'reader'));
  assertAll(logs, 'editor admin editor editor');
});

test('AX-3 the lower of two concurrent grants wins, until a later one', () => {
  for (const [lower, higher] of [
    ['ada', 'ben'],
    ['ben', 'ada'],
  ] as const) {
    const logs = teamWith('ada', 'ben');
    logs.sign(lower, grant('dan', 'reader'));
    logs.sign(higher, grant('dan', 'admin'));
    assertAll(logs, 'admin admin editor reader');
    logs.sign(higher, grant('dan', 'admin'));
    assertAll(logs, 'admin admin editor admin');
  }
});

test('AX-4 two that switch access on apart are both administrators', () => {
  const logs = new Logs();
  logs.sign('cleo', ENABLE);
  logs.sign('ben', ENABLE);
  logs.send('cleo', 'dan');
  logs.confirm('dan');
  assertAll(logs, 'editor admin admin editor');
});

test('AX-4 switching on again gains nothing after a confirmation or an invitation', () => {
  const logs = teamWith('dan');
  logs.confirm('ada');
  logs.sign('dan', grant('eve', 'editor'));
  logs.meet();
  for (const by of ['ada', 'eve', 'puppet']) {
    const forged = signStatement(TEAM, fakeSigner(by), [], { kind: 'enable', members: [], removed: ['dan'] });
    for (const from of ['ada', 'eve'])
      assert.deepEqual(logs.dan.offer([forged], from), [], `a statement by ${by} from ${from} must be rejected`);
  }
});

test('AX-4 a device outside the team cannot switch access on', () => {
  const forged = signStatement(TEAM, fakeSigner('stranger'), [], ENABLE);
  assert.deepEqual(logOf('ada').offer([forged], 'ben'), []);
});

test('AX-5 a senior device cannot contest a demotion that it has confirmed', () => {
  const logs = teamWith('ada', 'ben');
  const backdated = logs.ada.sign(grant('ben', 'reader'));
  logs.sign('ben', grant('ada', 'reader'));
  logs.sign('ben', grant('dan', 'reader'));
  logs.meet();
  assert.ok(logs.cleo.isHandingOver('ada'));
  logs.confirm('ada');
  logs.meet();
  assert.ok(!logs.cleo.isHandingOver('ada'));
  const later = logs.ada.sign(grant('ada', 'admin'));
  for (const from of ['ada', 'dan']) assert.deepEqual(logs.cleo.offer([backdated, later], from), []);
});

test('AX-5 a promotion lets a device that has confirmed grant again', () => {
  const logs = teamWith('ada', 'ben');
  logs.sign('ben', grant('ada', 'reader'));
  logs.meet();
  logs.confirm('ada');
  logs.sign('ben', grant('ada', 'admin'));
  logs.meet();
  logs.sign('ada', grant('dan', 'reader'));
  assertAll(logs, 'admin admin editor reader');
});

test('AX-6 a device admitted apart stays while an editor lists it', () => {
  const logs = teamWith('ada');
  assert.ok(logs.ada.excludes('eve'));
  assert.ok(
    !logOf('eve', logs.ada.statements()).excludes('eve'),
    'eve must not be excluded before the listing arrives',
  );
  logs.confirm('ben', ['eve']);
  logs.meet();
  assert.ok(!logs.ada.excludes('eve'));
  logs.sign('ada', grant('ben', 'reader'));
  assert.ok(logs.ada.excludes('eve'));
  assert.ok(logOf('eve', logs.ada.statements()).excludes('eve'));
});

test('AX-7 an heir takes over only if no administrator remains', () => {
  const logs = teamWith('ada', 'ben');
  logs.sign('ada', { kind: 'resign', member: 'cleo' });
  assert.equal(logs.seenBy('ada'), 'editor admin editor editor');
  logs.sign('ben', { kind: 'resign', member: 'cleo' });
  assertAll(logs, 'editor editor admin editor');
});

test('AX-8 wrong teams, signatures and parents are rejected', () => {
  const sound = signStatement(TEAM, fakeSigner('ada'), [], ENABLE);
  assert.deepEqual(decodeStatement(TEAM, encodeStatement(sound)), sound);
  assert.throws(() => decodeStatement('another', encodeStatement(sound)), MalformedError);
  const orphan = signStatement(TEAM, fakeSigner('ada'), [], grant('ben', 'admin'));
  assert.throws(() => decodeStatement(TEAM, encodeStatement(orphan)), MalformedError);
  assert.deepEqual(logOf('ben').offer([{ ...sound, signature: fakeSigner('ben').sign(sound.body) }], 'ada'), []);
});

test('AX-8 a reader cannot fill the log, and can still confirm', () => {
  const logs = teamWith('ada');
  const [enable] = logs.ada.statements();
  assert.ok(enable !== undefined);
  for (let count = 0; count < 200; count += 1) logs.sign('dan', { kind: 'confirm', of: enable.id, members: [] });
  assert.ok(logs.send('dan', 'ada') <= 128);
  const demotion = logs.sign('ada', grant('dan', 'reader'));
  const due = logOf('dan', logs.ada.statements()).sign({ kind: 'confirm', of: demotion.id, members: [] });
  assert.deepEqual(logs.ada.offer([due], 'dan'), [due]);
});
