import assert from 'node:assert/strict';
import { after, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import type { Options, Report } from './batch.ts';
import type { Outcome } from './history.ts';
import { AFTER_A_MONTH, BESIDE_DELETION } from './known-conflicts.ts';
import { actsOf, enumerate } from './names.ts';
import { describeOutcome, failuresOf } from './reports.ts';
import { batchesOf, createBatchWorker } from './workers.ts';

/** An edit and two moves on two devices, whose merge base is at an earlier key. */
const WITH_TWO_MOVES = enumerate(3).filter(
  (name) => /^[RF]{2}$/.test(name.replaceAll('|', '').replace('E', '')) && hasEdit(name) && name.endsWith('||'),
);
const SHORTEST = [...enumerate(2), ...WITH_TWO_MOVES];

const worker = createBatchWorker();
after(() => worker.stop());

function hasEdit(name: string): boolean {
  return actsOf(name).includes('edit');
}

/** Fails on any fault, and on any act that could not be played. */
async function check(names: readonly string[], options?: Omit<Options, 'seed'>): Promise<Outcome[]> {
  const reports: Report[] = [];
  for (const batch of batchesOf(names, { seed: 1, ...options })) reports.push(await worker.run(batch));
  const failures = reports.flatMap(failuresOf);
  assert.ok(failures.length === 0, failures.join('\n'));
  const outcomes = reports.flatMap((report) => report.outcomes);
  assert.deepEqual(outcomes.filter(({ unplayedActs }) => unplayedActs > 0).map(describeOutcome), []);
  return outcomes;
}

function checkConflicts(outcomes: readonly Outcome[], known: readonly string[]): void {
  const added = outcomes.filter(({ name, hasNeedlessConflict }) => hasNeedlessConflict && !known.includes(name));
  assert.deepEqual(added.map(describeOutcome), []);
}

// @tier ci
test('none of the shortest histories has a fault', async () => {
  checkConflicts(await check(SHORTEST), []);
});

// @tier ci
test('a month apart adds no conflict to every third of the shortest histories', async () => {
  checkConflicts(
    await check(
      SHORTEST.filter((_, at) => at % 3 === 0),
      { month: true },
    ),
    AFTER_A_MONTH,
  );
});

// @tier ci
test('thirty saves add no conflict to an edit beside an edit, a deletion or moves', async () => {
  checkConflicts(await check(['|E|E||', '|E|D||', '|R|E||', '|F|E||', '|RE|F||'], { saves: 30 }), []);
});

// @tier ci
test('an undeleted row has every edit after another row has taken its key', async () => {
  checkConflicts(await check(['|EDNU|T|TE|', '|EDN|DU||', 'V||DN|DU|', '|EDN|DUR||', '|EDN|DUF||']), []);
});

// @tier full
test('no history of up to three acts has a fault', async () => {
  checkConflicts(await check(enumerate(3)), BESIDE_DELETION);
});

// @tier full
test('a month apart adds no conflict to three acts', async () => {
  checkConflicts(await check(enumerate(3), { month: true }), AFTER_A_MONTH);
});

// @tier full
test('thirty saves add no conflict to three acts', async () => {
  checkConflicts(await check(enumerate(3).filter(hasEdit), { saves: 30 }), BESIDE_DELETION);
});

// @tier full
test('no history of four acts has a fault', { timeout: 4 * TIMEOUT.timeout }, async () => {
  await check(enumerate(4).filter((name) => actsOf(name).length === 4));
});
