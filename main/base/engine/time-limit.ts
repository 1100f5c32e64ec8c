/** Applies a request's `timeoutMs` to the reads and writes that the request causes in other keys. */
import type { Engine } from './engine.ts';
import { type EngineStep, withSteps } from './steps.ts';

/** Returns an engine whose reads and writes have this time limit, unless they set their own. */
export function withTimeLimit<Executor extends Pick<Engine, 'execute'>>(
  engine: Executor,
  { timeoutMs }: { readonly timeoutMs?: number },
): Executor {
  return timeoutMs === undefined ? engine : withSteps<Executor>(engine, [timeLimit(timeoutMs)]);
}

export function timeLimit(timeoutMs: number): EngineStep<Pick<Engine, 'execute'>> {
  return (command, next) =>
    next.execute(
      command.kind === 'get' || command.kind === 'put' || command.kind === 'history'
        ? { timeoutMs, ...command }
        : command,
    );
}
