/** Runs plans in child processes, because a run replaces parts of Node. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import type { Plan, Run } from './run-seed.ts';
import { formatStep } from './step.ts';

const WORKER = fileURLToPath(new URL('worker.ts', import.meta.url));

export async function runPlans(plans: readonly Plan[], workers: number, onRun: (run: Run) => void): Promise<void> {
  const waiting = plans.values();
  const work = async (): Promise<void> => {
    const child = fork(WORKER, { execArgv: ['--max-semi-space-size=64'] });
    const exited = once(child, 'exit').then(() => []);
    try {
      for (const plan of waiting) {
        child.send(plan);
        const [run] = (await Promise.race([once(child, 'message'), exited])) as Run[];
        if (run === undefined) throw new Error(`the worker ended at seed ${plan.seed}`);
        onRun(run);
      }
    } finally {
      if (child.connected) child.disconnect();
    }
  };
  await Promise.all(Array.from({ length: Math.min(workers, plans.length) }, work));
}

/** The command that repeats a run. */
export function replayOf({ seed, steps }: Run): string {
  return `npm run sim -- product --seed ${seed} --steps '${steps.map(formatStep).join('; ')}'`;
}
