/** Writes a client's value. */
import * as v from 'valibot';
import type { WriteResult } from '../../contract/index.ts';
import { engineOf } from '../../base/engine/call.ts';
import { execute } from '../../base/engine/outcomes.ts';
import { optionalFlag, writeParams } from '../../base/formats/schemas.ts';
import { readForWrite, readOptionsOf } from '../../shared/reads.ts';
import { writeKey, type WriteHost } from '../files/calls.ts';
import { conditions, hasWrite, isConditional, withTag, writeIf } from './conditions.ts';
import { apartWriteId, replacesApart } from './disputes/one-sibling.ts';
import { widening, writeWidened } from './widening.ts';

export const putKeyParams = v.strictObject({
  ...writeParams.entries,
  ...conditions,
  ...widening,
  keepApart: optionalFlag,
});

/** Like `writeKey`, with conditions, `widen` and `keepApart`. */
export function putKey(
  host: WriteHost,
  params: v.InferOutput<typeof putKeyParams>,
  value: Uint8Array,
): Promise<WriteResult> {
  if (params.widen === true) return writeWidened(engineOf(host), params, (options) => putKey(host, options, value));
  if (params.keepApart === true) return putApart(host, params, value);
  if (!isConditional(params)) return writeKey(host, params, value);
  return writeIf(host, params, async (options) => withTag(options, await writeKey(host, options, value)));
}

async function putApart(
  host: WriteHost,
  { keepApart: _, ...params }: v.InferOutput<typeof putKeyParams>,
  value: Uint8Array,
): Promise<WriteResult> {
  const get = { kind: 'get', bucket: params.bucket, key: params.key, base: false, ...readOptionsOf(params) } as const;
  const stored = await readForWrite(params, (choice) => execute(engineOf(host), { ...get, ...choice }, 'read'));
  const apart = { ...params, writeId: apartWriteId(params.writeId) };
  return putKey(host, replacesApart(params, stored) || hasWrite(apart, stored) ? apart : params, value);
}
