/** Tests the checker that decides when a list must be marked as partial. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { watchPartial } from '../checkers/partial.ts';
import { QUIET } from '../plans/options.ts';
import { quietTeam } from '../world/quiet-team.ts';
import type { Simulator } from '../world/simulator.ts';

test('a list that silently omits an offline owner’s partition is caught', () => {
  const sim = quietTeam();
  sim.member('ben').crash();
  const judge = watchPartial(sim, sim.member('cleo'), 'notes');
  sim.run(2_000);
  assert.throws(() => judge([]), /none of ben is running/);
  judge(Array.from({ length: QUIET.partitions }, (_, partition) => partition));
});

test('a list is not checked while a clone runs', () => {
  const ways: Readonly<Record<string, (sim: Simulator) => void>> = {
    'it runs at the question': (sim) => sim.endClone('ben'),
    'it runs at the answer': (sim) => sim.startClone('ben'),
    'it runs in between': (sim) => {
      sim.startClone('ben');
      sim.endClone('ben');
    },
  };
  for (const [name, meanwhile] of Object.entries(ways)) {
    const sim = quietTeam();
    if (name === 'it runs at the question') sim.startClone('ben');
    sim.member('ben').crash();
    const judge = watchPartial(sim, sim.member('cleo'), 'notes');
    meanwhile(sim);
    assert.equal(sim.member('ben').isRunning, false);
    assert.doesNotThrow(() => judge([]), name);
  }
});
