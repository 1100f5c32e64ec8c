/** Calls for editing files in place. Phones have only `keepBoth`, because the others concern this computer's disk. */
import * as v from 'valibot';
import { defineCalls, type EngineHost } from '../../base/engine/call.ts';
import { dataBucket, dot, key, list, noParams, optional, timeoutMs } from '../../base/formats/schemas.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import type { Editing } from './editing.ts';
import { type KeepBothJobs, runKeepBoth } from './keep-both-job.ts';

export interface EditingHost extends EngineHost {
  readonly editing: Pick<Editing, 'open' | 'flush' | 'end' | 'list'>;
  readonly session: { readonly keepBothJobs: KeepBothJobs };
}

const SIBLINGS_MAX = 1_000;

const name = { bucket: dataBucket, key };

export const EDITING_CALLS = defineCalls<EditingHost>()({
  edit: {
    needs: 'editor',
    params: v.strictObject({ ...name, dot: optional(dot), waitMs: optional(timeoutMs) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/edit',
      summary: 'Open a working copy of a key',
      errors: ['NOT_FOUND', 'HAS_SIBLINGS', 'CHANGED_MEANWHILE', 'VALUE_TOO_LARGE'],
      query: { dot: 'text', waitMs: 'number' },
      accepted: { when: ({ state }) => state === 'fetching', description: 'The file is still being fetched.' },
      body: withoutPhrases,
    },
    handle: (host, { waitMs, ...params }) => host.editing.open(params, waitMs),
  },
  edits: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/edits', summary: 'List the working copies', body: withoutPhrases },
    handle: (host) => ({ copies: host.editing.list() }),
  },
  flushEdit: {
    needs: 'reader',
    params: v.strictObject({ path: v.string() }),
    handle: (host, { path }) => host.editing.flush(path),
  },
  endEdit: {
    needs: 'reader',
    params: v.strictObject(name),
    http: {
      method: 'DELETE',
      path: '/v1/buckets/:bucket/keys/:key/edit',
      summary: 'Close the working copy of a key',
      query: {},
      body: withoutPhrases,
    },
    handle: async (host, params) => ({ copies: await host.editing.end(params) }),
  },
  keepBoth: {
    needs: 'editor',
    params: v.strictObject({ ...name, dot, others: optional(list(dot, SIBLINGS_MAX)) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/keep-both',
      summary: 'Resolve a conflict by keeping siblings under new keys',
      errors: ['CHANGED_MEANWHILE', 'KEY_EXISTS'],
    },
    phone: true,
    handle: ({ session }, params) => runKeepBoth(session.keepBothJobs, params),
  },
});
