/** A deliberate defect, and the runs that must catch it. */
import type { Swarm } from '../plans/options.ts';
import type { DrawMore } from '../plans/swarm.ts';
import type { Tamper } from './tamper.ts';

export interface Mutant {
  readonly name: string;
  /** The failure that the defect causes. */
  readonly breaks: string;
  /** The invariants whose checkers may catch the mutant. */
  readonly caughtBy: readonly string[];
  readonly atSeed: number;
  /** CI hunts only the samples: one quickly caught mutant for each invariant but A2 to A5. */
  readonly isSample?: boolean;
  readonly tamper: Tamper;
  /** Settings that the defect needs to show, in addition to those in `hunt.ts`. */
  readonly more?: DrawMore;
  /** Selects the runs in which the defect can show. */
  readonly suits?: (swarm: Swarm) => boolean;
}
