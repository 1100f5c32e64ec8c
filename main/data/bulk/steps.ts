/** Expands the items of a request into one step for each key, and refuses a request that cannot work. */
import { type ListOutcome, MOVES_BUCKET } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { DeletionItem, KeyName, MoveItem } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listIndexPages, requireCompleteListing } from '../../base/engine/every-key.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { KEY_BYTES_MAX } from '../../../p2p/bounds.ts';
import { toKey } from '../../base/formats/names.ts';
import { findNewBuckets } from '../columns/contents.ts';
import type { FolderMoves } from '../folder-moves/folder-moves.ts';
import { copyProperties, type PropertyPorts } from '../folder-properties/properties.ts';
import type { Links } from '../links/links.ts';
import { folderOf } from '../../shared/links/resolve.ts';
import { t } from '../../shared/messages/errors.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import type { JobStep } from './plan.ts';

type MoveStep = JobStep & { readonly to: KeyName };
/** Only the keys of a folder are listed, and have a type. */
type ItemKey = KeyName & { readonly contentType?: string };

/** @throws ApiError `BAD_REQUEST`, or `NOT_FOUND` if there is nothing to move. */
export async function moveSteps(engine: Engine, items: readonly MoveItem[]): Promise<readonly MoveStep[]> {
  const steps = new Map<string, MoveStep>();
  for (const { from, to, folder = false } of items) {
    if (isSameKey(from, to)) throw new ApiError('BAD_REQUEST', t.phrase('moveToItself'));
    const isInside = from.bucket === to.bucket && to.key.startsWith(from.key) && folderOf(from.key) === from.key;
    if (folder && isInside) throw new ApiError('BAD_REQUEST', t.phrase('moveIntoItself'));
    for (const { bucket, key } of await listItemKeys(engine, { ...from, folder }))
      steps.set(keyId({ bucket, key }), {
        from: { bucket, key },
        to: { bucket: to.bucket, key: toKey(to.key + key.slice(from.key.length)) },
      });
  }
  return requireSome([...steps.values()]);
}

/** Adds the files that only the moved notes link to. */
export async function withAttachments(
  links: Pick<Links, 'findExclusiveAttachments'>,
  items: readonly MoveItem[],
  notes: readonly MoveStep[],
): Promise<{ readonly steps: readonly MoveStep[]; readonly areAttachmentsLeft: boolean }> {
  const leaving = items.filter(
    ({ from, to, folder }) => folder !== true && (from.bucket !== to.bucket || folderOf(from.key) !== folderOf(to.key)),
  );
  if (leaving.length === 0) return { steps: notes, areAttachmentsLeft: false };
  const { files, isProven } = await links.findExclusiveAttachments(leaving.map(({ from }) => from));
  const indexes = new Map(notes.map(({ from }, index) => [keyId(from), index]));
  const attachments = leaving.flatMap(({ from, to }, at) =>
    (files[at] ?? []).flatMap((file): readonly MoveStep[] => {
      const key = folderOf(to.key) + file.key.slice(folderOf(from.key).length);
      const note = indexes.get(keyId(from));
      const isPossible = note !== undefined && !indexes.has(keyId(file)) && Buffer.byteLength(key) <= KEY_BYTES_MAX;
      return isPossible ? [{ from: file, to: { bucket: to.bucket, key }, note }] : [];
    }),
  );
  return {
    steps: isProven ? [...notes, ...attachments] : notes,
    areAttachmentsLeft: !isProven && attachments.length > 0,
  };
}

export interface BucketPorts extends PropertyPorts {
  readonly folderMoves: FolderMoves;
}

/** Sets up the move log, and gives new and empty target buckets the properties of their sources. */
export async function prepareBuckets(
  ports: BucketPorts,
  items: readonly MoveItem[],
  emptyTargets: readonly string[],
): Promise<void> {
  const { engine, folderMoves } = ports;
  const configured = new Set(engine.bucketsWithSettings().map(({ bucket }) => bucket));
  await setUp(engine, MOVES_BUCKET);
  const unset = items.filter(({ from, to }) => configured.has(from.bucket) && !configured.has(to.bucket));
  const sources = new Map(unset.map(({ from, to }) => [to.bucket, from.bucket]));
  const newBuckets = await findNewBuckets(engine, [...sources.keys()]);
  for (const [bucket, source] of sources)
    if (newBuckets.has(bucket)) await copyProperties(ports, source, bucket, 'move');
  for (const bucket of emptyTargets) {
    const from = items.find((item) => item.from.key === '' && item.to.bucket === bucket)?.from.bucket;
    if (from === undefined) continue;
    // Only an administrator may change settings or lift a quota.
    const isReplaced = folderMoves.hasLeftoverSettings(bucket) && engine.standing().access === 'admin';
    await copyProperties(ports, from, bucket, isReplaced ? 'renameBack' : 'rename');
  }
}

export async function listItemKeys(engine: Engine, { bucket, key, folder }: DeletionItem): Promise<readonly ItemKey[]> {
  if (folder !== true) return [{ bucket, key }];
  const names: ItemKey[] = [];
  // Keys in a partition without a reachable owner would stay behind unnoticed.
  const onAway = ({ partial, isGainingCopy }: ListOutcome): void =>
    requireCompleteListing(isGainingCopy ? [] : partial);
  const walk = { bucket, prefix: key, withDeleted: false, acceptsStale: true, requiresAllOwners: false };
  for await (const page of listIndexPages(engine, { ...walk, onAway }))
    for (const row of page) names.push({ bucket, key: row.key, contentType: row.contentType });
  return names;
}

/** @throws ApiError `NOT_FOUND`. */
export function requireSome<Step>(steps: readonly Step[]): readonly Step[] {
  if (steps.length === 0) throw new ApiError('NOT_FOUND', t.phrase('folderEmpty'));
  return steps;
}
