/** Finds a seed at which a mutant is caught. */
import type { Mutant } from './mutant.ts';
import { drawPlan } from '../plans/plan.ts';
import { runPlan } from '../run-plan.ts';
import { type DrawMore, drawSwarm } from '../plans/swarm.ts';
import type { Violation } from '../checkers/violation.ts';

export interface Caught {
  readonly seed: number;
  readonly violation: Violation;
}

const SEEDS_MAX = 20_000;

/**
 * Batches make the members form groups and rounds. The other settings leave out
 * requests and faults that most mutants do not need. None may disable a part of the engine.
 */
const HUNT: DrawMore = {
  batches: true,
  exports: false,
  joinerCrashes: false,
  crowds: false,
  defaults: false,
  papers: false,
  slowLinks: false,
  steadyWrites: false,
  without: ['absence'],
};

/** Tries `atSeed`, then the suitable seeds from 1. Returns `undefined` if the mutant survives `runsMax` runs. */
export function huntMutant(mutant: Mutant, runsMax: number): Caught | undefined {
  const more = huntSettings(mutant);
  let runs = 0;
  for (const seed of new Set([mutant.atSeed, ...Array.from({ length: SEEDS_MAX }, (_, index) => index + 1)])) {
    const swarm = drawSwarm(seed, more);
    if (mutant.suits?.(swarm) === false) continue;
    const { violation } = runPlan(drawPlan(swarm), mutant.tamper);
    if (violation !== undefined) return { seed, violation };
    runs += 1;
    if (runs >= runsMax) break;
  }
  return undefined;
}

export function huntSettings({ more }: Mutant): DrawMore {
  return { ...HUNT, ...more };
}
