/** Finds a record by its permanent id. This needs no index. */
import { asLastChanged } from '../../../p2p/index.ts';
import type { SearchHit } from '../../contract/index.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { findRecord } from '../ids/ids.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { Query } from './protocol.ts';

/** Returns `undefined` unless the id names a record within the request's buckets and folder. */
export async function hitOfId(
  engine: KeyEngine,
  id: string,
  scope: Pick<Query, 'buckets' | 'bucket' | 'folder'>,
): Promise<SearchHit | undefined> {
  const record = await findRecord(engine, id);
  if (record.state !== 'found') return undefined;
  const { bucket, key } = record;
  if (scope.buckets?.includes(bucket) === false) return undefined;
  if (bucket !== (scope.bucket ?? bucket) || !key.startsWith(scope.folder ?? '')) return undefined;
  const { siblings } = await openKeys(engine, { reads: 'local' }).read({ bucket, key });
  const [newest] = siblings
    .filter(isLive)
    .map(asLastChanged)
    .toSorted((a, b) => b.writtenAt - a.writtenAt);
  if (newest === undefined) return undefined;
  const contentType = fileFactsOf(newest.contentType)?.contentType ?? newest.contentType;
  return { bucket, key, contentType, where: 'id', snippet: id, writtenAt: toIso(newest.writtenAt) };
}
