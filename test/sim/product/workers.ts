/** Runs plans in child processes, because a run replaces parts of Node. */
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CACHE } from '../../runner/project.ts';
import type { Plan, Run } from './run-seed.ts';
import { formatStep } from './step.ts';

const WORKER = fileURLToPath(new URL('worker.ts', import.meta.url));
/** The compile cache halves the time that a worker needs to start. */
const ENV = { NODE_COMPILE_CACHE: join(CACHE, 'compiled'), ...process.env };

export async function runPlans(
  plans: readonly Plan[],
  workers: number,
  onRun: (run: Run, plan: Plan) => void,
): Promise<void> {
  const waiting = plans.values();
  const work = async (): Promise<void> => {
    const child = fork(WORKER, { env: ENV, execArgv: ['--max-semi-space-size=64'] });
    const exited = once(child, 'exit').then(() => []);
    try {
      for (const plan of waiting) {
        child.send(plan);
        const [run] = (await Promise.race([once(child, 'message'), exited])) as Run[];
        if (run === undefined) throw new Error(`the worker ended at seed ${plan.seed}`);
        onRun(run, plan);
      }
    } finally {
      if (child.connected) child.disconnect();
    }
  };
  await Promise.all(Array.from({ length: Math.min(workers, plans.length) }, work));
}

/** The command that repeats a run. */
export function replayOf({ seed, evening, steps }: Run): string {
  return `npm run sim -- product --seed ${seed}${evening ? ' --evening' : ''} --steps '${steps.map(formatStep).join('; ')}'`;
}
