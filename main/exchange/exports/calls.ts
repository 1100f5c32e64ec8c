/** Calls that export into a directory. They name paths on this device, so phones get none of them. */
import * as v from 'valibot';
import type { FolderExport } from '../../contract/index.ts';
import { exportsReachable } from '../../base/engine/access.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { bucket, flag, hexId, noParams, optional, text } from '../../base/formats/schemas.ts';
import type { FolderExports } from './folder-exports.ts';
import type { Team } from './source.ts';

export interface ExportsHost extends EngineHost {
  readonly folderExports: FolderExports;
  readonly session: Pick<Team, 'files'>;
}

const PATH_CHARS_MAX = 4_096;
const subfolder = v.pipe(
  v.string(),
  v.regex(/^[\p{L}\p{N}][\p{L}\p{N} _-]{0,119}$/u, 'letters, digits, spaces, - and _'),
);
const byId = v.strictObject({ id: hexId(32) });

function withoutPhrase({ error, ...run }: FolderExport): object {
  return { ...run, ...(error && { error: { ...error, phrase: undefined } }) };
}

export const EXPORT_CALLS = defineCalls<ExportsHost>()({
  startFolderExport: {
    needs: 'reader',
    params: v.strictObject({
      bucket: optional(bucket),
      dir: text(PATH_CHARS_MAX),
      subfolder: optional(subfolder),
      reachable: flag,
    }),
    http: { method: 'POST', path: '/v1/exports', summary: 'Export one bucket or all into a directory' },
    handle: (host, params) =>
      host.folderExports.start(
        { engine: engineOf(host), files: host.session.files },
        { ...params, reachable: exportsReachable(engineOf(host), params.reachable) },
      ),
  },
  folderExports: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/exports',
      summary: 'List the exports into directories',
      body: ({ exports }) => ({ exports: exports.map(withoutPhrase) }),
    },
    handle: (host) => ({ exports: host.folderExports.list() }),
  },
  awaitFolderExport: {
    needs: 'reader',
    params: byId,
    http: {
      method: 'GET',
      path: '/v1/exports/:id',
      summary: 'Wait briefly for an export',
      errors: ['NOT_FOUND'],
      body: withoutPhrase,
    },
    handle: (host, { id }) => host.folderExports.progress(id),
  },
  stopFolderExport: {
    needs: 'reader',
    params: byId,
    http: {
      method: 'POST',
      path: '/v1/exports/:id/stop',
      summary: 'Stop an export',
      errors: ['NOT_FOUND'],
      body: withoutPhrase,
    },
    handle: (host, { id }) => host.folderExports.stop(id),
  },
});
