/** Runs whole members against the model, and lists the seeds that fail. */
import { parseArgs } from 'node:util';
import type { ExemptionCount } from '../product/exemptions.ts';
import { MIXES } from '../product/mixes.ts';
import { groupBy } from '../product/model.ts';
import type { Run } from '../product/run-seed.ts';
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
      steps: { type: 'string', multiple: true },
      mix: { type: 'string' },
      only: { type: 'string' },
      partitioned: { type: 'boolean', default: false },
      evening: { type: 'boolean', default: false },
      trace: { type: 'boolean', default: false },
      shrink: { type: 'boolean', default: false },
    },
  });
  const { trace, shrink, steps, mix, partitioned, evening } = values;
  const range = Array.from({ length: Number(values.count) }, (_, at) => Number(values.first) + at);
  const seeds = values.seed?.split(',').map(Number) ?? range;
  const workers = Number(values.workers);
  if (seeds.length === 0 || ![...seeds, workers].every((number) => Number.isInteger(number) && number > 0)) {
    console.error('--seed, --first, --count and --workers take positive integers');
    return 1;
  }
  if (mix !== undefined && !Object.hasOwn(MIXES, mix)) {
    console.error(`--mix takes ${Object.keys(MIXES).join(' or ')}`);
    return 1;
  }
  const lists = steps?.map((text) => ({ steps: parseSteps(text) })) ?? [{}];
  const only = values.only?.split(',');
  const plans = seeds.flatMap((seed) =>
    lists.map((list) => ({ seed, trace, shrink, only, mix, partitioned, evening, ...list })),
  );
  const failed: Run[] = [];
  const exemptions: ExemptionCount[] = [];
  let stepCount = 0;
  await runPlans(plans, workers, (run, plan) => {
    stepCount += run.steps.length;
    exemptions.push(...run.exemptions);
    if (run.failure !== undefined) {
      failed.push(run);
      console.log(`seed ${plan.seed}, after ${run.steps.at(-1)?.operation}: ${run.failure.message}`);
    } else
      for (const step of plan.steps ?? [])
        if (!run.steps.some(({ number }) => number === step.number)) console.log(`skipped: ${formatStep(step)}`);
  });
  printExemptions(exemptions);
  failed.sort((a, b) => a.steps.length - b.steps.length);
  for (const [law, runs] of groupBy(failed, ({ failure }) => failure!.law)) {
    console.log(`\n${law}: ${runs.length}`);
    for (const run of runs) console.log(`  ${run.failure!.message}\n    ${replayOf(run)}`);
  }
  console.log(`${plans.length} runs, ${stepCount} steps, ${failed.length} failures`);
  return failed.length > 0 ? 1 : 0;
}

function printExemptions(counts: readonly ExemptionCount[]): void {
  console.log('exemptions:');
  const sorted = counts.toSorted((a, b) => a.name.localeCompare(b.name));
  for (const [name, runs] of groupBy(sorted, (one) => one.name)) {
    const sum = (field: 'applied' | 'total'): string =>
      String(runs.reduce((all, run) => all + run[field], 0)).padStart(5);
    console.log(`${sum('applied')} of ${sum('total')}  ${name}`);
  }
}
