/** Calls for mirrors. Phones have none of them, because they concern this computer's disk. */
import * as v from 'valibot';
import { defineCalls } from '../../base/engine/call.ts';
import { bucket, dataBucket, optionalFlag, noParams, optional, timeoutMs } from '../../base/formats/schemas.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import { expiryWarnings } from '../../data/expiry/warnings.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import type { Mirrors } from './mirrors.ts';

export interface MirrorHost {
  readonly session: {
    readonly mirrors: Pick<Mirrors, 'start' | 'preview' | 'end' | 'answer' | 'release' | 'list'>;
    readonly expiry: ExpiryPorts;
  };
}

const PATH_LENGTH_MAX = 4_096;

export const MIRROR_CALLS = defineCalls<MirrorHost>()({
  startMirror: {
    needs: 'reader',
    params: v.strictObject({
      bucket: dataBucket,
      dir: v.pipe(v.string(), v.maxLength(PATH_LENGTH_MAX)),
      waitMs: optional(timeoutMs),
      dryRun: optionalFlag,
      keepDates: optionalFlag,
    }),
    http: {
      method: 'PUT',
      path: '/v1/buckets/:bucket/mirror',
      summary: 'Keep a folder on disk in step with a bucket',
      body: withoutPhrases,
    },
    handle: async ({ session: { mirrors, expiry } }, { bucket: name, dir, waitMs, dryRun, keepDates }) => ({
      ...(await (dryRun === true ? mirrors.preview(name, dir) : mirrors.start(name, dir, waitMs, keepDates))),
      ...(await expiryWarnings(expiry, [name], { isMirror: true })),
    }),
  },
  stopMirror: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: {
      method: 'DELETE',
      path: '/v1/buckets/:bucket/mirror',
      summary: 'Stop a mirror',
      errors: ['NOT_FOUND'],
      query: {},
    },
    async handle(host, params) {
      await host.session.mirrors.end(params.bucket);
      return {};
    },
  },
  mirrors: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/mirrors', summary: 'List the mirrors', body: withoutPhrases },
    handle: async (host) => ({ mirrors: await host.session.mirrors.list() }),
  },
  releaseMirrorFile: {
    needs: 'reader',
    params: v.strictObject({ bucket, path: v.pipe(v.string(), v.maxLength(PATH_LENGTH_MAX)) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/mirror/release',
      summary: 'Update a mirrored file although it is in use',
      errors: ['NOT_FOUND', 'CHANGED_MEANWHILE'],
      body: withoutPhrases,
    },
    handle: (host, params) => host.session.mirrors.release(params.bucket, params.path),
  },
  answerMirror: {
    params: v.strictObject({ bucket, answer: v.picklist(['delete', 'restore', 'share', 'keep']) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/mirror/answer',
      summary: 'Answer the question of a mirror',
      errors: ['NOT_FOUND', 'CHANGED_MEANWHILE'],
      body: withoutPhrases,
    },
    needs: ({ answer }) => (answer === 'delete' || answer === 'share' ? 'editor' : 'reader'),
    handle: (host, params) => host.session.mirrors.answer(params.bucket, params.answer),
  },
});
