/** Runs whole members against the model, and lists the seeds that fail. */
import { parseArgs } from 'node:util';
import { formatStep, parseSteps } from '../product/step.ts';
import { replayOf, runPlans } from '../product/workers.ts';

export async function main(args: readonly string[]): Promise<number> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      seed: { type: 'string' },
      first: { type: 'string', default: '1' },
      count: { type: 'string', default: '20' },
      workers: { type: 'string', default: '2' },
      steps: { type: 'string' },
      only: { type: 'string' },
      trace: { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
    },
  });
  const { trace, shrink, steps } = values;
  const range = Array.from({ length: Number(values.count) }, (_, at) => Number(values.first) + at);
  const seeds = values.seed?.split(',').map(Number) ?? range;
  const workers = Number(values.workers);
  if (seeds.length === 0 || ![...seeds, workers].every((number) => Number.isInteger(number) && number > 0)) {
    console.error('--seed, --first, --count and --workers take positive integers');
    return 1;
  }
  const plans = seeds.map((seed) => ({
    seed,
    trace,
    shrink,
    only: values.only?.split(','),
    ...(steps !== undefined && { steps: parseSteps(steps) }),
  }));
  const sum = { steps: 0, failures: 0 };
  await runPlans(plans, workers, (run) => {
    sum.steps += run.steps.length;
    if (run.failure === undefined) return;
    sum.failures += 1;
    console.log(`seed ${run.seed}, after ${run.steps.at(-1)?.operation}: ${run.failure.message}`);
    console.log(`  ${shrink ? replayOf(run) : run.failure.suspects.map(formatStep).join('; ')}`);
  });
  console.log(`${seeds.length} seeds, ${sum.steps} steps, ${sum.failures} failures`);
  return sum.failures > 0 ? 1 : 0;
}
