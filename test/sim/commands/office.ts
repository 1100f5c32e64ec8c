/** Runs seeds of the part-time office, and lists those that fail. `--trace` prints who is on each day. */
import { parseArgs } from 'node:util';
import { runOffice } from '../office/run-seed.ts';

export function main(args: readonly string[]): number {
  const { values } = parseArgs({
    args: [...args],
    options: {
      first: { type: 'string', default: '1' },
      count: { type: 'string', default: '1' },
      trace: { type: 'boolean', default: false },
    },
  });
  const [first, count] = [Number(values.first), Number(values.count)];
  const sums = new Map<string, number>();
  let failures = 0;
  for (let seed = first; seed < first + count; seed += 1) {
    const { violation, counts } = runOffice(seed, values.trace ? { print: console.log } : {});
    if (violation !== undefined) console.log(`seed ${seed}: ${violation.message}`);
    for (const [name, value] of Object.entries(counts)) sums.set(name, (sums.get(name) ?? 0) + value);
    failures += Number(violation !== undefined);
  }
  console.log(`${count} seeds: ${[...sums].map(([name, sum]) => `${sum} ${name}`).join(', ')}`);
  console.log(`${failures} failures`);
  return failures > 0 ? 1 : 0;
}
