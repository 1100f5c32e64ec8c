/** Calls that move, duplicate and delete keys and folders. */
import * as v from 'valibot';
import { ApiError, DISK_REFUSES_WRITES } from '../../contract/api-error.ts';
import type { Job, KeyName } from '../../contract/index.ts';
import { defineCalls } from '../../base/engine/call.ts';
import { isBucketInUse } from '../../base/formats/names.ts';
import { bucket, flag, hexId, keyName, list, noParams, prefix } from '../../base/formats/schemas.ts';
import type { MovePorts } from '../moves/move-log.ts';
import { keepTitle } from '../moves/trail.ts';
import { isLive } from '../moves/writes.ts';
import { t } from '../../shared/messages/errors.ts';
import type { Jobs } from './jobs.ts';
import { unusedKey } from './unused-key.ts';

export interface JobsHost {
  readonly session: { readonly jobs: Jobs; readonly moves: MovePorts };
}

const ITEMS_MAX = 100_000;
const EMPTY_KEY = 'a key is empty only with "folder"';

const place = v.strictObject({
  bucket: v.pipe(
    bucket,
    v.check((name) => !isBucketInUse(name), 'this bucket is reserved for Ringleaf itself'),
  ),
  key: prefix,
});
const moveItem = v.pipe(
  v.strictObject({ from: place, to: place, folder: flag }),
  v.check(({ from, to, folder }) => folder === true || (from.key !== '' && to.key !== ''), EMPTY_KEY),
);
const deletionItem = v.pipe(
  v.strictObject({ ...place.entries, folder: flag }),
  v.check(({ key, folder }) => folder === true || key !== '', EMPTY_KEY),
);
const job = v.strictObject({ id: hexId(16) });

export const JOB_CALLS = defineCalls<JobsHost>()({
  move: {
    needs: 'editor',
    params: moveItem,
    http: {
      method: 'POST',
      path: '/v1/move',
      summary: 'Move a key or a folder, and wait for the result',
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'HAS_SIBLINGS'],
    },
    async handle({ session: { jobs } }, item) {
      const started = await jobs.startMove([item]);
      const { id, done, relinked, linksIncomplete, failures } = await jobs.resultOf(started.id);
      return {
        moved: done,
        relinked,
        ...(linksIncomplete && { linksIncomplete }),
        failures: failures.map(({ phrase: _, ...failure }) => failure),
        job: id,
      };
    },
  },
  startMove: {
    needs: 'editor',
    params: v.strictObject({ items: list(moveItem, ITEMS_MAX) }),
    http: {
      method: 'POST',
      path: '/v1/moves',
      summary: 'Start moving keys and folders',
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'HAS_SIBLINGS'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { items }) => host.session.jobs.startMove(items),
  },
  startDeletion: {
    needs: 'editor',
    params: v.strictObject({ items: list(deletionItem, ITEMS_MAX) }),
    http: {
      method: 'POST',
      path: '/v1/deletions',
      summary: 'Start deleting keys and folders',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { items }) => host.session.jobs.startDeletion(items),
  },
  jobs: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/jobs',
      summary: 'List the jobs',
      body: ({ jobs }) => ({ jobs: jobs.map(withoutPhrases) }),
    },
    phone: ({ jobs }) => ({ jobs: jobs.map(withoutPaths) }),
    handle: (host) => ({ jobs: host.session.jobs.all() }),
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
    handle: (host, { id }) => host.session.jobs.ended(id),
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
    handle: (host, { id }) => host.session.jobs.stop(id),
  },
  undoJob: {
    needs: 'editor',
    params: job,
    http: {
      method: 'POST',
      path: '/v1/jobs/:id/undo',
      summary: 'Revert a job',
      isBulk: true,
      errors: ['NOT_FOUND', 'KEY_EXISTS', 'CHANGED_MEANWHILE'],
      query: {},
      body: withoutPhrases,
    },
    phone: withoutPaths,
    handle: (host, { id }) => host.session.jobs.undo(id),
  },
  duplicate: {
    needs: 'editor',
    params: v.strictObject(keyName),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/duplicate',
      summary: 'Copy a key to an unused name',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS', 'KEY_EXISTS'],
      query: {},
    },
    phone: true,
    handle: (host, name) => duplicate(host.session.moves, name),
  },
  keepTitle: {
    needs: 'editor',
    params: v.strictObject(keyName),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/keep-title',
      summary: 'Keep the current key of a record that was moved twice',
      query: {},
    },
    phone: true,
    async handle(host, name) {
      await keepTitle(host.session.moves, name);
      return {};
    },
  },
});

/** Phrases are for the window only. */
function withoutPhrases(whole: Job): Job {
  return { ...whole, failures: whole.failures.map(({ phrase: _, ...failure }) => failure) };
}

/** Removes the file paths from a job's disk errors, for a phone. */
export function withoutPaths(whole: Job): Job {
  const failures = whole.failures.map((failure) => {
    const { bucket, key, code } = failure;
    return code === 'STORE_READ_ONLY' ? { bucket, key, code, message: DISK_REFUSES_WRITES } : failure;
  });
  return { ...whole, failures };
}

async function duplicate(ports: MovePorts, name: KeyName): Promise<KeyName> {
  const [original, ...others] = (await ports.keys.read(name)).siblings.filter(isLive);
  if (original === undefined) throw new ApiError('NOT_FOUND', t.phrase('moveSourceMissing'));
  if (others.length > 0) throw new ApiError('HAS_SIBLINGS', t.phrase('mergeBeforeDuplicate'));
  const copy = await unusedKey(ports, name);
  await ports.keys.write({ ...copy, value: original.value, contentType: original.contentType });
  return copy;
}
