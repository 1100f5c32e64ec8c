/** Restricts a phone to the calls that are declared with `phone`, and to the events that its screens need. */
import { ApiError, DISK_REFUSES_WRITES } from '../../contract/api-error.ts';
import type { ApiEvent, CallName, Result } from '../../contract/index.ts';
import { withoutPaths } from '../../jobs/calls.ts';
import { CALLS, isCallName } from '../calls.ts';
import type { SessionDispatch } from '../socket/frames.ts';
import { t } from '../../shared/messages/errors.ts';

const PHONE_EVENTS: ReadonlySet<ApiEvent['type']> = new Set([
  'put',
  'delete',
  'conflict',
  'resolved',
  'copies',
  'merging',
  'typing',
  'job',
  'due',
  'schema',
  'members',
  'team',
  'missed',
]);

/**
 * Wraps the dispatcher for one phone.
 * @param isLetIn Checked before and after each call, so that a revoked key gets no result.
 */
export function phoneDispatch(dispatch: SessionDispatch, name: string, isLetIn: () => boolean): SessionDispatch {
  const checkKey = (): void => {
    if (!isLetIn()) throw new ApiError('UNAUTHORIZED', t.phrase('phoneRemoved'));
  };
  return {
    async call<C extends CallName>(call: C, params: unknown): Promise<Result<C>> {
      checkKey();
      const access = isCallName(call) ? CALLS[call].phone : undefined;
      if (access === undefined) throw new ApiError('FORBIDDEN', t.phrase('notOnPhones'));
      const result = await dispatch.call(call, params).catch((error: unknown) => {
        throw withoutPath(error);
      });
      checkKey();
      return access === true ? result : access(result, { name });
    },
    onEvent: (handler) =>
      dispatch.onEvent((event) => {
        if (PHONE_EVENTS.has(event.type) && isLetIn())
          handler(event.type === 'job' ? { ...event, job: withoutPaths(event.job) } : event);
      }),
  };
}

/** Removes the file path from a disk error. */
function withoutPath(error: unknown): unknown {
  return error instanceof ApiError && error.code === 'STORE_READ_ONLY'
    ? new ApiError(error.code, DISK_REFUSES_WRITES, error.facts)
    : error;
}
