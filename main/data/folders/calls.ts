/** The calls that read and change the titles of top-level folders, and that find folders. */
import * as v from 'valibot';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { noParams, userBucket as bucket } from '../../base/formats/schemas.ts';
import type { FoundFolder } from '../../contract/index.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import { declaredTables } from './declared-tables.ts';
import { findFolder, type FindPorts } from './find-folder.ts';
import { initializeTitle, listTitles, readTitle, setTitle } from './titles.ts';
import { folderTitleSchema as title } from './validation.ts';

export interface FoldersHost extends EngineHost {
  readonly session: FindPorts & { readonly indexQueries: Pick<IndexQueries, 'notHeldWhole'> };
}

const QUORUM = { withQuorum: true };

export const FOLDER_CALLS = defineCalls<FoldersHost>()({
  folderTitle: {
    needs: 'reader',
    params: v.strictObject({ bucket }),
    http: { method: 'GET', path: '/v1/buckets/:bucket/title', summary: 'Read the title of a folder' },
    scoped: true,
    handle: async (host, params) => ({
      ...params,
      title: (await readTitle(engineOf(host), params.bucket, QUORUM)).title,
    }),
  },
  setFolderTitle: {
    needs: 'editor',
    params: v.strictObject({ bucket, title }),
    http: {
      method: 'PUT',
      path: '/v1/buckets/:bucket/title',
      summary: 'Rename a folder without moving its keys',
      errors: ['NEEDS_UPDATE'],
    },
    phone: true,
    async handle(host, params) {
      await setTitle(engineOf(host), params, QUORUM);
      return params;
    },
  },
  folderTitles: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/folder-titles', summary: 'List the current and former titles of folders' },
    phone: true,
    handle: async (host) => ({ folders: await listTitles(engineOf(host)) }),
  },
  declaredTables: {
    needs: 'reader',
    params: noParams,
    phone: true,
    handle: async (host) => ({ tables: await declaredTables(engineOf(host)) }),
  },
  findFolder: {
    needs: 'reader',
    params: v.strictObject({ title }),
    http: { method: 'GET', path: '/v1/folder-titles/:title', summary: 'Find the buckets that have a title' },
    phone: true,
    handle: (host, params) => lookUp(host, params.title),
  },
  claimFolder: {
    needs: 'editor',
    params: v.strictObject({ title }),
    http: {
      method: 'PUT',
      path: '/v1/folder-titles/:title',
      summary: 'Find the bucket of a title, or assign a new one',
    },
    phone: true,
    async handle(host, params) {
      const found = await lookUp(host, params.title);
      if (found.existing.length === 0 && found.bucket !== params.title) {
        await initializeTitle(engineOf(host), { ...params, bucket: found.bucket, formerTitles: [] });
      }
      return found;
    },
  },
});

async function lookUp(host: FoldersHost, wanted: string): Promise<FoundFolder> {
  return findFolder(engineOf(host), host.session, wanted, await host.session.indexQueries.notHeldWhole());
}
