/** Deletes the versions of a key that a context covers. */
import { ApiError } from '../../contract/api-error.ts';
import type { Params, WriteResult } from '../../contract/index.ts';
import { engineOf, type EngineHost } from '../../base/engine/call.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { withFallback } from '../../base/engine/offline-fallback.ts';
import { execute, toWriteResult } from '../../base/engine/outcomes.ts';
import { isConditional, writeIf } from './conditions.ts';
import { writeWidened } from './widening.ts';

/** The caller ensures that there is a context or a condition. */
export function deleteKey(host: EngineHost, params: Params<'delete'>): Promise<WriteResult> {
  const engine = engineOf(host);
  if (params.widen === true) return writeWidened(engine, params, (options) => deleteKey(host, options));
  if (!isConditional(params)) return writeDeletion(engine, params);
  return writeIf(host, params, (options, isMissing) => {
    if (isMissing && params.context === undefined) throw new ApiError('NOT_FOUND', 'There is no such key.');
    return writeDeletion(engine, options);
  });
}

function writeDeletion(engine: Engine, params: Params<'delete'>): Promise<WriteResult> {
  return withFallback(params, async (options) =>
    toWriteResult(await execute(engine, { kind: 'put', ...options, value: undefined, contentType: '' }, 'written')),
  );
}

export function contextRequired(): ApiError {
  return new ApiError('CONTEXT_REQUIRED', 'A delete needs the context of a read: it deletes exactly what was seen.');
}
