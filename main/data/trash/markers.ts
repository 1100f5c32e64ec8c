/** Turns the items of the Trash into markers. */
import { createHash, randomBytes } from 'node:crypto';
import { EMPTY_CONTEXT, union } from '../../../p2p/index.ts';
import type { TrashContents } from '../../contract/index.ts';
import { keyId } from '../../shared/same-key.ts';
import type { LateCopies } from '../moves/index.ts';
import { footprintOf, SizeCount } from './size-count.ts';
import type { TrashItem } from './trash-items.ts';
import { encodeTrashRecord, TRASH_RECORD_FORMAT, type Marker } from './trash-records.ts';

/** A marker ends with the first item that crosses this size. */
const MARKER_BYTES = 128 * 1024;
const ID_BYTES = 8;

export function contentsOf(items: readonly TrashItem[]): TrashContents {
  const count = new SizeCount();
  const hash = createHash('sha256');
  for (const { bucket, key, deletedAt, dots } of items)
    hash.update(JSON.stringify([bucket, key, deletedAt > 0 ? deletedAt : dots]));
  const bytes = items.reduce((sum, { footprint }) => sum + count.add(footprint), 0);
  return { items: items.length, bytes, token: hash.digest('base64url') };
}

/** @returns The markers by their new ids. */
export function markersOf(items: readonly TrashItem[]): ReadonlyMap<string, Marker> {
  const groups: TrashItem[][] = [];
  let bytes = MARKER_BYTES;
  for (const item of items) {
    if (bytes >= MARKER_BYTES) {
      groups.push([]);
      bytes = 0;
    }
    groups.at(-1)?.push(item);
    bytes += encodeTrashRecord([item.bucket, item.key, item.versions, [...item.footprint.files]]).length;
  }
  const count = new SizeCount();
  const markerOf = (group: readonly TrashItem[]): Marker => ({
    version: TRASH_RECORD_FORMAT,
    items: group.map(({ bucket, key, deletedAt }) => ({ bucket, key, deletedAt })),
    versions: onePerKey(group.flatMap(({ versions }) => versions)),
    files: [...new Set(group.flatMap(({ footprint }) => [...footprint.files]))],
    bytes: group.reduce((sum, { footprint }) => sum + count.add(footprint), 0),
  });
  return new Map(groups.map((group) => [newId(), markerOf(group)]));
}

/** The marker for late copies. It counts no bytes, because the first marker has counted those of the originals. */
export function markersOfCopies({ deletions, remains }: LateCopies): ReadonlyMap<string, Marker> {
  const files = [...footprintOf(remains.flatMap(({ versions }) => versions)).files];
  const versions = onePerKey(remains.map(({ bucket, key, context }) => ({ bucket, key, context })));
  return new Map([[newId(), { version: TRASH_RECORD_FORMAT, items: [...deletions], versions, files, bytes: 0 }]]);
}

function newId(): string {
  return randomBytes(ID_BYTES).toString('hex');
}

/** Members look up one context for each key when they erase their undo journals. */
function onePerKey(versions: Marker['versions']): Marker['versions'] {
  const byKey = new Map<string, Marker['versions'][number]>();
  for (const one of versions)
    byKey.set(keyId(one), { ...one, context: union(one.context, byKey.get(keyId(one))?.context ?? EMPTY_CONTEXT) });
  return [...byKey.values()];
}
