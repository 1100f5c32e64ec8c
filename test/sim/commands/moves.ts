/** Runs seeds of the simulation of moves, and lists those that fail. `--trace` prints every write. */
import { parseArgs } from 'node:util';
import { runMoves } from '../moves/run-seed.ts';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      first: { type: 'string', default: '1' },
      count: { type: 'string', default: '1' },
      trace: { type: 'boolean', default: false },
    },
  });
  const [first, count] = [Number(values.first), Number(values.count)];
  const sum = { moves: 0, notes: 0, conflicts: 0, failures: 0 };
  for (let seed = first; seed < first + count; seed += 1) {
    const { violation, moves, notes, conflicts } = await runMoves(seed, values.trace ? { print: console.log } : {});
    if (violation !== undefined) console.log(`seed ${seed}: ${violation.message}`);
    sum.moves += moves;
    sum.notes += notes;
    sum.conflicts += conflicts;
    sum.failures += Number(violation !== undefined);
  }
  console.log(`${count} seeds, ${sum.moves} moves; ${sum.conflicts} of ${sum.notes} titles end in a conflict`);
  console.log(`${sum.failures} failures`);
  return sum.failures > 0 ? 1 : 0;
}
