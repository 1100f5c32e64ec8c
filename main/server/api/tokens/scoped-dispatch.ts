/** Restricts a request to the calls that are declared with `scoped`, and to the buckets of its grant. */
import * as v from 'valibot';
import { type Grant, outOfScope } from '../../../base/engine/grant.ts';
import { checkParams, writeParams } from '../../../base/formats/schemas.ts';
import type { BatchDelete, CallName, Result } from '../../../contract/index.ts';
import { forwardingTargets } from '../../../data/folder-moves/targets.ts';
import { readWithin } from '../../../data/reads/within-grant.ts';
import { mapLimit } from '../../../shared/each-limit.ts';
import { CALLS, neededAccess } from '../calls.ts';
import type { Dispatch } from '../dispatch.ts';
import { expandTokens } from '../packed-tokens.ts';

/** The parameters by which calls name their bucket and their writes. */
interface Named extends Partial<BatchDelete> {
  readonly bucket?: string;
  readonly puts?: readonly BatchDelete[];
  readonly deletes?: readonly BatchDelete[];
}

const CHECKS_AT_ONCE = 32;
const namedWrite = v.object(v.pick(writeParams, ['bucket', 'key', 'context', 'writeId']).entries);

export function scopedDispatch(dispatch: Dispatch, grant: Grant): Dispatch {
  /** A write that has not seen a move follows its record, and could so change another bucket. */
  async function checkWrites({ bucket = '', key, puts = [], deletes = [], ...identity }: Named): Promise<void> {
    if (!grant.write) throw outOfScope('writing');
    const writes = key === undefined ? [...puts, ...deletes] : [{ ...identity, key }];
    const ports = { engine: dispatch.engine(), routes: dispatch.session().folderMoves.routes };
    await mapLimit(writes, CHECKS_AT_ONCE, async ({ key, context = '', writeId = '' }) => {
      const write = await expandTokens(dispatch.engine, { bucket, key: key.normalize('NFC'), context, writeId });
      if ((await forwardingTargets(ports, write)).some((to) => !grant.mayRead(to.bucket)))
        throw outOfScope(`the bucket to which "${key}" has moved; nothing was written`);
    });
  }

  return {
    ...dispatch,
    async call<C extends CallName>(
      name: C,
      params: unknown,
      _phone?: unknown,
      _grant?: Grant,
      signal?: AbortSignal,
    ): Promise<Result<C>> {
      const call: (typeof CALLS)[C] = CALLS[name];
      const { scoped } = call;
      if (scoped === undefined) throw outOfScope('this request');
      call.precheck?.(params);
      const checked = checkParams(call.params, params);
      const named = checked as Named;
      checkBucket(grant, named.bucket);
      if (neededAccess(name, params) !== 'reader') await checkWrites(named);
      const result = await dispatch.call(name, params, undefined, grant, signal);
      return scoped === true ? result : scoped(result, grant, dispatch.engine(), checked);
    },
    require(needed) {
      if (!grant.write) throw outOfScope('writing');
      dispatch.require(needed);
    },
    async read(params) {
      const checked = checkParams(CALLS.get.params, params);
      checkBucket(grant, checked.bucket);
      const read = await dispatch.read(params);
      return { ...read, result: async () => readWithin(await read.result(), grant, dispatch.engine(), checked) };
    },
    async write(params, value, signal) {
      const named = checkParams(namedWrite, params);
      checkBucket(grant, named.bucket);
      await checkWrites(named);
      return dispatch.write(params, value, signal);
    },
  };
}

/** @throws ApiError `FORBIDDEN`, whether or not the bucket exists. */
export function checkBucket(grant: Grant, bucket: string | undefined): void {
  if (bucket !== undefined && !grant.mayRead(bucket.normalize('NFC'))) throw outOfScope('this bucket');
}
