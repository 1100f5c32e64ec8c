/** Finds bulk edits in a folder. The restore dialog suggests the time just before each of them. */
import type { KeyRow } from '../../../main/contract/index.ts';

export interface BulkEdit {
  readonly by: string;
  /** The number of records changed. */
  readonly count: number;
  readonly firstMs: number;
  readonly lastMs: number;
}

export interface RestorePoint extends BulkEdit {
  /** The suggested restore time, in wall-clock milliseconds. */
  readonly beforeMs: number;
}

export type KeyWrite = Pick<KeyRow, 'key' | 'writtenBy' | 'writtenAt'>;

interface Write {
  readonly key: string;
  readonly by: string;
  readonly atMs: number;
}

/** The minimum number of records in a bulk edit. */
const COUNT_MIN = 5;
/** A longer pause between a device's writes starts a new bulk edit. */
const APART_MS = 10 * 60_000;
const SHOWN_MAX = 4;

/**
 * Returns bulk edits, latest first.
 * @param writes The latest write of each record, plus any known earlier writes.
 */
export function findBulkEdits(writes: readonly KeyWrite[]): readonly BulkEdit[] {
  const found: Write[][] = [];
  for (const write of latestFirst(writes)) {
    const work = found.findLast(([one]) => one?.by === write.by);
    const last = work?.at(-1);
    if (work === undefined || last === undefined || last.atMs - write.atMs > APART_MS) found.push([write]);
    else work.push(write);
  }
  const works = found
    .flatMap(passesOf)
    .map(workOf)
    .filter(({ count }) => count >= COUNT_MIN);
  return works.sort((a, b) => b.lastMs - a.lastMs).slice(0, SHOWN_MAX);
}

/** Records written since `firstMs`. Their latest write may hide an earlier one that belongs to the bulk edit. */
export function writtenSince<Row extends KeyWrite>(rows: readonly Row[], firstMs: number): readonly Row[] {
  return rows.filter(({ writtenAt }) => Date.parse(writtenAt) >= firstMs);
}

/**
 * A safe restore time for a bulk edit whose first writes may be hidden: the latest known write before it, by any
 * device.
 */
export function timeBefore({ firstMs }: BulkEdit, rows: readonly KeyWrite[]): number {
  return latestFirst(rows).find(({ atMs }) => atMs < firstMs && atMs > firstMs - APART_MS)?.atMs ?? firstMs - APART_MS;
}

/**
 * Splits repeated passes over the same records into separate bulk edits. The split is where the most records appear on
 * both sides; ties go to the longest pause. Editing one record after another, as on the right, is never split.
 *
 *   a b c d e f │ a b c d e f        a a b b c c d d
 *
 * @param writes Latest first.
 */
function passesOf(writes: readonly Write[]): readonly (readonly Write[])[] {
  const lastAt = new Map(writes.map(({ key }, at) => [key, at]));
  const open = new Set<string>();
  let [cut, most, pauseMs] = [0, 0, 0];
  writes.forEach((write, at) => {
    if (lastAt.get(write.key) === at) open.delete(write.key);
    else open.add(write.key);
    const pause = write.atMs - (writes[at + 1]?.atMs ?? write.atMs);
    if (open.size > most || (open.size === most && pause > pauseMs)) [cut, most, pauseMs] = [at + 1, open.size, pause];
  });
  return most < COUNT_MIN ? [writes] : [...passesOf(writes.slice(0, cut)), ...passesOf(writes.slice(cut))];
}

function workOf(writes: readonly Write[]): BulkEdit {
  const [last] = writes;
  return {
    by: last?.by ?? '',
    count: new Set(writes.map(({ key }) => key)).size,
    firstMs: writes.at(-1)?.atMs ?? 0,
    lastMs: last?.atMs ?? 0,
  };
}

function latestFirst(writes: readonly KeyWrite[]): readonly Write[] {
  return writes
    .map(({ key, writtenBy, writtenAt }) => ({ key, by: writtenBy, atMs: Date.parse(writtenAt) }))
    .filter(({ atMs }) => !Number.isNaN(atMs))
    .sort((a, b) => b.atMs - a.atMs);
}
