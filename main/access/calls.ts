/** Calls that switch access on, grant it, and handle the changes that a demoted device keeps. */
import * as v from 'valibot';
import { ApiError } from '../contract/api-error.ts';
import { defineCalls, type EngineHost } from '../engine/call.ts';
import { access, flag, memberId, noParams } from '../formats/schemas.ts';

const notYet = (): never => {
  throw new ApiError('NOT_YET', 'The engine has no access yet.');
};

export const ACCESS_CALLS = defineCalls<EngineHost>()({
  teamAccess: {
    params: noParams,
    handle: () => ({ enabled: false, own: 'admin', handingOver: false, hasCopy: true, kept: 0 }),
  },
  enableAccess: { params: v.strictObject({ enabled: v.literal(true) }), handle: notYet },
  setAccess: { params: v.strictObject({ memberId, access, force: flag }), handle: notYet },
  keptChanges: { params: noParams, handle: () => ({ changes: [], count: 0 }) },
  discardKept: { params: noParams, handle: () => ({ discarded: 0 }) },
});
