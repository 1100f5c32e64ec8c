/** Reads the store's deletion marks, to count the tombstones and to select those that this member proposes. */
import { clockHash } from '../causality/object-codec.ts';
import { latestStamp } from '../causality/stamp.ts';
import type { StoreAnswer } from '../kernel/events.ts';
import type { Kernel } from '../kernel/kernel.ts';
import { mapTasks, type Task, wait } from '../kernel/task.ts';
import type { TeamState } from '../membership/team-state.ts';
import type { DeletionNote } from '../ports.ts';
import { decodeStored } from '../replica/object-summary.ts';
import { partitionOfKey } from '../ring/position.ts';
import { type Amount, fillsShare, idBytes } from './round-share.ts';

/** Deletion marks read per step. They contain no values. */
const PAGE = 256;
const PAGE_PAUSE_MS = 20;
const READS_AT_ONCE = 16;

export interface Tombstone extends DeletionNote {
  readonly hash: Uint8Array;
  readonly stamp: number;
}

/** Times are wall ms, or `Infinity` if there is no such tombstone. */
export interface Census {
  /** All tombstones in the store. */
  count: number;
  oldestNotedAt: number;
  /** The due tombstones that this member must propose. */
  readonly due: Amount;
  /** When the first of them became due. */
  firstDueAt: number;
  /** The same, among those that became due after the cutoff. */
  firstNewDueAt: number;
}

export interface Selection {
  readonly share: Amount;
  /** These come first, if they are still due. */
  readonly repeated: readonly Tombstone[];
  /** The rest of the share is filled with tombstones that were due at this time. `undefined` adds none. */
  readonly dueBy: number | undefined;
  /** The search starts after this key, and wraps around. */
  readonly afterId: string | undefined;
}

export class TombstoneScan {
  readonly #kernel: Kernel;
  readonly #team: TeamState;

  constructor(kernel: Kernel, team: TeamState) {
    this.#kernel = kernel;
    this.#team = team;
  }

  /** Returns `undefined` if the store cannot be read. */
  *count(cutoff: number): Task<Census | undefined> {
    const due = { keys: 0, bytes: 0 };
    const census = { count: 0, oldestNotedAt: Infinity, due, firstDueAt: Infinity, firstNewDueAt: Infinity };
    let afterId: string | undefined;
    do {
      const notes = yield* this.#readPage(afterId);
      if (notes === undefined) return undefined;
      const { earliestMs } = this.#kernel.calendar;
      census.count += notes.length;
      for (const note of notes) {
        census.oldestNotedAt = Math.min(census.oldestNotedAt, note.notedAt);
        if (!this.#mayPropose(note, earliestMs)) continue;
        const dueAt = this.#dueAt(note);
        addKey(due, note);
        census.firstDueAt = Math.min(census.firstDueAt, dueAt);
        if (dueAt > cutoff) census.firstNewDueAt = Math.min(census.firstNewDueAt, dueAt);
      }
      afterId = cursorAfter(notes);
    } while (afterId !== undefined);
    return census;
  }

  *select({ share, repeated, dueBy, afterId: startId }: Selection): Task<readonly Tombstone[]> {
    const { earliestMs } = this.#kernel.calendar;
    const selected = new Map<string, Tombstone>();
    const amount = { keys: 0, bytes: 0 };
    const take = (tombstones: readonly Tombstone[]): void => {
      for (const tombstone of tombstones) {
        if (fillsShare(amount, share)) return;
        selected.set(idOf(tombstone), tombstone);
        addKey(amount, tombstone);
      }
    };
    take(repeated.filter((note) => this.#mayPropose(note, earliestMs)));
    if (dueBy === undefined) return [...selected.values()];
    const isWanted = (note: DeletionNote): boolean =>
      this.#mayPropose(note, Math.min(dueBy, earliestMs)) && !selected.has(idOf(note));
    for (let afterId of new Set([startId, undefined]))
      while (!fillsShare(amount, share)) {
        const notes: readonly DeletionNote[] = (yield* this.#readPage(afterId)) ?? [];
        // Keys are read along with their marks. By the end of a long scan, a key may have a younger tombstone.
        take((yield* mapTasks(notes.filter(isWanted), READS_AT_ONCE, (note) => this.#readTombstone(note))).flat());
        afterId = cursorAfter(notes);
        if (afterId === undefined) break;
      }
    return [...selected.values()];
  }

  *#readPage(afterId: string | undefined): Task<readonly DeletionNote[] | undefined> {
    if (afterId !== undefined) yield* wait((done) => this.#kernel.after(PAGE_PAUSE_MS, done));
    const answer = yield* wait<StoreAnswer | undefined>((done) =>
      this.#kernel.query({ kind: 'deletions', afterId, limit: PAGE }, done),
    );
    return answer?.kind === 'deletions' ? answer.notes : undefined;
  }

  /** Returns nothing if the key is unreadable or no longer deleted. */
  *#readTombstone(note: DeletionNote): Task<readonly Tombstone[]> {
    const ref = this.#team.keyRef(note.bucket, note.key);
    const bytes = yield* wait<Uint8Array | undefined>((done) => this.#kernel.read(ref, done));
    const object = bytes && decodeStored(bytes);
    if (object === undefined || object.siblings.some(({ value }) => value !== undefined)) return [];
    return [{ ...note, hash: clockHash(ref, object), stamp: latestStamp(object.siblings) }];
  }

  /** Whether the tombstone is due at that time, and this member is the key's first primary. */
  #mayPropose(note: DeletionNote, wallMs: number): boolean {
    if (this.#dueAt(note) > wallMs) return false;
    const { buckets, partitions, placement, self } = this.#team;
    const partition = partitionOfKey(note.bucket, note.key, partitions);
    return placement.preferenceList(partition, buckets.settings(note.bucket).n).primaries[0] === self;
  }

  #dueAt({ bucket, notedAt }: DeletionNote): number {
    const { collectAfterDays, dayMs } = this.#kernel.config;
    return notedAt + Math.max(collectAfterDays, this.#team.buckets.settings(bucket).historyDays) * dayMs;
  }
}

export function idOf({ bucket, key }: DeletionNote): string {
  return `${bucket}\0${key}`;
}

/** Returns `undefined` after the last page. */
function cursorAfter(notes: readonly DeletionNote[]): string | undefined {
  const last = notes[PAGE - 1];
  return last && idOf(last);
}

function addKey(amount: Amount, note: DeletionNote): void {
  amount.keys += 1;
  amount.bytes += idBytes(idOf(note));
}
