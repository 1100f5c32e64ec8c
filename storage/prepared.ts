/**
 * Computes the keys and checksummed values of a commit, which do not depend on the database. This work overlaps with
 * the sync of the previous group.
 */
import { type EmptiedDeletion, laneOfBucket, LEAF_BYTES, type Mutation } from '../p2p/ports.ts';
import type { KeyRef, PartitionId } from '../p2p/types.ts';
import { PARTS_BUCKET } from '../p2p/buckets.ts';
import { type Operation, deleteOperation, putOperation } from './level/database.ts';
import type { Commit } from './level/group-commit.ts';
import { conflictKey, deletionKey, hintKey, indexKey, metaKey, objectKey } from './base/keyspace.ts';
import type { LogStep } from './rows/change-rows.ts';
import { encodeNotedAt, encodeSummary } from './rows/records.ts';
import { hintPointer, mayHintBeChunked, inlineHint } from './rows/hint-rows.ts';
import { mayBeChunked, objectPointer, inlineObject } from './rows/object-rows.ts';
import type { TouchedPart } from './parts/file-rows.ts';
import type { MaintenanceMutation } from './parts/maintained-store.ts';
import type { Placement, Placements } from './parts/staging.ts';

type MutationOf<Kind extends Mutation['kind']> = Extract<Mutation, { readonly kind: Kind }>;

/** A mutation with its precomputed operations. `row` is always written; `BatchBuilder` decides on the others. */
export type PreparedMutation =
  | {
      readonly kind: 'object';
      readonly from: MutationOf<'object'>;
      /** `undefined` if the object may be chunked, because the chunks to write depend on the stored ones. */
      readonly object: Operation | undefined;
      readonly file: Placement | undefined;
      readonly row: Operation;
      readonly conflict: Operation;
      /** The commit clears the key's deletion mark. */
      readonly wasDeleted: boolean;
    }
  | {
      readonly kind: 'drop';
      readonly from: MutationOf<'drop'>;
      readonly object: Operation;
      readonly row: Operation;
      readonly conflict: Operation;
      readonly note: Operation;
    }
  | { readonly kind: 'recount'; readonly partition: PartitionId; readonly leaf: number; readonly replaced?: KeyRef }
  /** `row` is `undefined` if the hint may be chunked. */
  | {
      readonly kind: 'hint';
      readonly from: MutationOf<'hint'>;
      readonly row: Operation | undefined;
      readonly file: Placement | undefined;
    }
  | { readonly kind: 'hint-done'; readonly from: MutationOf<'hint-done'>; readonly row: Operation }
  /** The operations depend on the versions already stored. */
  | { readonly kind: 'history'; readonly from: MutationOf<'history'> }
  | { readonly kind: 'system'; readonly row: Operation }
  | { readonly kind: 'log'; readonly step: LogStep }
  | { readonly kind: 'emptied'; readonly deletion: EmptiedDeletion }
  | MaintenanceMutation
  | { readonly kind: 'load'; readonly partition: PartitionId }
  /** One slice of a running recount; see `recount.ts`. */
  | { readonly kind: 'count' };

export interface PreparedCommit extends Commit {
  readonly mutations: readonly PreparedMutation[];
}

/** @param files The part files that have been written for the batch. */
export function prepareCommit(batch: readonly Mutation[], files?: Placements): PreparedCommit {
  const revived = new Set<KeyRef['id']>();
  for (const one of batch) if (one.kind === 'deletion' && one.notedAt === undefined) revived.add(one.ref.id);
  return commitOf(
    batch.map((mutation) => prepareOne(mutation, files?.get(mutation), revived)),
    commitRankOf(batch),
  );
}

export function commitOf(mutations: readonly PreparedMutation[], rank: Commit['rank']): PreparedCommit {
  return { mutations, bytes: mutations.reduce((sum, mutation) => sum + preparedBytes(mutation), 0), rank };
}

export function touchedParts(mutations: readonly PreparedMutation[]): readonly TouchedPart[] {
  const touched = new Map<string, TouchedPart>();
  for (const mutation of mutations) {
    const ref = 'from' in mutation ? mutation.from.ref : undefined;
    if (ref?.bucket !== PARTS_BUCKET) continue;
    const part = touched.get(ref.id) ?? { ref, names: [] };
    touched.set(ref.id, part);
    if (mutation.kind === 'sweep') part.names.push(mutation.name);
    else if ('file' in mutation && mutation.file !== undefined) part.names.push(mutation.file.pointer.name);
  }
  return [...touched.values()];
}

/** The part files that the commits' rows are to refer to. */
export function placementsOf(commits: readonly PreparedCommit[]): readonly Placement[] {
  return commits.flatMap(({ mutations }) => mutations.flatMap((one) => ('file' in one ? (one.file ?? []) : [])));
}

/** Whether the commit deletes parts or their hints, and stores no value. */
export function deletesParts({ mutations }: PreparedCommit): boolean {
  const deletes = (one: PreparedMutation): boolean =>
    one.kind === 'object' ? one.from.summary.live === 0 : one.kind === 'drop' || one.kind === 'hint-done';
  return (
    mutations.some((one) => deletes(one) && 'from' in one && one.from.ref.bucket === PARTS_BUCKET) &&
    mutations.every((one) => one.kind !== 'object' || deletes(one))
  );
}

/** A mutation that is not tied to a key may depend on any earlier write, so its commit must not be reordered. */
export function commitRankOf(batch: readonly Mutation[]): Commit['rank'] {
  let rank: Commit['rank'] = 'other';
  for (const mutation of batch) {
    if (
      mutation.kind !== 'object' &&
      mutation.kind !== 'history' &&
      mutation.kind !== 'hint' &&
      mutation.kind !== 'deletion'
    )
      return 'other';
    const mutationRank = laneOfBucket(mutation.ref.bucket) === 'bulk' ? 'part' : 'write';
    if (rank !== 'other' && rank !== mutationRank) return 'other';
    rank = mutationRank;
  }
  return rank;
}

function prepareOne(
  mutation: Mutation,
  file: Placement | undefined,
  revived: ReadonlySet<KeyRef['id']>,
): PreparedMutation {
  switch (mutation.kind) {
    case 'object':
      return prepareObject(mutation, file, revived.has(mutation.ref.id));
    case 'drop':
      return prepareDrop(mutation);
    case 'recount':
      return mutation;
    case 'hint':
      if (file !== undefined) return { kind: 'hint', from: mutation, row: hintPointer(mutation, file.pointer), file };
      return { kind: 'hint', from: mutation, row: mayHintBeChunked(mutation) ? undefined : inlineHint(mutation), file };
    case 'hint-done':
      return { kind: 'hint-done', from: mutation, row: deleteOperation(hintKey(mutation.target, mutation.ref.id)) };
    case 'history':
      return { kind: 'history', from: mutation };
    case 'deletion': {
      const key = deletionKey(mutation.ref.id);
      const { notedAt } = mutation;
      return {
        kind: 'system',
        row: notedAt === undefined ? deleteOperation(key) : putOperation(key, encodeNotedAt(notedAt)),
      };
    }
    case 'meta': {
      const key = metaKey(mutation.name);
      const { bytes } = mutation;
      return { kind: 'system', row: bytes === undefined ? deleteOperation(key) : putOperation(key, bytes) };
    }
  }
}

function prepareObject(from: MutationOf<'object'>, file: Placement | undefined, wasDeleted: boolean): PreparedMutation {
  const { ref, summary, leafDelta } = from;
  mustBeLeafDelta(leafDelta);
  const encoded = encodeSummary(summary);
  const conflict = conflictKey(ref.id);
  return {
    kind: 'object',
    from,
    object:
      file === undefined ? (mayBeChunked(from) ? undefined : inlineObject(from)) : objectPointer(from, file.pointer),
    file,
    row: putOperation(indexKey(ref.id), encoded),
    conflict: summary.siblings > 1 ? putOperation(conflict, encoded) : deleteOperation(conflict),
    wasDeleted,
  };
}

function prepareDrop(from: MutationOf<'drop'>): PreparedMutation {
  const { ref } = from;
  mustBeLeafDelta(from.leafDelta);
  return {
    kind: 'drop',
    from,
    object: deleteOperation(objectKey(ref)),
    row: deleteOperation(indexKey(ref.id)),
    conflict: deleteOperation(conflictKey(ref.id)),
    note: deleteOperation(deletionKey(ref.id)),
  };
}

function mustBeLeafDelta(delta: Uint8Array): void {
  if (delta.length !== LEAF_BYTES) throw new RangeError(`invalid leaf delta length: ${delta.length}`);
}

/** Returns 0 only for mutations that write nothing. */
function preparedBytes(prepared: PreparedMutation): number {
  switch (prepared.kind) {
    case 'object':
      return rowBytes(prepared) + operationBytes(prepared.row);
    case 'history':
      return prepared.from.added.reduce((sum, { sibling }) => sum + sibling.length, prepared.from.ref.id.length);
    case 'hint':
      return rowBytes(prepared) + prepared.from.ref.id.length;
    case 'move':
    case 'sweep':
      return prepared.from.ref.id.length;
    case 'drop':
      return operationBytes(prepared.row);
    // A recount may rewrite the leaf, so it counts as a write.
    case 'recount':
      return LEAF_BYTES;
    case 'log':
    case 'emptied':
      return 1;
    case 'load':
    case 'count':
      return 0;
    default:
      return operationBytes(prepared.row);
  }
}

function rowBytes({ from, file }: Extract<PreparedMutation, { readonly kind: 'object' | 'hint' }>): number {
  return file === undefined ? from.object.length : 0;
}

function operationBytes({ key, value }: Operation): number {
  return key.length + (value?.length ?? 0);
}
