// @tier full: starts many processes, waits for real timeouts or searches many inputs
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RingMember } from '../../../../p2p/ring/ring-member.ts';
import { chooseSeed } from '../../../../p2p/ring/seed-choice.ts';
import { grownTeam, ours } from '../../../sim/reports/placement-report.ts';

const PARTITIONS = 1_024;

for (const size of [4, 5, 7, 12, 30, 60, 100]) {
  test(`RG-11 among ${size} loads stay within 1.10, moves within 1.25 shares`, () => {
    const { most, least, joinMoves, leaveMoves } = ours(size);
    assert.ok(most <= 1.1, `the highest load is ${most} times the mean`);
    assert.ok(least >= 0.9, `the lowest load is ${least} times the mean`);
    assert.ok(joinMoves <= 1.25, `a join moves ${joinMoves} fair shares`);
    assert.ok(leaveMoves <= 1.25, `a leave moves ${leaveMoves} fair shares`);
  });
}

test('RG-11 a seed follows from the records and the joiner’s place', () => {
  const team = grownTeam(9);
  const joiner: RingMember = { member: 'new', machine: 'new', zone: undefined, weight: 1 };
  const seed = chooseSeed(team, joiner, PARTITIONS);
  assert.equal(chooseSeed([...team].reverse(), joiner, PARTITIONS), seed);
  assert.equal(
    chooseSeed([...team, { ...joiner, seed: 7 }], joiner, PARTITIONS),
    seed,
    "the joiner's older record must be ignored",
  );
  assert.ok(seed > 0, 'expected a better seed than the first candidate');
});

test('RG-11 no seed is chosen if the joiner stores everything or nothing', () => {
  const joiner: RingMember = { member: 'new', machine: 'new', zone: undefined, weight: 1 };
  assert.equal(chooseSeed(grownTeam(2), joiner, PARTITIONS), 0);
  assert.equal(chooseSeed(grownTeam(9), { ...joiner, weight: 0 }, PARTITIONS), 0);
  const housemates = grownTeam(9).map((member) => ({ ...member, machine: 'one' }));
  assert.equal(chooseSeed(housemates, joiner, PARTITIONS), 0, 'machines count, not members');
});
