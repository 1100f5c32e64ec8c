/**
 * What a phone may do: read, write and merge records. This is the whole list; a call that is not in it is
 * refused, also one that comes to be later. Answers leave out how this computer is set up.
 */
import { ApiError } from '../../contract/api-error.ts';
import type { ApiEvent, CallName, Result, Status } from '../../contract/index.ts';
import type { SessionDispatch } from '../socket/frames.ts';

type Shown = { readonly [C in CallName]?: (result: Result<C>) => Result<C> };

const DISK_REFUSES = 'the disk refuses writes';

const whole = <T>(result: T): T => result;

const PHONE_CALLS = {
  status: withoutSetup,
  members: (members: Result<'members'>) =>
    members.map((member) => ({ ...member, machine: '', zone: null, address: null })),
  buckets: whole,
  getBucket: whole,
  keys: whole,
  rows: whole,
  summaries: whole,
  get: whole,
  put: whole,
  delete: whole,
  beginBucket: whole,
  madeFolders: whole,
  beginFile: whole,
  putPart: whole,
  putFile: whole,
  readFile: whole,
  search: whole,
  history: whole,
  placement: whole,
  copies: whole,
  conflicts: whole,
  mergeItself: whole,
  merging: whole,
  sayMerging: whole,
  sayTyping: whole,
} satisfies Shown;

export const PHONE_CALL_NAMES = Object.keys(PHONE_CALLS);

const PHONE_EVENTS: ReadonlySet<ApiEvent['type']> = new Set([
  'put',
  'delete',
  'conflict',
  'resolved',
  'copies',
  'merging',
  'typing',
  'members',
  'team',
  'missed',
]);

/** The calls of one phone. @param isLetIn Asked before each call and after it: a key that was taken back gets no answer. */
export function phoneDispatch(dispatch: SessionDispatch, name: string, isLetIn: () => boolean): SessionDispatch {
  const checkKey = (): void => {
    if (!isLetIn()) throw new ApiError('UNAUTHORIZED', 'This phone is no longer let in.');
  };
  return {
    async call<C extends CallName>(call: C, params: unknown): Promise<Result<C>> {
      checkKey();
      const allowed: Shown = PHONE_CALLS;
      const show = Object.hasOwn(allowed, call) ? allowed[call] : undefined;
      if (show === undefined) throw new ApiError('FORBIDDEN', 'This cannot be done on a phone. Do it on the computer.');
      const result = show(
        await dispatch.call(call, params).catch((error: unknown) => {
          throw withoutPath(error);
        }),
      );
      checkKey();
      return call === 'status' ? { ...result, phone: { name } } : result;
    },
    onEvent: (handler) =>
      dispatch.onEvent((event) => {
        if (PHONE_EVENTS.has(event.type) && isLetIn()) handler(event);
      }),
  };
}

/**
 * Folders, addresses and files of this computer are not a phone's business. Warnings name folders too, and only who is
 * at the computer can do anything about them.
 */
function withoutSetup({ setAside: _, ...status }: Status): Status {
  const { access, closing, disk } = status;
  return {
    ...status,
    dataDir: '',
    listen: [],
    access: { http: null, key: { file: '', mode: null, isProtected: access.key.isProtected, protectedBy: null } },
    warnings: [],
    ...(disk.readOnly !== null && {
      disk: { ...disk, readOnly: DISK_REFUSES },
      closing: { ...closing, detail: DISK_REFUSES },
    }),
  };
}

/** The store says which file the disk refuses. */
function withoutPath(error: unknown): unknown {
  return error instanceof ApiError && error.code === 'STORE_READ_ONLY'
    ? new ApiError(error.code, DISK_REFUSES, error.facts)
    : error;
}
