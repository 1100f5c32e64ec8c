/** Calls that empty the Trash and report what takes the space. */
import * as v from 'valibot';
import type { StoreCounts } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { TrashGaps, TrashScope } from '../../contract/index.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { defineCalls, engineOf, type EngineHost } from '../../base/engine/call.ts';
import { dataBucket, dot, key, noParams, optional, pageLimit } from '../../base/formats/schemas.ts';
import { t } from '../../shared/messages/errors.ts';
import type { LocalFiles } from '../files/local/local-files.ts';
import type { FolderMoves } from '../folder-moves/folder-moves.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import { deviceSpace } from './device-space.ts';
import type { Emptyings } from './emptyings.ts';
import { contentsOf, markersOf } from './markers.ts';
import { teamSpace } from './team-space.ts';
import { listUserBuckets, trashItems, type TrashItem, trashPage } from './trash-items.ts';

export interface TrashHost extends EngineHost {
  readonly dataDir: string;
  counts(): StoreCounts;
  readonly session: {
    readonly emptyings: Emptyings;
    readonly folderMoves: Pick<FolderMoves, 'formerBuckets' | 'routes'>;
    readonly indexQueries: Pick<IndexQueries, 'notHeldWhole'>;
    readonly local: Pick<LocalFiles, 'report'>;
  };
}

const scope = { bucket: optional(dataBucket), key: optional(key), version: optional(dot) };

export const TRASH_CALLS = defineCalls<TrashHost>()({
  trashContents: {
    needs: 'reader',
    params: v.strictObject(scope),
    http: {
      method: 'GET',
      path: '/v1/trash',
      summary: 'Measure the Trash',
      query: { bucket: 'text', key: 'text', version: 'text' },
    },
    async handle(host, params) {
      const { items, gaps } = await listScopedTrashItems(host, params);
      return { ...contentsOf(items), ...gaps };
    },
  },
  trashItems: {
    needs: 'reader',
    params: v.strictObject({
      bucket: dataBucket,
      key: optional(key),
      after: optional(key),
      limit: optional(pageLimit),
    }),
    http: {
      method: 'GET',
      path: '/v1/buckets/:bucket/trash',
      summary: 'List the deleted records of a bucket',
      query: { key: 'text', after: 'text', limit: 'number' },
    },
    handle: async (host, params) => trashPage(engineOf(host), await host.session.emptyings.isEmptied(), params),
  },
  trashBuckets: {
    needs: 'reader',
    params: v.strictObject({ bucket: optional(dataBucket) }),
    handle: async (host, { bucket }) => ({
      buckets:
        bucket === undefined
          ? await listUserBuckets(engineOf(host), host.session.indexQueries)
          : [bucket, ...(await host.session.folderMoves.formerBuckets(bucket))],
    }),
  },
  emptyTrash: {
    needs: 'editor',
    params: v.strictObject({ ...scope, ifUnchanged: optional(v.string()) }),
    http: {
      method: 'DELETE',
      path: '/v1/trash',
      summary: 'Empty the Trash for good',
      errors: ['NOT_FOUND', 'CHANGED_MEANWHILE'],
      query: { bucket: 'text', key: 'text', version: 'text', ifUnchanged: 'text' },
    },
    async handle(host, { ifUnchanged, ...params }) {
      const { items, gaps } = await listScopedTrashItems(host, params);
      const { token, ...emptied } = contentsOf(items);
      if (ifUnchanged !== undefined && ifUnchanged !== token)
        throw new ApiError('CHANGED_MEANWHILE', t.phrase('trashChanged'));
      if (params.key !== undefined && items.length === 0)
        throw new ApiError('NOT_FOUND', t.phrase(gaps.partial === undefined ? 'notInTrash' : 'listMayBeIncomplete'));
      const { emptyings } = host.session;
      if (items.length > 0) await emptyings.start(markersOf(items));
      return { emptied, emptying: emptyings.progress(), ...gaps };
    },
  },
  emptying: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/trash/emptying', summary: 'Read the progress of emptying the Trash' },
    handle: (host) => ({ emptying: host.session.emptyings.progress() }),
  },
  space: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/space', summary: 'Report what takes the space' },
    async handle(host) {
      const team = await teamSpace(engineOf(host), host.session.indexQueries, await host.session.emptyings.isEmptied());
      const { bytes } = await host.session.local.report();
      return { device: await deviceSpace(host.dataDir, host.counts(), bytes), ...team };
    },
  },
});

async function listScopedTrashItems(
  host: TrashHost,
  params: TrashScope,
): Promise<{ readonly items: readonly TrashItem[]; readonly gaps: TrashGaps }> {
  if (params.key !== undefined && params.bucket === undefined)
    throw new ApiError('BAD_REQUEST', 'A key needs its bucket.');
  if (params.version !== undefined && params.key === undefined)
    throw new ApiError('BAD_REQUEST', 'A version needs its key.');
  const { emptyings, folderMoves, indexQueries } = host.session;
  const engine = engineOf(host);
  const isEmptied = await emptyings.isEmptied();
  const offline = new OfflineDeviceCollector();
  const partial = new Set<number>();
  const onAway: OfflineDeviceCollector['note'] = (page) => {
    offline.note(page);
    for (const partition of page.partial ?? []) partial.add(partition);
  };
  const list = (bucket: string): Promise<readonly TrashItem[]> =>
    trashItems(engine, isEmptied, { ...params, bucket }, onAway);
  const buckets = params.bucket === undefined ? await listUserBuckets(engine, indexQueries, onAway) : [params.bucket];
  let items: readonly TrashItem[] = [];
  for (const bucket of buckets) items = items.concat(await list(bucket));
  const folder = params.key === undefined ? params.bucket : undefined;
  for (const bucket of folder === undefined ? [] : await folderMoves.formerBuckets(folder)) {
    const former = await list(bucket);
    items = items.concat(former.filter((item) => folderMoves.routes.destinationOf(item, item.marks).bucket === folder));
  }
  return { items, gaps: { ...(partial.size > 0 && { partial: [...partial].sort((a, b) => a - b) }), ...offline.gaps } };
}
