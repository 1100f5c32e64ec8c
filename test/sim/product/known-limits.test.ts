// @tier full
/** Fails once a known limit is fixed, so that the list names only limits that exist. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { ABANDONED_MS } from '../../../main/data/moves/record/move-log.ts';
import { DAY_MS } from '../../../main/shared/time-of-day.ts';
import { Desk, lettersOf, SCAN_MS } from '../moves/desk.ts';
import { runMoves } from '../moves/run-seed.ts';
import { MoveTeam } from '../moves/team.ts';
import { nameOf } from '../moves/users.ts';
import { KNOWN_LIMITS } from './known-limits.ts';
import type { Run } from './run-seed.ts';
import { parseSteps } from './step.ts';
import { runPlans } from './workers.ts';

test('the steps of each known limit break its law', async (t) => {
  const cases = Object.entries(KNOWN_LIMITS).flatMap(([name, { replay }]) =>
    replay === undefined ? [] : [{ name, plan: { ...replay, steps: parseSteps(replay.steps) } }],
  );
  const runs: Run[] = [];
  await runPlans(
    cases.map(({ plan }) => plan),
    1,
    (run) => runs.push(run),
  );
  for (const [at, { name, plan }] of cases.entries())
    await t.test(name, () => {
      const { failure, steps } = runs[at]!;
      assert.equal(failure?.law, plan.law, failure?.message ?? 'every law holds: move the steps to regressions.ts');
      assert.equal(steps.length, plan.steps.length, 'a step was skipped');
    });
});

for (const [name, { doublingSeed }] of Object.entries(KNOWN_LIMITS))
  if (doublingSeed !== undefined)
    test(`${name} doubles a note, and loses nothing`, async () => {
      assert.equal((await runMoves(doublingSeed)).violation?.invariant, 'M2');
    });

test('unfinished-rival-and-wrong-clock doubles a note, and loses nothing', async () => {
  assert.deepEqual(await finishRivalLate(ABANDONED_MS - DAY_MS), ['-', '123']);
  assert.deepEqual(await finishRivalLate(ABANDONED_MS + DAY_MS), ['123', '123']);
});

/** Ben's move pauses after its entry in the log, until the members have met. Returns the texts at both new keys. */
async function finishRivalLate(aheadMs: number): Promise<readonly string[]> {
  const team = new MoveTeam({ members: 2, exchangeIntervalMs: 2_000 });
  const [ada, ben] = [new Desk(team, 'ada'), new Desk(team, 'ben')];
  await team.run(2_000);
  await ada.write('a', '123');
  const heal = team.sim.network.block([['ada', 'ben']]);
  await ada.move('ac');
  const [logged, resumed] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
  const keys = ben.ports;
  const write: typeof keys.write = async (put) => {
    const context = await keys.write(put);
    logged.resolve();
    return resumed.promise.then(() => context);
  };
  const moving = moveKey({ ...keys, write }, nameOf('a'), nameOf('d'));
  await team.finish(logged.promise);
  team.sim.member('ada').jump(aheadMs);
  heal();
  await team.run(SCAN_MS);
  resumed.resolve();
  await team.finish(moving);
  await team.run(SCAN_MS);
  const reads = [await ben.read('c'), await ben.read('d')];
  return reads.map(({ siblings }) => siblings.map(lettersOf).join(' ')).toSorted();
}
