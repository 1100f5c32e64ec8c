/** Calls that read earlier versions and restore a bucket to an earlier time. */
import * as v from 'valibot';
import { writeKind } from '../../../p2p/write-id.ts';
import type { UndeletedKey } from '../../contract/index.ts';
import type { Forwarder } from '../folder-moves/forwarder.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { defineCalls, engineOf } from '../../base/engine/call.ts';
import { openKeys } from '../../base/engine/keys.ts';
import {
  bucket,
  checkParams,
  contentType,
  context,
  dot,
  hexId,
  integer,
  list,
  memberId,
  optionalFlag,
  key,
  jobParams,
  keyName,
  optional,
  parsedString,
  prefix,
  quorum,
  timeoutMs,
} from '../../base/formats/schemas.ts';
import { parseTimestamp } from '../../base/formats/timestamp.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import type { MovingKeys } from '../moves/index.ts';
import { readHistoryAcrossMoves } from '../reads/history.ts';
import { historyWithin } from '../reads/within-grant.ts';
import type { RestoreRequest, Restores } from './restore.ts';
import type { WriteHost } from '../files/calls.ts';
import type { LinksHost } from '../links/calls.ts';
import type { NotePictures } from '../links/note-pictures.ts';
import { putParams, recordApi } from '../records/calls.ts';
import { restoreConflict } from '../undo/revert-merge.ts';
import { deleteRecord, replacedHistory, restoreVersion, undelete, undeleteVersion } from './deletion.ts';

export interface RestoresHost {
  readonly session: {
    readonly restores: Restores;
    readonly jobs: Pick<Jobs, 'use'>;
    readonly moves: MovingKeys;
    readonly forwarder: Pick<Forwarder, 'follow'>;
    readonly pictures: Pick<NotePictures, 'deleteWith'>;
  };
}

const SIBLINGS_MAX = 1_000;

const timestamp = parsedString(parseTimestamp);
const content = v.nullable(
  v.strictObject({ value: v.string(), encoding: v.picklist(['utf8', 'base64']), contentType }),
);
const replacedVersion = v.strictObject({
  content,
  // A version from an edited backup may have no author.
  writtenBy: v.union([memberId, v.literal('')]),
  writtenAt: v.pipe(v.number(), v.safeInteger()),
});

/** @throws ApiError `BAD_REQUEST` unless `at` is in the past. */
function requestOf(host: WriteHost, request: Omit<RestoreRequest, 'prefix'>): RestoreRequest {
  const nowMs = engineOf(host).clock.wallMs();
  const at = v.custom<number>(
    (ms) => Number.isFinite(ms) && Number(ms) <= nowMs,
    'a time in the past, as 2026-03-02T16:40',
  );
  checkParams(v.object({ at }), request);
  return { prefix: '', ...request };
}

/** Takes undeleted keys to where their folder is now. */
async function inTheirFolders(
  { session }: RestoresHost,
  undeleted: readonly UndeletedKey[],
): Promise<readonly UndeletedKey[]> {
  const names = await session.forwarder.follow(undeleted.map(({ bucket, key }) => ({ bucket, key })));
  return Promise.all(
    undeleted.map(async (one, at) => {
      const name = names[at] ?? one;
      const { siblings, context } = await session.moves.read(name);
      const isRewritten = !isSameKey(name, one) || siblings.every((sibling) => writeKind(sibling) === 'relink');
      return isRewritten ? { ...one, ...name, context } : one;
    }),
  );
}

export const HISTORY_CALLS = defineCalls<WriteHost & LinksHost & RestoresHost>()({
  // Its HTTP route answers 404 for an unknown key: see api/http/routes/keys.ts.
  history: {
    needs: 'reader',
    params: v.strictObject({
      ...keyName,
      r: optional(quorum),
      timeoutMs: optional(timeoutMs),
      withOlder: optionalFlag,
      parents: optionalFlag,
      version: optional(dot),
    }),
    phone: true,
    scoped: historyWithin,
    handle: (host, { version, ...params }) =>
      version === undefined
        ? readHistoryAcrossMoves(engineOf(host), params)
        : replacedHistory(engineOf(host), params, version),
  },
  deleteRecord: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      seen: optional(v.strictObject({ context, dots: v.array(dot) })),
      ownContext: optional(context),
      withPictures: optionalFlag,
    }),
    phone: true,
    handle(host, params) {
      const remove = () => deleteRecord(recordApi(host), params);
      return params.withPictures === true ? host.session.pictures.deleteWith(params, remove) : remove();
    },
  },
  undelete: {
    needs: 'editor',
    params: v.strictObject({ ...keyName, version: optional(dot) }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/keys/:key/undelete',
      summary: 'Restore the last value of a deleted key',
      errors: ['NOT_FOUND'],
      query: { version: 'text' },
      accepted: {
        when: ({ undeleted }) => undeleted.some(({ hereOnly }) => hereOnly),
        description: 'Only this device has the restored value so far.',
      },
    },
    phone: true,
    async handle(host, { version, ...name }) {
      const api = { ...recordApi(host), links: host.session.links };
      const result = await engineOf(host).keyOrder.run(name, () =>
        version === undefined
          ? undelete(api, name, host.session.moves)
          : undeleteVersion(api, host.session.moves, name, version),
      );
      return { ...result, undeleted: await inTheirFolders(host, result.undeleted) };
    },
  },
  restoreVersion: {
    needs: 'editor',
    params: v.strictObject({ ...putParams.entries, text: optional(v.string()) }),
    phone: true,
    async handle(host, params) {
      const { write, undeleted } = await restoreVersion({ ...recordApi(host), links: host.session.links }, params);
      return { write, undeleted: await inTheirFolders(host, undeleted) };
    },
  },
  restoreConflict: {
    needs: 'editor',
    params: v.strictObject({
      ...keyName,
      id: hexId(24),
      context,
      result: content,
      base: v.union([replacedVersion, v.picklist(['unknown', 'none'])]),
      versions: list(replacedVersion, SIBLINGS_MAX),
      from: integer(0, SIBLINGS_MAX),
      total: integer(2, SIBLINGS_MAX),
    }),
    phone: true,
    async handle(host, request) {
      checkParams(v.object({ total: integer(request.from + request.versions.length, SIBLINGS_MAX) }), request);
      const keys = openKeys(engineOf(host), { files: host.session.files });
      await keys.inTurn(request, () => restoreConflict(keys, request));
      return {};
    },
  },
  restoreBucket: {
    needs: 'editor',
    params: v.strictObject({ bucket, at: timestamp, prefix: optional(prefix), dryRun: optionalFlag }),
    http: {
      method: 'POST',
      path: '/v1/buckets/:bucket/restore',
      summary: 'Restore a bucket to an earlier time',
      query: { at: 'text', prefix: 'text', dryRun: 'boolean' },
    },
    handle: (host, { dryRun = false, ...request }) => host.session.restores.restore(requestOf(host, request), dryRun),
  },
  previewRestore: {
    needs: 'editor',
    params: v.strictObject({ bucket, at: timestamp, keys: optional(v.array(key)) }),
    handle(host, { keys, ...request }) {
      const { restores, jobs } = host.session;
      return jobs.use(restores.preview(requestOf(host, request), keys));
    },
  },
  restoreChanges: {
    needs: 'editor',
    params: jobParams,
    handle: async (host, { id }) => ({ changes: await host.session.restores.changes(id) }),
  },
  runRestore: {
    needs: 'editor',
    params: jobParams,
    handle({ session: { restores, jobs } }, { id }) {
      restores.run(id);
      return jobs.use(id);
    },
  },
});
