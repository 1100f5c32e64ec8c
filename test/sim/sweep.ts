/** Runs one seed in this process. */
import { drawPlan } from './plans/plan.ts';
import type { RunResult } from './run-plan.ts';
import { runPlan } from './run-plan.ts';
import type { DrawMore } from './plans/swarm.ts';
import { drawSwarm } from './plans/swarm.ts';
import type { Tamper } from './mutants/tamper.ts';
import type { TraceMode } from './world/trace.ts';

export function runSeed(seed: number, more: DrawMore = {}, tamper: Tamper = {}, mode: TraceMode = 'off'): RunResult {
  return runPlan(drawPlan(drawSwarm(seed, more)), tamper, mode);
}
