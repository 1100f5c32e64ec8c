/**
 * Turns a group of commits into one LevelDB batch, and updates the in-memory state once the batch is durable. Groups
 * are processed one at a time, so the database reflects all earlier groups. `Draft.pending` reflects the earlier
 * mutations of the current group.
 */
import { retained, withAdded } from '../p2p/causality/retention.ts';
import type { VersionFacts } from '../p2p/causality/retention.ts';
import { versionFacts } from '../p2p/product/stays.ts';
import type { AddedVersion } from '../p2p/ports.ts';
import type { KeyRef, MemberId } from '../p2p/types.ts';
import { INTERNAL_PREFIX, PARTS_BUCKET } from '../p2p/buckets.ts';
import type { StoredChangeLog } from './rows/change-log.ts';
import { dropStep, type LogDraft, type LogStep, STATE_KEY, changeLogStepOf } from './rows/change-rows.ts';
import { type Counters, CountersDraft, decodeCounters, encodeCounters, NO_COUNTERS } from './rows/counters.ts';
import { type Database, type Operation, deleteOperation, putOperation } from './level/database.ts';
import { unseal } from './base/envelope.ts';
import { dropHint, hintLength, hintRows, type KeptHint } from './rows/hint-rows.ts';
import {
  bucketsRange,
  chunksRange,
  familyRange,
  hintChunksRange,
  hintKey,
  indexKey,
  isHintKey,
  leavesRange,
  marksKey,
  objectKey,
  systemKey,
  hintTargetOf,
  versionKey,
} from './base/keyspace.ts';
import type { KeyIndexes } from './rows/key-indexes.ts';
import { type LeafDelta, type LeavesDraft, MerkleLeaves } from './rows/merkle-leaves.ts';
import { dropObject, orphanedChunks, objectRows } from './rows/object-rows.ts';
import { type PreparedCommit, type PreparedMutation, touchedParts } from './prepared.ts';
import {
  decodeMarks,
  decodeSummary,
  encodeMarks,
  hintBytes,
  hintManifestOf,
  payloadManifest,
  pointerIn,
  type SlotMark,
  withPointer,
} from './rows/records.ts';
import { dropChunks } from './rows/chunked-objects.ts';
import { fileChanges, removingOperation, type TouchedPart } from './parts/file-rows.ts';
import type { Placement } from './parts/staging.ts';
import type { RowAssembler } from './parts/row-assembler.ts';
import {
  RECOUNT_ALL,
  RECOUNT_CONFLICTS,
  countSlice,
  findHintTargets,
  affectsCounters,
  RECOUNT_FROM_KEYS,
  knowsHints,
  type RecountPosition,
} from './recovery/recount.ts';

const COUNTERS_KEY = systemKey('counters');
/** Enough for the full histories of a dozen keys that are being edited. */
const CACHED_FACTS_MAX = 4_096;

type Prepared<Kind extends PreparedMutation['kind']> = Extract<PreparedMutation, { readonly kind: Kind }>;

/** The effects of a group that has not been written yet. */
export interface Draft {
  readonly operations: Operation[];
  readonly leaves: LeavesDraft;
  readonly counters: CountersDraft;
  recountPosition: RecountPosition | undefined;
  /** The group's writes so far to hints, parts, conflict rows and version lists, by database key. */
  readonly pending: Map<string, Operation>;
  /** The part files to remove once the batch is durable. */
  freed: readonly string[];
  mayLeaveOrphans: boolean;
  /** `undefined` if the change log is off and the group has no step for it. */
  readonly logSteps: LogStep[] | undefined;
  log: LogDraft | undefined;
}

export class BatchBuilder {
  readonly leaves = new MerkleLeaves();
  readonly changes: StoredChangeLog;
  readonly indexes: KeyIndexes;
  readonly #database: Database;
  readonly #rows: RowAssembler;
  #counters: Counters = NO_COUNTERS;
  /** The position of the running recount, or `undefined` if all counters are valid. */
  #recountPosition: RecountPosition | undefined = RECOUNT_ALL;
  /** True if the counters were recounted and have not been saved yet. */
  #isUnsaved = false;
  /** Whether any conflict row may exist. While false, writes skip the conflict row lookup. */
  #conflictRows = false;
  /** By key id and dot. A version never changes, so only the first save of a reused key reads its history. */
  readonly #facts = new Map<string, VersionFacts>();

  constructor(rows: RowAssembler, changes: StoredChangeLog, indexes: KeyIndexes) {
    this.indexes = indexes;
    this.changes = changes;
    this.#database = rows.database;
    this.#rows = rows;
  }

  get counters(): Counters {
    return this.#counters;
  }

  /** True while the recount needs more slices. */
  get isCounting(): boolean {
    return this.#recountPosition !== undefined;
  }

  get knowsHints(): boolean {
    return knowsHints(this.#recountPosition);
  }

  /**
   * Loads the in-memory state. Called at startup and after a batch with an unknown outcome.
   * @param hasLost Rows may be missing or stale, including the row of the counters.
   */
  async reload(hasLost: boolean): Promise<void> {
    this.leaves.clear();
    this.changes.reload();
    if (hasLost && this.changes.isOn) {
      this.changes.accept({ state: undefined });
      await this.#database.write([deleteOperation(STATE_KEY)]);
    }
    const saved = this.#database.get(COUNTERS_KEY);
    // Delete the saved counters now, because the loss flag may be cleared before a long recount ends.
    if (hasLost && saved !== undefined) await this.#database.write([deleteOperation(COUNTERS_KEY)]);
    const lost = hasLost ? await orphanedChunks(this.#database, hintChunksRange()) : [];
    if (lost.length > 0) await this.#database.write(lost);
    const known = hasLost ? undefined : saved && decodeCounters(saved);
    const hasWrongKeyCount =
      known?.countsInternal === true && (await this.#database.nextKey(bucketsRange(INTERNAL_PREFIX))) !== undefined;
    // Conflicts are always recounted: LevelDB skips damaged batches of its log without an error.
    this.#recountPosition =
      known === undefined ? RECOUNT_ALL : hasWrongKeyCount ? RECOUNT_FROM_KEYS : RECOUNT_CONFLICTS;
    this.#counters = { ...(known?.counters ?? NO_COUNTERS), ...(hasWrongKeyCount && { keys: 0 }) };
    this.#isUnsaved = true;
    // The first slice counts a small or new store completely.
    await this.write(await this.build([{ mutations: [{ kind: 'count' }], bytes: 0, rank: 'other' }]));
    this.#conflictRows = (await this.#database.nextKey(familyRange('c'))) !== undefined;
  }

  /** Builds the batch without changing any state, so it is safe for this method to throw. */
  async build(group: readonly PreparedCommit[]): Promise<Draft> {
    const mutations = group.flatMap((commit) => commit.mutations);
    await this.#prefetch(mutations);
    const { deltas, lost } = await this.#recount(mutations);
    const draft: Draft = {
      operations: [...lost],
      leaves: this.leaves.draft(),
      counters: new CountersDraft(this.#counters),
      recountPosition: this.#recountPosition,
      pending: new Map(),
      freed: [],
      mayLeaveOrphans: false,
      logSteps: this.changes.isOn || mutations.some(({ kind }) => kind === 'log') ? [] : undefined,
      log: undefined,
    };
    const isSlice = mutations.some(({ kind }) => kind === 'count');
    if (isSlice && draft.recountPosition !== undefined)
      draft.recountPosition = await countSlice(this.#database, draft.recountPosition, draft.counters);
    // These depend on the stored rows, so the group's writes must follow and override them.
    for (const one of mutations) if (one.kind === 'emptied') this.indexes.addEmptied(draft.operations, one.deletion);
    for (const mutation of mutations) this.#add(draft, mutation);
    if (draft.logSteps !== undefined) {
      draft.log = await this.changes.draft(draft.logSteps);
      for (const operation of draft.log.operations) draft.operations.push(operation);
    }
    const parts = touchedParts(mutations);
    if (parts.length > 0) await this.#addFiles(draft, parts);
    for (const { partition, bucket, leaf, delta } of deltas) draft.leaves.fold(partition, bucket, leaf, delta);
    draft.operations.push(...draft.leaves.operations());
    const isChanged = draft.counters.changed || this.#isUnsaved;
    // A recount slice alone writes nothing, so it can run on a read-only disk. During a recount the saved counters are
    // deleted, because they would miss newer hints.
    if (isChanged && draft.operations.length > 0) {
      draft.operations.push(
        draft.recountPosition === undefined
          ? putOperation(COUNTERS_KEY, encodeCounters(draft.counters))
          : deleteOperation(COUNTERS_KEY),
      );
    }
    return draft;
  }

  async write(draft: Draft): Promise<void> {
    if (draft.operations.length > 0) await this.#database.write(draft.operations);
    this.leaves.accept(draft.leaves);
    if (draft.log !== undefined) this.changes.accept(draft.log);
    this.#counters = draft.counters;
    this.#recountPosition = draft.recountPosition;
    if (draft.recountPosition === undefined && draft.operations.length > 0) this.#isUnsaved = false;
  }

  /** Loads the Merkle leaves that the group needs, so that the rest of the batch can be built synchronously. */
  async #prefetch(mutations: readonly PreparedMutation[]): Promise<void> {
    const partitions = new Set<number>();
    for (const mutation of mutations) {
      if (mutation.kind === 'object' || mutation.kind === 'drop') partitions.add(mutation.from.ref.partition);
      if (mutation.kind === 'load' || mutation.kind === 'recount') partitions.add(mutation.partition);
    }
    this.leaves.evict();
    const absent = [...partitions].filter((partition) => !this.leaves.has(partition));
    await Promise.all(absent.map((partition) => this.leaves.load(this.#database, partition)));
  }

  /**
   * Computes the differences between stored Merkle leaves and the intact records under them. Both are read before this
   * group, so the group's own deltas still apply. `lost` deletes orphaned chunks.
   */
  async #recount(
    mutations: readonly PreparedMutation[],
  ): Promise<{ readonly deltas: readonly LeafDelta[]; readonly lost: readonly Operation[] }> {
    const asked = new Map<string, Prepared<'recount'>>();
    for (const mutation of mutations) {
      if (mutation.kind === 'recount') asked.set(`${mutation.partition}/${mutation.leaf}`, mutation);
    }
    const leaves = await Promise.all(
      [...asked.values()].map(async ({ partition, leaf }) => {
        const found = await this.#rows.hashes(leavesRange(partition, { first: leaf, last: leaf }));
        const intact = await this.#rows.withIntactFiles(found, () => true);
        const hashes = intact.map(({ ref, hash }) => ({ bucket: ref.bucket, hash }));
        return {
          deltas: this.leaves.deltas(partition, leaf, hashes),
          lost: await orphanedChunks(this.#database, chunksRange(partition, leaf)),
        };
      }),
    );
    return { deltas: leaves.flatMap(({ deltas }) => deltas), lost: leaves.flatMap(({ lost }) => lost) };
  }

  #add(draft: Draft, mutation: PreparedMutation): void {
    switch (mutation.kind) {
      case 'object':
        return this.#addObject(draft, mutation);
      case 'drop':
        return this.#addDrop(draft, mutation);
      case 'hint':
        return this.#addHint(draft, mutation);
      case 'hint-done':
        return this.#addHintDone(draft, mutation);
      case 'history':
        return this.#addHistory(draft, mutation);
      case 'system':
        draft.operations.push(mutation.row);
        return;
      case 'log':
        draft.logSteps?.push(mutation.step);
        return;
      case 'recount':
        if (mutation.replaced !== undefined) this.#uncount(draft, mutation.replaced);
        return;
      case 'move':
        return this.#addMove(draft, mutation);
      case 'emptied':
      case 'sweep':
      case 'load':
      case 'count':
        return;
    }
  }

  #addObject(draft: Draft, prepared: Prepared<'object'>): void {
    const { from, object, row, conflict } = prepared;
    pushFor(from.ref, draft, row);
    draft.leaves.fold(from.ref.partition, from.ref.bucket, from.ref.leaf, from.leafDelta);
    const wasInConflict = this.#isInConflict(draft, conflict.key);
    count(this.#database, draft, prepared, wasInConflict);
    this.indexes.addObject(draft.operations, from, { inConflict: wasInConflict, deleted: prepared.wasDeleted });
    draft.logSteps?.push(changeLogStepOf(from, wasInConflict));
    if (conflict.value !== undefined) this.#conflictRows = true;
    if (conflict.value !== undefined || wasInConflict) push(draft, conflict);
    // Only keys with siblings are chunked, so other writes skip the lookup for chunks.
    if (object !== undefined && !wasInConflict) {
      pushFor(from.ref, draft, object);
      return;
    }
    for (const operation of objectRows(from, object, (key) => this.#find(draft, key))) push(draft, operation);
  }

  #addDrop(draft: Draft, prepared: Prepared<'drop'>): void {
    const { from, object, row, conflict, note } = prepared;
    this.indexes.addDrop(draft.operations, from.ref);
    pushFor(from.ref, draft, row);
    draft.operations.push(note);
    draft.logSteps?.push(dropStep(from.ref, from.keysDelta < 0 || this.#isListed(row.key)));
    this.#dropHistory(draft, from.ref.id);
    draft.leaves.fold(from.ref.partition, from.ref.bucket, from.ref.leaf, from.leafDelta);
    const wasInConflict = this.#isInConflict(draft, conflict.key);
    count(this.#database, draft, prepared, wasInConflict);
    if (!wasInConflict) {
      pushFor(from.ref, draft, object);
      return;
    }
    push(draft, conflict);
    for (const operation of dropObject(object.key, (key) => this.#find(draft, key))) push(draft, operation);
  }

  /** Removes a replaced record from the key count. */
  #uncount(draft: Draft, { id, bucket }: KeyRef): void {
    const key = indexKey(id);
    if (this.#isListed(key) && affectsCounters(this.#database, draft.recountPosition, key))
      draft.counters.addKeys(bucket, -1);
  }

  /** Whether an index row shows a live key, which the writer of a damaged record cannot know. A damaged row counts. */
  #isListed(key: Buffer): boolean {
    const row = this.#database.find(key);
    return row !== undefined && (row === 'damaged' || decodeSummary(row).live > 0);
  }

  #isInConflict(draft: Draft, key: Buffer): boolean {
    return this.#conflictRows && this.#find(draft, key) !== undefined;
  }

  #addHint(draft: Draft, { from, row: prepared, file }: Prepared<'hint'>): void {
    const row = file === undefined || this.#isUsable(draft, from.ref, file) ? prepared : undefined;
    const key = hintKey(from.target, from.ref.id);
    const kept = this.#storedHint(draft, from.target, key);
    if (affectsCounters(this.#database, draft.recountPosition, key))
      draft.counters.addHint(from.target, Number(kept === undefined), from.object.length - (kept?.bytes ?? 0));
    for (const operation of hintRows(from, row, kept, (one) => this.#find(draft, one))) push(draft, operation);
  }

  #addHintDone(draft: Draft, { from, row }: Prepared<'hint-done'>): void {
    const kept = this.#storedHint(draft, from.target, row.key);
    const dropped =
      kept === undefined
        ? []
        : dropHint(row.key, kept, from.object, {
            find: (one) => this.#find(draft, one),
            isDamaged: ({ name }) => this.#rows.files.isDamaged(name),
          });
    if (kept === undefined || dropped.length === 0) return;
    if (affectsCounters(this.#database, draft.recountPosition, row.key))
      draft.counters.addHint(from.target, -1, -kept.bytes);
    for (const operation of dropped) push(draft, operation);
  }

  #addMove(draft: Draft, { from, key, row, file }: Prepared<'move'>): void {
    if (this.#get(draft, key)?.equals(row) !== true || !this.#isUsable(draft, from.ref, file)) return;
    push(draft, putOperation(key, withPointer(key, row, file.pointer)));
    for (const chunk of dropChunks(key, isHintKey(key) ? hintManifestOf(row) : payloadManifest(row)))
      push(draft, chunk);
  }

  /** False if a hint was to share the file of an object that has been replaced since. The hint then holds its bytes. */
  #isUsable(draft: Draft, ref: KeyRef, { pointer, isNew }: Placement): boolean {
    if (isNew) return true;
    const key = objectKey(ref);
    const row = this.#get(draft, key);
    return row !== undefined && pointerIn(key, row)?.name === pointer.name;
  }

  async #addFiles(draft: Draft, parts: readonly TouchedPart[]): Promise<void> {
    const stored = this.knowsHints ? this.#counters.hints.keys() : await findHintTargets(this.#database);
    const added = [...draft.pending.values()].flatMap(({ key }) => (isHintKey(key) ? [hintTargetOf(key)] : []));
    const changes = fileChanges(this.#database, parts, [...new Set([...stored, ...added])], (key) =>
      this.#find(draft, key),
    );
    draft.operations.push(...changes.operations);
    for (const { key, bytes } of changes.sizes)
      if (affectsCounters(this.#database, draft.recountPosition, key)) draft.counters.addFileBytes(bytes);
    if (changes.freed.length > 0)
      draft.operations.push(removingOperation([...this.#rows.files.removing, ...changes.freed]));
    draft.freed = changes.freed;
    draft.mayLeaveOrphans = changes.mayLeaveOrphans;
  }

  /** Updates a key's history with a single read. New versions reuse the slots of dropped ones. */
  #addHistory(draft: Draft, { from }: Prepared<'history'>): void {
    const { ref, added, keptAt, retention } = from;
    const key = marksKey(ref.id);
    const row = this.#get(draft, key);
    const before: readonly SlotMark[] = row === undefined ? [] : decodeMarks(row);
    const all = withAdded<SlotMark, AddedVersion>(before, added, keptAt);
    const kept = retained(all, retention, keptAt, (mark) => this.#factsOf(draft, ref, mark));
    const freed = new Set(before.map(({ slot }) => slot));
    for (const mark of kept) if ('slot' in mark) freed.delete(mark.slot);
    const slots = new FreeSlots(before, freed);
    const marks = kept.map((mark): SlotMark => {
      if ('slot' in mark) return mark;
      const slot = slots.take();
      draft.operations.push(putOperation(versionKey(ref.id, slot), mark.sibling));
      return { dot: mark.dot, keptAt: mark.keptAt, slot };
    });
    for (const slot of slots.left()) draft.operations.push(deleteOperation(versionKey(ref.id, slot)));
    if (before.length === 0 && marks.length > 0) this.indexes.addFirstVersion(draft.operations, ref);
    if (all.length === before.length && marks.length === before.length) return;
    push(draft, marks.length === 0 ? deleteOperation(key) : putOperation(key, encodeMarks(marks)));
  }

  #factsOf(draft: Draft, { id }: KeyRef, mark: SlotMark | AddedVersion): VersionFacts | undefined {
    const name = `${id}\0${mark.dot.actor}:${mark.dot.counter}`;
    const known = this.#facts.get(name);
    if (known !== undefined) return known;
    const sibling = 'slot' in mark ? this.#version(draft, versionKey(id, mark.slot)) : mark.sibling;
    const facts = sibling && versionFacts(sibling);
    if (this.#facts.size === CACHED_FACTS_MAX) this.#facts.clear();
    if (facts !== undefined) this.#facts.set(name, facts);
    return facts;
  }

  /** Searches the group's operations, because indexing versions in `Draft.pending` would slow every write. */
  #version({ operations }: Draft, key: Buffer): Buffer | undefined {
    const written = operations.findLast((operation) => operation.key.equals(key))?.value;
    return written === undefined ? this.#database.get(key) : unseal(key, written);
  }

  #dropHistory(draft: Draft, id: KeyRef['id']): void {
    const key = marksKey(id);
    const row = this.#get(draft, key);
    if (row === undefined) return;
    for (const { slot } of decodeMarks(row)) draft.operations.push(deleteOperation(versionKey(id, slot)));
    push(draft, deleteOperation(key));
  }

  /** Skips the database lookup if the target is known to have no hints. */
  #storedHint(draft: Draft, target: MemberId, key: Buffer): KeptHint | undefined {
    if (!draft.counters.hints.has(target) && knowsHints(draft.recountPosition)) return undefined;
    const row = this.#get(draft, key);
    if (row !== undefined) return { row, bytes: hintLength(key, row) };
    const sealedBytes = draft.pending.has(key.toString('latin1')) ? undefined : this.#database.sizeOf(key);
    return sealedBytes === undefined ? undefined : { row, bytes: hintBytes(sealedBytes) };
  }

  #get(draft: Draft, key: Buffer): Buffer | undefined {
    const found = this.#find(draft, key);
    return found === 'damaged' ? undefined : found;
  }

  #find(draft: Draft, key: Buffer): Buffer | 'damaged' | undefined {
    const pending = draft.pending.get(key.toString('latin1'));
    if (pending === undefined) return this.#database.find(key);
    return pending.value === undefined ? undefined : unseal(key, pending.value);
  }
}

/** The count of conflicts follows the stored conflict rows, which can differ from what the writer read. */
function count(
  database: Database,
  draft: Draft,
  { from, row, conflict }: Prepared<'object'> | Prepared<'drop'>,
  wasInConflict: boolean,
): void {
  if (affectsCounters(database, draft.recountPosition, row.key))
    draft.counters.addKeys(from.ref.bucket, from.keysDelta);
  if (affectsCounters(database, draft.recountPosition, conflict.key))
    draft.counters.addConflicts(from.ref.bucket, Number(conflict.value !== undefined) - Number(wasInConflict));
}

function push(draft: Draft, operation: Operation): void {
  draft.operations.push(operation);
  draft.pending.set(operation.key.toString('latin1'), operation);
}

/** Only the rows of parts are looked up again within a group. */
function pushFor({ bucket }: KeyRef, draft: Draft, operation: Operation): void {
  if (bucket === PARTS_BUCKET) push(draft, operation);
  else draft.operations.push(operation);
}

/** Allocates version slots for one key: freed slots first, then new ones. */
class FreeSlots {
  readonly #freed: number[];
  #next: number;

  constructor(used: readonly SlotMark[], freed: ReadonlySet<number>) {
    this.#freed = [...freed];
    this.#next = used.reduce((next, { slot }) => Math.max(next, slot + 1), 0);
  }

  take(): number {
    return this.#freed.pop() ?? this.#next++;
  }

  /** The freed slots that were not reused. */
  left(): readonly number[] {
    return this.#freed;
  }
}
