/** Turns the writes that no other machine has into the changes that people made. Other writes are bookkeeping. */
import { COLUMNS_BUCKET, type HereOnlyWrite, isInternalBucket } from '../../../p2p/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import {
  COMMENTS_BUCKET,
  EXPIRY_BUCKET,
  ORDER_BUCKET,
  SEARCH_BUCKET,
  TITLES_BUCKET,
} from '../../base/formats/internal-buckets.ts';
import type { UnsyncedChange, UnsyncedChanges } from '../../contract/device/closing.ts';
import { parseThreadKey } from '../../data/comments/thread-format.ts';
import { findRecord } from '../../data/ids/ids.ts';
import { parsePageKey } from '../../data/places/pages.ts';
import { keyId, keyNameOf } from '../../shared/same-key.ts';

const LISTED_MAX = 100;
/** The internal buckets whose keys are the buckets of folders. */
const KEYED_BY_FOLDER: ReadonlySet<string> = new Set([COLUMNS_BUCKET, EXPIRY_BUCKET, SEARCH_BUCKET, TITLES_BUCKET]);

/** Comments name their record by its permanent id. */
type Change = UnsyncedChange | { readonly record: string };

/** Reads nothing from the store. */
export function countUnsyncedChanges(engine: Engine | undefined): number {
  return changesOf(engine?.hereOnlyWrites() ?? []).length;
}

export async function listUnsyncedChanges(engine: Engine): Promise<UnsyncedChanges> {
  const all = changesOf(engine.hereOnlyWrites().toSorted((a, b) => b.order - a.order));
  const changes: UnsyncedChange[] = [];
  for (const change of all.slice(0, LISTED_MAX)) {
    if ('record' in change) {
      const found = await unlessRefused(findRecord(engine, change.record));
      if (found !== undefined && 'key' in found) changes.push({ kind: 'comments', ...keyNameOf(found) });
    } else changes.push(change);
  }
  return { changes, count: all.length };
}

function changesOf(writes: readonly HereOnlyWrite[]): readonly Change[] {
  const changes = new Map<string, Change>();
  for (const write of writes) {
    const change = changeOf(write);
    if (change !== undefined) changes.set('record' in change ? change.record : keyId(change), change);
  }
  return [...changes.values()];
}

function changeOf({ ref: { bucket, key }, effect }: HereOnlyWrite): Change | undefined {
  if (effect !== 'edit' && effect !== 'deletion') return undefined;
  if (KEYED_BY_FOLDER.has(bucket)) return { kind: 'folder', bucket: key, key: '' };
  if (bucket === COMMENTS_BUCKET) return parseThreadKey(key);
  // Other places belong to new rows, which count themselves.
  const page = bucket === ORDER_BUCKET ? parsePageKey(key) : undefined;
  if (page?.isMove === true) return { kind: 'folder', bucket: page.table, key: '' };
  return isInternalBucket(bucket) ? undefined : { kind: effect, bucket, key };
}
