/** A client's put or deletion. */
import { randomUUID } from 'node:crypto';
import * as v from 'valibot';
import type { ReadOutcome } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { Params, WriteResult } from '../../contract/index.ts';
import { optionalFlag, writeParams } from '../../base/formats/schemas.ts';
import { writeKey, type WriteHost } from '../files/calls.ts';
import { apartWriteId, replacesApart } from './disputes/one-sibling.ts';
import { rethrowWithWriteAdvice } from './quorum-advice.ts';
import { hasWrite } from './updates/attempts.ts';
import { conditions, contextAfterConditions, isConditional } from './updates/conditions.ts';
import type { Decision, Offer } from './updates/decision.ts';
import { isOverwrite, isWider, widening } from './updates/overwrites.ts';
import { updateKey } from './updates/update-key.ts';

export const putKeyParams = v.strictObject({
  ...writeParams.entries,
  ...conditions,
  ...widening,
  keepApart: optionalFlag,
});

type Write = v.InferOutput<typeof putKeyParams>;

/**
 * Like `writeKey`, with conditions, `widen` and `keepApart`. Without them, a write neither waits nor reads.
 * @param signal Aborts when the caller has gone.
 */
export function putKey(
  host: WriteHost,
  params: Write,
  value: Uint8Array | undefined,
  signal?: AbortSignal,
): Promise<WriteResult> {
  const isPlain = !isConditional(params) && !isOverwrite(params) && params.keepApart !== true;
  const written = isPlain ? writeKey(host, params, value) : putInTurn(host, params, value, signal);
  return isConditional(params) ? written : written.catch((error: unknown) => rethrowWithWriteAdvice(error, params));
}

async function putInTurn(
  host: WriteHost,
  params: Write,
  value: Uint8Array | undefined,
  signal?: AbortSignal,
): Promise<WriteResult> {
  const reserves = isOverwrite(params);
  // The id also finds the tag of a conditional write.
  const { r, ...options } = isConditional(params) ? { writeId: randomUUID(), ...params } : params;
  const apartId = params.keepApart === true ? apartWriteId(options.writeId) : undefined;
  // Only an overwrite's read is optional. Any other read must not fail for an `r` that the write does not need.
  const isReadOptional = reserves && apartId === undefined;
  const request = { ...options, reserves, signal, ...(isReadOptional && r !== undefined && { r }) };
  const { write } = await updateKey(host, request, (run) =>
    run({
      writeIds: [options.writeId, apartId],
      ignoresValues: true,
      isReadOptional,
      decide: async ({ read, isRetry }) => decideWrite({ ...options, value, apartId }, read, await isRetry()),
    }),
  );
  if (write === undefined) throw new Error('a put was decided without a write');
  return write;
}

/** Deletes the versions that a context covers. The caller ensures that there is a context or a condition. */
export function deleteKey(host: WriteHost, params: Params<'delete'>, signal?: AbortSignal): Promise<WriteResult> {
  return putKey(host, { ...params, contentType: '' }, undefined, signal);
}

export function contextRequired(): ApiError {
  return new ApiError('CONTEXT_REQUIRED', 'A delete needs the context of a read: it deletes exactly what was seen.');
}

/**
 * Chooses the context and the id of a write whose conditions have passed.
 * @param params `apartId` is the write's id if it replaces a version that is kept apart.
 */
export function decideWrite(
  params: Write & { readonly value: Uint8Array | undefined; readonly apartId?: string | undefined },
  read: ReadOutcome,
  isRetry: boolean,
): Decision<undefined> | Offer {
  if (isOverwrite(params) && !isRetry && isWider(read, params)) return { widerContext: read.context };
  const { value, contentType, apartId } = params;
  const isApart = apartId !== undefined && (replacesApart(params, read) || hasWrite(params, read, apartId));
  const writeId = isApart ? apartId : params.writeId;
  const context = isConditional(params)
    ? contextAfterConditions({ ...params, writeId, isRetry, isDeletion: value === undefined }, read)
    : params.context;
  return {
    writes: [{ value, contentType, ...(context && { context }), ...(writeId && { writeId }) }],
    result: undefined,
  };
}
