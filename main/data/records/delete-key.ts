/** Deletes the versions of a key that a context covers. */
import { ApiError } from '../../contract/api-error.ts';
import type { Params, WriteResult } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { withFallback } from '../../base/engine/offline-fallback.ts';
import { execute, toWriteResult } from '../../base/engine/outcomes.ts';

export function deleteKey(engine: Engine, params: Params<'delete'>): Promise<WriteResult> {
  return withFallback(params, async (options) =>
    toWriteResult(await execute(engine, { kind: 'put', ...options, value: undefined, contentType: '' }, 'written')),
  );
}

export function contextRequired(): ApiError {
  return new ApiError('CONTEXT_REQUIRED', 'A delete needs the context of a read: it deletes exactly what was seen.');
}
