/** A team in which ben sends hello version 1 and reports another release. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { MemberSnapshot } from '../../../p2p/index.ts';
import { isGossip } from '../../../p2p/wire/message.ts';
import type { Tamper } from '../mutants/tamper.ts';
import { Lab } from '../world/lab.ts';

interface Program {
  /** `undefined` if ben never answers `about`. */
  release: string | undefined;
  hello: 1 | 2;
}

function teamWith(program: Program, up = ['ada', 'ben', 'cleo']): Lab {
  const peer: Tamper = {
    event: (event) =>
      event.kind === 'peer' && event.event.kind === 'connected' && event.event.member === 'ben' && program.hello === 1
        ? { kind: 'peer', event: { ...event.event, mayBeTooOld: true } }
        : event,
    message: (message) => {
      if (message.kind !== 'about-reply') return message;
      return program.release === undefined ? undefined : { ...message, release: program.release };
    },
  };
  return new Lab({ up, tampers: { ada: peer, cleo: peer, dan: peer } });
}

function benAt(lab: Lab, name = 'ada'): Partial<MemberSnapshot> {
  const members = lab.member(name).node!.membership.members.snapshot();
  const { liveness, release, needsUpdate, isIndirect } = members.find(({ record }) => record.member === 'ben')!;
  return {
    liveness,
    ...(release && { release }),
    ...(needsUpdate && { needsUpdate }),
    ...(isIndirect && { isIndirect }),
  };
}

function restart(lab: Lab, name: string): void {
  lab.member(name).stop();
  lab.member(name).start();
}

const rowsAt = (lab: Lab): number => lab.member('ada').disk.meta('self/refused-release/').length;
const hintsAt = (lab: Lab, name: string): number => lab.member(name).disk.hints.get('ben')?.size ?? 0;

for (const [title, release, seen] of [
  ['that reports 0.6', '0.6.0', { liveness: 'down', release: '0.6.0', needsUpdate: true }],
  ['that never reports its release', undefined, { liveness: 'down' }],
] as const)
  test(`MB-198 MB-199 a peer ${title} is offline, keeps its place and writes, and syncs after its update`, () => {
    const program: Program = { release, hello: 1 };
    const lab = teamWith(program);
    const sent = new Set<string>();
    lab.onMessage = (_, to, message) => void (to === 'ben' && !isGossip(message) && sent.add(message.kind));
    assert.equal(lab.put('notes', 'of-ben', 'unsynced', 'ben', { w: 'one' })?.kind, 'written');
    assert.equal(lab.put('notes', 'of-ada', 'hinted')?.kind, 'written');
    lab.run(60_000);

    assert.deepEqual([benAt(lab, 'ada'), benAt(lab, 'cleo')], [seen, seen]);
    assert.deepEqual([...sent], []);
    const [ofBen, ofAda] = [...lab.keys.values()];
    assert.deepEqual([lab.holders(ofBen!), lab.holders(ofAda!)], [['ben'], ['ada', 'cleo']]);
    assert.ok(lab.primaries(ofAda!).includes('ben'));
    assert.equal(hintsAt(lab, 'ada'), 1);

    Object.assign(program, { release: '0.11.0', hello: 2 });
    restart(lab, 'ben');
    lab.until('all have both keys', () => lab.difference() === undefined && hintsAt(lab, 'ada') === 0);
    assert.deepEqual([benAt(lab), rowsAt(lab)], [{ liveness: 'alive', release: '0.11.0' }, 0]);
  });

test('MB-200 a refused release is remembered across a restart, until the device reports 0.10', () => {
  const program: Program = { release: '0.9.0', hello: 1 };
  const lab = teamWith(program);
  lab.member('ben').stop();
  restart(lab, 'ada');
  lab.run(60_000);
  assert.deepEqual(benAt(lab), { liveness: 'down', release: '0.9.0', needsUpdate: true });

  program.release = '0.10.0';
  lab.member('ben').start();
  lab.run(2_000);
  assert.deepEqual([benAt(lab), rowsAt(lab)], [{ liveness: 'alive', release: '0.10.0' }, 0]);
});

test('MB-200 the refused release of a removed device is forgotten', () => {
  const lab = teamWith({ release: '0.3.0', hello: 1 });
  assert.equal(rowsAt(lab), 1);
  assert.equal(lab.ask('cleo', { kind: 'remove-member', member: 'ben' })?.kind, 'removed');
  lab.until('ada has deleted the row', () => rowsAt(lab) === 0);
  assert.equal(benAt(lab).needsUpdate, undefined);
});

test('MB-198 a new store of 0.10, which answers only after gossip, joins', () => {
  const lab = teamWith({ release: '0.10.0', hello: 1 }, ['ada', 'cleo']);
  lab.fill('notes', 5);
  lab.join('ben');
  const { core } = lab.member('ben').node!;
  const answer = core.peerStats.answer.bind(core.peerStats);
  core.peerStats.answer = (from, message) => void (core.fencing.isQuarantined || answer(from, message));
  lab.until('ben has joined', () => lab.status('ben') === 'up' && lab.difference() === undefined);
});

test('QP-137 while a member runs 0.10, a get without settings is marked if it may have missed a sloppy write', () => {
  const program: Program = { release: '0.10.0', hello: 1 };
  const lab = teamWith(program, ['ada', 'ben', 'cleo', 'dan']);
  const key = Array.from({ length: 50 }, (_, index) => `k${index}`).find((one) =>
    ['ada', 'cleo'].every((name) => lab.primaries(lab.core('ada').team.keyRef('unset', one)).includes(name)),
  )!;
  const holders = (): readonly string[] | undefined => {
    const read = lab.ask('ada', { kind: 'get', bucket: 'unset', key });
    return read?.kind === 'read' ? read.sloppyHolders?.toSorted() : assert.fail(JSON.stringify(read));
  };
  const stopBoth = (): void => {
    for (const name of ['ben', 'dan']) lab.member(name).stop();
    restart(lab, 'ada');
    lab.run(60_000);
  };
  lab.put('unset', key, 'value');
  assert.equal(holders(), undefined);
  stopBoth();
  assert.deepEqual(holders(), ['ben', 'dan']);

  const { keepers } = lab.core('ada').team;
  const setAbsent = keepers.setAbsent.bind(keepers);
  keepers.setAbsent = () => setAbsent(['ben']);
  keepers.setAbsent([]);
  assert.equal(holders(), undefined, 'a long-absent member must not count');

  program.hello = 2;
  for (const name of ['ben', 'dan']) lab.member(name).start();
  lab.run(10_000);
  stopBoth();
  assert.equal(holders(), undefined);
});
