/** Runs plans in child processes. */
import { MemberWorker, runTasks } from './member-worker.ts';
import type { Plan, Run } from './run-seed.ts';
import { formatStep } from './step.ts';

export function createPlanWorker(): MemberWorker<Plan, Run> {
  return new MemberWorker(new URL('worker.ts', import.meta.url), ({ seed }) => `seed ${seed}`);
}

export function runPlans(
  plans: readonly Plan[],
  workers: number,
  onRun: (run: Run, plan: Plan) => void,
): Promise<void> {
  return runTasks(plans, Array.from({ length: workers }, createPlanWorker), onRun);
}

/** The command that repeats a run. */
export function replayOf({ seed, evening, steps }: Run): string {
  return `npm run sim -- product --seed ${seed}${evening ? ' --evening' : ''} --steps '${steps.map(formatStep).join('; ')}'`;
}
