/** Applies a request's `timeoutMs` to the reads and writes that the request causes in other keys. */
import type { Engine } from './engine.ts';

/** Returns an engine whose reads and writes have this time limit, unless they set their own. */
export function withTimeLimit<Executor extends Pick<Engine, 'execute'>>(
  engine: Executor,
  { timeoutMs }: { readonly timeoutMs?: number },
): Executor {
  if (timeoutMs === undefined) return engine;
  const execute: Engine['execute'] = (command) =>
    engine.execute(
      command.kind === 'get' || command.kind === 'put' || command.kind === 'history'
        ? { timeoutMs, ...command }
        : command,
    );
  return { ...engine, execute };
}
