/** Runs seeds of the simulation of counts, and lists those that fail. `--trace` prints every write. */
import { parseArgs } from 'node:util';
import { runStock } from '../stock/run-seed.ts';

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
  const sum = { changes: 0, retries: 0, failures: 0 };
  for (let seed = first; seed < first + count; seed += 1) {
    const { violation, changes, retries, failedProofs } = await runStock(
      seed,
      values.trace ? { print: console.log } : {},
    );
    if (violation !== undefined) console.log(`seed ${seed}: ${violation.message}`);
    if (failedProofs.length > 0) console.log(`seed ${seed}: failed proofs: ${failedProofs.join()}`);
    sum.changes += changes;
    sum.retries += retries;
    sum.failures += Number(violation !== undefined);
  }
  console.log(`${count} seeds, ${sum.changes} changes, ${sum.retries} retries, ${sum.failures} failures`);
  return sum.failures > 0 ? 1 : 0;
}
