/**
 * Runs seeds of the simulation of moves, and lists those that fail. `--trace` prints every write.
 * `--sabotage` falsifies an inference, or with `all` each in turn, in at most `--answers` answers of a run.
 */
import { parseArgs } from 'node:util';
import { runMoves } from '../moves/run-seed.ts';
import { INFERENCES } from '../moves/sabotage.ts';
import { KNOWN_LIMITS } from '../product/known-limits.ts';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      first: { type: 'string', default: '1' },
      count: { type: 'string', default: '1' },
      sabotage: { type: 'string' },
      answers: { type: 'string', default: '1' },
      trace: { type: 'boolean', default: false },
    },
  });
  const [first, count] = [Number(values.first), Number(values.count)];
  const inferences = INFERENCES.filter((one) => values.sabotage === 'all' || values.sabotage === one);
  if (values.sabotage !== undefined && inferences.length === 0) {
    console.error(`--sabotage takes all, ${INFERENCES.join(', ')}`);
    return 1;
  }
  const options = { wrongAnswersMax: Number(values.answers), ...(values.trace && { print: console.log }) };
  const sum = { sabotaged: 0, moves: 0, notes: 0, conflicts: 0, failures: 0 };
  for (let seed = first; seed < first + count; seed += 1) {
    const sabotage = inferences[seed % inferences.length];
    const { violation, moves, notes, conflicts, wrongAnswers, failedProofs } = await runMoves(seed, {
      ...options,
      sabotage,
    });
    const limit = Object.keys(KNOWN_LIMITS).find(
      (name) => violation?.invariant === 'M2' && KNOWN_LIMITS[name]?.doublingSeed === seed,
    );
    const cause = [sabotage, limit && `the known limit ${limit}`].flatMap((one) => (one ? `, ${one}` : [])).join('');
    if (violation !== undefined) console.log(`seed ${seed}${cause}: ${violation.message}`);
    if (wrongAnswers === 0 && failedProofs.length > 0)
      console.log(`seed ${seed}: failed proofs: ${failedProofs.join()}`);
    sum.sabotaged += Number(wrongAnswers > 0);
    sum.moves += moves;
    sum.notes += notes;
    sum.conflicts += conflicts;
    sum.failures += Number(violation !== undefined && limit === undefined);
  }
  console.log(`${count} seeds, ${sum.moves} moves; ${sum.conflicts} of ${sum.notes} titles end in a conflict`);
  if (inferences.length > 0) console.log(`${sum.sabotaged} seeds had a wrong answer`);
  console.log(`${sum.failures} failures`);
  return sum.failures > 0 ? 1 : 0;
}
