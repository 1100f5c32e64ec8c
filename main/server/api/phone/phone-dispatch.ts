/** Restricts a phone to the calls that are declared with `phone`, and to the events that its screens need. */
import { ApiError, DISK_REFUSES_WRITES } from '../../../contract/api-error.ts';
import type { ApiEvent, CallName, Result } from '../../../contract/index.ts';
import { isForPhones, withoutPaths } from '../../../data/jobs/calls.ts';
import type { Phone } from '../../../base/engine/call.ts';
import { CALLS, isCallName, neededAccess } from '../calls.ts';
import type { SessionDispatch } from '../socket/frames.ts';
import { t as accessText } from '../../../shared/messages/access.ts';
import { t } from '../../../shared/messages/errors.ts';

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
  'comments',
  'inbox',
  'schema',
  'order',
  'title',
  'folderDeleted',
  'members',
  'people',
  'team',
  'missed',
]);

/**
 * Wraps the dispatcher for one phone.
 * @param isLetIn Checked before and after each call, so that a revoked key gets no result.
 * @param isReadOnly The phone's current setting.
 * @param personOf The phone's own user.
 */
export function phoneDispatch(
  dispatch: SessionDispatch,
  name: string,
  isLetIn: () => boolean,
  isReadOnly: () => boolean,
  personOf: () => string | null = () => null,
): SessionDispatch {
  const checkKey = (): void => {
    if (!isLetIn()) throw new ApiError('UNAUTHORIZED', t.phrase('phoneRemoved'));
  };
  const caller = (): Phone => ({ name, isReadOnly: isReadOnly(), person: personOf() });
  const phone: SessionDispatch = {
    async call<C extends CallName>(call: C, params: unknown): Promise<Result<C>> {
      checkKey();
      const access = isCallName(call) ? CALLS[call].phone : undefined;
      if (access === undefined) throw new ApiError('FORBIDDEN', t.phrase('notOnPhones'));
      if (isReadOnly() && neededAccess(call, params) !== 'reader')
        throw new ApiError('FORBIDDEN', accessText.phrase('phoneReadOnly'));
      // A phone may change only the jobs that it may read.
      if (call === 'stopJob' || call === 'undoJob') await phone.call('job', params);
      const result = await dispatch.call(call, params, caller()).catch((error: unknown) => {
        throw withoutPath(error);
      });
      checkKey();
      return access === true ? result : access(result, caller());
    },
    onEvent(handler) {
      let wasReadOnly = isReadOnly();
      return dispatch.onEvent((event) => {
        if (event.type === 'phones' && wasReadOnly !== isReadOnly() && isLetIn()) {
          wasReadOnly = !wasReadOnly;
          handler({ type: 'members' });
        }
        if (PHONE_EVENTS.has(event.type) && isLetIn() && (event.type !== 'job' || isForPhones(event.job)))
          handler(event.type === 'job' ? { ...event, job: withoutPaths(event.job) } : event);
      });
    },
  };
  return phone;
}

/** Removes the file path from a disk error. */
function withoutPath(error: unknown): unknown {
  return error instanceof ApiError && error.code === 'STORE_READ_ONLY'
    ? new ApiError(error.code, DISK_REFUSES_WRITES, error.facts)
    : error;
}
