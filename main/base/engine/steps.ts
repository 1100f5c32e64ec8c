/** The one place that wraps an engine. A feature that changes commands or outcomes provides a step. */
import type { Command, Outcome } from '../../../p2p/index.ts';
import type { Engine } from './engine.ts';

/** The parts of an engine that reading and writing keys needs. */
export type KeyEngine = Pick<Engine, 'execute' | 'clock' | 'keyOrder' | 'bucketSettings'> &
  Partial<Pick<Engine, 'members' | 'hasReportedKeys' | 'failedProofs'>>;

/**
 * Handles a command on its way to the engine. `next` runs the later steps, also for the step's own reads. A step with
 * nothing to do returns `next.execute(command)`, and is not `async`, because each promise slows every write.
 */
export type EngineStep<Next = KeyEngine> = (command: Command, next: Next) => Promise<Outcome>;

/** Returns an engine whose commands pass the steps in this order. */
export function withSteps<E extends Pick<Engine, 'execute'>>(engine: E, steps: readonly EngineStep<E>[]): E {
  return steps.reduceRight<E>((next, step) => ({ ...next, execute: (command) => step(command, next) }), engine);
}
