/** AX-1: whatever administrators do apart, gossip brings all members to the same access. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { ACCESS_LEVELS } from '../../p2p/access/statement.ts';
import { ENABLE, grant, logOf, Logs, NAMES } from '../unit/p2p/access/logs.ts';

const name = fc.constantFrom(...NAMES);
const step = fc.oneof(
  { weight: 3, arbitrary: fc.record({ by: name, member: name, access: fc.constantFrom(...ACCESS_LEVELS) }) },
  { weight: 3, arbitrary: fc.record({ by: name, to: name }) },
  { weight: 1, arbitrary: fc.record({ by: name }) },
);
type Step = typeof step extends fc.Arbitrary<infer T> ? T : never;

/** Each member does only what its own log allows, as an unchanged program does. */
function play(steps: readonly Step[]): Logs {
  const logs = new Logs();
  for (const one of steps) {
    const log = logs[one.by];
    if ('to' in one) logs.send(one.by, one.to);
    else if (!log.isOn) logs.sign(one.by, ENABLE);
    else if (!('member' in one)) logs.confirm(one.by);
    else if (log.of(one.by) === 'admin') logs.sign(one.by, grant(one.member, one.access));
  }
  logs.meet();
  return logs;
}

const steps = fc.array(step, { maxLength: 60, size: 'max' });
const RUNS = { seed: 39, numRuns: 150 };

test('AX-1 all members end with the same access, and with an administrator', async () => {
  await fc.assert(
    fc.property(steps, (some) => {
      const logs = play(some);
      if (!logs.ada.isOn) return;
      for (const member of NAMES) assert.deepEqual(logs[member].digest, logs.ada.digest, member);
      for (const member of NAMES) assert.equal(logs.seenBy(member), logs.seenBy('ada'), member);
      assert.match(logs.seenBy('ada'), /admin/);
    }),
    RUNS,
  );
});

// @tier ci, portable
test('AX-1 the order of arrival does not matter', async () => {
  await fc.assert(
    fc.property(steps, (some) => {
      const { ada } = play(some);
      const reversed = logOf('ada', ada.statements().toReversed());
      for (const member of NAMES) assert.equal(reversed.of(member), ada.of(member));
    }),
    RUNS,
  );
});

test('AX-1 a grant that knows all statements changes only its member', async () => {
  await fc.assert(
    fc.property(steps, name, fc.constantFrom('editor', 'reader', 'admin'), (some, member, access) => {
      const logs = play(some);
      const admin = NAMES.find((one) => logs.ada.isOn && logs.ada.of(one) === 'admin');
      if (admin === undefined || admin === member) return;
      const expected = NAMES.map((one) => (one === member ? access : logs.ada.of(one))).join(' ');
      logs.sign(admin, grant(member, access));
      logs.meet();
      assert.equal(logs.seenBy('ada'), expected);
    }),
    RUNS,
  );
});
