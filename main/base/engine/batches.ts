/** Lets code that is written for one key form batches, when it runs for many keys at once. */
import { type Command, isKeyCommand, type KeyCommand, PARTS_BUCKET } from '../../../p2p/index.ts';
import type { Engine } from './engine.ts';

/**
 * Returns an engine whose key commands of one event loop turn are admitted together, as batches. Each caller receives
 * its own outcome, or the refusal of the whole batch. File parts are large, and stay single requests.
 *
 * The commands are only marked here, with their `batch` field, and the driver collects them. Each therefore still
 * passes every wrapper of the engine, such as the one that protects the parts of a file.
 */
export function inBatches<Executor extends Pick<Engine, 'execute'>>(engine: Executor): Executor {
  const batch = Symbol('batch');
  const marked = (command: KeyCommand): KeyCommand => ({ ...command, batch });
  const execute = (command: Command): ReturnType<Engine['execute']> =>
    engine.execute(isKeyCommand(command) && command.bucket !== PARTS_BUCKET ? marked(command) : command);
  return { ...engine, execute };
}
