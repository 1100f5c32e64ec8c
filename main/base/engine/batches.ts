/** Lets code that is written for one key form batches, when it runs for many keys at once. */
import { isKeyCommand, type KeyCommand, PARTS_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from './engine.ts';
import { type EngineStep, withSteps } from './steps.ts';

/**
 * For raw commands; `openKeys` has the option `batched`. Returns an engine whose key commands of one event loop turn
 * are admitted together, as batches. Each caller receives its own outcome, or the refusal of the whole batch. File
 * parts are large, and stay single requests.
 *
 * The commands are only marked here, with their `batch` field, and the driver collects them. Each therefore still
 * passes every step, such as the one that protects the parts of a file.
 */
export function inBatches<Executor extends Pick<Engine, 'execute'>>(engine: Executor): Executor {
  return withSteps<Executor>(engine, [batching()]);
}

export function batching(batch: symbol = Symbol('batch')): EngineStep<Pick<Engine, 'execute'>> {
  const marked = (command: KeyCommand): KeyCommand => ({ ...command, batch });
  return (command, next) =>
    next.execute(isKeyCommand(command) && command.bucket !== PARTS_BUCKET ? marked(command) : command);
}
