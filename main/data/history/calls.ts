/** Calls that read earlier versions and restore a bucket to an earlier time. */
import * as v from 'valibot';
import { keepingFiles } from '../files/keeping-files.ts';
import { readHistory } from '../moves/reads.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import {
  bucket,
  context,
  dot,
  flag,
  key,
  keyName,
  list,
  optional,
  parsed,
  prefix,
  quorum,
  timeoutMs,
} from '../../base/formats/schemas.ts';
import { parseTimestamp } from '../../base/formats/timestamp.ts';
import { restoreBucket, restorePart, undoRestore } from './restore.ts';
import type { WriteHost } from '../files/calls.ts';
import type { LinksHost } from '../links/calls.ts';
import { putParams, recordApi } from '../records/calls.ts';
import { deleteRecord, restoreVersion, undelete } from './deletion.ts';

/** Keys per call. */
const RESTORED_MAX = 200;

const pastTime = v.pipe(
  parsed(parseTimestamp),
  v.check((ms) => Number.isFinite(ms) && ms <= Date.now(), 'a time in the past, as 2026-03-02T16:40'),
);
const restoredKey = v.strictObject({
  key,
  becomes: v.picklist(['earlier', 'back', 'deleted']),
  context,
  was: dot,
  then: optional(dot),
});

/** A restored version of a file may come from an earlier key. */
const restoring = (host: WriteHost) => keepingFiles(engineOf(host), host.session.files);

export const HISTORY_CALLS = defineCalls<WriteHost & LinksHost>()({
  // Its HTTP route answers 404 for an unknown key: see api/http/routes/keys.ts.
  history: {
    needs: 'reader',
    params: v.strictObject({ ...keyName, r: optional(quorum), timeoutMs: optional(timeoutMs), withOlder: flag }),
    phone: true,
    handle: (host, params) => readHistory(engineOf(host), params),
  },
  deleteRecord: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      seen: optional(v.strictObject({ context, dots: v.array(dot) })),
      ownContext: optional(context),
    }),
    phone: true,
    handle: (host, params) => deleteRecord(recordApi(host), params),
  },
  undelete: {
    needs: 'editor',
    params: v.strictObject(keyName),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/undelete',
      summary: 'Restore the last value of a deleted key',
      errors: ['NOT_FOUND'],
      query: {},
      accepted: {
        when: ({ undeleted }) => undeleted.some(({ hereOnly }) => hereOnly),
        description: 'Only this device has the restored value so far.',
      },
    },
    handle: (host, name) => undelete({ ...recordApi(host), links: host.session.links }, name),
  },
  restoreVersion: {
    needs: 'editor',
    params: v.strictObject({ ...putParams.entries, text: optional(v.string()) }),
    phone: true,
    handle: (host, params) => restoreVersion({ ...recordApi(host), links: host.session.links }, params),
  },
  restoreBucket: {
    needs: 'editor',
    params: v.strictObject({ bucket, at: pastTime, prefix: optional(prefix), dryRun: flag }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/restore',
      summary: 'Restore a bucket to an earlier time',
      isBulk: true,
      query: { at: 'text', prefix: 'text', dryRun: 'boolean' },
    },
    handle: (host, params) => restoreBucket(restoring(host), { prefix: '', dryRun: false, ...params }),
  },
  restorePart: {
    needs: 'editor',
    params: v.strictObject({
      bucket,
      at: pastTime,
      dryRun: v.boolean(),
      after: optional(key),
      only: optional(list(key, RESTORED_MAX)),
    }),
    handle: (host, params) => restorePart(restoring(host), params),
  },
  undoRestore: {
    needs: 'editor',
    params: v.strictObject({ bucket, restored: list(restoredKey, RESTORED_MAX) }),
    handle: (host, { bucket, restored }) => undoRestore(restoring(host), bucket, restored),
  },
});
