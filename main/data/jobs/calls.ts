/** Calls that list, await, stop and undo jobs of any kind. */
import * as v from 'valibot';
import { ApiError, DISK_REFUSES_WRITES } from '../../contract/api-error.ts';
import type { Job } from '../../contract/index.ts';
import { defineCalls } from '../../base/engine/call.ts';
import { optionalFlag } from '../../base/formats/schemas.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import { isMoveOrDeletion } from '../../shared/jobs.ts';
import { t } from '../../shared/messages/errors.ts';

export interface JobsHost {
  readonly session: { readonly jobs: Jobs };
}

/** The kinds that a phone can start. The details of other jobs may name paths on this device. */
const ON_PHONES: readonly Job['kind'][] = [
  'move',
  'deletion',
  'undeletion',
  'table-change',
  'choice-rename',
  'keep-both',
];
/** The ended jobs in a list without `all`. */
const ENDED_MAX = 21;

/** An export's id is twice as long as the others. */
const job = v.strictObject({ id: v.pipe(v.string(), v.regex(/^(?:[0-9a-f]{16}){1,2}$/, '16 hex digits')) });

export const JOB_CALLS = defineCalls<JobsHost>()({
  jobs: {
    needs: 'reader',
    params: v.strictObject({ all: optionalFlag }),
    http: {
      method: 'GET',
      path: '/v1/jobs',
      summary: 'List the jobs',
      query: { all: 'boolean' },
      body: ({ jobs }) => ({ jobs: jobs.map(withoutPhrases) }),
    },
    phone: ({ jobs }) => ({ jobs: jobs.filter(isForPhones).map(withoutPaths) }),
    handle: ({ session: { jobs } }, { all = false }) => ({ jobs: all ? jobs.list() : latestMoves(jobs.list()) }),
  },
  job: {
    needs: 'reader',
    params: v.strictObject({ ...job.entries, wait: optionalFlag }),
    http: {
      method: 'GET',
      path: '/v1/jobs/:id',
      summary: 'Read a job',
      query: { wait: 'boolean' },
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    phone(found) {
      if (!isForPhones(found)) throw new ApiError('NOT_FOUND', t.phrase('noSuchJob'));
      return withoutPaths(found);
    },
    handle: (host, { id, wait = false }) => host.session.jobs.use(id, (found) => (wait ? found.progress() : found)),
  },
  awaitJob: {
    needs: 'reader',
    params: job,
    http: {
      method: 'GET',
      path: '/v1/jobs/:id/result',
      summary: 'Wait for a job to end',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    handle: (host, { id }) => host.session.jobs.use(id, (found) => found.ended()),
  },
  stopJob: {
    needs: 'editor',
    params: job,
    http: {
      method: 'POST',
      path: '/v1/jobs/:id/stop',
      summary: 'Stop a job',
      errors: ['NOT_FOUND'],
      query: {},
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { id }) => host.session.jobs.use(id, (found) => found.stop()),
  },
  undoJob: {
    needs: 'editor',
    params: job,
    http: {
      method: 'POST',
      path: '/v1/jobs/:id/undo',
      summary: 'Revert a job',
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'CHANGED_MEANWHILE'],
      query: {},
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { id }) => host.session.jobs.use(id, (found) => found.undo()),
  },
});

function latestMoves(jobs: readonly Job[]): readonly Job[] {
  let places = ENDED_MAX;
  return jobs.filter((one) => isMoveOrDeletion(one) && (one.state === 'running' || (places -= 1) >= 0));
}

/** Phrases are for the window only. */
export function withoutPhrases(whole: object): unknown {
  return JSON.parse(JSON.stringify(whole, (name, value: unknown) => (name === 'phrase' ? undefined : value)));
}

export function isForPhones({ kind }: Job): boolean {
  return ON_PHONES.includes(kind);
}

/** Removes the file paths from a job's disk errors, for a phone. */
export function withoutPaths(whole: Job): Job {
  const disk = { code: 'STORE_READ_ONLY', message: DISK_REFUSES_WRITES } as const;
  const failures = whole.failures.map((failure) => {
    const { bucket, key, code } = failure;
    return code === disk.code ? { bucket, key, ...disk } : failure;
  });
  return { ...whole, failures, ...(whole.error?.code === disk.code && { error: disk }) };
}
