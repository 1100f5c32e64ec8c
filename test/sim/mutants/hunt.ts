/** Finds the first seed at which a mutant is caught. */
import type { Mutant } from './mutant.ts';
import { drawPlan } from '../plans/plan.ts';
import { runPlan } from '../run-plan.ts';
import { drawSwarm } from '../plans/swarm.ts';
import type { Violation } from '../checkers/violation.ts';

export interface Caught {
  readonly seed: number;
  readonly violation: Violation;
}

export function huntMutant({ tamper, more, suits }: Mutant, first: number, count: number): Caught | undefined {
  for (let seed = first; seed < first + count; seed += 1) {
    // Disable features that most mutants do not need, so that a failing seed is found sooner.
    const swarm = drawSwarm(seed, {
      exports: false,
      joinerCrashes: false,
      crowds: false,
      papers: false,
      batches: false,
      release04: true,
      slowLinks: false,
      steadyWrites: false,
      deaths: false,
      without: ['absence'],
      ...more,
    });
    if (suits?.(swarm) === false) continue;
    const { violation } = runPlan(drawPlan(swarm), tamper);
    if (violation !== undefined) return { seed, violation };
  }
  return undefined;
}
