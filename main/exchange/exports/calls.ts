/** Calls that export into a directory. They name paths on this device, so phones get none of them. */
import * as v from 'valibot';
import { ApiError } from '../../contract/api-error.ts';
import { exportsReachable } from '../../base/engine/access.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { bucket, optionalFlag, hexId, noParams, optional, text } from '../../base/formats/schemas.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import { t } from '../../shared/messages/exports.ts';
import type { FolderExports } from './folder-exports.ts';

export interface ExportsHost extends EngineHost {
  readonly session: { readonly folderExports: FolderExports };
}

const PATH_CHARS_MAX = 4_096;
const subfolder = v.pipe(
  v.string(),
  v.regex(/^[\p{L}\p{N}][\p{L}\p{N} _-]{0,119}$/u, 'letters, digits, spaces, - and _'),
);
const byId = v.strictObject({ id: hexId(32) });

/** @throws ApiError `NOT_FOUND` without a team, as for any unknown id. */
function exportsToSearch(host: ExportsHost): FolderExports {
  if (host.engine() === undefined) throw new ApiError('NOT_FOUND', t.phrase('unknownExport'));
  return host.session.folderExports;
}

export const EXPORT_CALLS = defineCalls<ExportsHost>()({
  startFolderExport: {
    needs: 'reader',
    params: v.strictObject({
      bucket: optional(bucket),
      dir: text(PATH_CHARS_MAX),
      subfolder: optional(subfolder),
      reachable: optionalFlag,
      titles: optionalFlag,
    }),
    http: { method: 'POST', path: '/v1/exports', summary: 'Export one bucket or all into a directory' },
    handle: (host, params) =>
      host.session.folderExports.start({ ...params, reachable: exportsReachable(engineOf(host), params.reachable) }),
  },
  folderExports: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/exports', summary: 'List the exports into directories', body: withoutPhrases },
    handle: (host) => ({ exports: host.engine() === undefined ? [] : host.session.folderExports.list() }),
  },
  awaitFolderExport: {
    needs: 'reader',
    params: byId,
    http: {
      method: 'GET',
      path: '/v1/exports/:id',
      summary: 'Wait briefly for an export',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    handle: (host, { id }) => exportsToSearch(host).progress(id),
  },
  stopFolderExport: {
    needs: 'reader',
    params: byId,
    http: {
      method: 'POST',
      path: '/v1/exports/:id/stop',
      summary: 'Stop an export',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    handle: (host, { id }) => exportsToSearch(host).stop(id),
  },
});
